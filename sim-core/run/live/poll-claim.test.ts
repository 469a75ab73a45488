/** A live run reports each distinct violation once. */
import { expect, test } from 'vitest';
import { violated, type Claim } from '../../checkers/claims/claim.ts';
import { withEventFilter } from '../../checkers/claims/event-filter.ts';
import { firstBreach } from '../../checkers/claims/first-breach.ts';
import { statelessObserver } from '../../checkers/claims/observer.ts';
import { executedAtMostOnce } from '../../checkers/exactly-once.ts';
import { linearizable } from '../../checkers/linearizability/linearizable.ts';
import { lostUpdate } from '../../checkers/lost-update.ts';
import { toAnyModel } from '../../checkers/models/all.ts';
import { register } from '../../checkers/models/register.ts';
import { sessionGuarantees } from '../../checkers/sessions/claims.ts';
import { event, type EventBuilder } from '../../testing/events/event-builder.ts';
import { pollClaim } from './poll-claim.ts';

const INFO = { name: 'claim', kind: 'always', sentence: '', source: '' } as const;

/** Returns the sentences of the violations. Each step is an instant. */
function listTold(claim: Claim, steps: readonly EventBuilder[][], findsRepeats = true): string[] {
  const polled = pollClaim(claim, findsRepeats);
  let events = 0;
  return steps.flatMap((step, n) => {
    for (const build of step) polled.recorder.event({ ...build(events++), n });
    return polled.listBreaches({ events, cut: true, isOpen: true }).map((one) => one.sentence);
  });
}

function access(type: 'read' | 'committed', request: string, version: number): EventBuilder {
  const data = { store: 'file', key: 'x', version, value: version };
  return event('fact', { type, request, data });
}

/** A writes version 2, and then reads these versions. */
function writeThenRead(versions: readonly number[]): EventBuilder[][] {
  return [2, ...versions].map((version, n) => {
    const call = { node: 'A', request: `A#${n}`, type: n === 0 ? 'write' : 'read' };
    const args = n === 0 ? { value: version } : {};
    return [
      event('begin', { ...call, data: { key: 'x', args } }),
      access(n === 0 ? 'committed' : 'read', call.request, version),
      event('end', { ...call, why: 'ok', data: { value: n === 0 ? null : version } }),
    ];
  });
}

const sessions = sessionGuarantees(INFO);

test.each([
  ['session guarantees', sessions],
  ['a filtered claim', withEventFilter(sessions, () => true)],
  ['linearizability', linearizable(INFO, toAnyModel(register))],
])('%s: each stale read is told once, and no good read', (_, claim) => {
  const countTold = (...versions: number[]) => listTold(claim, writeThenRead(versions)).length;
  expect(countTold(2, 2)).toBe(0);
  expect(countTold(1, 2, 2)).toBe(1);
  expect(countTold(1, 1)).toBe(2);
  expect(countTold(2, 1, 2, 0, 2)).toBe(2);
  expect(listTold(claim, writeThenRead([1, 1]), false)).toHaveLength(1);
});

test('each violation has its own values, also in the instant of the first', () => {
  const steps = writeThenRead([1, 0]);
  const told = [1, 0].map(
    (old) => `A read version ${old} of x after its write had written version 2.`,
  );
  expect(listTold(sessions, steps)).toEqual(told);
  const updates = [
    ...['A#1', 'B#1', 'C#1'].map((request) => access('read', request, 1)),
    ...['A#1', 'B#1', 'C#1'].map((request, n) => access('committed', request, n + 2)),
  ];
  expect(listTold(lostUpdate(INFO), [updates]).map(([client]) => client)).toEqual(['B', 'C']);
});

test('a request that each replica executes twice is one violation', () => {
  const twice = (node: string, request: string) =>
    Array<EventBuilder>(2).fill(event('fact', { node, type: 'executed', data: { request } }));
  const steps = [twice('S1', 'A#1'), twice('S2', 'A#1'), twice('S2', 'B#1')];
  expect(listTold(executedAtMostOnce(INFO, 'in one server’s life'), steps)).toEqual([
    'S1 executed A#1 twice.',
    'S2 executed B#1 twice.',
  ]);
});

test('the same words with the same cause count again only for the result of a call', () => {
  const observer = statelessObserver(['fact', 'end'], ({ index }) => violated('Bad.', [0, index]));
  const claim = firstBreach(INFO, '', observer);
  const thrice = (kind: 'fact' | 'end') => Array.from({ length: 3 }, () => [event(kind, {})]);
  expect(listTold(claim, thrice('fact'))).toHaveLength(1);
  expect(listTold(claim, thrice('end'))).toHaveLength(3);
});
