/** Lease timers: which of them ends the lease when it fires. */
import { expect, it } from 'vitest';
import { endLease, hasLeaseChanged, leaseTimer, NO_READS } from './nodes/reads.ts';
import { server } from './testing/servers.ts';

it.each([
  ['the newest round that a majority has acknowledged', '5', { ended: 5 }],
  ['a round that is not acknowledged yet', '6', { ended: 6 }],
  ['an earlier round, which no longer matters', '4', {}],
  ['a higher round from an earlier term', '9', {}],
])('handles the timer of %s', (_, key, expected) => {
  const reading = { ...NO_READS, round: 6, acknowledged: { S2: 5, S3: 3 } };
  const changed = endLease(server({ currentTerm: 2, reading }), { type: 'lease', key });
  expect(changed).toEqual('ended' in expected ? { reading: { ...reading, ...expected } } : {});
});

/** Returns a leader in `round`, with an earlier round acknowledged by a majority. */
function inRound(round, acknowledged) {
  return server({
    currentTerm: 2,
    reading: { ...NO_READS, round, acknowledged: { S2: acknowledged } },
  });
}

it('a long-lived leader reuses its timers and maps each to the right round', () => {
  const keys = Array.from({ length: 2000 }, (_, round) => leaseTimer(inRound(round, 0)).key);
  expect(new Set(keys).size).toBe(256);
  const fire = (round) => endLease(inRound(1026, 1023), { type: 'lease', key: keys[round] });
  expect(fire(1022)).toEqual({});
  expect(fire(1023).reading.ended).toBe(1023);
  expect(fire(1025).reading.ended).toBe(1025);
});

it('a round whose timer was reused by a later round gives no lease', () => {
  expect(hasLeaseChanged(inRound(260, 5))).toBe(true);
  expect(hasLeaseChanged(inRound(261, 5))).toBe(false);
});
