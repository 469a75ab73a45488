/**
 * Test puppet: a program that calls its sockets at given times and records the results. The known
 * answers were obtained from libzmq in the same way.
 *
 *     play([
 *       puppet('C', [socket('ask', 'REQ', { connects: ['S/rep'] })], [[1, sendTo('ask', ask)]]),
 *       puppet('S', [socket('rep', 'REP')], [[9, recvFrom('rep')]]),
 *     ])
 */
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import {
  call,
  defineMachine,
  setTimer,
  update,
} from '../../../../sim-core/kernel/parts/machine.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import type { Recorder } from '../../../../sim-core/kernel/events/recorder.ts';
import { runWorld } from '../../../../sim-core/kernel/run-world.ts';
import type { ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { standardStepper } from '../../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../../sim-core/kernel/world/world.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';

/** A call and its time in milliseconds. */
export type Act = readonly [at: number, asked: PartCall];

type Puppet = { readonly acts: readonly Act[]; readonly next: number };

const { createMachine } = defineMachine<Puppet, { readonly type: 'act' }>()('act');

export function puppet(name: string, parts: readonly Part[], acts: readonly Act[]): NodeSpec {
  return defineNode(name, 'puppets', [acting(acts), ...parts]);
}

/** Creates a program that makes these calls. */
export function acting(acts: readonly Act[]): Part {
  const machine = createMachine({
    id: 'puppet',
    context: { acts, next: 0 },
    entry: acts.length > 0 ? [setTimer(act)] : [],
    on: {
      act: { actions: [call(nextCall), update(count), setTimer(act)] },
    },
  });
  const timers = { act: (context: object) => untilNext(context as Puppet) };
  return definePart({ name: 'program', machine, timers, durable: [] });
}

const act = () => ({ name: 'act', key: '' });

const NEVER = ms(3_600_000);

function untilNext({ acts, next }: Puppet) {
  const [at] = acts[next] ?? [NEVER];
  const [before] = acts[next - 1] ?? [0];
  const micros = Math.round((at - before) * 1000);
  return { low: micros, high: micros };
}

function nextCall({ acts, next }: Puppet): readonly PartCall[] {
  const [, request] = acts[next] ?? [0, null];
  return request ? [request] : [];
}

function count({ next }: Puppet): Partial<Puppet> {
  return { next: next + 1 };
}

/** The result of a puppet's call: `sent` or `received`, with its error or body. */
interface CallResult {
  readonly at: number;
  readonly node: string;
  readonly type: string;
  readonly error: string;
  readonly body: unknown;
  readonly envelope: readonly string[];
}

export interface Play {
  readonly told: readonly CallResult[];
  readonly events: readonly TraceEvent[];
}

export function play(
  nodes: readonly NodeSpec[],
  script: readonly ScriptedFault[] = [],
  ends = 20_000,
): Play {
  const events = playNodes(nodes, script, ends);
  return { events, told: events.filter(isCallResult).map(toCallResult) };
}

/**
 * Runs the nodes and returns all events. Messages take a millisecond.
 *
 * @param settled called with each node's state after a step
 */
export function playNodes(
  nodes: readonly NodeSpec[],
  script: readonly ScriptedFault[] = [],
  ends = 20_000,
  settled?: Recorder['settled'],
): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  runWorld({
    nodes,
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    script,
    interventions: [],
    bounds: BOUNDS,
    ends: ms(ends),
    choices: keyedRng(1),
    stepper: standardStepper(),
    recorder: { event: (event) => void events.push(event), ...(settled && { settled }) },
  });
  return events;
}

function isCallResult({ kind, peerPart }: TraceEvent): boolean {
  return kind === 'call' && peerPart === 'program';
}

function toCallResult({ at, node, type, data }: TraceEvent): CallResult {
  const { error = '', body = null, envelope = [] } = data as Partial<CallResult>;
  return { at: at / 1000, node, type, error, body, envelope };
}
