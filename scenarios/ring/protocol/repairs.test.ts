/** Rarely needed rules of the repaired ring, each tested with a run that needs it. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { TraceEvent } from '../../../sim-core/kernel/events/event.ts';
import type { Intervention } from '../../../sim-core/kernel/schedule/interventions.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { heal, isolate, partition, type Fault } from '../../../sim-core/network/faults.ts';
import { isBelief } from './claims/beliefs.ts';
import { TWELVE_HOURS } from './nodes/clock.ts';
import { MASTER } from './index.ts';
import { handleStop, isNextRelease, isNextCut } from './nodes/repaired-member-rules.ts';
import { findViolations } from './testing/properties.ts';
import { summarizeOutcome, runResize } from './testing/outcome.ts';
import { randomRun } from './testing/random-faults.ts';

it('a member replies during a long catch-up, so it is not declared dead', () => {
  const run = runResize('4 to 3', { repairs: { lease: null } });
  expect(summarizeOutcome(run, '4 to 3')).toBe('normal, ABC work');
  expect(run.events.filter(({ text }) => text.includes('"about":"silence"'))).toEqual([]);
});

it('a member handles SYNC 2 and SYNC 3 only with the epoch of its current round', () => {
  const sync = (epoch, phase) => ({ type: 'SYNC', name: MASTER, epoch, phase, data: {} });
  const cuts = [1, 2].map((epoch) => isNextCut({ epoch: 2, heeded: 1 }, sync(epoch, 2)));
  const ends = [1, 2].map((epoch) => isNextRelease({ epoch: 2, heeded: 2 }, sync(epoch, 3)));
  expect(cuts).toEqual([false, true]);
  expect(ends).toEqual([false, true]);
});

it('a member installs a pending list at SYNC 1 only if its round was released', () => {
  const pending = { members: ['A', 'B'], next: ['A', 'B', 'C'], since: 1, epoch: 2, heeded: 2 };
  const member = {
    ...pending,
    self: 'A',
    job: 0,
    upNext: 0,
    done: 0,
    syncTo: 0,
    ran: { upTo: 0 },
    clock: { ...TWELVE_HOURS, jobs: 12 },
  };
  const stop = (since) => handleStop(member, { name: MASTER, epoch: 3, data: { since } });
  expect(stop(1)).toMatchObject({ members: ['A', 'B'], next: null, since: 1 });
  expect(stop(2)).toMatchObject({ members: ['A', 'B', 'C'], next: null, since: 2 });
});

it('a dropped member without a lease stops at its first rejected result', () => {
  const script = faultBetween(450, partition(['A'], [MASTER]), 4450);
  const { events } = runResize('3 to 4', { repairs: { lease: null }, jobs: 48 }, { script });
  expect(
    events.filter(({ kind, text }) => kind === 'send' && text.includes('refused')),
  ).toHaveLength(1);
});

describe('a dropped member that hears from the Master again', () => {
  const partitionA = partition(['A'], [MASTER]);

  it('does not use its old list while it waits for SYNC 1', () => {
    const script = faultBetween(300, partitionA, 1500);
    const baseline = runResize('3 to 4', { repairs: {} }, { script }).events;
    const stop = baseline.find((event) => isSync1ToA(event) && ms(1500) < event.at);
    const late: Intervention = { do: 'delay', by: ms(200), ...getMessageId(stop!) };
    const run = runResize('3 to 4', { repairs: {} }, { script, interventions: [late] });
    expect(summarizeOutcome(run, '3 to 4')).toMatch(/^normal, ABCD work(, twice [\d ]+)?$/);
  });

  it('gets no new lease while its removal is not yet recorded', () => {
    const script = faultBetween(2000, partitionA, 3150);
    const options = { repairs: {}, jobs: 60 };
    const baseline = runResize('3 to 4', options, { script }).events;
    const begin = baseline.find((event) => isBegin(event) && ms(2000) < event.at)!;
    const interventions = [0, 1, 2, 3].map((offset): Intervention => {
      return { do: 'drop', ...getMessageId(begin), n: begin.n + offset };
    });
    const run = runResize('3 to 4', options, { script, interventions });
    expect(summarizeOutcome(run, '3 to 4', 60)).toMatch(/^normal, ABCD work(, twice [\d ]+)?$/);
  });

  it('is dropped and readmitted once, despite a late rejection of an old result', () => {
    const run = runResize(
      '3 to 4',
      { repairs: {} },
      { script: faultBetween(2250, isolate('C'), 3600) },
    );
    const rounds = run.events.filter((event) => isBelief(event, 'the ring', 'has stopped'));
    expect(rounds).toHaveLength(1 + 2);
  });

  it('does not treat jobs with rejected results as done', () => {
    // The first of 700 runs that needs this rule. All members are partitioned and keep working.
    const run = randomRun(224);
    expect(findViolations(runResize(run.change, run.options, run.worldOptions), run)).toEqual([]);
  });
});

/** Injects a fault and heals it. The times are in milliseconds. */
function faultBetween(from: number, fault: Fault, upTo: number) {
  return [at(ms(from), fault), at(ms(upTo), heal())];
}

function isSync1ToA({ kind, node, peer, text }: TraceEvent): boolean {
  return kind === 'send' && node === MASTER && peer === 'A' && text.includes('"phase":1');
}

function isBegin({ kind, node, text }: TraceEvent): boolean {
  return kind === 'send' && node === MASTER && text.includes('"op":"begin"');
}

function getMessageId({ node, peer, type, n }: TraceEvent) {
  return { from: node, to: peer, type, n, copy: 0 };
}
