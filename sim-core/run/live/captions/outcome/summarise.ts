/**
 * The generic outcome of a lesson or a protocol. The headline is its most important finding. The
 * reason takes the causes, the faults and the other findings in turn, as far as they fit.
 */
import { count } from '../../../../base/text/format.ts';
import type { Micros } from '../../../../base/time.ts';
import type { Verdict } from '../../../../checkers/claims/claim.ts';
import { isNotable, type TonedVerdict } from '../../../story/verdicts.ts';
import { MAX_OUTCOME_LENGTH, MAX_TEXT_LENGTH, type CaptionText } from '../caption.ts';
import type { Outcome } from '../commentator.ts';
import { nameNode, startSentence } from '../node-words.ts';
import type { Telling } from '../telling.ts';
import { isJob } from './baseline.ts';
import { findFirstStop, hasOutage, listFaults, type Statement } from './causes.ts';
import type { Ledger } from './ledger.ts';
import { describeMissingCall, describeUnmet, listAchievements, listLosses } from './results.ts';
import { findLockWait, findScriptWaits, listStalls, type Finding, type Moment } from './stalls.ts';

/** A violation or an observation that a caption has told. */
export interface ToldFinding extends CaptionText {
  readonly at: Micros;
  readonly isViolation: boolean;
  readonly events: readonly number[];
}

export interface RunState extends Moment {
  /** The verdicts that the run would get if it ended now, of the claims that depend on its end. */
  readonly verdicts: readonly TonedVerdict[];
  /** The latest of each claim, oldest first. */
  readonly told: readonly ToldFinding[];
  /** Returns the author's sentence about a verdict, if it is true of this run. */
  findStoryLine(verdict: Verdict): string | undefined;
  /** The story's last sentence, if the run has kept to the story and has come to its end. */
  readonly lastStep: string | undefined;
  describeMachines(): readonly string[];
}

export interface Summary extends Outcome {
  /** True if nothing has gone wrong. */
  readonly isPlain: boolean;
}

export function summarise(state: RunState, ledger: Ledger, telling: Telling): Summary {
  const stalls = listStalls(state, ledger, telling);
  const unmet = listUnmet(state, ledger, telling);
  const blocked = [
    findLockWait(state, ledger, telling) ?? [],
    listBlocked(state, ledger, telling),
  ].flat();
  const told = state.told.toReversed();
  const violations = told.filter(({ isViolation }) => isViolation);
  const observations = told.filter(({ isViolation }) => !isViolation);
  const { isLiteral } = telling.guide.words ?? {};
  // A stall that the user's fault has caused is newer than a violation before that fault.
  const isRecent = ({ at }: ToldFinding) => stalls[0]?.isShared || at >= (ledger.editedAt ?? 0);
  const findings: Finding[] = [
    ...violations.filter(isRecent).map(toFinding),
    ...stalls,
    ...unmet,
    ...blocked,
    ...violations.filter((one) => !isRecent(one)).map(toFinding),
    // What a protocol's author watches for is usually good news.
    ...(isLiteral ? [] : observations.map(toFinding)),
  ];
  const losses = listLosses(ledger, telling);
  // A call that has failed says more than a count.
  if (findings.length + losses.length === 0)
    findings.push(...findShortfall(state, ledger, telling));
  const [first, ...others] = findings;
  if (!first) return tellResult(state, losses, ledger, telling);
  const stall = [...stalls, ...blocked, ...unmet, first].find((one) => one.stall)?.stall;
  const known = first.details.flatMap(({ events }) => events);
  const isShared = first.isShared && ledger.editedAt !== null;
  const reasons = [
    ...first.details,
    ...(isShared ? [{ text: 'This happens without your faults too.', events: [] }] : []),
    ...listFaults(ledger, telling, known),
    ...others,
    ...losses,
    // An observation does not say how the run has ended.
    ...(stall || violations.length > 0 ? [] : listAchievements(state.verdicts, ledger, telling)),
  ];
  return { ...compose(first, reasons), isPlain: false, ...(stall && { stall }) };
}

/** Lists the run's faults, and perhaps the first message that one of them has stopped. */
export function describeCauses(ledger: Ledger, telling: Telling, namesMessage: boolean): string {
  const stop = namesMessage ? findFirstStop(ledger, telling) : [];
  const faults = listFaults(
    ledger,
    telling,
    stop.flatMap(({ events }) => events),
  );
  return [...stop, ...faults].map(({ text }) => startSentence(text)).join(' ');
}

/** Tells a run in which nothing is stuck or violated. */
function tellResult(
  state: RunState,
  losses: readonly Statement[],
  ledger: Ledger,
  telling: Telling,
): Summary {
  const end = { text: state.lastStep ?? (state.isAtRest ? AT_REST : GOES_ON), events: [] };
  const sentences = [...state.describeMachines(), ...state.told.map(({ text }) => text)];
  const results = [
    ...losses,
    ...listAchievements(state.verdicts, ledger, telling),
    ...sentences.map((text) => ({ text, events: [] })),
  ];
  const [headline = end, ...rest] = results;
  const faults = listFaults(ledger, telling, []);
  // Only a partition's sentence does not say what it has stopped.
  const isCut = ledger.stops.all[0]?.first.why === 'partition' && ledger.partitions.length > 0;
  const stop = isCut ? findFirstStop(ledger, telling) : [];
  return { ...compose(headline, [...faults, ...rest, ...stop]), isPlain: losses.length === 0 };
}

/** Scripts may wait outside any call. Without a fault or a deadlock, they are only idle. */
function listBlocked(
  { isAtRest, verdicts }: RunState,
  ledger: Ledger,
  telling: Telling,
): Finding[] {
  const stop = findFirstStop(ledger, telling);
  const isDeadlock = verdicts.some(({ code }) => code === 'deadlock');
  const mayBlock = isAtRest && (isDeadlock || stop.length > 0 || hasOutage(ledger, telling.scene));
  const waits = mayBlock && findScriptWaits(ledger, telling, isDeadlock);
  return waits ? [{ ...waits, details: [...waits.details, ...stop] }] : [];
}

/** Nothing may be left open, and yet the later calls or jobs never begin. */
function findShortfall(state: RunState, ledger: Ledger, telling: Telling): Finding[] {
  const { baseline } = state;
  if (ledger.editedAt === null) return [];
  const result = describeShortfall(state, ledger);
  const { scene } = telling;
  const waits = scene.nodes
    .flatMap((node) => (scene.getStatus(node) === 'up' ? ledger.stops.listUnanswered(node) : []))
    .filter((send) => !scene.canReach(send.node, send.peer) && baseline.isAnswered(send))
    // A reply awaits nothing, although the client's next request may follow it.
    .filter(({ request, peer }) => !request.startsWith(`${peer}#`))
    .filter(({ at }) => result !== '' || isIdle(state, Math.max(at, ledger.executedAt)))
    .slice(0, 1)
    .map(({ node, peer }) => ({
      text: `${nameNode(node)} waits for ${nameNode(peer)}.`,
      events: [],
    }));
  const stop = findFirstStop(ledger, telling);
  // A cluster that has served all its calls need not wait for an absent node.
  const isServing = ledger.ended.all > 0;
  if (result === '')
    return isServing ? [] : waits.map((one) => ({ ...one, details: stop, stall: STALLED }));
  const missing = ledger.ended.ok > 0 ? describeMissingCall(baseline, ledger, telling) : [];
  const details = [...waits, ...stop, ...missing];
  if (!hasOutage(ledger, scene))
    return [{ text: `The run is over, and ${result}.`, events: [], details }];
  return [{ text: `${STALLED}: ${result}.`, events: [], details, stall: STALLED }];
}

/** Returns '' if as much work is done as without the user's faults, or more may follow. */
function describeShortfall(state: RunState, { ended, executed, executedAt }: Ledger): string {
  const { isAtRest, baseline } = state;
  const format = (done: number, all: number, noun: string, verb: string): string => {
    if (all === 1) return `its ${noun} has not ${verb}`;
    const share = done === 0 ? 'none' : `only ${done}`;
    return `${share} of its ${all} ${noun}s ${done > 1 ? 'have' : 'has'} ${verb}`;
  };
  const calls = baseline.successes.length;
  if (isAtRest && ended.ok < calls) return format(ended.ok, calls, 'call', 'succeeded');
  const jobs = [...executed.keys()].filter(isJob).length;
  const lacksJobs = isIdle(state, executedAt) && calls === 0 && jobs < baseline.jobs;
  return lacksJobs ? format(jobs, baseline.jobs, 'job', 'been run') : '';
}

/** Health checks keep a cluster busy, although nothing has happened since a time. */
function isIdle({ isAtRest, isOver, now, patience }: Moment, since: Micros): boolean {
  return isAtRest || (isOver && now - since >= patience);
}

const STALLED = 'The run has stalled';
const AT_REST = 'Nothing more happens.';
const GOES_ON = 'The run goes on, and no call is stuck.';

function toFinding({ text, reason, events }: ToldFinding): Finding {
  return { text, events, details: reason === '' ? [] : [{ text: reason, events: [] }] };
}

/** While the run goes on, a claim that it has not met yet says nothing. */
function listUnmet(state: RunState, ledger: Ledger, telling: Telling): Finding[] {
  if (!state.isAtRest && !state.isOver) return [];
  const { baseline, isAtRest } = state;
  const isFailure = (one: TonedVerdict) => {
    return one.tone === 'violated' || (one.tone === 'absent' && baseline.isRequired(one));
  };
  const violated = state.verdicts.filter(({ outcome }) => outcome === 'violated');
  const failures = violated.filter(isFailure);
  const stall = failures.length > 0 && `${count(failures.length, 'claim')} unmet so far`;
  const observed = violated.filter((one) => isNotable(one) && !isFailure(one));
  return [...failures, ...observed].map((verdict): Finding => {
    const isShared = baseline.isShared(verdict);
    const line = state.findStoryLine(verdict) ?? state.lastStep;
    const waits = findScriptWaits(ledger, telling, verdict.code === 'deadlock');
    const details = [
      ...(line ? [{ text: line, events: [] }] : waits ? [waits, ...waits.details] : []),
      ...(isShared ? [] : findFirstStop(ledger, telling)),
    ];
    return {
      ...describeUnmet(verdict, !isAtRest && isFailure(verdict), telling),
      details,
      isShared,
      ...(stall && { stall }),
    };
  });
}

function compose(headline: Statement, reasons: readonly Statement[]): Outcome {
  const shown = [headline];
  let room = MAX_TEXT_LENGTH + MAX_OUTCOME_LENGTH - Math.max(MAX_TEXT_LENGTH, headline.text.length);
  for (const one of reasons) {
    // A verdict's witness may have a fault that its sentence does not name.
    const said = shown.slice('details' in one ? 0 : 1).flatMap(({ events }) => events);
    const isKnown = one.events.length > 0 && one.events.every((event) => said.includes(event));
    if (isKnown || one.text.length > room || shown.some(({ text }) => text === one.text)) continue;
    shown.push(one);
    room -= one.text.length + 1;
  }
  const [text = '', ...rest] = shown.map((one) => startSentence(one.text));
  const events = [...new Set(shown.flatMap((one) => one.events))].sort((a, b) => a - b);
  return { text, reason: rest.join(' '), events };
}
