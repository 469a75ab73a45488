import { describe, expect, it } from 'vitest';
import {
  begins,
  crashes,
  delivers,
  duplicates,
  ends,
  executes,
  loses,
  recalls,
  sends,
} from '../testing/events/request-events.ts';
import { judgeEvents, type EventBuilder } from '../testing/events/event-builder.ts';
import type { Claim, ClaimInfo } from './claims/claim.ts';
import { exactlyOnce, executedAtMostOnce, noReplyBeforeExecution } from './exactly-once.ts';

const WORDS: ClaimInfo = {
  name: 'exactly-once',
  kind: 'always',
  sentence: 'A request is executed exactly once.',
  source: 'Birrell and Nelson, Implementing Remote Procedure Calls, 1984, section 3.1',
};

const IN_FLIGHT = 'its message to S1 was still in flight when the run ended';

const issued = [begins('A', 'A#1'), sends('A', 'S1', 'A#1')];

describe('at most once', () => {
  const perLife = executedAtMostOnce(WORDS, 'in one server’s life');
  const anywhere = executedAtMostOnce(WORDS, 'anywhere');

  it('allows one execution per replica, and another after a restart', () => {
    const story = [executes('S1', 'r'), executes('S2', 'r'), crashes('S1'), executes('S1', 'r')];
    expect(judgeEvents(perLife, story)).toMatchObject({ outcome: 'holds', premises: 3 });
  });

  it('is violated by two servers in the scope "anywhere"', () => {
    expect(judgeEvents(anywhere, [executes('S1', 'r'), executes('S2', 'r')])).toMatchObject({
      outcome: 'violated',
      sentence: 'S1 executed r, and then S2 executed it again.',
      witness: [0, 1],
      premises: 2,
    });
  });

  it('is violated across a restart in the scope "anywhere"', () => {
    const story = [executes('S1', 'r'), crashes('S1'), executes('S1', 'r')];
    expect(judgeEvents(anywhere, story).sentence).toBe('S1 executed r twice.');
  });

  it('distinguishes a retry from a network duplicate', () => {
    const first = [...issued, delivers(1, 'S1'), executes('S1', 'A#1', 2)];
    const retry = [...first, sends('A', 'S1', 'A#1'), delivers(4, 'S1'), executes('S1', 'A#1', 5)];
    expect(judgeEvents(perLife, retry)).toMatchObject({
      sentence: 'S1 executed A#1 twice: the second time for a retry.',
      witness: [3, 4, 6],
    });
    const duplicate = duplicates(1, 'A', 'S1', 'A#1');
    const copied = [...first, duplicate, delivers(1, 'S1', 1), executes('S1', 'A#1', 5)];
    expect(judgeEvents(perLife, copied)).toMatchObject({
      sentence: 'S1 executed A#1 twice: the second time for a duplicate of the same message.',
      witness: [3, 4, 6],
    });
  });

  it('mentions no retry when one message was executed twice', () => {
    const story = [
      ...issued,
      delivers(1, 'S1'),
      executes('S1', 'A#1', 2),
      executes('S1', 'A#1', 2),
    ];
    expect(judgeEvents(perLife, story)).toMatchObject({
      sentence: 'S1 executed A#1 twice.',
      witness: [3, 4],
    });
  });
});

describe('a request is lost', () => {
  const claim = exactlyOnce(WORDS, 'anywhere');
  it.each<[string, EventBuilder[], string, number[]]>([
    [
      'if its message is lost',
      [loses(1, 'partition')],
      'its message to S1 was lost (partition) at 0.002 ms, and it was not resent',
      [0, 1, 2],
    ],
    [
      'if all of its messages are lost',
      [loses(1, 'loss'), sends('A', 'S2', 'A#1'), loses(3, 'down')],
      'both of its messages were lost, the last one to S2 (down) at 0.004 ms',
      [0, 3, 4],
    ],
    [
      'if the server ignores it',
      [delivers(1, 'S1')],
      'S1 received it at 0.002 ms and did not act on it',
      [0, 2],
    ],
    [
      'if the server crashes',
      [delivers(1, 'S1'), crashes('S1')],
      'S1 received it at 0.002 ms and crashed at 0.003 ms',
      [0, 2, 3],
    ],
  ])('%s', (_, story, why, witness) => {
    const events = [...issued, ...story];
    const sentence = `A's request A#1 was never executed: ${why}.`;
    expect(judgeEvents(claim, events)).toEqual({
      outcome: 'violated',
      sentence,
      witness,
      premises: 1,
    });
    expect(judgeEvents(claim, [...events, ends('A', 'A#1', 'info')]).outcome).toBe('violated');
    expect(judgeEvents(claim, events, true)).toMatchObject({ outcome: 'unknown', sentence });
  });

  it('if its client never sent it', () => {
    const { sentence } = judgeEvents(claim, [begins('A', 'A#1')]);
    expect(sentence).toBe("A's request A#1 was never executed: it was never sent.");
  });

  it('if it belongs to no client operation and gets no reply', () => {
    const ask = [sends('S1', 'S2', 'r'), delivers(0, 'S2')];
    expect(judgeEvents(claim, ask).outcome).toBe('violated');
    expect(judgeEvents(claim, [...ask, sends('S2', 'S1', 'r'), delivers(2, 'S1')]).outcome).toBe(
      'holds',
    );
  });

  it.each<[string, EventBuilder[]]>([
    ['executed', [executes('S1', 'A#1')]],
    ['recalled', [recalls('S1', 'A#1')]],
    ['refused', [ends('A', 'A#1', 'fail')]],
  ])('unless it was %s', (_, story) => {
    expect(judgeEvents(claim, [...issued, ...story])).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
  });

  it('with outcome unknown while its message is in flight', () => {
    expect(judgeEvents(claim, issued)).toMatchObject({
      outcome: 'unknown',
      sentence: `A's request A#1 was never executed: ${IN_FLIGHT}.`,
      witness: [0, 1],
    });
  });
});

describe('no reply before execution', () => {
  const claim = noReplyBeforeExecution(WORDS);
  const answer = [...issued, delivers(1, 'S1'), sends('S1', 'A', 'A#1'), delivers(3, 'A')];

  it.each([
    ['ok', 'an ack'],
    ['fail', 'a rejection'],
  ] as const)('is violated by an early %s', (why, events) => {
    expect(judgeEvents(claim, [...answer, ends('A', 'A#1', why)])).toEqual({
      outcome: 'violated',
      sentence: `A got ${events} for A#1, which had not been executed.`,
      witness: [0, 4, 5],
      premises: 1,
    });
  });

  it.each<[string, EventBuilder[]]>([
    ['the reply follows the execution', [...issued, executes('S1', 'A#1'), ends('A', 'A#1')]],
    ['the reply is cached', [...issued, recalls('S1', 'A#1'), ends('A', 'A#1')]],
    ['the client gives up on its own', [...issued, ends('A', 'A#1', 'fail')]],
    ['there is no reply', [...issued, ends('A', 'A#1', 'info')]],
  ])('holds if %s', (_, story) => {
    expect(judgeEvents(claim, story).outcome).toBe('holds');
  });
});

describe('exactly once', () => {
  it('checks all three conditions', () => {
    const claim = exactlyOnce(WORDS, 'anywhere');
    const lost = [...issued, loses(1, 'loss')];
    const twice = [...issued, executes('S1', 'A#1'), executes('S1', 'A#1')];
    for (const story of [lost, twice, [...issued, ends('A', 'A#1')]]) {
      expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'violated', premises: 1 });
    }
    const fine = [...issued, executes('S1', 'A#1'), ends('A', 'A#1')];
    const sentence =
      'The request was not executed twice, lost, or replied to before it was executed.';
    expect(judgeEvents(claim, fine)).toMatchObject({ outcome: 'holds', sentence, premises: 1 });
  });

  it.each<Claim>([
    executedAtMostOnce(WORDS, 'anywhere'),
    noReplyBeforeExecution(WORDS),
    exactlyOnce(WORDS, 'anywhere'),
  ])('holds vacuously if there are no requests', (claim) => {
    expect(judgeEvents(claim, [])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
