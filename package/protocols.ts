/** Library API for a user's protocol: model checking, shrinking and checks. */
import { suggest } from '../sim-core/base/nearest.ts';
import { quoted } from '../sim-core/base/quoted.ts';
import { getDetails } from '../sim-core/base/result.ts';
import type { VerdictDetails } from '../sim-core/checkers/claim.ts';
import { checkProtocolRows, runExample } from '../sim-core/explore/check-protocol.ts';
import { toClaimSearch, toSeedSpec } from '../sim-core/explore/check-protocol.ts';
import { DEFAULT_CHECK_STATES, finish, getModel } from '../sim-core/explore/search-protocol.ts';
import { searchProtocol, toModelSpec } from '../sim-core/explore/search-protocol.ts';
import { shrinkProtocol } from '../sim-core/explore/shrink-protocol.ts';
import { tallyRuns } from '../sim-core/explore/tally.ts';
import type { CheckRow, ClaimSearch, ExampleRun } from '../sim-core/lesson/check-row.ts';
import { isObservation } from '../sim-core/lesson/observation.ts';
import { findClaimId, findVariantId } from '../sim-core/lesson/protocol-names.ts';
import { resolveSpec } from '../sim-core/lesson/resolve.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { DEFAULT_CHECK_SEEDS } from '../sim-core/run/claim-coverage.ts';
import { describeSteps, openGuidedTrace } from '../sim-core/run/describe-steps.ts';
import { run } from '../sim-core/run/run.ts';
import { parseSpec } from '../sim-core/spec/schema.ts';
import { InputError, MAX_SEEDS, unwrap, validateCount } from './input-error.ts';
import type { ProtocolInput } from './protocol-input.ts';
import type { CheckOptions, Intervention } from './runs.ts';
import { withProtocol } from './with-protocol.ts';

export interface ExploreOptions {
  /** Defaults to the first variant. */
  readonly variant?: string | undefined;
  /** Checks only this claim. */
  readonly claim?: string | undefined;
  /** The search stops at about this many states. The default is one million. */
  readonly states?: number | undefined;
}

/** The model checker's result for one claim, with a shortest run if it found one. */
export interface ExploreRow extends ClaimSearch {
  readonly variant: string;
  readonly claim: string;
  /** Present for a possibility. The outcome `violated` then means that a run reaches it. */
  readonly observation?: true;
  readonly example?: ExampleRun;
}

export interface ShrinkOptions {
  /** Defaults to the first variant that has a violation. */
  readonly variant?: string | undefined;
  /** Defaults to the first claim that is found violated. */
  readonly claim?: string | undefined;
  /** Shrinks the run of this seed, instead of looking for a failing run. */
  readonly seed?: number | undefined;
  /** The state limit of the search. The default is 200,000, and 0 skips the search. */
  readonly states?: number | undefined;
}

/** A minimal counterexample. Pass it to `run` or `follow` as their options, to repeat it. */
export interface Counterexample extends VerdictDetails {
  readonly variant: string;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  readonly claim: string;
  /** One sentence for each step. */
  readonly steps: readonly string[];
  /** The verdict's explanation. */
  readonly sentence: string;
  /** True if no shorter run exists within the search's budgets. */
  readonly isProven: boolean;
  readonly link: string;
}

const DEFAULT_EXPLORE_STATES = 1_000_000;
const MAX_STATES = 100_000_000;

export function checkProtocol(
  protocol: ProtocolInput,
  { variant: named, seeds = DEFAULT_CHECK_SEEDS, states = DEFAULT_CHECK_STATES }: CheckOptions,
): Promise<readonly CheckRow[]> {
  const range = { first: 1, last: validateCount('seeds', seeds, MAX_SEEDS) };
  if (states !== 0) validateCount('states', states, MAX_STATES);
  return withProtocol(protocol, (scenario) => {
    const all = scenario.lesson.variants.map(({ id }) => id);
    return (named === undefined ? all : [resolveVariant(scenario, named)]).flatMap((variant) => {
      const tally = tallyRuns(scenario, { variant, parameters: {} }, range);
      const search = states === 0 ? null : finish(searchProtocol(scenario, variant, { states }));
      return checkProtocolRows(scenario, variant, tally, search);
    });
  });
}

export function exploreProtocol(
  protocol: ProtocolInput,
  { variant: named, claim: wanted, states = DEFAULT_EXPLORE_STATES }: ExploreOptions,
): Promise<readonly ExploreRow[]> {
  validateCount('states', states, MAX_STATES);
  return withProtocol(protocol, (scenario) => {
    const variant = resolveVariant(scenario, named);
    const known = getModel(scenario, variant).claims.map(({ name }) => name);
    const claims = wanted === undefined ? known : [findClaimId(scenario, wanted)];
    if (wanted !== undefined && !claims.every((claim) => known.includes(claim))) {
      throw new InputError(`The search has no claim ${quoted(wanted)}. ${suggest(wanted, known)}`);
    }
    const report = finish(searchProtocol(scenario, variant, { states, claims }));
    return report.findings.map((finding): ExploreRow => {
      const { claim } = finding;
      const spec = finding.outcome === 'violated' && toModelSpec(scenario, variant, finding.steps);
      return {
        variant,
        claim,
        ...(isObservation(scenario.lesson, variant, claim) && { observation: true }),
        ...toClaimSearch(scenario, variant, report, finding),
        ...(spec && { example: runExample(scenario, spec, claim) }),
      };
    });
  });
}

export function findCounterexample(
  protocol: ProtocolInput,
  { variant: named, claim: wanted, seed, states }: ShrinkOptions,
): Promise<Counterexample | null> {
  if (states) validateCount('states', states, MAX_STATES);
  return withProtocol(protocol, (scenario) => {
    unwrap(parseSpec({ scenario: scenario.lesson.id, seed: seed ?? 1 }));
    const result = finish(
      shrinkProtocol(scenario, {
        ...(named !== undefined && { variant: resolveVariant(scenario, named) }),
        ...(wanted !== undefined && { claim: findClaimId(scenario, wanted) }),
        ...(seed !== undefined && { seed }),
        ...(states !== undefined && { states }),
      }),
    );
    const found = !result.ok && result.code === 'no-violation' ? null : unwrap(result);
    if (found === null) return null;
    const { spec, claim, isProven } = found;
    const trace = openGuidedTrace(scenario, run(scenario, spec, { record: true }));
    const steps = describeSteps(trace, found.steps.length).map(({ sentence }) => sentence);
    const { sentence, link, ...example } = runExample(scenario, spec, claim);
    const { variant, interventions } = spec;
    return {
      variant,
      seed: spec.seed,
      interventions,
      claim,
      steps,
      sentence,
      ...getDetails(example),
      isProven,
      link,
    };
  });
}

function resolveVariant(scenario: Scenario, named: string | undefined): string {
  const { lesson } = scenario;
  const id = findVariantId(scenario, named ?? lesson.variants[0]?.id ?? '');
  return unwrap(resolveSpec(toSeedSpec(scenario, id, 1), lesson)).variant;
}
