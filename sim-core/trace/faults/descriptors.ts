/**
 * Fault descriptors. Stories, diagnoses, transcripts, recordings, exports, script validation,
 * shrinking and the page all read this table, so they need no case for a new fault.
 *
 * A fault's behaviour (`kernel/world/inject-fault.ts`) and its schema (`spec/fault-schema.ts`) are
 * not here, because the page must not load the kernel, and it parses a link before it loads this
 * table.
 */
import { capitalise } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import type { EventKind, TraceEvent } from '../../kernel/events/event.ts';
import type { Fault } from '../../network/faults.ts';
import { assembleFault } from './descriptor.ts';
import type { FaultDescriptor, FaultDescriptors, FaultEventDescriptor } from './descriptor.ts';
import { NETWORK_FAULTS } from './network-faults.ts';
import { NODE_FAULTS } from './node-faults.ts';
import { isFaultEvent } from './event-kinds.ts';
import { PLAIN_VOICE, type Voice } from './phrases.ts';

export type FaultEventKind = (typeof FAULTS)[Fault['type']]['event']['kind'];

/** A table with an entry for each kind of event that no descriptor covers. */
export type ByOtherKind<Entry> = Readonly<Record<Exclude<EventKind, FaultEventKind>, Entry>>;

export function getDescriptor({ type }: Fault): FaultDescriptor {
  const descriptors: FaultDescriptors = FAULTS;
  return descriptors[type];
}

/** Returns a fault's sentence as a clause: "all partitions heal". */
export function wordFault(fault: Fault, voice?: Partial<Voice>): string {
  return getDescriptor(fault).describe(fault, { ...PLAIN_VOICE, ...voice });
}

/** Starts a sentence with a fault: "All partitions heal", but "server crashes". */
export function stateFault(fault: Fault, voice?: Partial<Voice>): string {
  const clause = wordFault(fault, voice);
  return getDescriptor(fault).startsWithWord ? capitalise(clause) : clause;
}

/** Returns "crashes" or "exits", from a crash event's data. The caller has the subject. */
export function wordCrash(data: Json, voice?: Partial<Voice>): string {
  const fault = assembleFault({ type: 'crash', node: '' }, data);
  return wordFault(fault, { isBrief: true, ...voice }).trimStart();
}

/** Returns a clause without the event's data, for comparisons and sequence diagrams. */
export function summariseFault(kind: FaultEventKind, event: TraceEvent): string {
  const { summarise, toFault } = FAULT_EVENTS[kind];
  return summarise?.(event) ?? wordFault(toFault({ ...event, data: null }));
}

/** Returns the time that a fault's own steps take. Most faults act at one instant. */
export function getFaultDuration(fault: Fault): Micros {
  return getDescriptor(fault).getDuration?.(fault) ?? 0;
}

/** Returns the fault that an event records, or null for any other event. */
export function readFault(event: TraceEvent): Fault | null {
  return isFaultEvent(event.kind) ? FAULT_EVENTS[event.kind].toFault(event) : null;
}

export const FAULTS = { ...NETWORK_FAULTS, ...NODE_FAULTS };

/** The descriptors of events, by kind. The cast restores the keys that `fromEntries` loses. */
export const FAULT_EVENTS = Object.fromEntries(
  Object.values<Pick<FaultDescriptor, 'event'>>(FAULTS).map(({ event }) => [event.kind, event]),
) as Readonly<Record<FaultEventKind, FaultEventDescriptor>>;

/** The kinds of event that stop a node or a link. */
export const INTERRUPTIONS: ReadonlySet<EventKind> = new Set(
  Object.values<Pick<FaultDescriptor, 'event' | 'interrupts'>>(FAULTS)
    .filter(({ interrupts }) => interrupts)
    .map(({ event }) => event.kind),
);
