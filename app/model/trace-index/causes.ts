/** Causes of an event. */
import { isInTransit, type EventKind } from '../../../sim-core/trace/event.ts';
import { isFaultEvent } from '../../../sim-core/trace/faults/event-kinds.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { isEventShown, isShown } from '../axis/steps.ts';
import { findInputSteps } from './changes.ts';
import { getContent } from '../../../sim-core/trace/annotations.ts';
import {
  findOwningSpan,
  isGuessedCause,
  listSenders,
  listSpanSources,
} from '../../../sim-core/trace/relatives.ts';

/** The immediate predecessors of an event. Each is null if there is none. */
export interface Causes {
  /** The direct cause. */
  readonly cause: number | null;
  /**
   * For a message from another node, the receiver's previous event. The receiver's state after that
   * event determines the message's effect.
   */
  readonly before: number | null;
}

/** Returns an event's immediate predecessors. Skips bookkeeping events unless they are shown. */
export function findCauses(trace: Trace, event: number, showAll: boolean): Causes {
  let cause = getDirectCause(trace, event);
  while (cause >= 0 && !isShown(trace.kind(cause), showAll) && trace.cause(cause) >= 0) {
    cause = trace.cause(cause);
  }
  if (cause < 0) return { cause: null, before: null };
  const isRemote = trace.lane(cause) !== trace.lane(event) && !isInTransit(trace.kind(event));
  return { cause, before: isRemote ? findPreviousVisible(trace, event, showAll) : null };
}

/** An event that "Why?" leads to. A `previous` event is only the previous one on the lane. */
export interface Reason {
  readonly event: number;
  readonly kind: 'cause' | 'guess' | 'previous' | 'parent' | 'link' | 'span';
}

/**
 * Returns the events that "Why?" leads to, the direct cause first.
 * @param isRecorded true for a recording, which may omit causes. The lane then leads further back.
 */
export function listReasons(
  trace: Trace,
  event: number,
  { showAll, isRecorded }: { readonly showAll: boolean; readonly isRecorded: boolean },
): readonly Reason[] {
  const content = getContent(trace.data);
  if (content === 'spans') return listSpanReasons(trace, event);
  const { cause, before } = findCauses(trace, event, showAll);
  const causes = content === 'log' ? listSenders(trace, event) : cause === null ? [] : [cause];
  const reply = isRecorded ? findReply(trace, event) : null;
  if (reply !== null) causes.unshift(reply);
  const followsLane = isRecorded && trace.lane(event) >= 0 && (cause === null || content === 'log');
  const previous = followsLane ? findPreviousVisible(trace, event, showAll) : before;
  return [
    ...causes.map((one): Reason => ({
      event: one,
      kind: isGuessedCause(trace, one, event) ? 'guess' : 'cause',
    })),
    ...(previous === null ? [] : [{ event: previous, kind: 'previous' } as const]),
  ];
}

/** A recording names the `begin` as the cause of an `end`, but the reply explains its result. */
function findReply(trace: Trace, end: number): number | null {
  const request = trace.requestNumber(end);
  if (trace.kind(end) !== 'end' || request === 0 || trace.why(end) === 'info') return null;
  const begun = trace.cause(end);
  if (trace.kind(begun) !== 'begin') return null;
  for (let event = end - 1; event > begun; event--) {
    const isReceipt = trace.kind(event) === 'deliver' && trace.lane(event) === trace.lane(end);
    if (isReceipt && trace.requestNumber(event) === request) return event;
  }
  return null;
}

/** A service is not one thread, so the previous event on its lane explains nothing. */
function listSpanReasons(trace: Trace, event: number): readonly Reason[] {
  const span = findOwningSpan(trace, event);
  const cause = trace.cause(event);
  if (trace.kind(event) === 'deliver' && cause >= 0) return [{ event: cause, kind: 'cause' }];
  if (span !== event) return span < 0 ? [] : [{ event: span, kind: 'span' }];
  const parent = trace.data.annotations?.parent[span];
  return listSpanSources(trace, span).map((source) => ({
    event: source,
    kind: source === parent ? 'parent' : 'link',
  }));
}

/**
 * A `timerCancelled` event points to the step that set the timer, but its real cause is the step
 * that cancelled the timer.
 */
function getDirectCause(trace: Trace, event: number): number {
  if (trace.kind(event) !== 'timerCancelled') return trace.cause(event);
  return findInputSteps(trace, event).findLast((step) => step < event) ?? trace.cause(event);
}

/** Returns the previous visible event on the same lane. */
function findPreviousVisible(trace: Trace, event: number, showAll: boolean): number | null {
  for (let index = event - 1; index >= 0; index--) {
    if (trace.lane(index) !== trace.lane(event) || isInTransit(trace.kind(index))) continue;
    if (isEventShown(trace, index, showAll)) return index;
  }
  return null;
}

/** Explains an event that has no cause. */
export function describeNoCause(kind: EventKind): string {
  switch (kind) {
    case 'bound':
      return 'No event caused this. A run stops at its limits, even if events are pending.';
    case 'command':
      return 'No event caused this. A user gave the command.';
    default:
      return isFaultEvent(kind)
        ? 'No event caused this. It comes from the scenario’s script or from an edit.'
        : 'No earlier event caused this.';
  }
}
