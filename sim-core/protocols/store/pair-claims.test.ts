/** Tests the pair claims, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { judged, measured, type Said } from '../../testing/told.ts';
import { mismatchNoticed, readerGetsAPair, readings, tornPairAccepted } from './pair-claims.ts';
import { THE_PAIR } from './programs/read-pair.ts';
import { calls, ends, states } from './testing/told.ts';

function gets(request: string, alias: string, content: string): Said[] {
  return [calls(request, 'get', alias), ends(request, content)];
}

function takes(node: string, ...value: readonly string[]): Said {
  return states(node, 'believes', '', { about: THE_PAIR, value });
}

const doubts = states('B', 'noticed', '', { about: THE_PAIR, value: ['roadster', 'tourer'] });
const halfNew = [...gets('B#1', 'car', 'roadster'), ...gets('B#2', 'motorbike', 'tourer')];

describe('a torn pair is accepted', () => {
  it('when a reader combines halves of different pairs', () => {
    expect(judged(tornPairAccepted(), [...halfNew, takes('B', 'roadster', 'tourer')])).toEqual({
      outcome: 'violated',
      sentence: 'B accepted a roadster and a tourer as a pair.',
      witness: [1, 3, 4],
      premises: 1,
    });
  });

  it('but not when the reader discards it and accepts a matching pair', () => {
    const story = [...halfNew, doubts, takes('B', 'roadster', 'roadster')];
    expect(judged(tornPairAccepted(), story)).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('but not when the client’s fact is about something else', () => {
    const other = states('B', 'believes', '', { about: 'car', value: ['roadster', 'tourer'] });
    expect(judged(tornPairAccepted(), [other])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

describe('a mismatch', () => {
  it('is noticed when a reader records it', () => {
    const seen = judged(mismatchNoticed(), [...halfNew, doubts]);
    expect(seen).toMatchObject({ outcome: 'holds', witness: [4] });
    expect(judged(mismatchNoticed(), halfNew).outcome).toBe('violated');
  });
});

describe('a reader gets a pair', () => {
  it('when it accepts one, and every read is counted', () => {
    const story = [doubts, takes('B', 'roadster', 'roadster')];
    const pair = { outcome: 'holds', witness: [1], premises: 1 };
    expect(judged(readerGetsAPair(['B']), story)).toMatchObject(pair);
    expect(measured(readings(), story)).toBe(2);
  });

  it('unless it accepts none, which is unknown if the run was cut off', () => {
    const story = [takes('B', 'roadster', 'roadster')];
    const never = { outcome: 'violated', sentence: 'C never got a pair.' };
    expect(judged(readerGetsAPair(['B', 'C']), story)).toMatchObject(never);
    expect(judged(readerGetsAPair(['B', 'C']), story, true).outcome).toBe('unknown');
  });
});
