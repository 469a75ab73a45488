/**
 * Idle traffic: heartbeats and other messages that repeat the previous one and change nothing. They
 * dominate a long run and hide what happened, so the diagram dims them first.
 *
 *     timer fired ── AppendEntries ── reply    idle: same content as last time, no state change
 *     timer fired ── AppendEntries ── reply    not idle: the log grew
 *
 * Messages listed in `guide.transport` are always idle, whatever their effect. So are polls that
 * get an unchanged reply (`polls.ts`).
 */
import type { MessageSpan, Spans } from '../../../sim-core/trace/spans.ts';
import { EVENT_KINDS, type EventKind } from '../../../sim-core/trace/event.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { findIdlePolls } from './polls.ts';

export interface IdleFlags {
  /** For each event, 1 if it is a send, a delivery or a timer that had no effect. */
  readonly events: Uint8Array;
  /** For each message span, 1 if it had no effect. */
  readonly messages: Uint8Array;
}

/** Event kinds that are significant even if no state changes. */
const SIGNIFICANT = kindFlags('begin', 'end', 'fact', 'persist', 'open', 'close');
/** Event kinds whose significance propagates to their cause. */
const PROPAGATES = kindFlags(
  'step',
  'take',
  'deliver',
  'send',
  'begin',
  'end',
  'fact',
  'persist',
  'open',
);
const TRAFFIC = kindFlags('send', 'deliver', 'lose', 'duplicate', 'delay', 'timerFired');
const TAKES = kindFlags('step', 'take');
const FIRED = EVENT_KINDS.indexOf('timerFired');

export function findIdle(trace: Trace, { messages }: Spans): IdleFlags {
  const { length } = trace;
  const { kind, cause, states } = trace.data;
  // Nobody has said which messages of a user's protocol, or between spans, are routine.
  if (trace.data.guide?.words?.isLiteral || trace.data.annotations?.content === 'spans')
    return { events: new Uint8Array(length), messages: new Uint8Array(messages.length) };
  const repeats = findRepeats(trace, messages);
  const matters = new Uint8Array(length);
  const taken = new Uint8Array(length);
  for (const step of states.step) matters[step] = 1;
  messages.forEach(({ sent }, number) => {
    if (repeats[number] === 0) matters[sent] = 1;
  });
  // Iterates backwards, so that an event's effects are classified before the event.
  for (let event = length - 1; event >= 0; event--) {
    const [kindIndex = 0, from = -1] = [kind[event], cause[event]];
    if (SIGNIFICANT[kindIndex] === 1) matters[event] = 1;
    if (from < 0) continue;
    if (TAKES[kindIndex] === 1) taken[from] = 1;
    if (matters[event] === 1 && PROPAGATES[kindIndex] === 1) matters[from] = 1;
  }
  const events = Uint8Array.from(kind.subarray(0, length), (kindIndex, event) => {
    return kindIndex === FIRED && taken[event] === 1 && matters[event] === 0 ? 1 : 0;
  });
  const idle = repeats.map((_again, number) => {
    const { sent = 0, until = -1, fate = 'lost' } = messages[number] ?? {};
    if (matters[sent] === 1 || (fate === 'delivered' && taken[until] === 0)) return 0;
    events[sent] = 1;
    if (fate === 'delivered') events[until] = 1;
    return 1;
  });
  const isTransport = createTransportFilter(trace);
  const polls = findIdlePolls(trace, messages, trace.data.guide?.polls ?? []);
  for (const event of polls.events) events[event] = 1;
  for (const span of polls.messages) idle[span] = 1;
  return {
    events: events.map((one, event) => one | isTransport(event)),
    messages: idle.map((one, number) => one | isTransport(messages[number]?.sent ?? 0)),
  };
}

/**
 * Returns a function that gives 1 for the messages and timers that the guide lists as transport.
 */
function createTransportFilter({ data }: Trace): (event: number) => number {
  const { guide, type, types, kind } = data;
  const names = new Set(guide?.transport);
  const isNamed = Uint8Array.from(types, (name) => (names.has(name) ? 1 : 0));
  return (event) => (isNamed[type[event] ?? 0] ?? 0) & (TRAFFIC[kind[event] ?? 0] ?? 0);
}

/**
 * Outcomes that can repeat from one message to the next: no loss, a partition, or a process that is
 * down.
 */
const PERSISTENT_REASONS = ['', 'partition', 'down'];

/**
 * For each message span, 1 if the previous message on its link had the same content and outcome.
 * Arrival is not required, because a run may end while a heartbeat is in flight.
 */
function findRepeats(trace: Trace, spans: readonly MessageSpan[]): Uint8Array {
  const { place, peer, type, detail, places, types } = trace.data;
  // Uses numeric keys because there may be hundreds of thousands of messages.
  const before = new Map<number, number>();
  return Uint8Array.from(spans, ({ sent, why, copy, delays }) => {
    const ends = (place[sent] ?? 0) * places.length + (peer[sent] ?? 0);
    const link = ends * types.length + (type[sent] ?? 0);
    const end = PERSISTENT_REASONS.indexOf(why);
    const content = (detail[sent] ?? 0) * PERSISTENT_REASONS.length + end;
    const again = before.get(link) === content;
    before.set(link, content);
    return again && end >= 0 && copy === 0 && delays.length === 0 ? 1 : 0;
  });
}

function kindFlags(...kinds: readonly EventKind[]): Uint8Array {
  return Uint8Array.from(EVENT_KINDS, (kind) => (kinds.includes(kind) ? 1 : 0));
}
