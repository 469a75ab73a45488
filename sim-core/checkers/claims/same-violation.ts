/** The comparison of one claim's violations in two runs, whose times and event indexes differ. */
import type { TraceEvent } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import type { Judgement } from './claim.ts';

type EventOutline = Pick<TraceEvent, 'at' | 'node' | 'kind' | 'type' | 'why' | 'request' | 'data'>;

/** The events of a run. A trace has this shape. */
export interface EventList {
  readonly length: number;
  event(index: number): EventOutline;
}

/** Neither key depends on times. */
export interface ViolationKeys {
  /** Equal for the same subjects, or else for the same kinds of event at the same nodes. */
  readonly similar: string;
  /** Equal if the witnesses also have the same faults, requests and facts. */
  readonly exact: string;
}

export function identifyViolation(
  { code, subjects, witness }: Judgement,
  run: EventList,
): ViolationKeys {
  // The witness of something that never happens has the run's last event, whatever that is.
  const events = witness
    .filter((index) => index >= 0 && index < run.length - 1)
    .map((index) => run.event(index));
  const parts = subjects ?? events.filter(({ kind }) => !isFaultEvent(kind)).map(identifyKind);
  const similar = JSON.stringify([code, ...new Set(parts.toSorted())]);
  return { similar, exact: similar + events.map(identifyEvent).toSorted().join() };
}

function identifyKind({ node, kind, type }: EventOutline): string {
  return JSON.stringify([node, kind, type]);
}

/** A fact's data says what happened. Other payloads have details that the claim may not read. */
function identifyEvent({ node, kind, type, why, request, data }: EventOutline): string {
  return JSON.stringify([node, kind, type, why, request, kind === 'fact' ? data : null]);
}
