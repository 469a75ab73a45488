/**
 * Step descriptions. Each step of a run gets one short sentence with its cause and effects. The
 * sentence is derived from operations and facts, and uses the display names in the trace's guide.
 *
 *     S3’s electionTimeout fires: it becomes a candidate in term 1
 *     S2 votes for S3
 *     server receives update from A: it stores car = roadster
 */
import { assert } from '../base/assert.ts';
import { fieldsOf, isObject, type Fields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { allOf } from '../base/numbers-in-words.ts';
import type { Names } from '../trace/guide.ts';
import { displayTimer } from '../trace/plain-words.ts';
import { inShort, shortHash } from '../trace/plain-words.ts';
import { openTrace, type ToldEvent, type Trace } from '../trace/trace.ts';
import type { RunResult } from './run.ts';
import type { Scenario } from './scenario.ts';
import { stepsIn, type FoundStep } from './steps-in.ts';
import { capital, describeFault } from './words.ts';

export interface ToldStep {
  /** Has no full stop, because it appears in a list. */
  readonly sentence: string;
  /** Index of the step's first event. The events up to the next step are its effects. */
  readonly event: number;
}

/**
 * @param trace includes the family's guide if its display names should be used
 * @param most the maximum number of steps; a run may continue beyond its scripted steps
 */
export function stepsTold(trace: Trace, most = Infinity): ToldStep[] {
  const found = stepsIn(trace);
  return found.slice(0, most).map((one, place) => {
    const length = (found[place + 1]?.event ?? trace.length) - one.event - 1;
    const after = Array.from({ length }, (_, next) => trace.event(one.event + 1 + next));
    return { sentence: sentenceOf(trace, one, after.filter(isOfAStep)), event: one.event };
  });
}

/** Opens the trace of a recorded run with its family's guide. */
export function toldTrace({ family }: Scenario, { trace }: RunResult): Trace {
  assert(trace !== null, 'the run to describe was recorded');
  return openTrace({ ...trace, ...(family && { guide: family.guide }) });
}

/** Excludes the end events of operations still open when the run ends. No step causes them. */
function isOfAStep({ kind, text }: ToldEvent): boolean {
  return !(kind === 'end' && text.includes('still open at the end'));
}

function sentenceOf(trace: Trace, { step, event }: FoundStep, after: readonly ToldEvent[]): string {
  if ('fault' in step) {
    const { fault } = step;
    const plain = fault.type === 'crash' && fault.unsynced === 'lost';
    const words = describeFault(plain ? { type: 'crash', node: fault.node } : fault);
    return capital(words.replace(/^a (?:random )?(?:one-way )?partition/, '$& starts'));
  }
  const first = trace.event(event);
  const node = whoIn(first);
  const own = after.filter((one) => one.node === first.node);
  const guide = trace.data.guide?.steps ?? {};
  const answered = first.kind === 'deliver' ? own.find(({ kind }) => kind === 'end') : undefined;
  const named = own.map((one) => (one.kind === 'send' ? deedIn(guide.sends, one) : null));
  const deed = first.kind === 'deliver' ? (named.find((one) => one !== null) ?? null) : null;
  if (deed !== null) return `${node} ${deed}`;
  const deeds = deedsIn(own.filter((one) => one !== answered));
  const cause = answered ? `${node}’s ${endWords(answered)}` : causeWords(trace, first, guide.gets);
  const copy = step.fate === 'duplicate' ? ', and a duplicate is in flight' : '';
  const who = cause.startsWith(node) ? 'it' : node;
  return deeds.length === 0 ? `${cause}${copy}` : `${cause}${copy}: ${who} ${allOf(deeds)}`;
}

/** Returns the event's thread if threads are shown separately, and otherwise its node. */
function whoIn({ node, threads }: ToldEvent): string {
  return threads?.own ?? node;
}

function causeWords(trace: Trace, event: ToldEvent, gets: Names | undefined): string {
  const { kind, part, peer, type, why } = event;
  const node = whoIn(event);
  const article = event.copy === 0 ? 'The' : 'A duplicate';
  const what = `${article} ${nameOf(event)} from ${peer} to ${node}`;
  switch (kind) {
    case 'deliver':
      if (event.threads?.other) return `${node} receives ${type} from ${event.threads.other}`;
      if (peer === node) return `${node}’s ${part} receives ${messageWords(event)}`;
      return `${node} ${deedIn(gets, event) ?? `receives ${messageWords(event)} from ${peer}`}`;
    case 'lose':
      return `${what} is lost${LOST[why] ?? ''}`;
    case 'delay':
      return `${what} is delayed`;
    case 'timerFired':
      return `${node}’s timer ${event.said?.type ?? displayTimer(type)} fires`;
    case 'synced':
      return `${node}’s write is synced to disk`;
    case 'linkUp':
      return `${node} and ${peer} reconnect`;
    case 'restart':
      return `${node} restarts`;
    default:
      return `${node} finishes processing ${trace.data.guide?.words?.messages?.[type] || type}`;
  }
}

const LOST: Names = {
  partition: ' in a partition',
  down: 'because the recipient is down',
  closed: 'because the recipient is closed',
};

/** Returns the guide's phrase for sending or receiving this message. */
function deedIn(words: Names = {}, event: ToldEvent): string | null {
  const name = event.said?.short ?? event.said?.type ?? event.type;
  return Object.hasOwn(words, name) ? (words[name]?.replace('{peer}', event.peer) ?? null) : null;
}

function messageWords(event: ToldEvent): string {
  return event.copy === 0 ? nameOf(event) : `a duplicate ${nameOf(event)}`;
}

/** `update`, `ClientRequest (add 1)` */
function nameOf({ said, type: own }: ToldEvent): string {
  const { type, short = '' } = said ?? { type: own };
  const words = short.startsWith(type) ? short : short === '' ? type : `${type} (${short})`;
  return words || own;
}

/** "get returns sedan", "put fails (exists)" */
function endWords({ type, why, data }: ToldEvent): string {
  const { value = null, error = null } = fieldsOf(data);
  if (why === 'fail') return `${type} fails (${said(error)})`;
  if (why !== 'ok') return `${type} ends with an unknown outcome`;
  const answer = said(value);
  return answer === '' ? `${type} succeeds` : `${type} returns ${answer}`;
}

const MOST_DEEDS = 2;

/** Lists a node's most significant actions. Falls back to its sends if there are no others. */
function deedsIn(events: readonly ToldEvent[]): string[] {
  const told = Object.entries(DEEDS).flatMap(([name, words]) => {
    const alike = events.filter(({ kind, type }) => (kind === 'fact' ? type : kind) === name);
    return alike.map((event) => ({ event, words: words(fieldsOf(event.data), event) }));
  });
  // A node that acquires a resource immediately did not wait, so its request is not mentioned.
  const isGiven = events.some(({ kind, type }) => kind === 'fact' && type === 'holds');
  const distinct = told.filter((one, place) => {
    if (isGiven && one.event.type === 'wants') return false;
    return one.words !== '' && told.findIndex(({ words }) => words === one.words) === place;
  });
  const deeds = distinct.slice(0, MOST_DEEDS).sort((a, b) => a.event.index - b.event.index);
  return withOneVerb(deeds.length > 0 ? deeds.map(({ words }) => words) : sendingIn(events));
}

/** Omits a repeated verb: "appends x at 2", "y at 3". */
function withOneVerb([first = '', ...others]: readonly string[]): string[] {
  const verb = first.slice(0, first.indexOf(' ') + 1);
  const rest = others.map((deed) => (deed.startsWith(verb) ? deed.slice(verb.length) : deed));
  return first === '' ? [] : [first, ...rest];
}

function sendingIn(events: readonly ToldEvent[]): string[] {
  const sent = events.filter(({ kind }) => kind === 'send');
  return [...new Set(sent.map(messageWords))].slice(0, MOST_DEEDS).map((message) => {
    const to = sent.filter((one) => messageWords(one) === message).map(({ peer }) => peer);
    return `sends ${message} to ${allOf([...new Set(to)])}`;
  });
}

/** Phrases by fact name or event kind, most significant first. An empty phrase is skipped. */
const DEEDS: Readonly<Record<string, (data: Fields, event: ToldEvent) => string>> = {
  crash: ({ exit }) => (exit === undefined ? 'crashes' : 'exits'),
  leads: ({ term }) => `becomes leader in term ${said(term)}`,
  stands: ({ term }) => `becomes a candidate in term ${said(term)}`,
  resigns: () => 'steps down',
  dropped: ({ to }) => (to === '' ? 'drops a message' : `drops a message for ${said(to)}`),
  committed: ({ key, value = null }) =>
    value === null ? `removes ${said(key)}` : `stores ${said(key)} = ${said(value)}`,
  applied: (entry) => (entry['command'] ? `applies ${entryWords(entry)}` : ''),
  truncated: ({ index }) => `truncates its log from entry ${said(index)}`,
  appended: (entry) => (entry['command'] ? `appends ${entryWords(entry)}` : ''),
  installed: ({ index }) => `installs a snapshot up to entry ${said(index)}`,
  holds: ({ by, resource }, { node }) =>
    by === undefined || by === node
      ? `acquires ${said(resource)}`
      : `grants ${said(resource)} to ${said(by)}`,
  observed: ({ key, value = null }) => `sees that ${said(key)} is ${said(value) || 'gone'}`,
  end: (_, { type, why }) => `${why === 'ok' ? 'completes' : 'abandons'} its ${type}`,
  begin: (_, { type }) => (type === 'call' ? 'makes a call' : `calls ${type}`),
  wants: ({ by, resource }, { node }) =>
    by === undefined || by === node ? `requests ${said(resource)}` : `makes ${said(by)} wait`,
  awaits: ({ of }) => `waits for ${said(of)}`,
  recalled: () => 'sends a cached reply',
  adopted: ({ version }) => `adopts version ${said(version)}`,
};

/** "add 1 at 3" */
function entryWords({ command = null, index }: Fields): string {
  return `${said(fieldsOf(command)['command'] ?? command)} at ${said(index)}`;
}

/** Longer values are truncated. The diagram shows them in full. */
const LONGEST_VALUE = 40;

function said(value: Json | undefined): string {
  const isPlain = !isObject(value) || 'op' in value;
  const words = isPlain ? shortHash(inShort(value)) : fieldWords(value);
  return words.length > LONGEST_VALUE ? `${words.slice(0, LONGEST_VALUE - 1)}…` : words;
}

function fieldWords(fields: Fields): string {
  const held = Object.entries(fields).filter(([, value]) => said(value) !== '');
  return held.map(([field, value]) => `${field} ${said(value)}`).join(', ');
}
