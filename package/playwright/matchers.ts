/**
 * The matchers for claims. They throw if a verdict does not settle the question, so such a test
 * fails with `.not` too. They are synchronous, so they need no `await`. Where `toHold` and
 * `toViolate` passed in 0.3.0 and should not have, they only warn.
 */
import { isDecided } from '../../sim-core/run/live/decided.ts';
import { checkFields } from './arguments.ts';
import { findEarlyCheck, findEndlessWait } from './doubts.ts';
import type { HoldOptions, Scenario, ScenarioVerdict as Verdict } from './scenario-types.ts';
import { inspectScenario } from './scenario.ts';
import type { TestRun } from './test-run.ts';

export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** Playwright's state of the assertion. */
type Context = { readonly isNot: boolean } | void;

const OPTIONS = ['allowUnexercised', 'soFar'];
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
  const options = checkFields('toHold', hasOnlyOptions ? first : second, OPTIONS);
  // A variable that is undefined by mistake must not select all claims.
  const named = args.length > 0 && !hasOnlyOptions ? scenario.verdict(first as string) : null;
  if (named) warnOfObservation(scenario, named);
  const all = scenario.verdicts;
  const chosen = named ? [named] : all.filter(({ observation }) => !observation);
  const violated = chosen.filter((one) => one.outcome === 'violated' && isDecided(one, all));
  if (violated.length > 0) return { pass: false, message: () => describe(violated) };
  for (const verdict of chosen) checkDecided(verdict, all, options);
  checkExercised(chosen, options);
  if (!this?.isNot && options.soFar !== true) {
    warnIfEarly(scenario, chosen);
    const wait = named ? null : findEndlessWait(run);
    if (wait) warn(`${wait} No claim covers that. If it is intended, check each claim by name.`);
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
  inspectScenario(scenario);
  const verdict = scenario.verdict(claim);
  warnOfObservation(scenario, verdict);
  checkDecided(verdict, scenario.verdicts, checkFields('toViolate', options, OPTIONS));
  checkExercised([verdict], options);
  const pass = verdict.outcome === 'violated';
  if (!pass && this?.isNot && options.soFar !== true) warnIfEarly(scenario, [verdict]);
  return { pass, message: () => describe([verdict]) };
}

/** Passes if an observation, a `sim.possible`, a `sim.atEnd` or the bug in a name happens. */
export function toHappen(
  this: Context,
  scenario: Scenario,
  claim: string,
  options: HoldOptions = {},
): MatcherResult {
  return judgeEvent(scenario, claim, checkFields('toHappen', options, OPTIONS), !this?.isNot);
}

/** Passes if the bug in a claim's name does not happen. */
export function toAvoid(
  this: Context,
  scenario: Scenario,
  claim: string,
  options: HoldOptions = {},
): MatcherResult {
  checkFields('toAvoid', options, OPTIONS);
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
  const { run } = inspectScenario(scenario);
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
    const doubt = options.soFar === true ? null : findEarlyCheck(run, [claim]);
    if (doubt) throw new Error(`${doubt} ${FINISH_OR_ACCEPT}`);
    checkExercised([verdict], options);
    checkBlindSpot(run, claim, options);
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

function warnIfEarly(scenario: Scenario, verdicts: readonly Verdict[]): void {
  const { run, warn } = inspectScenario(scenario);
  const claims = verdicts.map(({ claim }) => claim);
  const doubt = findEarlyCheck(run, claims);
  if (doubt) warn(`${doubt} ${FINISH_OR_ACCEPT}`);
}

function checkDecided(verdict: Verdict, all: readonly Verdict[], { soFar }: HoldOptions): void {
  if (isDecided(verdict, all) && (!verdict.soFar || soFar === true)) return;
  const { claim, outcome, code } = verdict;
  const failure = outcome === 'holds' ? all.find((one) => one.code === 'handler-error') : undefined;
  const advice =
    code === 'pending' || (verdict.soFar && !failure)
      ? `${FINISH}.`
      : failure || code === 'claim-error'
        ? 'Fix the protocol’s code.'
        : 'Let the run go on for longer, with “advance” and “finish”.';
  const { sentence } = failure ?? verdict;
  throw new Error(`The claim “${claim}” is not decided. ${sentence} ${advice}`);
}

function checkBlindSpot(run: TestRun, claim: string, options: HoldOptions): void {
  if (options.allowUnexercised === true || options.soFar === true) return;
  const blindSpot = run.record().verdicts.find((one) => one.claim === claim)?.blindSpot;
  if (blindSpot === undefined) return;
  throw new Error(
    `“${claim}” may have happened unseen. ${blindSpot} ` +
      'Add such a call, or add { allowUnexercised: true } after the claim’s name.',
  );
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

function describe(verdicts: readonly Verdict[]): string {
  const lines = verdicts.map(({ claim, outcome, sentence }) => {
    return `The claim “${claim}” ${outcome === 'holds' ? 'holds' : 'is violated'}. ${sentence}`;
  });
  return lines.join('\n');
}
