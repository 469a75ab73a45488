/**
 * The kernel's types of events and facts, for code that reads traces and does not import the
 * kernel.
 */
export {
  EVENT_KINDS,
  isInTransit,
  isSilent,
  type EventKind,
  type TraceEvent,
} from '../kernel/event.ts';
export type { OperationOutcome } from '../kernel/effects.ts';
export type { Fact, FactName } from '../kernel/facts.ts';
