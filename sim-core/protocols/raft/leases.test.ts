/** Which of the timers that leases run on ends a lease. */
import { expect, it } from 'vitest';
import { endLease, isLeaseNews, leaseOfRound, NO_READS } from './reads.ts';
import { server } from './testing/servers.ts';

it.each([
  ['the newest round that a majority has answered', '5', { ended: 5 }],
  ['a round that is still to be answered', '6', { ended: 6 }],
  ['an earlier one, which does not matter any more', '4', {}],
  ['one of an earlier term, when there were more', '9', {}],
])('the time is over of %s', (_, key, told) => {
  const reading = { ...NO_READS, round: 6, acknowledged: { S2: 5, S3: 3 } };
  const changed = endLease(server({ currentTerm: 2, reading }), { type: 'lease', key });
  expect(changed).toEqual('ended' in told ? { reading: { ...reading, ...told } } : {});
});

/** A leader in this round, of which a majority has answered that one. */
function inRound(round, answered) {
  return server({
    currentTerm: 2,
    reading: { ...NO_READS, round, acknowledged: { S2: answered } },
  });
}

it('a leader of long standing uses its timers again, and knows whose time is over', () => {
  const keys = Array.from({ length: 2000 }, (_, round) => leaseOfRound(inRound(round, 0)).key);
  expect(new Set(keys).size).toBe(256);
  const over = (round) => endLease(inRound(1026, 1023), { type: 'lease', key: keys[round] });
  expect(over(1022)).toEqual({});
  expect(over(1023).reading.ended).toBe(1023);
  expect(over(1025).reading.ended).toBe(1025);
});

it('a round whose timer a later one has taken gives no lease', () => {
  expect(isLeaseNews(inRound(260, 5))).toBe(true);
  expect(isLeaseNews(inRound(261, 5))).toBe(false);
});
