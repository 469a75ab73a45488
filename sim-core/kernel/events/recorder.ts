/**
 * Recorders observe a run. They receive the same events in the same order: the trace stores them,
 * the fingerprint hashes them and a monitor checks them.
 */
import { createNameTable, type NodeId } from '../../base/names.ts';
import type { Json } from '../../base/json.ts';
import type { EventKind, TraceEvent } from './event.ts';
import type { FactName } from '../parts/facts.ts';
import type { SystemView } from './system-view.ts';

/** Event kinds and fact names. `fact` matches all facts. */
export type EventKinds = readonly (EventKind | FactName)[];

/** Declares what a recorder reads, so that the kernel can skip the rest. */
export interface RecorderNeeds {
  /**
   * The events that the recorder needs, or all if omitted. It must ignore any other that it
   * receives. The kernel saves time by not building the frequent events that no recorder needs.
   */
  readonly eventKinds?: EventKinds | undefined;
  /** True if the recorder never reads the `text` of a message or a call, which is costly. */
  readonly ignoresPayloadText?: boolean | undefined;
}

export interface Recorder extends RecorderNeeds {
  /** @param entered for a step, the states that its part newly entered */
  event(event: TraceEvent, entered?: readonly string[]): void;
  /** Called for each random draw. The draw belongs to the next event, or to the end of the run. */
  readonly draw?:
    | ((domain: string, key: string, counter: number, value: number) => void)
    | undefined;
  /** Called after a step with the node's state, which holds from that step's event on. */
  readonly settled?: ((step: number, node: NodeReading) => void) | undefined;
  /** Called after each step, crash and action, which may have changed nodes or messages. */
  readonly changed?: ((event: number, system: SystemView) => void) | undefined;
}

/** A view of a node's state. Read it immediately, because the kernel mutates the node later. */
export interface NodeReading {
  readonly name: NodeId;
  readonly parts: readonly PartReading[];
  /** Names of the armed timers (`part/timer`), sorted. */
  timers(): readonly string[];
}

export interface PartReading {
  readonly name: string;
  /** The state value: a name, or an object of names. */
  readonly value: Json;
  readonly context: { readonly [field: string]: Json };
  /** The durable fields as last persisted, or null if nothing was persisted. */
  readonly durable: Json;
}

/** True if the recorder needs events of this kind, or facts with this name. */
export function needsEvents(recorder: Recorder | null, kind: EventKind, type = ''): boolean {
  if (recorder === null) return false;
  const names: readonly string[] | undefined = recorder.eventKinds;
  return !names || names.includes(kind) || (kind === 'fact' && names.includes(type));
}

/** True if the recorder may read the `text` of a message or a call. */
export function needsPayloadText(recorder: Recorder | null): boolean {
  if (recorder?.ignoresPayloadText) return false;
  return PAYLOAD_EVENTS.some((kind) => needsEvents(recorder, kind));
}

const PAYLOAD_EVENTS = ['send', 'deliver', 'lose', 'duplicate', 'call'] as const;

/** Returns the events that any of the recorders needs. */
export function uniteEventKinds(recorders: readonly RecorderNeeds[]): EventKinds | undefined {
  const united = new Set<EventKinds[number]>();
  for (const { eventKinds } of recorders) {
    if (!eventKinds) return undefined;
    for (const kind of eventKinds) united.add(kind);
  }
  return [...united];
}

/** Combines several recorders into one, which passes each event only to those that need it. */
export function combineRecorders(recorders: readonly Recorder[]): Recorder {
  const draws = recorders.flatMap(({ draw }) => draw ?? []);
  const settles = recorders.flatMap(({ settled }) => settled ?? []);
  const watchers = recorders.flatMap(({ changed }) => changed ?? []);
  return {
    eventKinds: uniteEventKinds(recorders),
    ignoresPayloadText: !recorders.some(needsPayloadText),
    event: routeEvents(recorders),
    draw: callAll(draws),
    settled: callAll(settles),
    changed: callAll(watchers),
  };
}

function callAll<Args extends unknown[]>(
  listeners: readonly ((...args: Args) => void)[],
): ((...args: Args) => void) | undefined {
  if (listeners.length <= 1) return listeners[0];
  return (...args) => listeners.forEach((listener) => listener(...args));
}

function routeEvents(recorders: readonly Recorder[]): Recorder['event'] {
  const byKind = createNameTable<readonly Recorder[]>();
  const byFact = createNameTable<readonly Recorder[]>();
  return (event, entered) => {
    const route =
      event.kind === 'fact'
        ? (byFact[event.type] ??= selectRecorders(recorders, event))
        : (byKind[event.kind] ??= selectRecorders(recorders, event));
    for (const recorder of route) recorder.event(event, entered);
  };
}

function selectRecorders(recorders: readonly Recorder[], { kind, type }: TraceEvent): Recorder[] {
  return recorders.filter((recorder) => needsEvents(recorder, kind, type));
}
