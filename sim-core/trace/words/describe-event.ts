/** Describes an event in full, as part of a sentence: "at 7.204 ms, server handles put". */
import { getFields } from '../../base/text/fields.ts';
import { formatTime } from '../../base/time.ts';
import { findDifferingFields, type Difference } from '../difference.ts';
import type { TraceEvent } from '../event.ts';
import { summariseFault, type ByOtherKind } from '../faults/descriptors.ts';
import { isFaultEvent } from '../faults/event-kinds.ts';

export function describeWithoutTime(event: TraceEvent): string {
  const { kind } = event;
  const clause = isFaultEvent(kind) ? summariseFault(kind, event) : DESCRIBERS[kind](event);
  return `${clause}${describeData(event)}`;
}

/**
 * Describes the differing event of each run. If the two descriptions are identical, also names the
 * differing field. The second argument names the two runs, such as "the first run" or "Firefox".
 */
export function describeDifference(
  difference: Difference,
  [one, other]: readonly [string, string],
): string {
  const { a, b, causes } = difference;
  const words = [describeMoment(a), describeMoment(b)] as const;
  const sentences = `In ${one}, ${words[0]}. In ${other}, ${words[1]}.`;
  if (words[0] !== words[1]) return sentences;
  const [field = 'cause'] = findDifferingFields(difference);
  const values =
    field === 'cause'
      ? causes.map((cause) => (cause ? describeMoment(cause) : 'nothing'))
      : [a, b].map((event) => JSON.stringify(event?.[field]));
  return `${sentences} They differ in the field “${field}”: ${values.join('; ')}.`;
}

function describeMoment(event: TraceEvent | null): string {
  if (!event) return 'nothing more happens';
  return `at ${formatTime(event.at)}, ${describeWithoutTime(event)}`;
}

const DESCRIBERS: ByOtherKind<(event: TraceEvent) => string> = {
  start: ({ node }) => `${node} starts`,
  take: (event) => `${formatLocation(event)} starts processing ${event.type}`,
  step: (event) => `${formatLocation(event)} handles ${event.type}`,
  call: (event) => `${formatLocation(event)} passes ${event.type} to ${event.peerPart}`,
  send: (event) => `${event.node} sends ${formatMessage(event)} to ${event.peer}`,
  deliver: (event) => `${event.node} receives ${formatMessage(event)} from ${event.peer}`,
  lose: (event) =>
    `${formatInFlight(event)} is ${event.why === 'you' ? 'dropped' : 'lost'} ` +
    `${describeReason(event)}`,
  duplicate: (event) => `${formatInFlight(event)} is duplicated`,
  delay: (event) => `${formatInFlight(event)} is delayed ${describeReason(event)}`,
  timerSet: (event) => `${formatLocation(event)} sets its timer ${event.type}`,
  timerFired: (event) => `the timer ${event.type} of ${formatLocation(event)} fires`,
  timerCancelled: (event) => `${formatLocation(event)} cancels its timer ${event.type}`,
  persist: (event) => `${formatLocation(event)} writes to disk`,
  synced: (event) => `the write of ${formatLocation(event)} is synced to disk`,
  open: (event) => `${formatLocation(event)} is opened`,
  close: (event) => `${formatLocation(event)} is closed`,
  begin: ({ node, type }) => `${node} calls ${type}`,
  end: ({ node, type, why }) => `${node}’s ${type} ends: ${why}`,
  fact: (event) => `${formatLocation(event)} reports ${event.type}`,
  note: (event) => `${formatLocation(event)} logs a note`,
  linkUp: ({ node, peer }) => `${node} and ${peer} reconnect`,
  blocked: (event) => `${formatLocation(event)} blocks in ${event.type}`,
  unblocked: (event) => `${formatLocation(event)} is unblocked`,
  bound: ({ why }) => `the run is cut off (${why})`,
};

function formatLocation({ node, part }: TraceEvent): string {
  return part === '' ? node : `${node}/${part}`;
}

/** "put 1", "put 1, copy 2". Message numbers are shown from 1. */
function formatMessage({ type, n, copy }: TraceEvent): string {
  return `${type} ${n + 1}${copy === 0 ? '' : `, copy ${copy}`}`;
}

function formatInFlight(event: TraceEvent): string {
  return `${formatMessage(event)} from ${event.peer} to ${event.node}`;
}

function describeData({ kind, data, text }: TraceEvent): string {
  const { length, ...others } = getFields(data);
  if (kind === 'timerSet' && typeof length === 'number' && Object.keys(others).length === 0) {
    return ` for ${formatTime(length)}`;
  }
  return text === '' || text === '{}' ? '' : ` ${text}`;
}

function describeReason({ why }: TraceEvent): string {
  return why === 'you' ? 'by hand' : `(${why})`;
}
