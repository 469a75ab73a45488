/** Claims about jobs and about changes of leader, holding and violated, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  event,
  judgeEvents,
  measureEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { longestClientWait, noLeaderForLong } from './handover-claims.ts';
import { executedTwice, noJobIsLost, resultRecordedTwice, stepsRedone } from './job-claims.ts';
import { jobs, type JobCommand } from '../jobs/index.ts';
import { calls, crashes, ends, leads, stepsDown } from '../testing/trace-events.ts';

const fenced = jobs();
const unfenced = jobs({ fences: false });

const add = applies(1, 'Master#1', { op: 'add', job: 'J1' });
const first = applies(2, 'W1#1', { op: 'claim', worker: 'W1' });
const suspects = applies(3, 'Master#2', { op: 'suspect', worker: 'W1' });
const second = applies(4, 'W2#1', { op: 'claim', worker: 'W2' });
const result = applies(5, 'W2#2', { op: 'finish', job: 'J1', assignment: 2, result: 'b' });
const late = applies(6, 'W1#2', { op: 'finish', job: 'J1', assignment: 1, result: 'a' });
const reassigned = [add, first, suspects, second];

type Row = [
  name: string,
  claim: Claim,
  story: readonly EventBuilder[],
  outcome: string,
  witness: number[],
];

const rows: readonly Row[] = [
  ['two workers', executedTwice(), [step('W1', 1), step('W2', 1)], 'violated', [0, 1]],
  ['different steps', executedTwice(), [step('W1', 1), step('W2', 2)], 'holds', []],
  ['servers', executedTwice(), [serves('S1', 'W1#1'), serves('S2', 'W1#1')], 'holds', []],
  ['two results', resultRecordedTwice(unfenced), [...reassigned, result, late], 'violated', [4, 5]],
  ['one result rejected', resultRecordedTwice(fenced), [...reassigned, result, late], 'holds', []],
  [
    'one result, applied by two servers and submitted twice',
    resultRecordedTwice(unfenced),
    [...reassigned, result, result, at(result, 7)],
    'holds',
    [],
  ],
  ['a result', noJobIsLost(fenced), [...reassigned, result], 'holds', [0, 4]],
  ['no result', noJobIsLost(fenced), [...reassigned, late], 'violated', [0]],
  ['no job', noJobIsLost(fenced), [first], 'violated', [0]],
];

describe('claims about jobs', () => {
  it.each(rows)('%s', (_, claim, story, outcome, witness) => {
    expect(judgeEvents(claim, story)).toMatchObject({ outcome, witness });
  });

  it('count repeated steps, unless there are none and the job was not reassigned', () => {
    const steps = [step('W1', 1), step('W1', 2), step('W2', 1), step('W2', 2), step('W2', 3)];
    expect(measureEvents(stepsRedone(fenced), [...reassigned, ...steps])).toBe(2);
    expect(measureEvents(stepsRedone(fenced), [add, first, ...steps])).toBe(2);
    expect(measureEvents(stepsRedone(fenced), [add, first, ...steps.slice(0, 2)])).toBeNull();
  });
});

describe('a period without a leader', () => {
  const late = (base: EventBuilder, at: number): EventBuilder => {
    // The cast turns a plain number into a time.
    return (index) => ({ ...base(index), at: at as ReturnType<EventBuilder>['at'] });
  };

  it('is reported after 100 ms, and not before', () => {
    const gone = [leads('S1', 1), crashes('S1')];
    const soon = judgeEvents(noLeaderForLong(), [...gone, late(leads('S2', 2), 100_000)]);
    const long = judgeEvents(noLeaderForLong(), [...gone, late(leads('S2', 2), 100_001)]);
    expect(soon).toMatchObject({ outcome: 'holds', premises: 1 });
    expect(long).toMatchObject({ outcome: 'violated', witness: [1, 2] });
  });

  it('does not occur if the next leader is elected before the last steps down', () => {
    const story = [leads('S1', 1), leads('S2', 2), stepsDown('S1', 1), late(crashes('S1'), 1)];
    const more = [...story, late(leads('S3', 3), 900_000)];
    expect(judgeEvents(noLeaderForLong(), more)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('counts as a client wait only after the first election', () => {
    const story = [calls('A#1', 'add'), leads('S1', 1), late(ends('A#1'), 50)];
    const more = [...story, late(calls('A#2', 'add'), 60), late(ends('A#2'), 120)];
    expect(measureEvents(longestClientWait('A'), story)).toBe(49);
    expect(measureEvents(longestClientWait('A'), more)).toBe(60);
  });
});

function step(node: string, number: number): EventBuilder {
  return event('fact', {
    node,
    part: 'work',
    type: 'executed',
    data: { request: `step ${number} of J1` },
  });
}

function serves(node: string, request: string): EventBuilder {
  return event('fact', { node, part: 'raft', type: 'executed', data: { request } });
}

/** "W1#2" is the second command of W1. */
function applies(index: number, request: string, command: JobCommand): EventBuilder {
  const [clientId = '', sequenceNum = ''] = request.split('#');
  const logged = { clientId, sequenceNum: Number(sequenceNum), command };
  const data = { index, term: 1, command: logged };
  return event('fact', { node: 'S1', part: 'raft', type: 'applied', data });
}

/** Moves the same command to another log index. */
function at(base: EventBuilder, index: number): EventBuilder {
  return (number) => {
    const original = base(number);
    return { ...original, data: { ...(original.data as object), index } };
  };
}
