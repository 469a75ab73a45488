/** Tests the pair claims, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import {
  judgeEvents,
  measureEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { mismatchNoticed, readerGetsAPair, readings, tornPairAccepted } from './pair-claims.ts';
import { THE_PAIR } from '../programs/read-pair.ts';
import { calls, ends, states } from '../testing/history-builders.ts';

function gets(request: string, alias: string, content: string): EventBuilder[] {
  return [calls(request, 'get', alias), ends(request, content)];
}

function accepts(node: string, ...value: readonly string[]): EventBuilder {
  return states(node, 'believes', '', { about: THE_PAIR, value });
}

const discards = states('B', 'noticed', '', { about: THE_PAIR, value: ['roadster', 'tourer'] });
const halfNew = [...gets('B#1', 'car', 'roadster'), ...gets('B#2', 'motorbike', 'tourer')];

describe('a torn pair is accepted', () => {
  it('when a reader combines halves of different pairs', () => {
    expect(
      judgeEvents(tornPairAccepted(), [...halfNew, accepts('B', 'roadster', 'tourer')]),
    ).toEqual({
      outcome: 'violated',
      sentence: 'B accepted a roadster and a tourer as a pair.',
      witness: [1, 3, 4],
      premises: 1,
    });
  });

  it('but not when the reader discards it and accepts a matching pair', () => {
    const story = [...halfNew, discards, accepts('B', 'roadster', 'roadster')];
    expect(judgeEvents(tornPairAccepted(), story)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('but not when the client’s fact is about something else', () => {
    const other = states('B', 'believes', '', { about: 'car', value: ['roadster', 'tourer'] });
    expect(judgeEvents(tornPairAccepted(), [other])).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });
});

describe('a mismatch', () => {
  it('is noticed when a reader records it', () => {
    const seen = judgeEvents(mismatchNoticed(), [...halfNew, discards]);
    expect(seen).toMatchObject({ outcome: 'holds', witness: [4] });
    expect(judgeEvents(mismatchNoticed(), halfNew).outcome).toBe('violated');
  });
});

describe('a reader gets a pair', () => {
  it('when it accepts one, and every read is counted', () => {
    const story = [discards, accepts('B', 'roadster', 'roadster')];
    const pair = { outcome: 'holds', witness: [1], premises: 1 };
    expect(judgeEvents(readerGetsAPair(['B']), story)).toMatchObject(pair);
    expect(measureEvents(readings(), story)).toBe(2);
  });

  it('unless it accepts none, which is unknown if the run was cut off', () => {
    const story = [accepts('B', 'roadster', 'roadster')];
    const never = { outcome: 'violated', sentence: 'C never accepted a pair.' };
    expect(judgeEvents(readerGetsAPair(['B', 'C']), story)).toMatchObject(never);
    expect(judgeEvents(readerGetsAPair(['B', 'C']), story, true).outcome).toBe('unknown');
  });
});
