/**
 * Event sentences: the text equivalent of the diagram, for table rows, titles and announcements.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { formatData } from '../../../sim-core/conventions/packed.ts';
import {
  FAULT_EVENTS,
  summariseFault,
  wordCrash,
  wordFault,
  type ByOtherKind,
} from '../../../sim-core/trace/faults/descriptors.ts';
import { isFaultEvent } from '../../../sim-core/trace/faults/event-kinds.ts';
import { describePartition } from '../../../sim-core/trace/faults/phrases.ts';
import { isHeldInput } from '../../../sim-core/trace/held-inputs.ts';
import { describeSkipped } from '../../../sim-core/trace/user-events.ts';
import { describeUserTimeout, formatUserCall } from '../../../sim-core/trace/user-events.ts';
import { formatRoundedTime, formatTime } from '../../../sim-core/base/time.ts';
import { describeFault } from '../../../sim-core/lesson/words/describe-fault.ts';
import { readCrash, type EventKind, type TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  formatResult,
  getFields,
  formatFields,
  formatArguments,
  formatTimerName,
  formatValue,
} from './format-data.ts';
import type { DisplayEvent, Trace } from '../../../sim-core/trace/trace.ts';
import { toStep } from '../../../sim-core/trace/annotations.ts';
import { describeReason } from './reasons.ts';
import { describeRecordedEvent } from './recorded-sentences.ts';
import { describeFact } from '../../../sim-core/trace/words/facts.ts';
import {
  describeHeldTimer,
  describeUserMessage,
  describeWait,
  nameMessage,
  nameMessageType,
} from '../../../sim-core/trace/words/messages.ts';
import { nameError } from '../../../sim-core/trace/words/errors.ts';

/** Returns a sentence without a full stop: "put from A to server was lost: partition". */
export function describeEvent(trace: Trace, event: number): string {
  return wordEvent(trace, trace.event(event));
}

/** Like `describeEvent`, for an event whose fields the caller has chosen. */
export function wordEvent(trace: Trace, event: DisplayEvent): string {
  const recorded = describeRecordedEvent(event);
  if (recorded !== null) return recorded;
  const describeHeld = HELD_SENTENCES[event.kind];
  if (describeHeld && isHeldInput(trace, event.index)) return describeHeld(event, trace);
  const describe = SENTENCES[event.kind] ?? describeFaultEvent;
  if (!event.said?.isLiteral) return describe(withThreadAsSubject(event), trace);
  // A node of a user's protocol has one part, which needs no name.
  return (USER_SENTENCES[event.kind] ?? describe)({ ...event, part: '' }, trace);
}

/** Makes the thread the subject if the node's threads have separate lanes. */
function withThreadAsSubject(event: DisplayEvent): DisplayEvent {
  const { threads } = event;
  if (!threads) return event;
  return { ...event, node: threads.own, part: '', peer: threads.other || event.peer };
}

/** Returns the time and the sentence, for screen readers: "12.4 ms, A crashes". */
export function describeTimedEvent(trace: Trace, event: number): string {
  return `${formatEventTime(trace.event(event))}, ${describeEvent(trace, event)}`;
}

/** Returns the time and the sentence with a full stop, for use on its own. */
export function describeEventFully(trace: Trace, event: number): string {
  return `${formatEventTime(trace.event(event))}: ${describeEvent(trace, event)}.`;
}

function formatEventTime({ at, recorded }: DisplayEvent): string {
  return recorded?.isLogical ? `step ${toStep(at)}` : formatTime(at);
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

type Sentence = (event: DisplayEvent, trace: Trace) => string;
type Sentences = Partial<Record<EventKind, Sentence>>;

/** A fault needs an entry only if its event says more than the fault's own description. */
const SENTENCES: ByOtherKind<Sentence> & Sentences = {
  start: ({ node }) => `${node} starts`,
  crash: ({ node, data }) => `${node} ${describeCrash(data)}`,
  restart: (event) => {
    const fault = FAULT_EVENTS.restart.toFault(event);
    return `${wordFault(fault)}${'disk' in fault ? '' : ' with its disk intact'}`;
  },
  take: (event, trace) => `${describePart(event)} starts processing ${nameInput(event, trace)}`,
  step: (event, trace) => `${describePart(event)} handles ${nameInput(event, trace)}`,
  call: (event, trace) =>
    `${describePart(event)} passes ${nameWithoutFields(event, trace)} to its ${event.peerPart}`,
  send: (event, trace) => `${event.node} sent ${describeMessage(event, trace)} to ${event.peer}`,
  // A message between parts of one node has no remote sender to name.
  deliver: (event, trace) =>
    event.peer === event.node
      ? `${describePart(event)} received ${describeMessage(event, trace)}`
      : `${event.node} received ${describeMessage(event, trace)} from ${event.peer}`,
  lose: (event, trace) => `${describeRoute(event, trace)} was lost: ${describeReason(event.why)}`,
  duplicate: (event, trace) => `${describeRoute(event, trace)} was duplicated${byYou(event.why)}`,
  delay: (event, trace) =>
    event.why === 'you' && getFields(event.data)['by'] === 0
      ? `${describeRoute(event, trace)} is released by you`
      : `${describeRoute(event, trace)} is delayed: ${describeReason(event.why)}`,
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
  fact: (event, { data }) => describeFact(event, data.guide),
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

/** A paused node handles its inputs when it resumes. */
const HELD_SENTENCES: Sentences = {
  deliver: (event, trace) =>
    `${describeMessage(event, trace)} from ${event.peer} ${describeWait(event.node)}`,
  timerFired: describeHeldTimer,
};

const USER_SENTENCES: Sentences = {
  crash: ({ node, data }) =>
    readCrash(data).exit !== undefined
      ? `${node} stops after its error`
      : `${node} ${wordCrash(data)}${describeSkipped(data)}`,
  timerFired: describeUserTimeout,
  synced: ({ node }) => `${node}’s write is synced to disk`,
};

/** Returns "server’s store", or only the node if the part has no name of its own. */
function describePart({ node, part }: TraceEvent): string {
  return part === '' || part === node ? node : `${node}’s ${part}`;
}

/** "put from A to server" */
function describeRoute(event: DisplayEvent, trace: Trace): string {
  return `${markCopy(event)}${nameWithoutFields(event, trace)} from ${event.peer} to ${event.node}`;
}

/** Describes a crash: its cause, its position in the step, and any torn write. */
function describeCrash(data: Json): string {
  const { after, exit, unsynced } = readCrash(data);
  if (exit !== undefined) return `${wordCrash(data)} with code ${exit}`;
  const where = after ? ` just after the ${after.effect} of its ${after.part}` : '';
  return `${wordCrash(data)}${where}${unsynced === 'torn' ? ', in the middle of a write' : ''}`;
}

function describeFaultEvent(event: TraceEvent): string {
  assert(isFaultEvent(event.kind), 'every other kind of event has a sentence');
  if (event.data === null) return summariseFault(event.kind, event);
  return describeFault(FAULT_EVENTS[event.kind].toFault(event));
}

function describePartitionEvent(event: TraceEvent, verb: 'starts' | 'heals'): string {
  if (event.data === null) return describeFaultEvent(event);
  const fault = FAULT_EVENTS.partition.toFault(event);
  assert(fault.type === 'partition', 'the event records a partition');
  return describePartition(fault.wall, verb);
}

/** `put (alias car)`, `RequestVoteReply “vote denied” (term 3)` */
function describeMessage(event: DisplayEvent, trace: Trace): string {
  if (event.said?.isLiteral) return `${markCopy(event)}${describeUserMessage(trace, event)}`;
  const fields = formatFields((event.said ?? event).data).replace(/^value /, 'value: ');
  const name =
    fields === ''
      ? nameWithoutFields(event, trace)
      : `${nameMessageType(trace, event)} (${fields})`;
  return `${markCopy(event)}${name}`;
}

/** The arrow of a plain reply does not show its type. */
function nameWithoutFields(event: DisplayEvent, trace: Trace): string {
  const name = nameMessageType(trace, event);
  return name === 'reply' ? nameMessage(trace, event) : name;
}

function markCopy({ copy, kind }: DisplayEvent): string {
  return copy > 0 && kind !== 'duplicate' ? 'a duplicate ' : '';
}

function nameInput({ type, cause, said }: DisplayEvent, trace: Trace): string {
  const input = said && cause >= 0 && trace.type(cause) === type ? trace.event(cause) : null;
  return input ? nameWithoutFields(input, trace) : type;
}

function nameTimer({ said, type }: DisplayEvent): string {
  return said?.type ?? formatTimerName(type);
}

function byYou(why: string): string {
  return why === 'you' ? ' by you' : '';
}

function describeLength(data: Json): string {
  const { length } = getFields(data);
  return typeof length === 'number' ? ` for ${formatRoundedTime(length)}` : '';
}

function describeArguments(data: Json): string {
  const words = formatArguments(getFields(data)['args'] ?? null);
  return words === '' ? '' : ` (${words})`;
}

function describeOutcome({ why, data, said }: DisplayEvent): string {
  const { value, error } = getFields(said?.data ?? data);
  const returned = value === undefined || value === null ? '' : formatResult(value);
  // An error of a user's protocol or a recording may have another meaning.
  const explain = (given: Json): string =>
    said && !said.isLiteral ? nameError(formatValue(given)) : formatValue(given);
  switch (why) {
    case 'ok':
      if (returned === '') return 'succeeded';
      // Without parentheses, several fields would read as prose: "returned number 1, result 1".
      return formatFields(value ?? null).includes(', ')
        ? `returned (${returned})`
        : `returned ${returned}`;
    case 'fail':
      return `failed: ${explain(error ?? 'no reason given')}`;
    default:
      return `ended with an unknown outcome: ${explain(error ?? 'no reply')}`;
  }
}
