/**
 * Step descriptions. Each step of a run gets one short sentence with its cause and effects. The
 * sentence is derived from operations and facts, and uses the display names in the trace's guide.
 *
 *     S3’s “electionTimeout” timer fires: S3 becomes a candidate in term 1
 *     S2 votes for S3
 *     server receives “update car=roadster” from A: server stores car = roadster
 */
import { assert } from '../../base/assert.ts';
import { getFields } from '../../base/text/fields.ts';
import { formatList, mergeVerbs } from '../../base/text/format.ts';
import { type EventKind, type FactName, isLeftOpen } from '../../trace/event.ts';
import type { Names } from '../../trace/guide.ts';
import { displayTimer } from '../../trace/display-message.ts';
import { isHeldInput } from '../../trace/held-inputs.ts';
import { openTrace, type DisplayEvent, type Trace } from '../../trace/trace.ts';
import type { RunResult } from '../run.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { extractSteps, type TraceStep } from './extract-steps.ts';
import { describeUserActions } from './describe-user-step.ts';
import { describeUserTimeout } from '../../trace/user-events.ts';
import { stateFault, wordCrash } from '../../trace/faults/descriptors.ts';
import { getActor, phraseFact, type FactPhrase } from '../../trace/words/facts.ts';
import {
  describeHeldTimer,
  describeUserMessage,
  describeWait,
  nameMessage,
} from '../../trace/words/messages.ts';
import { describeOutcome } from '../../trace/words/outcomes.ts';
import { buildGuide } from '../../lesson/build-guide.ts';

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

/** Opens the trace of a recorded run with its lesson's guide. */
export function openGuidedTrace(scenario: Scenario, { trace }: RunResult): Trace {
  assert(trace !== null, 'the run to describe was recorded');
  return openTrace({ ...trace, ...(scenario.family && { guide: buildGuide(scenario) }) });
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
    return stateFault(fault, { isBrief: fault.type === 'crash' && fault.unsynced === 'lost' });
  }
  const first = trace.event(event);
  const node = getActor(first);
  const own = after.filter((one) => one.node === first.node);
  const guide = trace.data.guide?.steps ?? {};
  const completed = first.kind === 'deliver' ? own.find(({ kind }) => kind === 'end') : undefined;
  const named = own.map((one) => (one.kind === 'send' ? findGuidePhrase(guide.sends, one) : null));
  const action = first.kind === 'deliver' ? (named.find((one) => one !== null) ?? null) : null;
  if (action !== null) return `${node} ${action}`;
  const actions = describeActions(
    trace,
    node,
    own.filter((one) => one !== completed),
  );
  const cause = completed
    ? `${node}’s ${completed.type} ${describeOutcome(trace, completed)}`
    : describeCause(trace, first);
  const copy = step.fate === 'duplicate' ? ', and a duplicate is in flight' : '';
  return actions === ''
    ? `${cause}${copy}`
    : `${cause}${copy}${completed ? ', and' : ':'} ${actions}`;
}

/** Describes the first event of a step that is not a fault. */
export function describeCause(trace: Trace, event: DisplayEvent): string {
  const { kind, part, peer, type, why } = event;
  const node = getActor(event);
  const article = event.copy === 0 ? 'The' : 'A duplicate';
  const describeRoute = (): string =>
    `${article} ${getMessageName(trace, event)} from ${peer} to ${node}`;
  const isLiteral = event.said?.isLiteral;
  const isHeld = isHeldInput(trace, event.index);
  switch (kind) {
    case 'start':
      return `${node} starts`;
    case 'deliver': {
      if (isHeld) return `${describeRoute()} ${describeWait(event.node)}`;
      if (event.threads?.other)
        return `${node} receives ${nameMessage(trace, event)} from ${event.threads.other}`;
      if (peer === node && !isLiteral)
        return `${node}’s ${part} receives ${describeMessage(trace, event)}`;
      const phrase = findGuidePhrase(trace.data.guide?.steps?.gets, event);
      return `${node} ${phrase ?? `receives ${describeMessage(trace, event)} from ${peer}`}`;
    }
    case 'lose':
      return `${describeRoute()} is lost${LOSS_REASONS[why] ?? ''}`;
    case 'delay':
      return `${describeRoute()} is delayed`;
    case 'timerFired':
      if (isHeld) return describeHeldTimer(event);
      if (isLiteral) return describeUserTimeout(event);
      return `${node}’s “${event.said?.type ?? displayTimer(type)}” timer fires`;
    case 'synced':
      return `${node}’s write is synced to disk`;
    case 'linkUp':
      return `${node} and ${peer} reconnect`;
    case 'restart':
      return stateFault({ type: 'restart', node });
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

function describeMessage(trace: Trace, event: DisplayEvent): string {
  return `${event.copy === 0 ? '' : 'a duplicate '}${getMessageName(trace, event)}`;
}

function getMessageName(trace: Trace, event: DisplayEvent): string {
  return (event.said?.isLiteral ? describeUserMessage : nameMessage)(trace, event);
}

const MAX_ACTIONS = 2;

/** The facts and kinds of event that a step mentions, the most significant first. */
const SIGNIFICANT: readonly (FactName | EventKind)[] = [
  'crash',
  'leads',
  'stands',
  'resigns',
  'dropped',
  'committed',
  'applied',
  'truncated',
  'appended',
  'installed',
  'holds',
  'observed',
  'end',
  'begin',
  'wants',
  'awaits',
  'recalled',
  'adopted',
];

type Action = Pick<FactPhrase, 'actor' | 'action'>;

/** Returns a clause with a node's most significant actions, or else its sends, or ''. */
function describeActions(trace: Trace, node: string, events: readonly DisplayEvent[]): string {
  // A node that acquires a resource immediately did not wait, so its request is not mentioned.
  const isGranted = events.some(({ kind, type }) => kind === 'fact' && type === 'holds');
  const significant = SIGNIFICANT.filter((name) => !isGranted || name !== 'wants')
    .flatMap((name) => events.filter(({ kind, type }) => (kind === 'fact' ? type : kind) === name))
    .filter(({ data }) => getFields(data)['command'] !== null)
    .map((event) => ({ index: event.index, ...phraseAction(trace, event) }))
    .filter((one, place, all) => all.findIndex(({ action }) => action === one.action) === place)
    .slice(0, MAX_ACTIONS)
    .sort((a, b) => a.index - b.index);
  const actions: readonly Action[] =
    significant.length > 0 ? significant : listSends(trace, node, events);
  const clauses = [...new Set(actions.map(({ actor }) => actor))].map((actor) => {
    const own = actions.filter((one) => one.actor === actor).map(({ action }) => action);
    return `${actor} ${formatList(mergeVerbs(own))}`;
  });
  return clauses.join(', and ');
}

function phraseAction(trace: Trace, event: DisplayEvent): Action {
  const { kind, type, why, data } = event;
  const actor = getActor(event);
  switch (kind) {
    case 'crash':
      return { actor, action: wordCrash(data) };
    case 'end':
      return { actor, action: `${why === 'ok' ? 'completes' : 'abandons'} its ${type}` };
    case 'begin':
      return { actor, action: type === 'call' ? 'makes a call' : `calls ${type}` };
    default:
      return phraseFact(event, trace.data.guide);
  }
}

function listSends(trace: Trace, actor: string, events: readonly DisplayEvent[]): Action[] {
  const sent = events
    .filter(({ kind }) => kind === 'send')
    .map((event) => ({ name: describeMessage(trace, event), peer: event.peer }));
  return [...new Set(sent.map(({ name }) => name))].slice(0, MAX_ACTIONS).map((name) => {
    const to = sent.filter((one) => one.name === name).map(({ peer }) => peer);
    return { actor, action: `sends ${name} to ${formatList([...new Set(to)])}` };
  });
}
