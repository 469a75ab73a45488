/** A verdict's cycle of transactions: in files, after renumbering, and in the Mermaid export. */
import { expect, test } from 'vitest';
import { buildRecordingFile, openRecording } from '../../../testing/histories/recording-file.ts';
import { writeMermaid } from '../../exports/mermaid/write.ts';
import { renumberVerdict } from '../../imports/renumber.ts';
import { writeRecording } from './write.ts';

const EVENTS = ['a', 'other', 'b'].flatMap((id, at) => [
  { at, kind: 'begin', node: id, type: 'txn', id, label: `r ${id} [1]` },
  { at: at + 10, kind: 'end', node: id, cause: id, outcome: 'ok' },
]);
const AB = { from: 'a', name: 'T1', to: 'b', label: 'rw x', sentence: 'T1 missed x.' };
const BA = { from: 'b', name: 'T2', to: 'a', label: 'rw y', sentence: 'T2 missed y.' };

function open(cycle: readonly object[]) {
  const verdict = { claim: 'G2', outcome: 'violated', sentence: 'Skew.', witness: ['a', 'b'] };
  const verdicts = JSON.parse(JSON.stringify([{ ...verdict, cycle }]));
  return openRecording(buildRecordingFile(EVENTS, { content: 'history', verdicts }));
}

test('a cycle survives writing and reading', () => {
  const written = writeRecording(open([AB, BA]));
  expect(openRecording(written.ok ? written.value : '').verdicts[0]?.cycle).toEqual([
    { ...AB, from: 0, to: 2 },
    { ...BA, from: 2, to: 0 },
  ]);
});

test.each([
  [[AB], 'it has fewer than two edges.'],
  [[AB, { ...BA, to: 'other' }], 'edge 1 does not end where the next edge starts.'],
  [[AB, BA, AB, BA], 'it passes a transaction twice.'],
  [[AB, { ...BA, to: 'c' }], 'no event has the “id” “c”.'],
  [[AB, { ...BA, label: undefined }], '“label” is missing.'],
])('an invalid cycle is ignored: %#', (cycle, reason) => {
  const { verdicts, notices } = open(cycle);
  expect(verdicts[0]).not.toHaveProperty('cycle');
  expect(notices).toEqual([
    `Verdict 0: the “cycle” is not valid, because ${reason} It is ignored.`,
  ]);
});

test('renumbering keeps a whole cycle, and only the sentences of a partial one', () => {
  const verdict = open([AB, BA]).verdicts[0]!;
  expect(renumberVerdict(verdict, Int32Array.of(1, -1, 0)).cycle).toMatchObject([
    { from: 1, to: 0 },
    { from: 0, to: 1 },
  ]);
  const partial = renumberVerdict(verdict, Int32Array.of(-1, 0, 1));
  expect(partial.cycle).toBeUndefined();
  expect(partial.sentence).toContain('Skew. T1 missed x. T2 missed y.');
});

test('the Mermaid export names the transactions of a cycle, and notes its edges', () => {
  const recording = open([AB, BA]);
  const { text } = writeMermaid(recording, { verdict: recording.verdicts[0]! });
  expect(text).toContain('L1->>L3: T1: txn');
  expect(text).toContain('L3-->>L1: T1: r a [1]');
  expect(text).toContain('Note over L1,L3: T2 → T1 (rw y): T2 missed y.');
  expect(text).not.toContain('other');
});
