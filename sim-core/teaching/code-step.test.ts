/** Packs and answers with code and views. No students' copy holds a solution. */
import { describe, expect, it } from 'vitest';
import type { Result } from '../base/result.ts';
import { packCode, unpackCode } from '../spec/protocol-code.ts';
import { joinSource } from '../spec/protocol-source.ts';
import { parseLink } from '../spec/schema.ts';
import type { ProtocolAnswer } from './answer.ts';
import { writeAssignmentLink, writeProtocolLink } from './code-step.ts';
import { writePack, writePackForLink, writeStepLink, type Pack } from './pack.ts';
import { readAnswers } from './read-answers.ts';
import { readPack } from './read-pack.ts';
import { writeAnswers } from './submission.ts';
import { findCodeAnswer, findProtocolAnswer } from './step-answers.ts';

const WHOLE = 'before();\n// BEGIN SOLUTION: add\nsecret();\n// END SOLUTION\n';
const COPY = 'before();\n// Your code: add\n';
const LESSON = { protocol: 'bank', title: 'Bank', source: COPY, seed: 3, view: { ask: true } };
const ASSIGNMENT = { assignment: 'bank-code', title: 'Bank', source: COPY };
const PACK: Pack = {
  id: 'mine',
  title: 'Mine',
  steps: [
    LESSON,
    ASSIGNMENT,
    { assignment: 'paxos' },
    { lesson: 'live/raft', ends: 5000, open: true },
    { lesson: 'store/counter', view: { show: 'topology', time: 7, against: { seed: 2 } } },
    { lesson: 'models/paxos', explore: { 'check.crashes': '1' } },
  ],
  solutions: { bank: { source: WHOLE }, 'bank-code': { source: WHOLE } },
};

describe('a pack with code', () => {
  it('round-trips, and only the copy with solutions has them', () => {
    expect(must(readPack(writePack(PACK, 'with solutions')))).toEqual({ pack: PACK, notices: [] });
    expect(writePack(PACK, 'without') + writePackForLink(PACK)).not.toContain('secret');
  });

  it('loses a solution that a step still has, and that run’s fingerprint', () => {
    const files = [{ name: 'rule.ts', text: 'secret();', imports: {} }];
    const main = WHOLE.replace('secret();', "import './rule.ts';");
    const importing = joinSource(main, {
      imports: { './rule.ts': 'rule.ts' },
      files,
      packages: null,
    });
    const steps = [
      { ...LESSON, source: WHOLE, fingerprint: '0123456789abcdef', engine: 2 },
      { ...ASSIGNMENT, source: importing },
    ];
    const { pack, notices } = must(read({ steps }));
    expect(JSON.stringify(pack)).not.toContain('secret');
    expect(pack.steps[0]).toEqual(LESSON);
    expect(notices).toEqual([1, 2].map((n) => expect.stringMatching(`^Step ${n}: .*solution`)));
    const teachers = must(read({ steps, solutions: {} })).pack;
    expect(teachers.solutions?.['bank-code']).toEqual({ source: importing });
    expect(writePack(teachers, 'without')).not.toContain('secret');
  });

  it.each([
    [[{ ...ASSIGNMENT, source: 'secret();' }], /^Step 1: The solution is not marked/],
    [[{ ...LESSON, source: '// BEGIN SOLUTION\nsecret();' }], /has no END SOLUTION/],
    [[LESSON, { question: 'bank', ask: '?' }], /^Step 2: the name “bank” is already used/],
    [[{ assignment: 'a', title: 'A' }], /“source” should be a string/],
    [[{ ...LESSON, source: 'x'.repeat(100_001) }], /at most 100 kB/],
    [[{ ...LESSON, codeFormat: 3 }], /“codeFormat” should be 2/],
    [[{ lesson: 'store/aba', view: { zoom: 2 } }], /A view should be an object/],
    [[{ lesson: 'store/aba', explore: { seed: '1' } }], /“explore” should hold/],
  ])('that is invalid is rejected: %#', (steps, sentence) => {
    expect(read({ steps })).toMatchObject({ error: expect.stringMatching(sentence) });
  });

  it.each([
    [{}, 1],
    [{ source: 'BigInt.asUintN(8, -1n);' }, 101],
    [{ source: 'BigInt.asUintN(8, -1n);', codeFormat: 1 }, 1],
    [{ codeFormat: 2 }, 2],
    [{ codeFormat: 2, source: WHOLE }, 2],
  ])('gives the step %j the mark %d', (fields, mark) => {
    const { pack } = must(read({ steps: [{ ...LESSON, ...fields }] }));
    const [step] = must(readPack(writePackForLink(pack))).pack.steps;
    expect(writeProtocolLink(step)).toContain(`?code=${mark}.`);
  });

  it('links to each run with its view, and to each assignment', () => {
    const links = PACK.steps.flatMap((step) => ('lesson' in step ? [writeStepLink(step)] : []));
    expect(links).toEqual([
      '#/live/raft?run.until=5000&run.open',
      '#/store/counter?time=7&show=topology&with-seed=2',
      '#/explore/models/paxos?check.crashes=1',
    ]);
    expect(writeStepLink({ lesson: 'models/paxos', seed: 2 })).toBe('#/models/paxos?seed=2');
    const { spec, view } = must(parseLink(writeProtocolLink(LESSON)));
    expect([must(unpackCode(spec.code ?? '')), spec.seed, view]).toEqual([COPY, 3, { ask: true }]);
    expect(writeAssignmentLink(PACK, { assignment: 'paxos' })).toBe('#/assignments?open=paxos');
    expect(writeAssignmentLink(PACK, ASSIGNMENT)).toBe(
      `#/assignments?code=${packCode(COPY)}&open=mine/bank-code`,
    );
  });
});

describe('answers with code', () => {
  const run = { variant: 'main', seed: 3, parameters: {}, sure: 'sure' } as const;
  const answer: ProtocolAnswer = {
    protocol: 'mine/bank',
    ...run,
    possible: [0, 1],
    texts: ['10', '20'],
  };
  const code = { assignment: 'mine/bank-code', source: 'mine();' };
  const answers = [answer, code, { assignment: 'paxos', source: '' }];

  it('round-trip', () => {
    expect(must(readAnswers(writeAnswers({ answers })))).toMatchObject({
      handed: { answers },
      notices: [],
    });
  });

  it('belong to their own step, even if its run is corrected', () => {
    expect(findProtocolAnswer(PACK, LESSON, answers)).toBe(answer);
    expect(findProtocolAnswer(PACK, { ...LESSON, seed: 4 }, answers)).toBe(answer);
    const again = { ...answer, seed: 4 };
    expect(findProtocolAnswer(PACK, { ...LESSON, seed: 4 }, [answer, again])).toBe(again);
    expect(findProtocolAnswer({ id: 'other' }, LESSON, answers)).toBeNull();
    expect(findCodeAnswer(PACK, ASSIGNMENT, answers)).toBe(code);
    expect(findCodeAnswer(PACK, { ...ASSIGNMENT, assignment: 'paxos' }, answers)).toBeNull();
  });
});

function read(fields: object) {
  const head = { format: 'lightcone-pack', version: 1, id: 'mine', title: 'Mine' };
  return readPack(JSON.stringify({ ...head, ...fields }));
}

function must<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
