/** Rarely needed rules of the repaired ring, each tested with a run that needs it. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import type { TraceEvent } from '../../kernel/event.ts';
import type { Intervention } from '../../kernel/interventions.ts';
import { at } from '../../kernel/script.ts';
import { heal, isolate, partition, type Fault } from '../../network/faults.ts';
import { isBelief } from './beliefs.ts';
import { MASTER } from './index.ts';
import { releases, synchronises } from './repaired-member-rules.ts';
import { problemsOf } from './testing/laws.ts';
import { outcomeOf, resized } from './testing/outcome.ts';
import { randomRun } from './testing/random-faults.ts';

it('a member replies during a long catch-up, so it is not declared dead', () => {
  const run = resized('4 to 3', { repairs: { lease: null } });
  expect(outcomeOf(run, '4 to 3')).toBe('normal, ABC work');
  expect(run.events.filter(({ text }) => text.includes('"about":"silence"'))).toEqual([]);
});

it('a member handles SYNC 2 and SYNC 3 only with the epoch of its current round', () => {
  const sync = (epoch, phase) => ({ type: 'SYNC', name: MASTER, epoch, phase, data: {} });
  const cuts = [1, 2].map((epoch) => synchronises({ epoch: 2, heeded: 1 }, sync(epoch, 2)));
  const ends = [1, 2].map((epoch) => releases({ epoch: 2, heeded: 2 }, sync(epoch, 3)));
  expect(cuts).toEqual([false, true]);
  expect(ends).toEqual([false, true]);
});

describe('a dropped member that hears from the Master again', () => {
  const wall = partition(['A'], [MASTER]);

  it('does not use its old list while it waits for SYNC 1', () => {
    const script = between(300, wall, 1500);
    const calm = resized('3 to 4', { repairs: {} }, { script }).events;
    const stop = calm.find((event) => isSync1ToA(event) && ms(1500) < event.at);
    const late: Intervention = { do: 'delay', by: ms(200), ...nameOf(stop!) };
    const run = resized('3 to 4', { repairs: {} }, { script, interventions: [late] });
    expect(outcomeOf(run, '3 to 4')).toMatch(/^normal, ABCD work(, twice [\d ]+)?$/);
  });

  it('gets no new lease while its removal is not yet recorded', () => {
    const script = between(2000, wall, 3150);
    const options = { repairs: {}, jobs: 60 };
    const calm = resized('3 to 4', options, { script }).events;
    const begin = calm.find((event) => isBegin(event) && ms(2000) < event.at)!;
    const interventions = [0, 1, 2, 3].map((more): Intervention => {
      return { do: 'drop', ...nameOf(begin), n: begin.n + more };
    });
    const run = resized('3 to 4', options, { script, interventions });
    expect(outcomeOf(run, '3 to 4', 60)).toMatch(/^normal, ABCD work(, twice [\d ]+)?$/);
  });

  it('is not dropped again by an old rejection: one round without it, one with it', () => {
    const run = resized('3 to 4', { repairs: {} }, { script: between(2250, isolate('C'), 3600) });
    const rounds = run.events.filter((event) => isBelief(event, 'the ring', 'has stopped'));
    expect(rounds).toHaveLength(1 + 2);
  });

  it('does not treat jobs with rejected results as done', () => {
    // The first of 700 runs that needs this rule. All members are partitioned and keep working.
    const run = randomRun(224);
    expect(problemsOf(resized(run.change, run.options, run.worldOptions), run)).toEqual([]);
  });
});

/** Injects a fault and heals it. The times are in milliseconds. */
function between(from: number, fault: Fault, upTo: number) {
  return [at(ms(from), fault), at(ms(upTo), heal())];
}

function isSync1ToA({ kind, node, peer, text }: TraceEvent): boolean {
  return kind === 'send' && node === MASTER && peer === 'A' && text.includes('"phase":1');
}

function isBegin({ kind, node, text }: TraceEvent): boolean {
  return kind === 'send' && node === MASTER && text.includes('"op":"begin"');
}

function nameOf({ node, peer, type, n }: TraceEvent) {
  return { from: node, to: peer, type, n, copy: 0 };
}
