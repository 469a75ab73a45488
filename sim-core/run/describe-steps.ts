/**
 * Step descriptions. Each step of a run gets one short sentence with its cause and effects. The
 * sentence is derived from operations and facts, and uses the display names in the trace's guide.
 *
 *     S3’s “electionTimeout” timer fires: S3 becomes a candidate in term 1
 *     S2 votes for S3
 *     server receives update from A: server stores car = roadster
 */
import { assert } from '../base/assert.ts';
import { getFields, isObject, type Fields } from '../base/fields.ts';
import type { Json } from '../base/json.ts';
import { capitalise, formatList, mergeVerbs } from '../base/format.ts';
import { isLeftOpen } from '../trace/event.ts';
import type { Names } from '../trace/guide.ts';
import { displayTimer } from '../trace/display-message.ts';
import { formatBriefly, shortHash } from '../trace/display-message.ts';
import { openTrace, type DisplayEvent, type Trace } from '../trace/trace.ts';
import type { RunResult } from './run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import { extractSteps, type TraceStep } from './extract-steps.ts';
import { describeUserActions, describeUserMessage } from './describe-user-step.ts';
import { describeUserTimeout } from '../trace/user-events.ts';
import { stateFault } from '../lesson/describe-fault.ts';
import { describePartition } from '../trace/faults/phrases.ts';

export interface StepDescription {
  /** Has no full stop, because it appears in a list. */
  readonly sentence: string;
  /** Index of the step's first event. The events up to the next step are its effects. */
  readonly event: number;
}

/**
 * @param trace includes the family's guide if its display names should be used
 * @param maxSteps the maximum number of steps; a run may continue beyond its scripted steps
 */
export function describeSteps(trace: Trace, maxSteps = Infinity): StepDescription[] {
  const found = extractSteps(trace);
  return found.slice(0, maxSteps).map((one, position) => {
    return { sentence: describeStepUntil(trace, one, found[position + 1]), event: one.event };
  });
}

/** Describes a step, whose effects are the events before the next step. */
export function describeStepUntil(trace: Trace, step: TraceStep, next?: TraceStep): string {
  const length = (next?.event ?? trace.length) - step.event - 1;
  const after = Array.from({ length }, (_, offset) => trace.event(step.event + 1 + offset));
  const describe = trace.data.guide?.words?.isLiteral ? describeUserStep : describeStep;
  return describe(trace, step, after.filter(isStepEffect));
}

/** Opens the trace of a recorded run with its family's guide. */
export function openGuidedTrace({ family }: Scenario, { trace }: RunResult): Trace {
  assert(trace !== null, 'the run to describe was recorded');
  return openTrace({ ...trace, ...(family && { guide: family.guide }) });
}

/** Excludes the end events of operations still open when the run ends. No step causes them. */
function isStepEffect(event: DisplayEvent): boolean {
  return !isLeftOpen(event);
}

function describeUserStep(trace: Trace, found: TraceStep, after: readonly DisplayEvent[]): string {
  const first = trace.event(found.event);
  const own = after.filter(({ node }) => node === first.node);
  // A declared clock is set before the nodes start, and their starts are not its effects.
  const isInitialClock = first.kind === 'clock' && first.at === 0;
  const actions =
    first.kind === 'crash' || isInitialClock ? '' : describeUserActions(trace, first, own);
  const cause = describeStep(trace, found, []);
  return actions === '' ? cause : `${cause}: ${actions}`;
}

function describeStep(
  trace: Trace,
  { step, event }: TraceStep,
  after: readonly DisplayEvent[],
): string {
  if ('fault' in step) {
    const { fault } = step;
    if (fault.type === 'partition') return capitalise(describePartition(fault.wall, 'starts'));
    const isDefaultCrash = fault.type === 'crash' && fault.unsynced === 'lost';
    return stateFault(isDefaultCrash ? { type: 'crash', node: fault.node } : fault);
  }
  const first = trace.event(event);
  const node = getActor(first);
  const own = after.filter((one) => one.node === first.node);
  const guide = trace.data.guide?.steps ?? {};
  const completed = first.kind === 'deliver' ? own.find(({ kind }) => kind === 'end') : undefined;
  const named = own.map((one) => (one.kind === 'send' ? findGuidePhrase(guide.sends, one) : null));
  const action = first.kind === 'deliver' ? (named.find((one) => one !== null) ?? null) : null;
  if (action !== null) return `${node} ${action}`;
  const actions = describeActions(own.filter((one) => one !== completed));
  const cause = completed ? `${node}’s ${describeEnd(completed)}` : describeCause(trace, first);
  const copy = step.fate === 'duplicate' ? ', and a duplicate is in flight' : '';
  return actions.length === 0
    ? `${cause}${copy}`
    : `${cause}${copy}${completed ? ', and' : ':'} ${node} ${formatList(actions)}`;
}

/** Returns the event's thread if threads are shown separately, and otherwise its node. */
export function getActor({ node, threads }: DisplayEvent): string {
  return threads?.own ?? node;
}

/** Describes the first event of a step that is not a fault. */
export function describeCause(trace: Trace, event: DisplayEvent): string {
  const { kind, part, peer, type, why } = event;
  const node = getActor(event);
  const article = event.copy === 0 ? 'The' : 'A duplicate';
  const messagePhrase = `${article} ${getMessageName(event)} from ${peer} to ${node}`;
  const isLiteral = event.said?.isLiteral;
  switch (kind) {
    case 'start':
      return `${node} starts`;
    case 'deliver': {
      if (event.threads?.other) return `${node} receives ${type} from ${event.threads.other}`;
      if (peer === node && !isLiteral)
        return `${node}’s ${part} receives ${describeMessage(event)}`;
      const phrase = findGuidePhrase(trace.data.guide?.steps?.gets, event);
      return `${node} ${phrase ?? `receives ${describeMessage(event)} from ${peer}`}`;
    }
    case 'lose':
      return `${messagePhrase} is lost${LOSS_REASONS[why] ?? ''}`;
    case 'delay':
      return `${messagePhrase} is delayed`;
    case 'timerFired':
      if (isLiteral) return describeUserTimeout(event);
      return `${node}’s “${event.said?.type ?? displayTimer(type)}” timer fires`;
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

const LOSS_REASONS: Names = {
  partition: ' in a partition',
  down: ' because the recipient is down',
  closed: ' because the recipient is closed',
};

/** Returns the guide's phrase for sending or receiving this message. */
export function findGuidePhrase(words: Names = {}, event: DisplayEvent): string | null {
  const name = event.said?.short ?? event.said?.type ?? event.type;
  return Object.hasOwn(words, name) ? (words[name]?.replace('{peer}', event.peer) ?? null) : null;
}

function describeMessage(event: DisplayEvent): string {
  return event.copy === 0 ? getMessageName(event) : `a duplicate ${getMessageName(event)}`;
}

/** `update`, `ClientRequest (add 1)` */
export function getMessageName(event: DisplayEvent): string {
  const { said: display, type: own } = event;
  if (display?.isLiteral) return describeUserMessage(event);
  const { type, short = '' } = display ?? { type: own };
  const words = short.startsWith(type) ? short : short === '' ? type : `${type} (${short})`;
  return words || own;
}

/** "get returns sedan", "put fails (exists)" */
function describeEnd({ type, why, data }: DisplayEvent): string {
  const { value = null, error = null } = getFields(data);
  if (why === 'fail') return `${type} fails (${formatValue(error)})`;
  if (why !== 'ok') return `${type} ends with an unknown outcome`;
  const result = formatValue(value);
  return result === '' ? `${type} succeeds` : `${type} returns ${result}`;
}

const MAX_ACTIONS = 2;

/** Lists a node's most significant actions. Falls back to its sends if there are no others. */
function describeActions(events: readonly DisplayEvent[]): string[] {
  const described = Object.entries(ACTIONS).flatMap(([name, words]) => {
    const matching = events.filter(({ kind, type }) => (kind === 'fact' ? type : kind) === name);
    return matching.map((event) => ({ event, words: words(getFields(event.data), event) }));
  });
  // A node that acquires a resource immediately did not wait, so its request is not mentioned.
  const isGranted = events.some(({ kind, type }) => kind === 'fact' && type === 'holds');
  const distinct = described.filter((one, position) => {
    if (isGranted && one.event.type === 'wants') return false;
    return one.words !== '' && described.findIndex(({ words }) => words === one.words) === position;
  });
  const actions = distinct.slice(0, MAX_ACTIONS).sort((a, b) => a.event.index - b.event.index);
  return mergeVerbs(actions.length > 0 ? actions.map(({ words }) => words) : describeSends(events));
}

function describeSends(events: readonly DisplayEvent[]): string[] {
  const sent = events.filter(({ kind }) => kind === 'send');
  return [...new Set(sent.map(describeMessage))].slice(0, MAX_ACTIONS).map((message) => {
    const to = sent.filter((one) => describeMessage(one) === message).map(({ peer }) => peer);
    return `sends ${message} to ${formatList([...new Set(to)])}`;
  });
}

/** Phrases by fact name or event kind, most significant first. An empty phrase is skipped. */
const ACTIONS: Readonly<Record<string, (data: Fields, event: DisplayEvent) => string>> = {
  crash: ({ exit }) => (exit === undefined ? 'crashes' : 'exits'),
  leads: ({ term }) => `becomes leader in term ${formatValue(term)}`,
  stands: ({ term }) => `becomes a candidate in term ${formatValue(term)}`,
  resigns: () => 'steps down',
  dropped: ({ to }) => (to === '' ? 'drops a message' : `drops a message for ${formatValue(to)}`),
  committed: ({ key, value = null }) =>
    value === null
      ? `removes ${formatValue(key)}`
      : `stores ${formatValue(key)} = ${formatValue(value) || '“”'}`,
  applied: (entry) => (entry['command'] ? `applies ${describeEntry(entry)}` : ''),
  truncated: ({ index }) => `truncates its log from entry ${formatValue(index)}`,
  appended: (entry) => (entry['command'] ? `appends ${describeEntry(entry)}` : ''),
  installed: ({ index }) => `installs a snapshot up to entry ${formatValue(index)}`,
  holds: ({ by, resource }, { node }) =>
    by === undefined || by === node
      ? `acquires ${formatValue(resource)}`
      : `assigns ${formatValue(resource)} to ${nameParty(by, node)}`,
  observed: ({ key, value = null }) =>
    `sees that ${formatValue(key)} is ${formatValue(value) || 'gone'}`,
  end: (_, { type, why }) => `${why === 'ok' ? 'completes' : 'abandons'} its ${type}`,
  begin: (_, { type }) => (type === 'call' ? 'makes a call' : `calls ${type}`),
  wants: ({ by, resource }, { node }) =>
    by === undefined || by === node
      ? `requests ${formatValue(resource)}`
      : `makes ${nameParty(by, node)} wait for ${formatValue(resource)}`,
  awaits: ({ of }) => `waits for ${formatValue(of)}`,
  recalled: () => 'sends a cached reply',
  adopted: ({ version }) => `adopts version ${formatValue(version)}`,
};

/** A job or a session may be named after its node, as in "A: Q". */
export function nameParty(party: Json, node: string): string {
  const name = formatValue(party);
  return name.startsWith(`${node}: `) ? name.slice(node.length + 2) : name;
}

/** "add 1 at index 3" */
export function describeEntry({ command = null, index }: Fields): string {
  const name = formatValue(getFields(command)['command'] ?? command);
  return `${name} at index ${formatValue(index)}`;
}

/** Longer values are truncated. The diagram shows them in full. */
const MAX_VALUE_LENGTH = 40;

export function formatValue(value: Json | undefined): string {
  const isPlain = !isObject(value) || 'op' in value;
  const brief = isPlain ? shortHash(formatBriefly(value)) : formatFields(value);
  const hasObjects = Array.isArray(value) && value.some(isObject);
  const words = hasObjects ? value.map(formatValue).join('; ') : brief;
  return words.length > MAX_VALUE_LENGTH ? `${words.slice(0, MAX_VALUE_LENGTH - 1)}…` : words;
}

function formatFields(fields: Fields): string {
  const held = Object.entries(fields).filter(([, value]) => formatValue(value) !== '');
  return held.map(([field, value]) => `${field} ${formatValue(value)}`).join(', ');
}
