import { describe, expect, it } from 'vitest';
import { crashes } from '../../testing/events/request-events.ts';
import { judgeEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { has, releases, uses, wants } from '../../testing/events/waiting.ts';
import type { ClaimInfo } from '../claims/claim.ts';
import { starvationFree } from './starvation.ts';

const WORDS: ClaimInfo = {
  name: 'starvation-free',
  kind: 'always',
  sentence: 'No request is overtaken forever.',
  source: 'Courtois, Heymans and Parnas, Concurrent Control with Readers and Writers, 1971',
};

function verdict(story: readonly EventBuilder[], maxOvertakes = 2, cut = false) {
  return judgeEvents(starvationFree(WORDS, maxOvertakes), story, cut);
}

const reads = (who: string) => uses(who, 'book', 'shared');
const waiting = [wants('W', 'book'), ...reads('R1'), ...reads('R2')];

describe('starvation', () => {
  it('occurs when a request is overtaken more often than allowed', () => {
    expect(verdict([...waiting, ...reads('R1'), has('W', 'book')])).toEqual({
      outcome: 'violated',
      sentence: 'W requested book at 0 ms; R1 (twice) and R2 requested it later but got it first.',
      witness: [0, 2, 5, 8],
      premises: 4,
    });
    expect(verdict([...waiting, has('W', 'book')])).toMatchObject({
      outcome: 'holds',
      sentence: '3 requests had to wait; none was overtaken more than twice.',
      premises: 3,
    });
  });

  it('occurs when an overtaken request is still waiting at the end', () => {
    const before = 'W requested book at 0 ms; R1 and R2 requested it later but got it first';
    const sentence = `${before}, and W was still waiting at the end.`;
    const witness = [0, 2, 5];
    expect(verdict(waiting)).toEqual({ outcome: 'violated', sentence, witness, premises: 3 });
    expect(verdict(waiting, 2, true)).toMatchObject({ outcome: 'unknown', sentence, witness });
    expect(verdict([wants('W', 'x'), wants('A', 'x'), has('A', 'x')]).outcome).toBe('violated');
  });

  it('can happen to a writer if the readers’ holds overlap', () => {
    const readers = [1, 2, 3, 4].flatMap((n) => [
      wants(`R${n}`, 'book', 'shared'),
      has(`R${n}`, 'book', 'shared'),
      ...(n === 1 ? [wants('W', 'book')] : [releases(`R${n - 1}`, 'book', 'shared')]),
    ]);
    // R1 requested before W. R2 and R3 came later, and R4 still holds the lock.
    expect(verdict(readers, 1)).toMatchObject({ outcome: 'violated', witness: [2, 4, 7] });
    expect(verdict(readers, 1).sentence).toContain('; R2 and R3 requested it later');
    expect(verdict(readers, 3).sentence).toContain('; R2, R3 and R4 requested it later');
  });

  it.each<[string, EventBuilder[]]>([
    ['earlier requests', [wants('A', 'x'), wants('W', 'x'), has('A', 'x'), releases('A', 'x')]],
    ['compatible shared requests', [wants('R', 'book', 'shared'), ...reads('R1'), ...reads('R2')]],
    ['holders of another resource', [wants('W', 'book'), ...uses('A', 'other')]],
    ['overtaking a client that then crashes', [...waiting, crashes('W')]],
    ['overtaking a client that then gives up', [...waiting, releases('W', 'book')]],
  ])('is not caused by %s', (_, story) => {
    expect(verdict(story).outcome).toBe('holds');
  });

  it('is counted separately for each request', () => {
    const served = [...waiting, has('W', 'book'), releases('W', 'book')];
    expect(verdict([...served, ...served]).outcome).toBe('holds');
  });

  it('check is vacuous if nothing was requested', () => {
    expect(verdict([])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});
