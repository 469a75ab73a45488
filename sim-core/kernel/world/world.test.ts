/** Tests of whole runs: determinism, termination and operations. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { compareNames } from '../../base/names.ts';
import { ms } from '../../base/time.ts';
import { anyGossip } from '../../testing/gossip.ts';
import { formatEvents, runTiny, type TinyWorld } from '../../testing/tiny.ts';
import { runTinyTwice } from '../../testing/twice.ts';
import { getBuffers, type TraceData } from '../../trace/columns.ts';
import { begin, call, defineMachine, end, send } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

type AnyInput = { readonly type: string };
type EmptyContext = Record<never, never>;
const machineSetup = defineMachine<EmptyContext, AnyInput>()('soon');

describe('the same spec', () => {
  it('gives the same run', async () => {
    await fc.assert(
      fc.property(anyGossip(), (config) => {
        const one = runTiny(config);
        const other = runTiny(config);
        expect(other.fingerprint).toBe(one.fingerprint);
        expect(serializeTrace(other.trace.data)).toBe(serializeTrace(one.trace.data));
      }),
      { numRuns: 12 },
    );
  });

  it('with its nodes in another order gives the same run except for lanes', async () => {
    await fc.assert(
      fc.property(anyGossip(), (config) => {
        const one = runTinyTwice(config);
        const other = runTiny({ ...config, nodes: config.nodes.toReversed() });
        expect(other.fingerprint).toBe(one.fingerprint);
        expect(serializeTrace(withoutLanes(other.trace.data))).toBe(
          serializeTrace(withoutLanes(one.trace.data)),
        );
      }),
      { numRuns: 12 },
    );
  });

  it('with another seed gives another run', async () => {
    const [config] = await fc.sample(anyGossip(), 1);
    const prints = [1, 2, 3, 4].map((seed) => runTiny({ ...config!, seed }).fingerprint);
    expect(new Set(prints).size).toBe(4);
  });
});

describe('a run', () => {
  it('never goes back in time, and numbers its events from 0', async () => {
    await fc.assert(
      fc.property(anyGossip(), (config) => {
        const { events, outcome } = runTinyTwice(config);
        const disordered = events.filter(
          ({ index, cause, at }, position) =>
            index !== position || cause >= index || at < (events[position - 1]?.at ?? 0),
        );
        expect(disordered).toEqual([]);
        expect(outcome.events).toBe(events.length);
      }),
      { numRuns: 12 },
    );
  });

  it('ends when the event queue is empty', () => {
    const run = runTiny({ nodes: [createNode('A', machineSetup.createMachine({ context: {} }))] });
    expect(run.outcome).toMatchObject({ ended: 'quiet', at: 0, events: 2, happened: 1 });
    expect(formatEvents(run.events, 'bound')).toEqual([]);
  });

  it('delivers no message before the receiver has started', () => {
    const early = machineSetup.createMachine({
      context: {},
      entry: send(() => ({ to: 'Z/all', type: 'hello' })),
    });
    const late = machineSetup.createMachine({ context: {} });
    const { events } = runTiny({ nodes: [createNode('A', early), createNode('Z', late)] });
    expect(formatEvents(events, 'start', 'deliver')).toEqual([
      '0 A/ start',
      '0 Z/ start',
      '0 Z/all deliver hello',
    ]);
  });

  it('ends with a bound event at its time limit', () => {
    const run = runTiny({ ...endlessWorld(), bounds: { time: ms(10) } });
    expect(run.outcome).toMatchObject({ ended: 'time', at: ms(10) });
    expect(run.events.at(-1)).toMatchObject({ kind: 'bound', why: 'time', node: '', cause: -1 });
  });

  it('ends with a bound event at its event limit', () => {
    const run = runTiny({ ...endlessWorld(), bounds: { events: 50 } });
    expect(run.outcome.ended).toBe('events');
    expect(run.events.at(-1)).toMatchObject({ kind: 'bound', why: 'events' });
    expect(run.events.length).toBeGreaterThan(50);
    expect(run.events.length).toBeLessThan(60);
  });

  it('ends with a bound event at its byte limit', () => {
    const run = runTiny({ ...endlessWorld(), bounds: { bytes: 200 } });
    expect(run.outcome.ended).toBe('bytes');
    expect(run.events.at(-1)).toMatchObject({ kind: 'bound', why: 'bytes' });
  });

  it('ends even if two parts call each other in a cycle', () => {
    const next = (part: string) => call(() => ({ part, type: 'next' }));
    const one = machineSetup.createMachine({
      context: {},
      entry: next('b'),
      on: { next: { actions: next('b') } },
    });
    const two = machineSetup.createMachine({ context: {}, on: { next: { actions: next('a') } } });
    const parts = [createPart('a', one), createPart('b', two)];
    const run = runTiny({ nodes: [defineNode('A', 'all', parts)], bounds: { events: 50 } });
    expect(run.outcome.ended).toBe('events');
  });
});

describe('an operation', () => {
  it('is recorded with its number, arguments and result', () => {
    const run = runTiny({ nodes: [createNode('A', caller(['ok']))] });
    const recorded = run.events.filter(({ kind }) => kind === 'begin' || kind === 'end');
    expect(recorded.map(({ kind, type, n, why, text }) => [kind, type, n, why, text])).toEqual([
      ['begin', 'get', 0, '', '{"args":{"alias":"car"},"key":"car","process":0}'],
      ['end', 'get', 0, 'ok', '{"value":"ok"}'],
    ]);
  });

  it('whose outcome is unknown is followed by a new process', () => {
    const run = runTiny({ nodes: [createNode('A', caller(['ok', 'info', 'fail', 'info', 'ok']))] });
    const begun = run.events.filter(({ kind }) => kind === 'begin');
    expect(begun.map(({ data }) => (data as { process: number }).process)).toEqual([0, 0, 1, 1, 2]);
    expect(begun.map(({ n }) => n)).toEqual([0, 1, 2, 3, 4]);
  });

  it('still open at the end of the run ends as info', () => {
    const open = machineSetup.createMachine({ context: {}, entry: begin(get) });
    const run = runTiny({ nodes: [createNode('A', open), createNode('B', open)] });
    expect(formatEvents(run.events, 'begin', 'end', 'bound')).toEqual([
      '0 A/all begin get',
      '0 B/all begin get',
      '0 A/all end get info',
      '0 B/all end get info',
    ]);
  });

  it('still open at a bound ends after the bound event', () => {
    const { nodes } = endlessWorld();
    const open = machineSetup.createMachine({ context: {}, entry: begin(get) });
    const run = runTiny({ nodes: [...nodes, createNode('C', open)], bounds: { time: ms(10) } });
    expect(formatEvents(run.events.slice(-2), 'bound', 'end')).toEqual([
      '10000 / bound time',
      '10000 C/all end get info',
    ]);
  });

  it('cannot overlap another, or end without having begun', () => {
    const twice = machineSetup.createMachine({ context: {}, entry: [begin(get), begin(get)] });
    expect(() => runTiny({ nodes: [createNode('A', twice)] })).toThrow('one operation at a time');
    const never = machineSetup.createMachine({
      context: {},
      entry: end(() => ({ outcome: 'ok' })),
    });
    expect(() => runTiny({ nodes: [createNode('A', never)] })).toThrow('must begin before it ends');
  });
});

/** Node A wakes up every millisecond and sends itself a message. */
function endlessWorld(): TinyWorld {
  const machine = machineSetup.createMachine({
    context: {},
    initial: 'asleep',
    states: {
      asleep: {
        entry: send(() => ({ to: 'A/all', type: 'awake', payload: { words: 'good morning' } })),
        after: { soon: { target: 'asleep', reenter: true } },
      },
    },
  });
  return { nodes: [createNode('A', machine)] };
}

/** Begins and ends one operation for each outcome, in order. */
function caller(outcomes: readonly ('ok' | 'fail' | 'info')[]): AnyStateMachine {
  const steps = outcomes.flatMap((outcome) => [
    begin(get),
    end(() => ({ outcome, value: outcome })),
  ]);
  return machineSetup.createMachine({ context: {}, entry: steps });
}

function get() {
  return { operation: 'get', key: 'car', args: { alias: 'car' } };
}

function createNode(name: string, machine: AnyStateMachine): NodeSpec {
  return defineNode(name, 'all', [createPart('all', machine)]);
}

function createPart(name: string, machine: AnyStateMachine) {
  const soon = { low: 1000, high: 1000 };
  return definePart({ name, machine, timers: { soon }, durable: [] });
}

/** Normalises the lane order, the only thing that may depend on how nodes were listed. */
function withoutLanes({ nodes, states, ...rest }: TraceData): TraceData {
  const sorted = nodes.toSorted((a, b) => compareNames(a.name, b.name));
  const position = (lane: number) => sorted.findIndex(({ name }) => name === nodes[lane]?.name);
  return { ...rest, nodes: sorted, states: { ...states, node: states.node.map(position) } };
}

/** Serializes a whole trace as one string. */
function serializeTrace(data: TraceData): string {
  const names = JSON.stringify([data.nodes, data.places, data.types, data.length, data.ends]);
  const columns = getBuffers(data).map((buffer) => Buffer.from(buffer as ArrayBuffer));
  return `${names} ${columns.map((column) => column.toString('base64')).join(' ')}`;
}
