/**
 * Claims that a client is never notified, on hand-written runs. If a run was cut short, the
 * notification may still have been in flight.
 */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  begins,
  ends,
  sends,
  reports,
} from '../../../../sim-core/testing/events/request-events.ts';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { watcherNeverNotified } from './gap-claims.ts';
import { earlyBirdNeverKnows, lateJoinerNeverKnows } from './maintenance-claims.ts';
import { everyStateInOrder, statesMissed } from './notification-claims.ts';
import { historyInferred, valueNeverSeen } from './stream-claims.ts';
import { transitionMissed } from './trigger-claims.ts';
import { MISSED_BY_FLAG } from './words/unheard-claim-words.ts';
import { changeMissed } from './unheard-claims.ts';

const believes = (node: string, value: string) =>
  reports(node, { fact: 'believes', about: 'limit', value });

const committed = reports('rank0', {
  fact: 'committed',
  store: 'primary',
  key: 'limit',
  version: 1,
  value: '20',
});

const [claimInfo] = MISSED_BY_FLAG;
const job = { about: 'limit', maker: 'A', follower: 'W', states: ['10', '20'] };
const stream = { key: 'limit', watcher: 'W' };
const trigger = { writer: 'A', follower: 'W', points: ['limit'], about: 'all', first: '' };
const announced = [begins('A', 'A#1', 'commit'), ends('A', 'A#1')];

/** Each claim with a run in which W has not been notified yet. */
const CASES: readonly (readonly [Claim, readonly EventBuilder[]])[] = [
  [watcherNeverNotified('W', 'limit'), [believes('W', '10'), committed]],
  [
    changeMissed(claimInfo!, 'W', { key: 'limit', value: '20', writer: 'A' }),
    [believes('W', '10'), believes('A', '20')],
  ],
  [statesMissed(job), [believes('A', '20')]],
  [everyStateInOrder(job), [believes('A', '20')]],
  [valueNeverSeen(stream), [believes('A', '20')]],
  [historyInferred(stream, false), [believes('A', '20')]],
  [transitionMissed(trigger), [believes('A', '20')]],
  [lateJoinerNeverKnows(['W']), [...announced, sends('W', 'rank0', 'W#1')]],
  [earlyBirdNeverKnows(['W']), [sends('W', 'rank0', 'W#1'), ...announced]],
];

describe.each(CASES.map(([claim, events]) => ({ name: claim.name, claim, told: events })))(
  '$name',
  ({ claim, told: events }) => {
    it('is violated in a complete run, and unknown in a run cut short', () => {
      expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'violated', premises: 1 });
      expect(judgeEvents(claim, events, true).outcome).toBe('unknown');
    });

    it('holds once the notification arrives', () => {
      expect(judgeEvents(claim, [...events, believes('W', '20')]).outcome).toBe('holds');
    });
  },
);

it('reports an out-of-order state even in a run cut short', () => {
  const events = [believes('A', '10'), believes('A', '20'), believes('W', '20')];
  expect(judgeEvents(everyStateInOrder(job), events, true).outcome).toBe('violated');
});
