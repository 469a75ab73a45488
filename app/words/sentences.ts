/**
 * Event sentences: the text equivalent of the diagram, for table rows, titles and announcements.
 */
import type { Json } from '../../sim-core/base/json.ts';
import { timeWords } from '../../sim-core/base/time.ts';
import type { Fault } from '../../sim-core/run/spec.ts';
import { describeFault } from '../../sim-core/run/words.ts';
import type { EventKind, TraceEvent } from '../../sim-core/trace/event.ts';
import { factSentence } from './fact-sentences.ts';
import {
  answerInWords,
  fieldsOf,
  fieldWords,
  formatArguments,
  timerName,
  valueWords,
} from './words.ts';
import type { ToldEvent } from '../../sim-core/trace/trace.ts';

/** Returns a sentence without a full stop: "put from A to server was lost: partition". */
export function sentenceOf(event: ToldEvent): string {
  return SENTENCES[event.kind](byThread(event));
}

/** Makes the thread the subject if the node's threads have separate lanes. */
function byThread(event: ToldEvent): ToldEvent {
  const { threads } = event;
  if (!threads) return event;
  return { ...event, node: threads.own, part: '', peer: threads.other || event.peer };
}

/** Returns the event's subject: a node or one of its threads. */
export function whoIn({ node, threads }: ToldEvent): string {
  return threads?.own ?? node;
}

/** Returns the time and the sentence, for screen readers: "12.4 ms, A crashes". */
export function timedSentence(event: ToldEvent): string {
  return `${timeWords(event.at)}, ${sentenceOf(event)}`;
}

/** Returns the time and the sentence with a full stop, for use on its own. */
export function fullSentence(event: ToldEvent): string {
  return `${timeWords(event.at)}: ${sentenceOf(event)}.`;
}

/** Returns the name and summary of a sent or delivered message. */
export function shortMessageWords(event: ToldEvent): string {
  return twin(event);
}

/** Describes why a message was lost or delayed. */
export function reasonWords(why: string): string {
  return REASONS.get(why) ?? (why === '' ? 'reason unknown' : why);
}

const REASONS: ReadonlyMap<string, string> = new Map([
  ['loss', 'the link dropped it'],
  ['you', 'your edit'],
  ['retransmission', 'it must be retransmitted'],
  ['clog', 'the link is clogged'],
  ['reset', 'the connection was reset'],
  ['down', 'the recipient was down'],
  ['full', 'the link was full'],
  ['closed', 'the recipient was closed'],
]);

const SENTENCES: Readonly<Record<EventKind, (event: ToldEvent) => string>> = {
  start: ({ node }) => `${node} starts`,
  crash: ({ node, data }) => `${node} ${crashWords(data)}`,
  restart: ({ node, data }) => {
    const isEmpty = fieldsOf(data)['disk'] === 'empty';
    return `${node} restarts with ${isEmpty ? 'an empty disk' : 'its disk intact'}`;
  },
  pause: ({ node }) => `${node} is paused`,
  resume: ({ node }) => `${node} resumes`,
  take: (event) => `${place(event)} starts processing ${event.type}`,
  step: (event) => `${place(event)} handles ${event.type}`,
  call: (event) => `${place(event)} passes ${event.type} to its ${event.peerPart}`,
  send: (event) => `${event.node} sent ${messageWords(event)} to ${event.peer}`,
  // A message between parts of one node has no remote sender to name.
  deliver: (event) =>
    event.peer === event.node
      ? `${place(event)} received ${messageWords(event)}`
      : `${event.node} received ${messageWords(event)} from ${event.peer}`,
  lose: (event) => `${way(event)} was lost: ${reasonWords(event.why)}`,
  duplicate: (event) => `${way(event)} was duplicated${byYou(event.why)}`,
  delay: (event) => `${way(event)} is delayed: ${reasonWords(event.why)}`,
  timerSet: (event) => `${event.node} set its timer ${nameTimer(event)}${lengthWords(event.data)}`,
  timerFired: (event) => `${event.node}’s timer ${nameTimer(event)} fired`,
  timerCancelled: (event) => `${event.node} cancelled its timer ${nameTimer(event)}`,
  persist: (event) => `${place(event)} writes to disk`,
  synced: (event) => `${place(event)} is synced to disk`,
  open: ({ node, peerPart }) => `${node} opens its ${peerPart}`,
  close: ({ node, peerPart }) => `${node} closes its ${peerPart}`,
  begin: (event) => `${event.node} calls ${event.type}${argumentWords((event.said ?? event).data)}`,
  end: (event) => `${event.node}’s ${event.type} ${outcomeWords(event)}`,
  fact: ({ node, type, data }) => factSentence(node, type, data),
  note: ({ node, data }) => `${node}: ${valueWords(data)}`,
  partition: ({ data }) => wallWords(data, 'start'),
  heal: ({ data }) => (data === null ? 'all partitions heal' : wallWords(data, 'heal')),
  clog: ({ data }) => faultWords('clog', data),
  unclog: ({ data }) => faultWords('unclog', data),
  linkDown: ({ node, peer }) => `${node} loses its connection to ${peer}`,
  linkUp: ({ node, peer }) => `${node} reconnects to ${peer}`,
  weather: ({ data }) => faultWords('weather', { rules: [], ...fieldsOf(data) }),
  clock: ({ node, data }) => clockWords(node, data),
  slowSync: ({ node, data }) => syncWords(node, data),
  liveness: ({ data }) => faultWords('liveness', { core: [], ...fieldsOf(data) }),
  blocked: (event) => `${place(event)} blocks: its thread handles only the input that it awaits`,
  unblocked: (event) => `${place(event)} is unblocked`,
  bound: ({ why }) => `the run is cut off: it reached its limit on ${why}`,
};

/** Returns "server’s store", or only the node if the event names no part. */
function place({ node, part }: TraceEvent): string {
  return part === '' ? node : `${node}’s ${part}`;
}

/** "put from A to server" */
function way(event: ToldEvent): string {
  const what = event.kind === 'duplicate' ? event.type : twin(event);
  return `${what} from ${event.peer} to ${event.node}`;
}

/** Describes a crash: its cause, its position in the step, and any torn write. */
function crashWords(data: Json): string {
  const { after, exit, unsynced } = fieldsOf(data);
  if (exit !== undefined) return `exits with code ${String(exit)}`;
  const { part, effect } = fieldsOf(after ?? null);
  const where =
    after === undefined ? '' : ` just after the ${String(effect)} of its ${String(part)}`;
  return `crashes${where}${unsynced === 'torn' ? ', in the middle of a write' : ''}`;
}

/** The data of a fault event has the same fields as the fault. */
function faultWords(type: Fault['type'], data: Json): string {
  return describeFault({ type, ...fieldsOf(data) } as unknown as Fault);
}

function wallWords(data: Json, verb: 'start' | 'heal'): string {
  const { type } = fieldsOf(data);
  if (type === undefined) return `a partition ${verb}s`;
  const wall = describeFault({ type: 'partition', wall: data } as unknown as Fault);
  return wall.replace('partition', `partition ${verb}s`);
}

function clockWords(node: string, data: Json): string {
  const { by, ppm } = fieldsOf(data);
  if (typeof ppm === 'number') return faultWords('clockDrift', { node, ppm });
  return faultWords('clockStep', { node, by: by ?? 0 });
}

function syncWords(node: string, data: Json): string {
  return faultWords('slowSync', { node, range: { low: 0, high: 0, ...fieldsOf(data) } });
}

/** `put (alias car)`, `RequestVoteReply (vote: no, term 3)`. */
function messageWords(event: ToldEvent): string {
  const fields = fieldWords((event.said ?? event).data);
  const words = twin(event);
  if (fields === '') return words;
  return words.endsWith(')') ? `${words.slice(0, -1)}, ${fields})` : `${words} (${fields})`;
}

/** Returns the message's name and summary: `RequestVoteReply (vote: no)`. */
function twin(event: ToldEvent): string {
  const { type, short = type } = event.said ?? { type: event.type };
  const words = short.startsWith(type) ? short : `${type} (${short})`;
  return event.copy === 0 ? words : `a duplicate ${words}`;
}

function nameTimer({ said, type }: ToldEvent): string {
  return said?.type ?? timerName(type);
}

function byYou(why: string): string {
  return why === 'you' ? ' by you' : '';
}

function lengthWords(data: Json): string {
  const { length } = fieldsOf(data);
  return typeof length === 'number' ? ` for ${timeWords(length)}` : '';
}

function argumentWords(data: Json): string {
  const words = formatArguments(fieldsOf(data)['args'] ?? null);
  return words === '' ? '' : ` (${words})`;
}

function outcomeWords({ why, data, said }: ToldEvent): string {
  const { value, error } = fieldsOf(said?.data ?? data);
  const returned = value === undefined || value === null ? '' : answerInWords(value);
  switch (why) {
    case 'ok':
      return returned === '' ? 'succeeded' : `returned ${returned}`;
    case 'fail':
      return `failed: ${valueWords(error ?? 'no reason given')}`;
    default:
      return `ended with an unknown outcome: ${valueWords(error ?? 'no reply')}`;
  }
}
