/** Claims about a key's latest value, on hand-written runs in which rank 0 crashes. */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { crashes, reports } from '../../../../sim-core/testing/events/request-events.ts';
import { judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { watcherNeverNotified } from './gap-claims.ts';
import { learnsTheLast } from './order-claims.ts';
import { latestKnown } from './stream-claims.ts';
import { knowsInTheEnd } from './trigger-claims.ts';
import { MISSED_BY_FLAG } from './words/unheard-claim-words.ts';
import { changeMissed, valueChanges } from './unheard-claims.ts';

const LIMIT = 'queue.limit';

const believes = (node: string, value: string) =>
  reports(node, { fact: 'believes', about: LIMIT, value });
const commits = (key: string) =>
  reports('rank0', { fact: 'committed', store: 'primary', key, version: 1, value: '20' });

const written = [commits(LIMIT), believes('A', '20')];
const readsOld = believes('W', '10');

const [claimInfo] = MISSED_BY_FLAG;
const changing = { key: LIMIT, value: '20', writer: 'A' };
const trigger = { writer: 'A', follower: 'W', points: [LIMIT], about: LIMIT, first: '10' };

const CLAIMS: readonly Claim[] = [
  changeMissed(claimInfo!, 'W', changing),
  watcherNeverNotified('W', LIMIT),
  learnsTheLast({ key: LIMIT, looker: 'W', values: ['10', '20'] }),
  latestKnown({ key: LIMIT, watcher: 'W' }),
  knowsInTheEnd(trigger),
];

describe.each(CLAIMS.map((claim) => ({ name: claim.name, claim })))('$name', ({ claim }) => {
  it('does not require a value that rank 0 has lost', () => {
    const lost = [...written, crashes('rank0'), readsOld];
    expect(judgeEvents(claim, lost)).toMatchObject({ outcome: 'holds', premises: 0 });
    const another = [...written, crashes('rank1'), readsOld];
    expect(judgeEvents(claim, another).outcome).toBe('violated');
  });

  it('requires a value that was rewritten, even through its directory', () => {
    const again = [...written, crashes('rank0'), readsOld, commits('queue'), believes('A', '20')];
    expect(judgeEvents(claim, again).outcome).toBe('violated');
  });
});

it('does not count a value that rank 0 has lost as stored', () => {
  expect(judgeEvents(valueChanges(changing), written).outcome).toBe('holds');
  const lost = judgeEvents(valueChanges(changing), [...written, crashes('rank0')]);
  expect(lost).toMatchObject({ outcome: 'violated' });
  expect(lost.sentence).toBe('Rank 0 crashed and lost the write to queue.limit.');
});
