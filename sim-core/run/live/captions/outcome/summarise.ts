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
import { startSentence } from '../node-words.ts';
import type { Telling } from '../telling.ts';
import { describeStop, hasOutage, listFaults, type Statement } from './causes.ts';
import type { Ledger } from './ledger.ts';
import { describeUnmet, listAchievements, listLosses } from './results.ts';
import { listScriptWaits, listStalls, type Finding, type Moment } from './stalls.ts';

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
}

export interface Summary extends Outcome {
  /** True if nothing has gone wrong. */
  readonly isPlain: boolean;
}

export function summarise(state: RunState, ledger: Ledger, telling: Telling): Summary {
  const stalls = listStalls(state, ledger, telling);
  const unmet = listUnmet(state, ledger, telling);
  const told = state.told.toReversed();
  const violations = told.filter(({ isViolation }) => isViolation);
  // What the user's fault has caused is newer than a violation before it.
  const isRecent = ({ at }: ToldFinding) => at >= (ledger.editedAt ?? 0);
  const findings: Finding[] = [
    ...violations.filter(isRecent).map(toFinding),
    ...stalls,
    ...unmet,
    ...violations.filter((one) => !isRecent(one)).map(toFinding),
    ...told.filter(({ isViolation }) => !isViolation).map(toFinding),
  ];
  const losses = listLosses(ledger, telling);
  const [first, ...others] = findings;
  if (!first)
    return tellResult(state, [...losses, ...findShortfall(state, ledger)], ledger, telling);
  const stall = [...stalls, ...unmet].find((one) => one.stall)?.stall;
  const known = first.details.flatMap(({ events }) => events);
  const isShared = first.isShared && ledger.editedAt !== null;
  const reasons = [
    ...first.details,
    ...(isShared ? [{ text: 'This happens without your faults too.', events: [] }] : []),
    ...listFaults(ledger, telling, known),
    ...others,
    ...losses,
  ];
  return { ...compose(first, reasons), isPlain: false, ...(stall && { stall }) };
}

/** Tells a run in which nothing is stuck or violated. */
function tellResult(
  state: RunState,
  losses: readonly Statement[],
  ledger: Ledger,
  telling: Telling,
): Summary {
  const end = { text: state.isAtRest ? AT_REST : GOES_ON, events: [] };
  const results = [...losses, ...listAchievements(state.verdicts, ledger, telling)];
  const [headline = end, ...rest] = results;
  const faults = listFaults(ledger, telling, []);
  // The sentence about a message to a stopped node would repeat that node's fault.
  const stop = findFirstStop(ledger, telling).filter(({ events }) => {
    return !faults.some((fault) => fault.events.some((event) => events.includes(event)));
  });
  return { ...compose(headline, [...faults, ...rest, ...stop]), isPlain: losses.length === 0 };
}

/** Returns the oldest message that a fault has stopped for good, or still stops. */
function findFirstStop(ledger: Ledger, telling: Telling): Statement[] {
  const [stop] = ledger.stops.all;
  const hasFault = hasOutage(ledger, telling.scene) || ledger.dropped.length > 0;
  return stop && hasFault ? [describeStop(stop.first, ledger, telling)] : [];
}

/** A node that has stopped does not even begin its later calls. */
function findShortfall({ isAtRest, baseline }: RunState, { ended, editedAt }: Ledger): Statement[] {
  if (!isAtRest || editedAt === null || ended.ok >= baseline.succeeded) return [];
  const own =
    ended.ok === 0
      ? 'No call has'
      : `Only ${count(ended.ok, 'call')} ${ended.ok > 1 ? 'have' : 'has'}`;
  return [
    { text: `${own} succeeded, against ${baseline.succeeded} without your faults.`, events: [] },
  ];
}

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
    const line = state.findStoryLine(verdict);
    const details = [
      ...(line ? [{ text: line, events: [] }] : listScriptWaits(ledger, telling).slice(0, 2)),
      ...(isShared ? [] : findFirstStop(ledger, telling)),
    ];
    return {
      ...describeUnmet(verdict, isAtRest, telling),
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
    const said = shown.flatMap(({ events }) => events);
    const isKnown = one.events.length > 0 && one.events.every((event) => said.includes(event));
    if (isKnown || one.text.length > room || shown.some(({ text }) => text === one.text)) continue;
    shown.push(one);
    room -= one.text.length + 1;
  }
  const [text = '', ...rest] = shown.map((one) => startSentence(one.text));
  const events = [...new Set(shown.flatMap((one) => one.events))].sort((a, b) => a - b);
  return { text, reason: rest.join(' '), events };
}
