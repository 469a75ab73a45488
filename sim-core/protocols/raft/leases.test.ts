/** Lease timers: which of them ends the lease when it fires. */
import { expect, it } from 'vitest';
import { endLease, isLeaseNews, leaseOfRound, NO_READS } from './reads.ts';
import { server } from './testing/servers.ts';

it.each([
  ['the newest round that a majority has acknowledged', '5', { ended: 5 }],
  ['a round that is not acknowledged yet', '6', { ended: 6 }],
  ['an earlier round, which no longer matters', '4', {}],
  ['a higher round from an earlier term', '9', {}],
])('handles the timer of %s', (_, key, told) => {
  const reading = { ...NO_READS, round: 6, acknowledged: { S2: 5, S3: 3 } };
  const changed = endLease(server({ currentTerm: 2, reading }), { type: 'lease', key });
  expect(changed).toEqual('ended' in told ? { reading: { ...reading, ...told } } : {});
});

/** Returns a leader in `round`, with an earlier round acknowledged by a majority. */
function inRound(round, answered) {
  return server({
    currentTerm: 2,
    reading: { ...NO_READS, round, acknowledged: { S2: answered } },
  });
}

it('a long-lived leader reuses its timers and maps each to the right round', () => {
  const keys = Array.from({ length: 2000 }, (_, round) => leaseOfRound(inRound(round, 0)).key);
  expect(new Set(keys).size).toBe(256);
  const over = (round) => endLease(inRound(1026, 1023), { type: 'lease', key: keys[round] });
  expect(over(1022)).toEqual({});
  expect(over(1023).reading.ended).toBe(1023);
  expect(over(1025).reading.ended).toBe(1025);
});

it('a round whose timer was reused by a later round gives no lease', () => {
  expect(isLeaseNews(inRound(260, 5))).toBe(true);
  expect(isLeaseNews(inRound(261, 5))).toBe(false);
});
