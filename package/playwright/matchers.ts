/**
 * The matchers `toHold` and `toViolate`. They throw if a verdict does not settle the question, so
 * such a test fails with `.not` too. They are synchronous, so they need no `await`.
 */
import { isDecided } from '../../sim-core/run/live/decided.ts';
import { checkFields } from './arguments.ts';
import type { HoldOptions, Scenario, ScenarioVerdict as Verdict } from './scenario-types.ts';

export interface MatcherResult {
  readonly pass: boolean;
  readonly message: () => string;
}

/** Passes if the claim holds. Without a name, all claims must hold, except for observations. */
export function toHold(
  scenario: Scenario,
  ...args: [claim?: string, options?: HoldOptions]
): MatcherResult {
  const [claim, options = {}] = args;
  const { allowUnexercised } = checkFields('toHold', options, ['allowUnexercised']);
  const all = listVerdicts(scenario);
  // A variable that is undefined by mistake must not select all claims.
  const chosen = args.length > 0 ? [scenario.verdict(claim as string)] : all.filter(isGuarantee);
  const violated = chosen.filter((one) => one.outcome === 'violated' && isDecided(one, all));
  if (violated.length > 0) return { pass: false, message: () => describe(violated) };
  for (const verdict of chosen) checkDecided(verdict, all);
  if (allowUnexercised !== true) checkExercised(chosen);
  return { pass: true, message: () => describe(chosen) };
}

/** Passes if the run violates the claim. */
export function toViolate(scenario: Scenario, claim: string): MatcherResult {
  const all = listVerdicts(scenario);
  const verdict = scenario.verdict(claim);
  checkDecided(verdict, all);
  checkExercised([verdict]);
  return { pass: verdict.outcome === 'violated', message: () => describe([verdict]) };
}

function listVerdicts(scenario: Scenario): readonly Verdict[] {
  if (typeof scenario?.verdict === 'function') return scenario.verdicts;
  throw new Error('This matcher needs the fixture itself. Write “expect(scenario)”.');
}

function isGuarantee({ observation }: Verdict): boolean {
  return !observation;
}

function checkDecided(verdict: Verdict, all: readonly Verdict[]): void {
  if (isDecided(verdict, all) && !verdict.soFar) return;
  const { claim, outcome, code } = verdict;
  const failure = outcome === 'holds' ? all.find((one) => one.code === 'handler-error') : undefined;
  const advice =
    code === 'pending' || (verdict.soFar && !failure)
      ? 'Call “await scenario.finish()” first.'
      : failure || code === 'claim-error'
        ? 'Fix the protocol’s code.'
        : 'Let the run go on for longer, with “advance” and “finish”.';
  const { sentence } = failure ?? verdict;
  throw new Error(`The claim “${claim}” is not decided. ${sentence} ${advice}`);
}

/** One exercised claim is enough, because few runs exercise all the claims of a system. */
function checkExercised(verdicts: readonly Verdict[]): void {
  if (verdicts.some(({ exercised }) => exercised !== false)) return;
  const [only] = verdicts.length === 1 ? verdicts : [];
  if (!only) throw new Error('This run exercised no claim. Add commands or faults to the test.');
  throw new Error(
    `The claim “${only.claim}” holds only because this run never exercised it. ${only.sentence} ` +
      `Exercise it, or write toHold('${only.claim}', { allowUnexercised: true }).`,
  );
}

function describe(verdicts: readonly Verdict[]): string {
  const lines = verdicts.map(({ claim, outcome, sentence }) => {
    return `The claim “${claim}” ${outcome === 'holds' ? 'holds' : 'is violated'}. ${sentence}`;
  });
  return lines.join('\n');
}
