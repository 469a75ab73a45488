/**
 * Test harness that runs a tiny world with every recorder. Most engine tests start here. It also
 * keeps plain lists of what happened, so that tests can compare them with the trace.
 */
import type { Choices } from '../base/random/choices.ts';
import type { Range } from '../base/random/integers.ts';
import type { Micros } from '../base/time.ts';
import { keyedRng } from '../base/random/rng.ts';
import { canonical, type Json } from '../base/json.ts';
import type { TraceEvent } from '../kernel/events/event.ts';
import { freezeStepper, freezeRecorder } from '../kernel/events/frozen.ts';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import type { Scheduler } from '../kernel/schedule/scheduler.ts';
import type { NodeSpec } from '../kernel/parts/part.ts';
import type { ScriptedFault } from '../kernel/schedule/script.ts';
import { combineRecorders, type NodeReading, type Recorder } from '../kernel/events/recorder.ts';
import { standardStepper, type Stepper } from '../kernel/parts/stepper.ts';
import { runWorld } from '../kernel/run-world.ts';
import { BOUNDS, type Bounds, type RunOutcome } from '../kernel/world/world.ts';
import type { Network } from '../network/rules.ts';
import { recordFingerprint, type HashCheckpoint } from '../trace/recorder/fingerprint.ts';
import { nodeInfo, recordTrace } from '../trace/recorder/record.ts';
import { openTrace, type Trace } from '../trace/trace.ts';

export interface TinyWorld {
  readonly nodes: readonly NodeSpec[];
  readonly network?: Network;
  readonly script?: readonly ScriptedFault[];
  readonly interventions?: readonly Intervention[];
  readonly seed?: number;
  readonly bounds?: Partial<Bounds>;
  readonly choices?: Choices;
  readonly ends?: Micros;
  readonly isOpen?: boolean;
  readonly disks?: Range;
  readonly ties?: boolean;
  readonly order?: Scheduler;
  readonly stepper?: Stepper;
}

export interface ObservedRun {
  readonly outcome: RunOutcome;
  readonly fingerprint: string;
  readonly trace: Trace;
  readonly marks: readonly HashCheckpoint[];
  /** Every event, as it was emitted. */
  readonly events: readonly TraceEvent[];
  /** Random draws in order, such as "latency A>B:ping 0". */
  readonly draws: readonly string[];
  /** A copy of the node's state after every step. */
  readonly states: readonly StateSnapshot[];
}

export interface StateSnapshot {
  readonly step: number;
  readonly node: string;
  /** Parts and sorted timers, as canonical text. */
  readonly text: string;
}

/** A network with no latency and no loss. */
export const INSTANT: Network = { links: 'unordered', rules: [] };

export function runTiny(tiny: TinyWorld): ObservedRun {
  const events: TraceEvent[] = [];
  const draws: string[] = [];
  const states: StateSnapshot[] = [];
  const list: Recorder = {
    event: (event) => void events.push(event),
    draw: (domain, key, counter) => void draws.push(`${domain} ${key} ${counter}`),
    settled: (step, node) => void states.push({ step, node: node.name, text: formatReading(node) }),
  };
  const fingerprint = recordFingerprint();
  const tracer = recordTrace(tiny.nodes.map(nodeInfo));
  const outcome = runWorld({
    nodes: tiny.nodes,
    network: tiny.network ?? INSTANT,
    script: tiny.script ?? [],
    interventions: tiny.interventions ?? [],
    bounds: { ...BOUNDS, ...tiny.bounds },
    choices: tiny.choices ?? keyedRng(tiny.seed ?? 1),
    stepper: freezeStepper(tiny.stepper ?? standardStepper()),
    recorder: freezeRecorder(combineRecorders([list, fingerprint, tracer])),
    ...(tiny.ends === undefined ? {} : { ends: tiny.ends }),
    isOpen: tiny.isOpen,
    ...(tiny.disks ? { disks: tiny.disks } : {}),
    ...(tiny.ties ? { ties: true } : {}),
    ...(tiny.order ? { order: tiny.order } : {}),
  });
  const { marks } = fingerprint;
  const trace = openTrace(tracer.finish(outcome.at, marks));
  return { outcome, fingerprint: fingerprint.digest(), trace, marks, events, draws, states };
}

/** Returns text that is equal exactly if two readings are equal. */
function formatReading({ parts, timers }: Pick<NodeReading, 'parts' | 'timers'>): string {
  return stateText(parts, timers());
}

export function stateText(parts: NodeReading['parts'], timers: readonly string[]): string {
  const entries = parts.map(({ name, value, context, durable }): [string, Json] => [
    name,
    { value, context, durable },
  ]);
  return canonical({ parts: Object.fromEntries(entries), timers: timers.toSorted() });
}

/** Formats the events of these kinds, one short line each. */
export function formatEvents(
  events: readonly TraceEvent[],
  ...kinds: readonly TraceEvent['kind'][]
): string[] {
  return events.filter(({ kind }) => kinds.includes(kind)).map(formatEvent);
}

function formatEvent({ at, kind, node, part, type, why }: TraceEvent): string {
  const words = [String(at), `${node}/${part}`, kind, type, why];
  return words.filter((word) => word !== '').join(' ');
}
