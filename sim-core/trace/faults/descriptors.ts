/**
 * Fault descriptors. Stories, diagnoses, transcripts, recordings, exports, script validation,
 * shrinking and the page all read this table, so they need no case for a new fault.
 *
 * A fault's behaviour (`kernel/inject-fault.ts`) and its schema (`spec/fault-schema.ts`) are not
 * here, because the page must not load the kernel, and it parses a link before it loads this table.
 */
import type { Micros } from '../../base/time.ts';
import type { EventKind, TraceEvent } from '../../kernel/event.ts';
import type { Fault } from '../../network/faults.ts';
import type { FaultDescriptor, FaultDescriptors, FaultEventDescriptor } from './descriptor.ts';
import { NETWORK_FAULTS } from './network-faults.ts';
import { NODE_FAULTS } from './node-faults.ts';
import { isFaultEvent } from './event-kinds.ts';

export type FaultEventKind = (typeof FAULTS)[Fault['type']]['event']['kind'];

/** A table with an entry for each kind of event that no descriptor covers. */
export type ByOtherKind<Entry> = Readonly<Record<Exclude<EventKind, FaultEventKind>, Entry>>;

export function getDescriptor({ type }: Fault): FaultDescriptor {
  const descriptors: FaultDescriptors = FAULTS;
  return descriptors[type];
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
