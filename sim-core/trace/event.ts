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
} from '../kernel/event.ts';
export type { OperationOutcome } from '../kernel/effects.ts';
export type { MessageView, NodeView, SystemView } from '../kernel/system-view.ts';
export type { Fact, FactName } from '../kernel/facts.ts';
export type { EventKinds, Recorder, RecorderNeeds } from '../kernel/recorder.ts';
