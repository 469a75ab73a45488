/** Tests the ABA claim on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { fooled } from './check-then-act-claims.ts';
import { commits, reads } from '../testing/history-builders.ts';

describe('a compare_and_swap is fooled', () => {
  it('when the value has changed and changed back', () => {
    const story = [
      reads('A#1', 'car', 1),
      commits('B#1', 'car=sedan', 2),
      commits('C#1', 'car=roadster', 3),
      reads('A#2', 'car', 3), // The swap itself reads the value that it compares.
      commits('A#2', 'car=coupe', 4),
    ];
    expect(judgeEvents(fooled(), story)).toEqual({
      outcome: 'violated',
      sentence: 'A swapped version 3 of car, but had read an older version with the same value.',
      witness: [0, 2, 4],
      premises: 3,
    });
  });

  it('but not when nothing has changed since the client’s read', () => {
    const story = [reads('A#1', 'car', 1), reads('A#2', 'car', 1), commits('A#2', 'car=coupe', 2)];
    expect(judgeEvents(fooled(), story)).toMatchObject({ outcome: 'holds', premises: 1 });
  });
});
