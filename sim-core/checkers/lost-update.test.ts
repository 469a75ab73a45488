import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { event, judgeEvents, type EventBuilder } from '../testing/events/event-builder.ts';
import type { ClaimInfo } from './claims/claim.ts';
import { lostUpdate } from './lost-update.ts';

const WORDS: ClaimInfo = {
  name: 'update-lost',
  kind: 'never',
  sentence: 'An update is lost.',
  source: 'Gray and Reuter, Transaction Processing, 1993, 7.6',
};

const verdict = (story: readonly EventBuilder[]) => judgeEvents(lostUpdate(WORDS), story);

function reads(who: string, version: number, key = 'x'): EventBuilder {
  return event('fact', { type: 'read', request: `${who}#1`, data: { key, version } });
}

function writes(who: string, version: number, key = 'x'): EventBuilder {
  const data = { store: 'file', key, version, value: who };
  return event('fact', { type: 'committed', request: `${who}#1`, data });
}

describe('an update', () => {
  it('is lost if a client overwrites it without reading it', () => {
    const story = [reads('A', 1), reads('B', 1), writes('A', 2), writes('B', 3)];
    expect(verdict(story)).toEqual({
      outcome: 'violated',
      sentence: 'B overwrote an update to x without reading it: it replaced A with B.',
      witness: [1, 2, 3],
      premises: 2,
    });
  });

  it.each<[string, EventBuilder[]]>([
    ['clients that take turns', [reads('A', 1), writes('A', 2), reads('B', 2), writes('B', 3)]],
    [
      'writes to different keys',
      [reads('A', 1), reads('B', 1, 'y'), writes('A', 2), writes('B', 2, 'y')],
    ],
    ['a client that reads again', [reads('B', 1), writes('A', 2), reads('B', 2), writes('B', 3)]],
    ['a client that never read', [writes('A', 1), writes('B', 2)]],
    ['a client that writes twice', [reads('A', 1), writes('A', 2), writes('A', 3)]],
  ])('is not lost by %s', (_, story) => {
    expect(verdict(story).outcome).toBe('holds');
  });

  it('is lost exactly when the total is less than the number of increments', async () => {
    // Each client reads, and later writes the value that it read plus one.
    await fc.assert(
      fc.property(fc.shuffledSubarray([0, 0, 1, 1, 2, 2], { minLength: 6 }), (turns) => {
        const seen = new Map<number, number>();
        const story = [] as EventBuilder[];
        let version = 1;
        let held = 0;
        for (const who of turns) {
          const name = 'ABC'[who] ?? '';
          const read = seen.get(who);
          if (read === undefined) {
            seen.set(who, held);
            story.push(reads(name, version));
          } else {
            held = read + 1;
            version++;
            story.push(writes(name, version));
          }
        }
        expect(verdict(story).outcome).toBe(held === 3 ? 'holds' : 'violated');
      }),
    );
  });
});
