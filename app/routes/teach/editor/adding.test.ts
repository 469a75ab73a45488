/** What a pasted link or a teacher's file adds to a draft. */
import { describe, expect, it } from 'vitest';
import type { Result } from '../../../../sim-core/base/result.ts';
import { packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { getChoiceIds } from '../../../../sim-core/teaching/choices.ts';
import { writePack, writeStepLink } from '../../../../sim-core/teaching/pack.ts';
import { readPack } from '../../../../sim-core/teaching/read-pack.ts';
import { draftToPack, emptyDraft, packToDraft, type Draft } from './draft.ts';
import { addCode, getWholeSource, replaceCode } from './code-rows.ts';
import { readPastedLink } from './pasted-link.ts';

describe('a pasted link', () => {
  it.each([
    '#/models/paxos?seed=2',
    '#/live/raft',
    '#/live/raft?seed=4&run.until=90000&run.open&time=80000',
    '#/raft/election?variant=five&seed=3&time=7000&from=0&until=9000&show=topology',
    '#/raft/election?variant=five&seed=3&axis=story&with-variant=equal',
    '#/raft/election?variant=five&seed=3&story.stage=fix&story.step=2',
    '#/explore/raft/election?variant=five&seed=3&check.crashes=1',
  ])('gives a step that opens it again: %s', (link) => {
    const { step } = must(readPastedLink(` https://example.org/lightcone/${link}.`));
    const pack = { id: 'a', title: 'A', steps: [step] };
    expect(writeStepLink(must(readPack(writePack(pack, 'without'))).pack.steps[0])).toBe(link);
  });

  it('gives a step without a view for a question, and says what it leaves out', () => {
    const step = { lesson: 'raft/election', variant: 'five', seed: 3 };
    const link = '#/raft/election?variant=five&seed=3';
    expect(must(readPastedLink(`${link}&ask`))).toEqual({ step });
    expect(must(readPastedLink(`${link}&embed`))).toEqual({ step, notice: expect.any(String) });
  });

  it('may lead to an assignment or to code', () => {
    expect(must(readPastedLink('#/assignments?open=paxos')).step).toEqual({ assignment: 'paxos' });
    const code = packCode('source');
    expect(must(readPastedLink(`#/assignments?code=${code}&open=a/b`)).code).toEqual({
      source: 'source',
      isAssignmentOnly: true,
    });
    expect(must(readPastedLink(`#/${PROTOCOL_ID}?code=${code}&seed=2`)).code).toEqual({
      source: 'source',
      codeFormat: 2,
      run: { seed: 2 },
    });
    const old = `#/${PROTOCOL_ID}?code=${packCode('source', 1)}`;
    expect(must(readPastedLink(old)).code).toMatchObject({ codeFormat: 1 });
  });

  it.each([
    ['#/assignments?open=paxus', /no assignment “paxus”/],
    ['#/assignments?code=1.abc', /damaged/],
    ['#/playground', /has no code/],
    ['#/teach?make', /leads to no run/],
    ['#/models/paxos?variant=none', /no variant “none”/],
  ])('is refused: %s', (link, sentence) => {
    expect(readPastedLink(link)).toMatchObject({ error: expect.stringMatching(sentence) });
  });
});

describe('a teacher’s file', () => {
  const lesson = {
    id: PROTOCOL_ID,
    title: 'Café bank',
    seed: 5,
    code: '1.a',
    variants: [{ id: 'main', story: [] }],
    parameters: [],
    hasQuestion: true,
    assignment: { task: 'Write it.' },
  };
  const whole = '// BEGIN SOLUTION\nsecret();\n// END SOLUTION';
  const code = { whole, copy: '// Your code', codeFormat: 2, lesson };
  const run = { view: { at: 9 }, fingerprint: '0123456789abcdef', engine: 2 };
  const start = (): Draft => ({ ...emptyDraft(), title: 'Mine' });
  const added = must(addCode(start(), code, { run })).draft;

  it('becomes a lesson and an assignment, whose solution only the teacher’s copy has', () => {
    const fields = { title: 'Café bank', source: code.copy };
    const pack = draftToPack(added);
    expect(pack.steps).toEqual([
      {
        protocol: expect.stringMatching(/^cafe-bank-\w{8}$/),
        ...fields,
        codeFormat: 2,
        view: { ask: true },
      },
      { assignment: expect.stringMatching(/^cafe-bank-code-\w{8}$/), ...fields },
    ]);
    const reopen = (solved: 'with solutions' | 'without') =>
      packToDraft(must(readPack(writePack(pack, solved))).pack).rows.map(getWholeSource);
    expect(reopen('with solutions')).toEqual([whole, whole]);
    expect(reopen('without')).toEqual([code.copy, code.copy]);
  });

  it('adds a prepared run under another name, with a warning, and its assignment once', () => {
    const { draft, sentence } = must(addCode(added, code, { run: { view: { show: 'topology' } } }));
    expect(draft.rows.slice(2)).toMatchObject([
      { step: { view: { show: 'topology', ask: false } } },
    ]);
    expect(draft.rows[2].step.protocol).not.toBe(draft.rows[0].step.protocol);
    expect(sentence).toMatch(/added as a run\. .*can differ/);
    expect(addCode(added, code, { isAssignmentOnly: true }).ok).toBe(false);
    expect(addCode(added, code, {}).ok).toBe(false);
    const again = must(addCode(added, code, { run })).draft.rows[2].step;
    expect([again.view, again.fingerprint]).toEqual([{ at: 9, ask: false }, undefined]);
  });

  it('keeps the mark of an old link, until the teacher replaces the code', () => {
    const plain = { ...code, whole: code.copy };
    const prepared = { ...run, view: { show: 'topology' } };
    const { draft } = must(addCode(start(), { ...plain, codeFormat: 1 }, { run: prepared }));
    expect(draft.rows[0].step).toMatchObject({ codeFormat: 1, fingerprint: run.fingerprint });
    const { step } = must(replaceCode(draft, 0, plain)).draft.rows[0];
    expect([step.codeFormat, step.fingerprint]).toEqual([2, undefined]);
  });

  it('keeps the ids of its choices when it is replaced', () => {
    const formerChoices = ['0', '10', '20'];
    const next = { ...code, formerChoices, lesson: { ...lesson, choices: ['0', 'ten', '20'] } };
    const { step } = must(replaceCode(added, 0, next)).draft.rows[0];
    expect(step.ids).toEqual(getChoiceIds({ choices: formerChoices }));
  });

  it('is replaced in all its steps, which keep their names', () => {
    const next = { ...code, whole: `${whole}\n1`, copy: '// Your code\n1' };
    const renamed = { ...next, lesson: { ...lesson, title: 'Till' } };
    expect(must(replaceCode(added, 1, renamed)).draft.rows).toMatchObject([
      { step: { protocol: added.rows[0].step.protocol, title: 'Till', source: next.copy } },
      { step: { assignment: added.rows[1].step.assignment }, solution: { source: next.whole } },
    ]);
    const plain = { ...next, lesson: { ...lesson, assignment: undefined } };
    expect(replaceCode(added, 0, plain)).toMatchObject({
      error: expect.stringMatching(/sim.assignment/),
    });
    expect(
      replaceCode(added, 0, { ...next, lesson: { ...lesson, hasQuestion: undefined } }).ok,
    ).toBe(false);
  });
});

function must<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
