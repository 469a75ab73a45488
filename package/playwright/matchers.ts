/**
 * The matchers for claims. They throw if a verdict does not settle the question, so such a test
 * fails with `.not` too. They are synchronous, so they need no `await`. A verdict that may hold by
 * accident gives a warning, which is an error unless the test has `strict: false`.
 */
import { NO_ERRORS } from '../../sim-core/conventions/no-errors.ts';
import { isDecided, isFailure } from '../../sim-core/run/live/decided.ts';
import { checkFields, checkFlag } from './driver/arguments.ts';
import { findEarlyCheck, findEndlessWait, findLaterFailure } from './driver/doubts.ts';
import { findIdleClaim, findLateFault } from './driver/exercise.ts';
import type { HoldOptions, Scenario, ScenarioVerdict as Verdict } from './driver/scenario-types.ts';
import { inspectScenario } from './scenario.ts';
import type { TestRun } from './driver/test-run.ts';

export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** Playwright's state of the assertion. */
type Context = { readonly isNot: boolean } | void;

/** A reason to distrust a verdict, with its remedy. */
type Doubt = string | null;

const ALLOW = 'add the option { allowUnexercised: true }';
const FINISH = 'Call “await scenario.finish()” first';
const FINISH_OR_ACCEPT = `${FINISH}, or add { soFar: true } to check only the run so far.`;

/** Passes if the claim holds. Without a name, all claims must hold, except for observations. */
export function toHold(
  this: Context,
  scenario: Scenario,
  ...args: [claimOrOptions?: string | HoldOptions, options?: HoldOptions]
): MatcherResult {
  const { run, warn } = inspectScenario(scenario);
  const [first, second = {}] = args;
  const hasOnlyOptions = typeof first === 'object';
  const options = checkOptions('toHold', hasOnlyOptions ? first : second);
  // A variable that is undefined by mistake must not select all claims.
  const named = args.length > 0 && !hasOnlyOptions ? scenario.verdict(first as string) : null;
  if (named) warnOfObservation(scenario, named);
  const all = scenario.verdicts;
  const chosen = named ? [named] : all.filter(({ observation }) => !observation);
  const violated = chosen.filter((one) => one.outcome === 'violated' && isDecided(one, all));
  if (violated.length > 0) return { pass: false, message: () => describe(violated) };
  for (const verdict of chosen) checkDecided(verdict, all, options);
  checkExercised(chosen, options);
  if (!this?.isNot) {
    const wait = named || options.soFar ? null : findEndlessWait(run);
    if (wait) warn(`${wait} Fix the protocol. If the wait is intended, check each claim by name.`);
    const doubt = findEarlyHold(run, chosen, options) ?? findAccident(run, chosen, options);
    if (doubt) warn(doubt);
  }
  return { pass: true, message: () => describe(chosen) };
}

/** Passes if the run violates the claim. */
export function toViolate(
  this: Context,
  scenario: Scenario,
  claim: string,
  options: HoldOptions = {},
): MatcherResult {
  const { run, warn } = inspectScenario(scenario);
  const verdict = scenario.verdict(claim);
  warnOfObservation(scenario, verdict);
  checkDecided(verdict, scenario.verdicts, checkOptions('toViolate', options));
  checkExercised([verdict], options);
  const pass = verdict.outcome === 'violated';
  if (!pass && this?.isNot) {
    const doubt = findEarlyHold(run, [verdict], options) ?? findAccident(run, [verdict], options);
    if (doubt) warn(doubt);
  }
  return { pass, message: () => describe([verdict]) };
}

/** Passes if an observation, a `sim.possible`, a `sim.atEnd` or the bug in a name happens. */
export function toHappen(
  this: Context,
  scenario: Scenario,
  claim: string,
  options: HoldOptions = {},
): MatcherResult {
  return judgeEvent(scenario, claim, checkOptions('toHappen', options), !this?.isNot);
}

/** Passes if the bug in a claim's name does not happen. */
export function toAvoid(
  this: Context,
  scenario: Scenario,
  claim: string,
  options: HoldOptions = {},
): MatcherResult {
  checkOptions('toAvoid', options);
  const { run } = inspectScenario(scenario);
  const { claim: id } = scenario.verdict(claim);
  if (run.getKind(id) !== 'never')
    throw new Error(`“${id}” names no bug. Write toHold('${id}') or toViolate('${id}').`);
  const { pass, message } = judgeEvent(scenario, claim, options, this?.isNot === true);
  return { pass: !pass, message };
}

/** `pass` is true if the event happens. A `never` claim is named after what it forbids. */
function judgeEvent(
  scenario: Scenario,
  written: string,
  options: HoldOptions,
  isExpected: boolean,
): MatcherResult {
  const { run, warn } = inspectScenario(scenario);
  const verdict = scenario.verdict(written);
  const { claim, outcome, sentence } = verdict;
  const isNever = run.getKind(claim) === 'never';
  // Only some variants may guarantee what happens eventually, and one test can open them all.
  if (run.getKind(claim) === 'always' && !verdict.observation) {
    throw new Error(
      `The claim “${claim}” names a guarantee, and not an event or a bug. ` +
        `Write toHold('${claim}') or toViolate('${claim}').`,
    );
  }
  checkDecided(verdict, scenario.verdicts, options);
  const happens = (outcome === 'violated') === isNever;
  if (outcome === 'holds' && happens === isExpected) {
    const early = findEarlyHold(run, [verdict], options);
    if (early) throw new Error(early);
    checkExercised([verdict], options);
    const blindSpot = findBlindSpot(run, [verdict], options);
    if (blindSpot) throw new Error(blindSpot);
    const accident = findAccident(run, [verdict], options);
    if (accident) warn(accident);
  }
  const absence = run.getSpec().open ? `has not happened yet. ${FINISH}` : 'does not happen';
  const message = `“${claim}” ${happens ? 'happens' : absence}. ${sentence}`;
  return { pass: happens, message: () => message };
}

function warnOfObservation(scenario: Scenario, { claim, observation }: Verdict): void {
  const { run, warn } = inspectScenario(scenario);
  if (!observation || run.getKind(claim) !== 'never') return;
  warn(
    `“${claim}” is an observation: toHold passes if it never happens, and toViolate if it does. ` +
      `Write toHappen('${claim}') or not.toHappen('${claim}').`,
  );
}

function checkOptions(matcher: string, options: HoldOptions): HoldOptions {
  const { allowUnexercised, soFar } = checkFields(matcher, options, ['allowUnexercised', 'soFar']);
  checkFlag('allowUnexercised', allowUnexercised);
  checkFlag('soFar', soFar);
  return options;
}

function findEarlyHold(run: TestRun, verdicts: readonly Verdict[], { soFar }: HoldOptions): Doubt {
  const doubt = soFar ? null : findEarlyCheck(run, listClaims(verdicts));
  return doubt && `${doubt} ${FINISH_OR_ACCEPT}`;
}

/** Says why claims that hold prove less than the test assumes, and what to do. */
function findAccident(run: TestRun, verdicts: readonly Verdict[], options: HoldOptions): Doubt {
  const failure = options.soFar ? null : findLaterFailure(run);
  if (failure) return `${failure} To check only the run so far, add { soFar: true }.`;
  if (options.allowUnexercised) return null;
  const doubt = findBlindSpot(run, verdicts, options) ?? findIdleRun(run, verdicts, options);
  if (doubt) return doubt;
  const late = findLateFault(run);
  const pause = `Open the run with { until: '0ms' } and act before “finish”`;
  return late && `${late} ${pause}, give a command after the fault, or ${ALLOW}.`;
}

/** Any code that runs exercises `no-errors`, so that claim counts only if it is alone. */
function findIdleRun(run: TestRun, verdicts: readonly Verdict[], { soFar }: HoldOptions): Doubt {
  const own = verdicts.filter(({ claim }) => claim !== NO_ERRORS || verdicts.length === 1);
  const claims = listClaims(own);
  const idle = findIdleClaim(run, claims, soFar === true);
  if (idle === null) return null;
  const reason = `The claim “${claims[0]}” holds only because this run never exercised it. ${idle}`;
  const others = own.length > 1 ? ' The run exercised no other claim either.' : '';
  return `${reason}${others} Give a command or let the run go on, or ${ALLOW}.`;
}

function checkDecided(verdict: Verdict, all: readonly Verdict[], { soFar }: HoldOptions): void {
  if (isDecided(verdict, all) && (!verdict.soFar || soFar === true)) return;
  const { claim, outcome, code } = verdict;
  const failure = outcome === 'holds' ? all.find(isFailure) : undefined;
  const advice =
    code === 'pending' || (verdict.soFar && !failure)
      ? `${FINISH}.`
      : failure || code === 'claim-error'
        ? 'Fix the protocol’s code.'
        : 'Let the run go on for longer, with “advance” and “finish”.';
  const { sentence } = failure ?? verdict;
  const start = `The claim “${claim}” is not decided. ${sentence}`;
  throw new Error(code === 'maybe-deadlock' ? start : `${start} ${advice}`);
}

function findBlindSpot(run: TestRun, verdicts: readonly Verdict[], options: HoldOptions): Doubt {
  if (options.allowUnexercised || options.soFar) return null;
  for (const { claim } of verdicts) {
    const { blindSpot } = run.getVerdict(claim);
    if (blindSpot === undefined) continue;
    return `“${claim}” may have happened unseen. ${blindSpot} Add such a call, or ${ALLOW}.`;
  }
  return null;
}

/** One exercised claim is enough, because few runs exercise all the claims of a system. */
function checkExercised(verdicts: readonly Verdict[], { allowUnexercised }: HoldOptions): void {
  if (allowUnexercised === true || verdicts.some(({ exercised }) => exercised !== false)) return;
  const [only] = verdicts.length === 1 ? verdicts : [];
  if (!only) throw new Error('This run exercised no claim. Add commands or faults to the test.');
  throw new Error(
    `The claim “${only.claim}” holds only because this run never exercised it. ${only.sentence} ` +
      'Exercise it, or add { allowUnexercised: true } after its name.',
  );
}

function listClaims(verdicts: readonly Verdict[]): string[] {
  return verdicts.map(({ claim }) => claim);
}

function describe(verdicts: readonly Verdict[]): string {
  const lines = verdicts.map(({ claim, outcome, sentence }) => {
    return `The claim “${claim}” ${outcome === 'holds' ? 'holds' : 'is violated'}. ${sentence}`;
  });
  return lines.join('\n');
}
