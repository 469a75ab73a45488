/** Ring claims on hand-written traces, with and without stopped members. */
import { describe, expect, it } from 'vitest';
import { crashes, states } from '../../testing/posted.ts';
import { judged } from '../../testing/told.ts';
import { twoMemberListsAtWork } from './claims.ts';
import { livingMemberDropped } from './fault-claims.ts';
import { memberStandsForEver, ringStoppedForEver, theRingResumes } from './progress-claims.ts';

const says = (node, value) => states(node, { fact: 'believes', about: 'the ring', value });
const stops = (node) => says(node, 'stands still');
const goesOn = (node) => says(node, 'is at work');
const works = (by, list) => states(by, { fact: 'holds', resource: list, mode: 'shared' });

describe('a ring', () => {
  it('has stopped forever if all its live members have', () => {
    const told = [stops('A'), stops('B'), crashes('B')];
    expect(judged(ringStoppedForEver(), told)).toMatchObject({
      outcome: 'violated',
      premises: 2,
      sentence: 'A is stopped at the end, and no other member is working.',
    });
    expect(judged(ringStoppedForEver(), [...told, goesOn('A')])).toMatchObject({
      outcome: 'holds',
      premises: 2,
    });
  });

  it('does not exercise the claims if no member stops', () => {
    for (const claim of [ringStoppedForEver(), memberStandsForEver()]) {
      expect(judged(claim, [goesOn('A')])).toMatchObject({
        outcome: 'holds',
        premises: 0,
        sentence: 'No member was told to stop.',
      });
    }
  });

  it('that does not run its jobs has the last event as the witness', () => {
    expect(judged(theRingResumes(2), [goesOn('A'), goesOn('B')])).toMatchObject({
      outcome: 'violated',
      witness: [1],
      sentence: 'Jobs 1 and 2 were never run.',
    });
  });
});

describe('its members', () => {
  it('must all use the same list', () => {
    const claim = twoMemberListsAtWork();
    const both = [works('A', 'A B'), works('B', 'A B')];
    expect(judged(claim, both.slice(0, 1)).sentence).toBe(
      'A member started work with the same list as the others.',
    );
    expect(judged(claim, both).sentence).toBe(
      'Members started work twice, always with the same list as the others.',
    );
    expect(judged(claim, [...both, works('C', 'A B C')]).sentence).toBe(
      'C uses the list A B C, but A uses A B.',
    );
  });

  it('may be dropped only if they have crashed', () => {
    const gives = states('Master', { fact: 'noticed', about: 'silence', value: 'A' });
    expect(judged(livingMemberDropped(), [crashes('A'), gives]).outcome).toBe('holds');
    expect(judged(livingMemberDropped(), [gives]).sentence).toBe(
      'The Master dropped A at 0 ms, but it was alive.',
    );
  });
});
