/** The matchers that search all runs of the opened lesson or protocol, instead of checking one. */
import { checkFields, checkFlag } from './driver/arguments.ts';
import type { MatcherResult } from './matchers.ts';
import type { Scenario, SearchOptions } from './driver/scenario-types.ts';
import { inspectScenario } from './scenario.ts';

const OPTIONS = ['seeds', 'states', 'effort', 'allowUnproved', 'allowUnexercised'];

/** Passes if no run violates the claim. Without a name, it checks all claims but observations. */
export function toAlwaysHold(
  scenario: Scenario,
  ...args: [claimOrOptions?: string | SearchOptions, options?: SearchOptions]
): MatcherResult {
  inspectScenario(scenario);
  const [first, second = {}] = args;
  const hasOnlyOptions = typeof first === 'object';
  const options = checkOptions('toAlwaysHold', hasOnlyOptions ? first : second);
  // A variable that is undefined by mistake must not select all claims.
  if (args.length > 0 && !hasOnlyOptions)
    return search(scenario, [findGuarantee(scenario, first as string)], options);
  const claims = scenario.verdicts.filter(({ observation }) => !observation);
  return search(
    scenario,
    claims.map(({ claim }) => claim),
    options,
  );
}

/** Passes if the bug in a claim's name happens in no run. */
export function toAlwaysAvoid(
  scenario: Scenario,
  claim: string,
  options: SearchOptions = {},
): MatcherResult {
  const { run } = inspectScenario(scenario);
  checkOptions('toAlwaysAvoid', options);
  const { claim: id } = scenario.verdict(claim);
  if (run.getKind(id) !== 'never')
    throw new Error(`“${id}” names no bug. Write toAlwaysHold('${id}').`);
  return search(scenario, [id], options);
}

function checkOptions(matcher: string, options: SearchOptions): SearchOptions {
  const { allowUnproved, allowUnexercised } = checkFields(matcher, options, OPTIONS);
  checkFlag('allowUnproved', allowUnproved);
  checkFlag('allowUnexercised', allowUnexercised);
  return options;
}

function findGuarantee(scenario: Scenario, written: string): string {
  const { claim, observation } = scenario.verdict(written);
  if (!observation || inspectScenario(scenario).run.getKind(claim) !== 'never') return claim;
  throw new Error(
    `“${claim}” is an observation, which holds only if it never happens. ` +
      `To show that it can happen, write not.toAlwaysAvoid('${claim}').`,
  );
}

function search(
  scenario: Scenario,
  claims: readonly string[],
  options: SearchOptions,
): MatcherResult {
  const { holds, message } = inspectScenario(scenario).search(claims, options);
  return { pass: holds, message: () => message };
}
