import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { pairRows } from './pairs.ts';
import { NO_RUNS, type Tally } from './tally.ts';

const lesson: Lesson = {
  ...SCENARIOS[0]!.lesson,
  measures: [{ name: 'sent', title: 'Messages', unit: 'message' }],
  pairs: [
    {
      name: 'fewer-messages',
      sentence: 'One event takes fewer messages than many watches.',
      measure: 'sent',
      less: 'event',
      than: 'watches',
      expect: { is: 'holds' },
    },
  ],
};

/** Returns a tally of runs with these values, starting at seed 1. */
function tally(...values: readonly number[]): Tally {
  const bySeed = new Map(values.map((value, index) => [index + 1, value]));
  return { ...NO_RUNS, runs: values.length, measured: { sent: bySeed } };
}

function row(event: Tally | null, watches: Tally | null) {
  return pairRows(lesson, (variant) => (variant === 'event' ? event : watches))[0];
}

describe('a paired claim', () => {
  it('compares seed by seed, and reports both medians', () => {
    expect(row(tally(3, 9, 4), tally(7, 10, 5))).toMatchObject({
      ok: true,
      runs: 3,
      sentence: 'No violation in 3 runs. The median is 4 messages, against 7 messages for watches.',
    });
  });

  it('is violated if the first variant’s value is not lower', () => {
    const { ok, violated, sentence } = row(tally(3, 9, 4), tally(7, 9, 5))!;
    expect([ok, violated]).toEqual([false, 1]);
    expect(sentence).toMatch(/^Violated in 1 of 3 runs, first with seed 2/);
  });

  it('is not checked if a variant was not run or has no measurements', () => {
    expect(row(tally(3), null)).toBeUndefined();
    expect(row(tally(3), tally())).toMatchObject({ ok: false, runs: 0 });
  });
});
