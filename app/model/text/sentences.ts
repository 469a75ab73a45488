/**
 * Event sentences: the text equivalent of the diagram, for table rows, titles and announcements.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { formatData, formatWithFields } from '../../../sim-core/base/packed.ts';
import {
  FAULT_EVENTS,
  readFault,
  isFaultEvent,
  type ByOtherKind,
} from '../../../sim-core/trace/faults/descriptors.ts';
import { describePartition } from '../../../sim-core/trace/faults/phrases.ts';
import { describeSkipped, describeUserFact } from '../../../sim-core/trace/user-events.ts';
import { describeUserTimeout, formatUserCall } from '../../../sim-core/trace/user-events.ts';
import { formatTime } from '../../../sim-core/base/time.ts';
import { describeFault } from '../../../sim-core/lesson/describe-fault.ts';
import { readCrash, type EventKind, type TraceEvent } from '../../../sim-core/trace/event.ts';
import { describeFact } from './fact-sentences.ts';
import {
  formatResult,
  getFields,
  formatFields,
  formatArguments,
  formatTimerName,
  formatValue,
} from './format-data.ts';
import type { DisplayEvent } from '../../../sim-core/trace/trace.ts';
import { toStep } from '../../../sim-core/trace/annotations.ts';
import { describeReason } from './reasons.ts';
import { describeRecordedEvent } from './recorded-sentences.ts';

/** Returns a sentence without a full stop: "put from A to server was lost: partition". */
export function describeEvent(event: DisplayEvent): string {
  const recorded = describeRecordedEvent(event);
  if (recorded !== null) return recorded;
  const describe = SENTENCES[event.kind] ?? describeFaultEvent;
  if (!event.said?.isLiteral) return describe(withThreadAsSubject(event));
  // A node of a user's protocol has one part, which needs no name.
  return (USER_SENTENCES[event.kind] ?? describe)({ ...event, part: '' });
}

/** Makes the thread the subject if the node's threads have separate lanes. */
function withThreadAsSubject(event: DisplayEvent): DisplayEvent {
  const { threads } = event;
  if (!threads) return event;
  return { ...event, node: threads.own, part: '', peer: threads.other || event.peer };
}

/** Returns the event's subject: a node or one of its threads. */
export function getSubject({ node, threads }: DisplayEvent): string {
  return threads?.own ?? node;
}

/** Returns the time and the sentence, for screen readers: "12.4 ms, A crashes". */
export function describeTimedEvent(event: DisplayEvent): string {
  return `${formatEventTime(event)}, ${describeEvent(event)}`;
}

/** Returns the time and the sentence with a full stop, for use on its own. */
export function describeEventFully(event: DisplayEvent): string {
  return `${formatEventTime(event)}: ${describeEvent(event)}.`;
}

function formatEventTime({ at, recorded }: DisplayEvent): string {
  return recorded?.isLogical ? `step ${toStep(at)}` : formatTime(at);
}

/** Returns the name and summary of a sent or delivered message. */
export function summariseMessage(event: DisplayEvent): string {
  return nameMessage(event);
}

/** Returns the operation that an event begins: `put (alias car)`. */
export function describeCall({ type, data, said }: DisplayEvent): string {
  if (said?.isLiteral) return formatUserCall(type, data);
  return `${type}${describeArguments(said ? said.data : data)}`;
}

/** Returns how an event ends its operation: "returned 3". */
export function describeEnd(event: DisplayEvent): string {
  const { value } = getFields(event.data);
  const isLiteral = event.said?.isLiteral && value !== undefined;
  return isLiteral ? `returned ${formatData(value)}` : describeOutcome(event);
}

type Sentence = (event: DisplayEvent) => string;
type Sentences = Partial<Record<EventKind, Sentence>>;

/** A fault needs an entry only if its event says more than the fault's own description. */
const SENTENCES: ByOtherKind<Sentence> & Sentences = {
  start: ({ node }) => `${node} starts`,
  crash: ({ node, data }) => `${node} ${describeCrash(data)}`,
  restart: (event) => {
    const fault = readFault(event);
    const isEmpty = fault?.type === 'restart' && fault.disk === 'empty';
    return `${event.node} restarts with ${isEmpty ? 'an empty disk' : 'its disk intact'}`;
  },
  take: (event) => `${describePart(event)} starts processing ${event.type}`,
  step: (event) => `${describePart(event)} handles ${event.type}`,
  call: (event) => `${describePart(event)} passes ${event.type} to its ${event.peerPart}`,
  send: (event) => `${event.node} sent ${describeMessage(event)} to ${event.peer}`,
  // A message between parts of one node has no remote sender to name.
  deliver: (event) =>
    event.peer === event.node
      ? `${describePart(event)} received ${describeMessage(event)}`
      : `${event.node} received ${describeMessage(event)} from ${event.peer}`,
  lose: (event) => `${describeRoute(event)} was lost: ${describeReason(event.why)}`,
  duplicate: (event) => `${describeRoute(event)} was duplicated${byYou(event.why)}`,
  delay: (event) =>
    event.why === 'you' && getFields(event.data)['by'] === 0
      ? `${describeRoute(event)} is released by you`
      : `${describeRoute(event)} is delayed: ${describeReason(event.why)}`,
  timerSet: (event) =>
    `${event.node} set its “${nameTimer(event)}” timer${describeLength(event.data)}`,
  timerFired: (event) => `${event.node}’s “${nameTimer(event)}” timer fired`,
  timerCancelled: (event) => `${event.node} cancelled its “${nameTimer(event)}” timer`,
  persist: (event) => `${describePart(event)} writes to disk`,
  synced: (event) => `${describePart(event)} is synced to disk`,
  open: ({ node, peerPart }) => `${node} opens its ${peerPart}`,
  close: ({ node, peerPart }) => `${node} closes its ${peerPart}`,
  begin: (event) => `${event.node} calls ${describeCall(event)}`,
  end: (event) => `${event.node}’s ${event.type} ${describeEnd(event)}`,
  fact: ({ node, type, data }) => describeFact(node, type, data),
  note: ({ node, data }) => `${node}: ${formatValue(data)}`,
  partition: (event) => describePartitionEvent(event, 'starts'),
  heal: (event) => describePartitionEvent(event, 'heals'),
  linkDown: ({ node, peer }) => `${node} loses its connection to ${peer}`,
  linkUp: ({ node, peer }) => `${node} reconnects to ${peer}`,
  blocked: (event) =>
    `${describePart(event)} blocks: its thread handles only the input that it awaits`,
  unblocked: (event) => `${describePart(event)} is unblocked`,
  bound: ({ why }) => `the run is cut off: it reached its limit on ${why}`,
};

const USER_SENTENCES: Sentences = {
  crash: ({ node, data }) =>
    readCrash(data).exit !== undefined
      ? `${node} stops after its error`
      : `${node} crashes${describeSkipped(data)}`,
  timerFired: describeUserTimeout,
  synced: ({ node }) => `${node}’s write is synced to disk`,
  fact: ({ node, type, data }) => `${node} ${describeUserFact(type, data)}`,
};

/** Returns "server’s store", or only the node if the event names no part. */
function describePart({ node, part }: TraceEvent): string {
  return part === '' ? node : `${node}’s ${part}`;
}

/** "put from A to server" */
function describeRoute(event: DisplayEvent): string {
  const what = event.kind === 'duplicate' ? event.type : nameMessage(event);
  return `${what} from ${event.peer} to ${event.node}`;
}

/** Describes a crash: its cause, its position in the step, and any torn write. */
function describeCrash(data: Json): string {
  const { after, exit, unsynced } = readCrash(data);
  if (exit !== undefined) return `exits with code ${exit}`;
  const where = after ? ` just after the ${after.effect} of its ${after.part}` : '';
  return `crashes${where}${unsynced === 'torn' ? ', in the middle of a write' : ''}`;
}

function describeFaultEvent(event: TraceEvent): string {
  assert(isFaultEvent(event.kind), 'every other kind of event has a sentence');
  const { summarise, toFault } = FAULT_EVENTS[event.kind];
  return event.data === null ? summarise(event) : describeFault(toFault(event));
}

function describePartitionEvent(event: TraceEvent, verb: 'starts' | 'heals'): string {
  if (event.data === null) return describeFaultEvent(event);
  const fault = FAULT_EVENTS.partition.toFault(event);
  assert(fault.type === 'partition', 'the event records a partition');
  return describePartition(fault.wall, verb);
}

/** `put (alias car)`, `RequestVoteReply (vote: no, term 3)`. */
function describeMessage(event: DisplayEvent): string {
  if (event.said?.isLiteral)
    return formatWithFields(nameMessage(event), getFields(event.said.data));
  const fields = formatFields((event.said ?? event).data).replace(/^value /, 'value: ');
  const words = nameMessage(event);
  if (fields === '') return words;
  return words.endsWith(')') ? `${words.slice(0, -1)}, ${fields})` : `${words} (${fields})`;
}

/** Returns the message's name and summary: `RequestVoteReply (vote: no)`. */
function nameMessage(event: DisplayEvent): string {
  const { type, short = type } = event.said ?? { type: event.type };
  const words = short.startsWith(type) ? short : `${type} (${short})`;
  return event.copy === 0 ? words : `a duplicate ${words}`;
}

function nameTimer({ said, type }: DisplayEvent): string {
  return said?.type ?? formatTimerName(type);
}

function byYou(why: string): string {
  return why === 'you' ? ' by you' : '';
}

function describeLength(data: Json): string {
  const { length } = getFields(data);
  return typeof length === 'number' ? ` for ${formatTime(length)}` : '';
}

function describeArguments(data: Json): string {
  const words = formatArguments(getFields(data)['args'] ?? null);
  return words === '' ? '' : ` (${words})`;
}

function describeOutcome({ why, data, said }: DisplayEvent): string {
  const { value, error } = getFields(said?.data ?? data);
  const returned = value === undefined || value === null ? '' : formatResult(value);
  switch (why) {
    case 'ok':
      if (returned === '') return 'succeeded';
      // Without parentheses, several fields would read as prose: "returned number 1, result 1".
      return formatFields(value ?? null).includes(', ')
        ? `returned (${returned})`
        : `returned ${returned}`;
    case 'fail':
      return `failed: ${formatValue(error ?? 'no reason given')}`;
    default:
      return `ended with an unknown outcome: ${formatValue(error ?? 'no reply')}`;
  }
}
