/** The claim about replicated state, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { sameLogOtherState } from './state-claims.ts';
import { appends, becomes, installs, truncates } from '../testing/trace-events.ts';

describe('same-log-other-state', () => {
  const [one, two] = ['S1', 'S2'].map((name) => [appends(name, '1/1 x'), becomes(name, 1, 5)]);

  it('holds if the same log produces the same state', () => {
    const verdict = judgeEvents(sameLogOtherState(), [...one, ...two]);
    expect(verdict).toMatchObject({ outcome: 'holds', premises: 1 });
  });

  it('is violated if the states differ, and names both', () => {
    const trace = [...one, appends('S2', '1/1 x'), becomes('S2', 1, 6)];
    expect(judgeEvents(sameLogOtherState(), trace)).toMatchObject({
      outcome: 'violated',
      sentence: 'S1 and S2 applied the same log, but after entry 1 they had 5 and 6.',
      witness: [1, 3],
    });
  });

  it('allows different states after different logs', () => {
    const trace = [...one, appends('S2', '1/2 y'), becomes('S2', 1, 6)];
    expect(judgeEvents(sameLogOtherState(), trace)).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
  });

  it('compares a server with itself when it replays its log', () => {
    const trace = [...one, truncates('S1', 2), becomes('S1', 1, 6)];
    expect(judgeEvents(sameLogOtherState(), trace).sentence).toBe(
      'S1 applied the same log twice, but after entry 1 it had 5 and 6.',
    );
  });

  it('treats the entries that a snapshot covers as part of the log', () => {
    const trace = [
      ...one,
      appends('S1', '2/1 y'),
      becomes('S1', 2, 7),
      installs('S2', '1/1'),
      appends('S2', '2/1 y'),
      becomes('S2', 2, 8),
    ];
    expect(judgeEvents(sameLogOtherState(), trace).witness).toEqual([3, 6]);
  });
});
