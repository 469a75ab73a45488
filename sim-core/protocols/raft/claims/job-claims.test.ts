/** Claims about jobs and about changes of leader, holding and violated, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../checkers/claim.ts';
import { event, judged, measured, type Said } from '../../../testing/told.ts';
import { longestWaitOf, noLeaderForLong } from './handover-claims.ts';
import { executedTwice, noJobIsLost, resultRecordedTwice, stepsRedone } from './job-claims.ts';
import { jobs, type JobCommand } from '../jobs/jobs.ts';
import { calls, crashes, ends, leads, resigns } from '../testing/told.ts';

const fenced = jobs();
const unfenced = jobs({ fences: false });

const add = applies(1, 'Master#1', { op: 'add', job: 'J1' });
const first = applies(2, 'W1#1', { op: 'claim', worker: 'W1' });
const suspects = applies(3, 'Master#2', { op: 'suspect', worker: 'W1' });
const second = applies(4, 'W2#1', { op: 'claim', worker: 'W2' });
const result = applies(5, 'W2#2', { op: 'finish', job: 'J1', assignment: 2, result: 'b' });
const late = applies(6, 'W1#2', { op: 'finish', job: 'J1', assignment: 1, result: 'a' });
const handedOn = [add, first, suspects, second];

type Row = [name: string, claim: Claim, story: readonly Said[], outcome: string, witness: number[]];

const rows: readonly Row[] = [
  ['two workers', executedTwice(), [step('W1', 1), step('W2', 1)], 'violated', [0, 1]],
  ['different steps', executedTwice(), [step('W1', 1), step('W2', 2)], 'holds', []],
  ['servers', executedTwice(), [serves('S1', 'W1#1'), serves('S2', 'W1#1')], 'holds', []],
  ['two results', resultRecordedTwice(unfenced), [...handedOn, result, late], 'violated', [4, 5]],
  ['one result rejected', resultRecordedTwice(fenced), [...handedOn, result, late], 'holds', []],
  [
    'one result, applied by two servers and submitted twice',
    resultRecordedTwice(unfenced),
    [...handedOn, result, result, at(result, 7)],
    'holds',
    [],
  ],
  ['a result', noJobIsLost(fenced), [...handedOn, result], 'holds', [0, 4]],
  ['no result', noJobIsLost(fenced), [...handedOn, late], 'violated', [0]],
  ['no job', noJobIsLost(fenced), [first], 'violated', [0]],
];

describe('claims about jobs', () => {
  it.each(rows)('%s', (_, claim, story, outcome, witness) => {
    expect(judged(claim, story)).toMatchObject({ outcome, witness });
  });

  it('count repeated steps if the job was reassigned', () => {
    const steps = [step('W1', 1), step('W1', 2), step('W2', 1), step('W2', 2), step('W2', 3)];
    expect(measured(stepsRedone(fenced), [...handedOn, ...steps])).toBe(2);
    expect(measured(stepsRedone(fenced), [add, first, ...steps])).toBeNull();
  });
});

describe('a period without a leader', () => {
  const late = (said: Said, at: number): Said => {
    return (index) => ({ ...said(index), at: at as ReturnType<Said>['at'] }); // A time is a number.
  };

  it('is reported after 100 ms, and not before', () => {
    const gone = [leads('S1', 1), crashes('S1')];
    const soon = judged(noLeaderForLong(), [...gone, late(leads('S2', 2), 100_000)]);
    const long = judged(noLeaderForLong(), [...gone, late(leads('S2', 2), 100_001)]);
    expect(soon).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(long).toMatchObject({ outcome: 'violated', witness: [1, 2] });
  });

  it('does not occur if the next leader is elected before the last steps down', () => {
    const story = [leads('S1', 1), leads('S2', 2), resigns('S1', 1), late(crashes('S1'), 1)];
    const more = [...story, late(leads('S3', 3), 900_000)];
    expect(judged(noLeaderForLong(), more)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('counts as a client wait only after the first election', () => {
    const story = [calls('A#1', 'add'), leads('S1', 1), late(ends('A#1'), 50)];
    const more = [...story, late(calls('A#2', 'add'), 60), late(ends('A#2'), 90)];
    expect(measured(longestWaitOf('A'), story)).toBeNull();
    expect(measured(longestWaitOf('A'), more)).toBe(30);
  });
});

function step(node: string, number: number): Said {
  return event('fact', {
    node,
    part: 'work',
    type: 'executed',
    data: { request: `step ${number} of J1` },
  });
}

function serves(node: string, request: string): Said {
  return event('fact', { node, part: 'raft', type: 'executed', data: { request } });
}

/** "W1#2" is the second command of W1. */
function applies(index: number, request: string, command: JobCommand): Said {
  const [clientId = '', sequenceNum = ''] = request.split('#');
  const asked = { clientId, sequenceNum: Number(sequenceNum), command };
  const data = { index, term: 1, command: asked };
  return event('fact', { node: 'S1', part: 'raft', type: 'applied', data });
}

/** Moves the same command to another log index. */
function at(said: Said, index: number): Said {
  return (number) => {
    const made = said(number);
    return { ...made, data: { ...(made.data as object), index } };
  };
}
