import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crashes } from '../../testing/events/request-events.ts';
import { judgeEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { has, releases, wants } from '../../testing/events/waiting.ts';
import type { ClaimInfo } from '../claims/claim.ts';
import { mutualExclusion } from './mutual-exclusion.ts';

const WORDS: ClaimInfo = {
  name: 'two-holders',
  kind: 'never',
  sentence: 'Two clients hold an exclusive resource.',
  source: 'Dijkstra, Solution of a Problem in Concurrent Programming Control, 1965',
};

const verdict = (story: readonly EventBuilder[]) => judgeEvents(mutualExclusion(WORDS), story);

describe('mutual exclusion', () => {
  it('is violated when a second client acquires a held resource', () => {
    expect(verdict([wants('A', 'x'), has('A', 'x'), wants('B', 'x'), has('B', 'x')])).toEqual({
      outcome: 'violated',
      sentence: 'A has held x since 0.001 ms, and now B holds it too.',
      witness: [1, 3],
      premises: 2,
    });
  });

  it.each<[string, EventBuilder[]]>([
    ['clients that take turns', [has('A', 'x'), releases('A', 'x'), has('B', 'x')]],
    ['holders of different resources', [has('A', 'x'), has('B', 'y')]],
    ['shared holders', [has('A', 'x', 'shared'), has('B', 'x', 'shared')]],
    ['a holder that is reported twice', [has('A', 'x'), has('A', 'x')]],
    ['a holder that crashed', [has('A', 'x'), crashes('A'), has('B', 'x')]],
    ['a client that only waits', [has('A', 'x'), wants('B', 'x')]],
  ])('holds for %s', (_, story) => {
    expect(verdict(story).outcome).toBe('holds');
  });

  it('agrees with counting the holders at every moment', async () => {
    const edit = fc.tuple(fc.constantFrom('A', 'B', 'C'), fc.constantFrom('x', 'y'), fc.boolean());
    await fc.assert(
      fc.property(fc.array(edit, { maxLength: 8 }), (changes) => {
        const story = changes.map(([who, what, takes]) => (takes ? has : releases)(who, what));
        const isExclusive = changes.every((_, last) =>
          ['x', 'y'].every((what) => countHolders(changes.slice(0, last + 1), what) < 2),
        );
        expect(verdict(story).outcome).toBe(isExclusive ? 'holds' : 'violated');
      }),
    );
  });

  it('counts the acquisitions in the scenario’s own terms', () => {
    const claim = mutualExclusion(WORDS, 'The seat was booked');
    expect(judgeEvents(claim, [has('A', 'x')]).sentence).toBe('The seat was booked once.');
    expect(verdict([has('A', 'x'), has('B', 'y')]).sentence).toBe(
      'A resource was acquired twice, with no conflicting holders.',
    );
  });

  it('holds vacuously if nothing was held', () => {
    expect(verdict([])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

/** Counts the clients whose last fact about the resource is `holds`. */
function countHolders(edits: readonly (readonly [string, string, boolean])[], what: string) {
  return ['A', 'B', 'C'].filter(
    (who) => edits.findLast((edit) => edit[0] === who && edit[1] === what)?.[2],
  ).length;
}
