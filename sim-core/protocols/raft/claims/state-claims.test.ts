/** What servers make of their logs, judged on runs made by hand. */
import { describe, expect, it } from 'vitest';
import { judged } from '../../../testing/told.ts';
import { sameLogOtherState } from './state-claims.ts';
import { appends, becomes, installs, truncates } from '../testing/told.ts';

describe('same-log-other-state', () => {
  const [one, two] = ['S1', 'S2'].map((name) => [appends(name, '1/1 x'), becomes(name, 1, 5)]);

  it('holds where the same log has led to the same state', () => {
    const verdict = judged(sameLogOtherState(), [...one, ...two]);
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('is violated where it has not, and says who has what', () => {
    const told = [...one, appends('S2', '1/1 x'), becomes('S2', 1, 6)];
    expect(judged(sameLogOtherState(), told)).toMatchObject({
      outcome: 'violated',
      sentence: 'S1 and S2 have the same log: after entry 1 they have 5 and 6.',
      witness: [1, 3],
    });
  });

  it('does not mind other states after other logs', () => {
    const told = [...one, appends('S2', '1/2 y'), becomes('S2', 1, 6)];
    expect(judged(sameLogOtherState(), told)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('counts a server that carries out its own log again', () => {
    const told = [...one, truncates('S1', 2), becomes('S1', 1, 6)];
    expect(judged(sameLogOtherState(), told).sentence).toBe(
      'S1 carried out the same log twice: after entry 1 it had 5 and 6.',
    );
  });

  it('takes what a snapshot stands for as part of the log', () => {
    const told = [
      ...one,
      appends('S1', '2/1 y'),
      becomes('S1', 2, 7),
      installs('S2', '1/1'),
      appends('S2', '2/1 y'),
      becomes('S2', 2, 8),
    ];
    expect(judged(sameLogOtherState(), told).witness).toEqual([3, 6]);
  });
});
