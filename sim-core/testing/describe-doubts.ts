/** Tests of a doubt: it makes a verdict unknown, its remedies settle it, and exports keep it. */
import { describe, expect, it } from 'vitest';
import { ASSUMPTIONS } from '../checkers/claims/assumptions.ts';
import { toPageWording } from '../checkers/claims/remedies.ts';
import { exportRecording } from '../formats/export.ts';
import type { ImportOptions } from '../formats/imports/source.ts';
import { convert, judge, unwrap, type Files } from './histories/history-texts.ts';

/** The outcome under each assumption, or under the given value of an option. */
type Remedies = Readonly<Record<string, string | readonly [unknown, string]>>;

type Doubt = readonly [
  name: string,
  files: Files,
  partOfReason: string,
  remedies: Remedies,
  options?: ImportOptions,
];

export function describeDoubts(doubts: readonly Doubt[]): void {
  for (const doubt of doubts) describe(doubt[0], () => addTests(doubt));
}

function addTests([, files, part, remedies, options = {}]: Doubt): void {
  it('makes the verdict unknown, in judge and in the diagram alike', () => {
    const { verdict, sentence, failures = [], witness, orders } = judge(files, options);
    expect([verdict, failures, witness, orders]).toEqual(['unknown', [], [], undefined]);
    expect(sentence).toContain(part);
    const { verdicts } = convert(files, options).recording;
    expect(verdicts).toMatchObject([{ outcome: 'unknown', sentence }]);
  });

  it('is settled by each remedy that it names', () => {
    const { sentence } = judge(files, options);
    const named = [...sentence.matchAll(/--assume ([\w-]+)/g)].map(([, name]) => name);
    const assumptions = Object.keys(remedies).filter((name) => name in ASSUMPTIONS);
    expect(named.sort()).toEqual(assumptions.sort());
    for (const [name, result] of Object.entries(remedies)) {
      const [value, outcome] = typeof result === 'string' ? [[name], result] : result;
      const settled = { ...options, [name in ASSUMPTIONS ? 'assume' : name]: value };
      expect(judge(files, settled).outcome, name).toBe(outcome);
      expect(convert(files, settled).recording.verdicts[0]?.outcome, name).toBe(outcome);
    }
  });

  it('names no flag on the page, which has a control for each remedy', () => {
    const { recording, choices } = convert(files, options);
    expect(toPageWording(recording.notices.join(' '))).not.toMatch(/--[a-z]/);
    const { model, doubts } = choices;
    for (const [name, [value]] of Object.entries(remedies)) {
      if (name === 'initial') expect(model?.takesInitial ?? model?.initial).toBeDefined();
      if (name === 'model') expect(model?.offered).toContain(value);
      if (name === 'consistency') expect(model?.consistency?.offered).toContain(value);
      if (name in ASSUMPTIONS) expect(doubts?.offered).toContain(name);
    }
  });

  it('is in every export, or the export is refused', () => {
    const { sentence } = judge(files, options);
    const imported = convert(files, options);
    expect(unwrap(exportRecording(imported, 'mermaid')).text).toContain('unknown');
    const recorded = convert(unwrap(exportRecording(imported, 'recording')).text);
    expect(recorded.recording.verdicts).toMatchObject([{ outcome: 'unknown', sentence }]);
    const error = expect.stringContaining(sentence);
    expect(exportRecording(recorded, 'edn')).toMatchObject({ error });
    const edn = exportRecording(imported, 'edn');
    if (!edn.ok) return expect(edn.error).toContain(part);
    const consistency = /--consistency ([\w-]+)\./.exec(edn.value.notes.join())?.[1];
    const flags = { ...options, ...(consistency && { consistency }) };
    expect(judge(edn.value.text, flags).verdict).toBe('unknown');
  });
}
