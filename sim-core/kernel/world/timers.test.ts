import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { formatEvents, runTiny, type TinyWorld } from '../../testing/tiny.ts';
import { defineMachine, send, update, when } from '../parts/machine.ts';
import { defineNode, definePart, type TimerRange } from '../parts/part.ts';
import { at } from '../schedule/script.ts';

type Context = { readonly rounds: number };
type Input = { readonly type: 'poke' };

const machineSetup = defineMachine<Context, Input>()('doze', 'nap');
const once = update(({ rounds }: Context) => ({ rounds: rounds + 1 }));
const isFresh = when(({ rounds }: Context) => rounds === 0);
const FIXED = { low: 1000, high: 1000 };
const TIMERS = ['timerSet', 'timerFired', 'timerCancelled'] as const;

describe('a timer', () => {
  it('is set on entry and fires after its duration', () => {
    const run = runTiny(sleeper({ after: { doze: 'awake' } }));
    expect(formatEvents(run.events, ...TIMERS, 'step')).toEqual([
      '0 A/bed step start',
      '0 A/bed timerSet doze',
      '1000 A/bed timerFired doze',
      '1000 A/bed step doze',
    ]);
    expect(run.states.map(({ text }) => parseTimers(text))).toEqual([['bed/doze'], []]);
  });

  it('is cancelled on exit and never fires', () => {
    const run = runTiny(withPoke(sleeper({ after: { doze: 'awake' }, on: { poke: 'awake' } })));
    expect(formatEvents(run.events, ...TIMERS)).toEqual([
      '0 A/bed timerSet doze',
      '500 A/bed timerCancelled doze',
    ]);
    expect(run.outcome.ended).toBe('quiet');
    expect(parseTimers(run.states.at(-1)?.text)).toEqual([]);
  });

  it('with zero duration fires immediately, however slow the clock', () => {
    const again = { target: 'asleep', reenter: true, actions: once };
    const doze: TimerRange = ({ rounds }) => (rounds === 0 ? FIXED : { low: 0, high: 0 });
    const bed = sleeper({ after: { doze: 'awake' }, on: { poke: again } }, { doze, nap: FIXED });
    const script = [at(0, { type: 'clockDrift', node: 'A', ppm: -500_000 })];
    const { events } = runTiny({ ...withPoke(bed, 501), script });
    expect(formatEvents(events, 'timerFired')).toEqual(['501 A/bed timerFired doze']);
  });

  it('restarts when its state is re-entered', () => {
    const again = { target: 'asleep', reenter: true, guard: isFresh, actions: once };
    const run = runTiny(withPoke(sleeper({ after: { doze: 'awake' }, on: { poke: again } })));
    expect(formatEvents(run.events, ...TIMERS)).toEqual([
      '0 A/bed timerSet doze',
      '500 A/bed timerCancelled doze',
      '500 A/bed timerSet doze',
      '1500 A/bed timerFired doze',
    ]);
    const sets = run.events.filter(({ kind }) => kind === 'timerSet');
    expect(sets.map(({ n }) => n)).toEqual([0, 1]);
  });

  it('keeps running when an input does not change the state', () => {
    const run = runTiny(
      withPoke(sleeper({ after: { doze: 'awake' }, on: { poke: { actions: once } } })),
    );
    expect(formatEvents(run.events, ...TIMERS)).toEqual([
      '0 A/bed timerSet doze',
      '1000 A/bed timerFired doze',
    ]);
  });

  it('has its setting as cause, and causes the resulting step', () => {
    const { events } = runTiny(sleeper({ after: { doze: 'awake' } }));
    const [set, fired] = events.filter(({ kind }) => kind === 'timerSet' || kind === 'timerFired');
    expect(fired?.cause).toBe(set?.index);
    expect(events.at(-1)).toMatchObject({ kind: 'step', type: 'doze', cause: fired?.index });
  });

  it('does not cancel another timer of the same state', () => {
    const both = { after: { doze: { actions: once }, nap: 'awake' } };
    const run = runTiny(sleeper(both, { doze: FIXED, nap: { low: 3000, high: 3000 } }));
    expect(formatEvents(run.events, 'timerFired', 'timerCancelled')).toEqual([
      '1000 A/bed timerFired doze',
      '3000 A/bed timerFired nap',
    ]);
  });
});

describe('a timer’s duration', () => {
  it('is keyed by node, part, timer, state and count', () => {
    const again = { target: 'asleep', reenter: true, guard: isFresh, actions: once };
    const run = runTiny(
      sleeper({ after: { doze: again } }, { doze: { low: 0, high: 9 }, nap: FIXED }),
    );
    expect(run.draws).toEqual(['timer A/bed:doze@bed.asleep 0', 'timer A/bed:doze@bed.asleep 1']);
  });

  it('is not drawn if the range has one value', () => {
    expect(runTiny(sleeper({ after: { doze: 'awake' } })).draws).toEqual([]);
  });

  it('stays within its range and covers all of it across seeds', () => {
    const range = { low: 3, high: 6 };
    const lengths = Array.from({ length: 60 }, (_, seed) => {
      const config = sleeper({ after: { doze: 'awake' } }, { doze: range, nap: FIXED });
      return runTiny({ ...config, seed }).events.find(({ kind }) => kind === 'timerFired')?.at;
    });
    expect(new Set(lengths)).toEqual(new Set([3, 4, 5, 6]));
  });

  it('is computed from the context after the step', () => {
    const rangeByRounds: TimerRange = ({ rounds }) => ({
      low: 1000 * Number(rounds),
      high: 1000 * Number(rounds),
    });
    const config = sleeper(
      { entry: once, after: { doze: 'awake' } },
      { doze: rangeByRounds, nap: FIXED },
    );
    expect(formatEvents(runTiny(config).events, 'timerFired')).toEqual([
      '1000 A/bed timerFired doze',
    ]);
  });
});

type Config = NonNullable<Parameters<typeof machineSetup.createMachine>[0]['states']>[string];

/** Creates node A with this `asleep` state and these timers. */
function sleeper(
  asleep: Config,
  timers: Readonly<Record<string, TimerRange>> = { doze: FIXED, nap: FIXED },
): TinyWorld {
  const machine = machineSetup.createMachine({
    id: 'bed',
    context: { rounds: 0 },
    initial: 'asleep',
    states: { asleep, awake: {} },
  });
  return { nodes: [createNode('A', 'bed', machine, timers)] };
}

/** Adds node B, which pokes A after 0.5 ms by default. */
function withPoke(config: TinyWorld, micros = 500): TinyWorld {
  const machine = defineMachine<Record<never, never>, Input>()().createMachine({
    context: {},
    entry: send(() => ({ to: 'A/bed', type: 'poke' })),
  });
  const latency = { type: 'latency', latency: { shape: 'fixed', micros } } as const;
  const nodes = [...config.nodes, createNode('B', 'finger', machine, {})];
  return { nodes, network: { links: 'unordered', rules: [latency] } };
}

function createNode(
  name: string,
  part: string,
  machine: AnyStateMachine,
  timers: Readonly<Record<string, TimerRange>>,
) {
  return defineNode(name, 'all', [definePart({ name: part, machine, timers, durable: [] })]);
}

function parseTimers(text = '{}'): unknown {
  return (JSON.parse(text) as { timers: unknown }).timers;
}
