/**
 * The kernel's event and fact types, re-exported for code that reads traces without importing the
 * kernel.
 */
export {
  EVENT_KINDS,
  isHoldReason,
  isInTransit,
  isLeftOpen,
  isSilent,
  LEFT_OPEN,
  readCrash,
  type EventKind,
  type Reason,
  type TraceEvent,
} from '../kernel/events/event.ts';
export type { OperationOutcome } from '../kernel/parts/effects.ts';
export type { MessageView, NodeView, SystemView } from '../kernel/events/system-view.ts';
export type { Fact, FactName } from '../kernel/parts/facts.ts';
export type { EventKinds, Recorder, RecorderNeeds } from '../kernel/events/recorder.ts';
