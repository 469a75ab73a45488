/**
 * The events that a figure must show: the witness, the edits, and the first outcome that the edits
 * alter. They come from traces and verdicts, and never from the story.
 */
import type { DisplayVerdict } from '../../../app/model/text/tone.ts';
import type { Intervention } from '../../../sim-core/spec/spec.ts';
import type { EventKind, TraceEvent } from '../../../sim-core/trace/event.ts';
import { getDescriptor } from '../../../sim-core/trace/faults/descriptors.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';

export interface RequiredEvent {
  readonly role: 'witness' | 'edit' | 'altered outcome';
  /** The index in the trace. `kind` and `at` confirm that a diagram shows the same run. */
  readonly event: number;
  readonly kind: EventKind;
  readonly at: number;
}

/** The facts that report a role change. */
const ROLE_FACTS = new Set(['stands', 'leads', 'resigns']);

/**
 * Returns the witness of the most severe verdict that does not hold. An optional event that did not
 * occur, and a claim that was not exercised, have nothing to show.
 * @param verdicts most severe first
 */
export function listWitness(trace: Trace, verdicts: readonly DisplayVerdict[]): RequiredEvent[] {
  const verdict = verdicts.find(({ outcome, tone }) => {
    return outcome !== 'holds' && tone !== 'absent' && tone !== 'untested';
  });
  return [...new Set(verdict?.witness)].map((event) => toRequired('witness', trace.event(event)));
}

/** Returns the events of message edits and timed faults, and the first outcome that they alter. */
export function listEditEvents(
  trace: Trace,
  edits: readonly Intervention[],
  unedited: Trace,
): RequiredEvent[] {
  const events = listEvents(trace);
  const own = edits.flatMap((edit) => events.find((event) => isEventOf(edit, event)) ?? []);
  const altered = findAlteredOutcome(events, listEvents(unedited));
  return [
    ...own.map((event) => toRequired('edit', event)),
    ...(altered ? [toRequired('altered outcome', altered)] : []),
  ];
}

export function listEvents(trace: Trace): TraceEvent[] {
  return Array.from({ length: trace.length }, (_, index) => trace.event(index));
}

function isEventOf(edit: Intervention, { kind, at, why, node, peer, type, n }: TraceEvent) {
  if (edit.do === 'fault') {
    const descriptor = getDescriptor(edit.fault);
    const isOnNode = node === '' || descriptor.listNodes(edit.fault).includes(node);
    return at === edit.at && kind === descriptor.event.kind && isOnNode;
  }
  if (why !== 'you' || !('copy' in edit)) return false;
  return peer === edit.from && node === edit.to && type === edit.type && n === edit.n;
}

/**
 * Returns the first role change or result that the unedited run lacks. An outcome that only happens
 * at another time is not altered.
 */
function findAlteredOutcome(events: readonly TraceEvent[], unedited: readonly TraceEvent[]) {
  const isOutcome = ({ kind, type }: TraceEvent): boolean =>
    kind === 'end' || (kind === 'fact' && ROLE_FACTS.has(type));
  const identify = ({ kind, node, type, n, why, data }: TraceEvent): string =>
    JSON.stringify([kind, node, type, kind === 'end' ? n : 0, why, data]);
  const known = new Set(unedited.filter(isOutcome).map(identify));
  return events.filter(isOutcome).find((event) => !known.has(identify(event)));
}

function toRequired(role: RequiredEvent['role'], { index, kind, at }: TraceEvent): RequiredEvent {
  return { role, event: index, kind, at };
}
