/**
 * The steps of a run, a short sentence each: what happened, and what that brought about. It is read
 * from operations and facts, and said in the words of the trace's guide.
 *
 *     S3’s electionTimeout runs out: it stands for election in term 1
 *     S2 votes for S3
 *     server gets update from A: it holds car = roadster
 */
import { assert } from '../base/assert.ts';
import { fieldsOf, isObject, type Fields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { allOf } from '../base/numbers-in-words.ts';
import type { Names } from '../trace/guide.ts';
import { inShort, shortHash } from '../trace/plain-words.ts';
import { openTrace, type ToldEvent, type Trace } from '../trace/trace.ts';
import type { RunResult } from './run.ts';
import type { Scenario } from './scenario.ts';
import { stepsIn, type FoundStep } from './steps-in.ts';
import { capital, describeFault } from './words.ts';

export interface ToldStep {
  /** Without a full stop: it stands in a list. */
  readonly sentence: string;
  /** Its first event; all up to the next step's follow from it. */
  readonly event: number;
}

/**
 * @param trace with its family's guide, if it is to be told in that one's words
 * @param most steps: a run that goes on by itself has more than those that it goes by
 */
export function stepsTold(trace: Trace, most = Infinity): ToldStep[] {
  const found = stepsIn(trace);
  return found.slice(0, most).map((one, place) => {
    const length = (found[place + 1]?.event ?? trace.length) - one.event - 1;
    const after = Array.from({ length }, (_, next) => trace.event(one.event + 1 + next));
    return { sentence: sentenceOf(trace, one, after.filter(isOfAStep)), event: one.event };
  });
}

/** The trace of a recorded run, with its family's guide. */
export function toldTrace({ family }: Scenario, { trace }: RunResult): Trace {
  assert(trace !== null, 'a run that is to be told was recorded');
  return openTrace({ ...trace, ...(family && { guide: family.guide }) });
}

/** That an operation was still open is said when the run is over. */
function isOfAStep({ kind, text }: ToldEvent): boolean {
  return !(kind === 'end' && text.includes('still open at the end'));
}

function sentenceOf(trace: Trace, { step, event }: FoundStep, after: readonly ToldEvent[]): string {
  if ('fault' in step) {
    const { fault } = step;
    const plain = fault.type === 'crash' && fault.unsynced === 'lost';
    const words = describeFault(plain ? { type: 'crash', node: fault.node } : fault);
    return capital(words.replace(/^a wall/, 'a wall rises'));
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
  const copy = step.fate === 'duplicate' ? ', and a copy is on its way' : '';
  const who = cause.startsWith(node) ? 'it' : node;
  return deeds.length === 0 ? `${cause}${copy}` : `${cause}${copy}: ${who} ${allOf(deeds)}`;
}

/** A node, or where its threads are told apart one of these. */
function whoIn({ node, threads }: ToldEvent): string {
  return threads?.own ?? node;
}

function causeWords(trace: Trace, event: ToldEvent, gets: Names | undefined): string {
  const { kind, part, peer, type, why } = event;
  const node = whoIn(event);
  const what = `${event.copy === 0 ? 'The' : 'A copy of'} ${nameOf(event)} from ${peer} to ${node}`;
  switch (kind) {
    case 'deliver':
      if (event.threads?.other) return `${node} gets ${type} from ${event.threads.other}`;
      if (peer === node) return `${node}’s ${part} gets ${messageWords(event)}`;
      return `${node} ${deedIn(gets, event) ?? `gets ${messageWords(event)} from ${peer}`}`;
    case 'lose':
      return `${what} is lost${LOST[why] ?? ''}`;
    case 'delay':
      return `${what} is held back`;
    case 'timerFired':
      return `${node}’s timer ${type} runs out`;
    case 'synced':
      return `${node}’s write is on its disk`;
    case 'linkUp':
      return `${node} and ${peer} are connected again`;
    case 'restart':
      return `${node} is started again`;
    default:
      return `${node} has worked on ${trace.data.guide?.words?.messages?.[type] || type}`;
  }
}

const LOST: Names = {
  partition: ' at a wall',
  down: ', since its receiver is down',
  closed: ', since its receiver is closed',
};

/** What the guide says of sending or getting it. */
function deedIn(words: Names = {}, event: ToldEvent): string | null {
  const name = event.said?.short ?? event.said?.type ?? event.type;
  return Object.hasOwn(words, name) ? (words[name]?.replace('{peer}', event.peer) ?? null) : null;
}

function messageWords(event: ToldEvent): string {
  return event.copy === 0 ? nameOf(event) : `a copy of ${nameOf(event)}`;
}

/** `update`, `ClientRequest (add 1)` */
function nameOf({ said, type: own }: ToldEvent): string {
  const { type, short = '' } = said ?? { type: own };
  const words = short.startsWith(type) ? short : short === '' ? type : `${type} (${short})`;
  return words || own;
}

/** "get returns sedan", "put fails: exists" */
function endWords({ type, why, data }: ToldEvent): string {
  const { value = null, error = null } = fieldsOf(data);
  if (why === 'fail') return `${type} fails (${said(error)})`;
  if (why !== 'ok') return `${type} ends with its outcome unknown`;
  const answer = said(value);
  return answer === '' ? `${type} succeeds` : `${type} returns ${answer}`;
}

const MOST_DEEDS = 2;

/** What a node did, the most telling first; what it sent only where there is nothing else. */
function deedsIn(events: readonly ToldEvent[]): string[] {
  const told = Object.entries(DEEDS).flatMap(([name, words]) => {
    const alike = events.filter(({ kind, type }) => (kind === 'fact' ? type : kind) === name);
    return alike.map((event) => ({ event, words: words(fieldsOf(event.data), event) }));
  });
  // Who gets at once what it asks for has not waited.
  const isGiven = events.some(({ kind, type }) => kind === 'fact' && type === 'holds');
  const distinct = told.filter((one, place) => {
    if (isGiven && one.event.type === 'wants') return false;
    return one.words !== '' && told.findIndex(({ words }) => words === one.words) === place;
  });
  const deeds = distinct.slice(0, MOST_DEEDS).sort((a, b) => a.event.index - b.event.index);
  return withOneVerb(deeds.length > 0 ? deeds.map(({ words }) => words) : sendingIn(events));
}

/** "appends x at 2", "y at 3" */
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

/** By the name of a fact or the kind of an event. Empty: this one is not worth telling. */
const DEEDS: Readonly<Record<string, (data: Fields, event: ToldEvent) => string>> = {
  crash: ({ exit }) => (exit === undefined ? 'crashes' : 'exits'),
  leads: ({ term }) => `leads in term ${said(term)}`,
  stands: ({ term }) => `stands for election in term ${said(term)}`,
  resigns: () => 'steps down',
  dropped: ({ to }) => (to === '' ? 'drops a message' : `drops a message for ${said(to)}`),
  committed: ({ key, value = null }) =>
    value === null ? `removes ${said(key)}` : `holds ${said(key)} = ${said(value)}`,
  applied: (entry) => (entry['command'] ? `applies ${entryWords(entry)}` : ''),
  truncated: ({ index }) => `cuts its log back before entry ${said(index)}`,
  appended: (entry) => (entry['command'] ? `appends ${entryWords(entry)}` : ''),
  installed: ({ index }) => `installs a snapshot up to entry ${said(index)}`,
  holds: ({ by, resource }, { node }) =>
    by === undefined || by === node
      ? `has ${said(resource)}`
      : `gives ${said(resource)} to ${said(by)}`,
  observed: ({ key, value = null }) => `sees that ${said(key)} is ${said(value) || 'gone'}`,
  end: (_, { type, why }) => `${why === 'ok' ? 'completes' : 'gives up'} its ${type}`,
  begin: (_, { type }) => (type === 'call' ? 'makes a call' : `calls ${type}`),
  wants: ({ by, resource }, { node }) =>
    by === undefined || by === node ? `asks for ${said(resource)}` : `lets ${said(by)} wait`,
  awaits: ({ of }) => `waits for ${said(of)}`,
  recalled: () => 'answers from memory',
  adopted: ({ version }) => `takes over version ${said(version)}`,
};

/** "add 1 at 3" */
function entryWords({ command = null, index }: Fields): string {
  return `${said(fieldsOf(command)['command'] ?? command)} at ${said(index)}`;
}

/** What is longer is left to the picture. */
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
