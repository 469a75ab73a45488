/** Library API for the jobs `check`, `explore` and `shrink`. */
import { getDetails } from '../sim-core/base/result.ts';
import type { VerdictDetails } from '../sim-core/checkers/claims/claim.ts';
import { runJob } from '../sim-core/jobs/execute.ts';
import type { CheckRow, ClaimSearch, ExampleRun, Timing } from '../sim-core/lesson/check-row.ts';
import { DEFAULT_CHECK_STATES } from '../sim-core/lesson/coverage.ts';
import { isObservationInSearch } from '../sim-core/lesson/observation.ts';
import { findClaimId, findVariantId } from '../sim-core/lesson/protocol-names.ts';
import { resolveSpec } from '../sim-core/lesson/resolve.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { toClaimSearch } from '../sim-core/reports/search.ts';
import {
  findTiming,
  replayExample,
  runExample,
  writeExampleLink,
} from '../sim-core/run/steps/example.ts';
import { fixParameters } from '../sim-core/run/fix-parameters.ts';
import { findScenario, getConfiguration } from '../sim-core/run/prepare.ts';
import { parseSpec, type PartialSpec } from '../sim-core/spec/schema.ts';
import { omitUndefined } from './convert.ts';
import { InputError, unwrap } from './input-error.ts';
import { loadScenarios } from './load.ts';
import { isProtocolInput, type ProtocolInput } from './protocol-input.ts';
import type { CheckOptions, Intervention, RunOptions } from './runs.ts';
import { withProtocol, withRequest } from './with-protocol.ts';

export interface ExploreOptions {
  /** Defaults to the first variant. */
  readonly variant?: string | undefined;
  /** Values by name, for a protocol's model. */
  readonly parameters?: RunOptions['parameters'];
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
  /** Defaults to a lesson's first variant, or to a protocol's first that has a violation. */
  readonly variant?: string | undefined;
  /** For a protocol: values by name, for the seeds and for the model. */
  readonly parameters?: RunOptions['parameters'];
  /** Defaults to the first claim that is found violated. */
  readonly claim?: string | undefined;
  /** Shrinks the run of this seed, instead of the lesson's own run or any failing run. */
  readonly seed?: number | undefined;
  /** The state limit of the search. The default is 200,000, and 0 skips the search. */
  readonly states?: number | undefined;
  /** For a protocol: scales the budget of the guided search. The default is 1, and 0 skips it. */
  readonly effort?: number | undefined;
}

/** A minimal counterexample. For a protocol, `run` and `follow` take it as their options. */
export interface Counterexample extends VerdictDetails {
  readonly variant: string;
  readonly seed: number;
  /** Present if the run sets any. */
  readonly parameters?: RunOptions['parameters'];
  readonly interventions: readonly Intervention[];
  readonly claim: string;
  /** One sentence for each step. */
  readonly steps: readonly string[];
  /** The verdict's explanation. */
  readonly sentence: string;
  /** True if no shorter run exists within the search's budgets. */
  readonly isProven: boolean;
  /** For a user's protocol: whether the steps can occur within its declared timing. */
  readonly timing?: Timing;
  readonly link: string;
}

const DEFAULT_EXPLORE_STATES = 1_000_000;

/** A lesson's id, or a user's protocol. */
type Subject = string | ProtocolInput;

export function checkClaims(
  subject: Subject,
  { variant, parameters, seeds, states, effort, strict }: CheckOptions,
): Promise<readonly CheckRow[]> {
  return withScenario(subject, { variant, parameters }, (scenario, spec) => {
    const limits = omitUndefined({ seeds, states, effort, strict });
    return unwrap(runJob({ job: 'check', spec, fixesParameters: true, ...limits }, [scenario]))
      .rows;
  });
}

export function exploreStates(
  subject: Subject,
  options: ExploreOptions,
): Promise<readonly ExploreRow[]> {
  const { claim: wanted, states = DEFAULT_EXPLORE_STATES } = options;
  const named = { variant: options.variant, parameters: options.parameters };
  return withScenario(subject, named, (plain, given) => {
    const spec = unwrap(resolveSpec(given, plain.lesson));
    const scenario = unwrap(fixParameters(plain, given.parameters));
    const { variant } = spec;
    const { config, isMinimalModel } = getConfiguration(scenario, spec);
    if (!isMinimalModel)
      throw new InputError(`${spec.scenario}, ${variant}, has no minimal model. Use check.`);
    const search = {
      symmetry: true,
      ...(wanted !== undefined && { claims: [findClaimId(scenario, wanted)] }),
    };
    const growth = { states: options.states ?? DEFAULT_CHECK_STATES, fixed: [] };
    const { report, examples } = unwrap(
      runJob({ job: 'explore', spec, options: search, states, growth }, [scenario]),
    );
    return report.findings.map((finding): ExploreRow => {
      const { claim } = finding;
      const example = examples.find((one) => one.claim === claim);
      return {
        variant,
        claim,
        ...(isObservationInSearch(scenario.lesson, variant, claim) && { observation: true }),
        ...toClaimSearch(config, report, finding),
        ...(example && { example: runExample(scenario, example.spec, claim) }),
      };
    });
  });
}

export function findCounterexample(
  subject: Subject,
  options: ShrinkOptions,
): Promise<Counterexample | null> {
  const { claim: wanted, states, effort } = options;
  return withRun(subject, options, (scenario, given) => {
    const limits = omitUndefined({
      claim: wanted && findClaimId(scenario, wanted),
      states,
      effort,
    });
    const from = isProtocolInput(subject) ? 'any' : 'run';
    const result = runJob(
      { job: 'shrink', from, spec: given, fixesParameters: from === 'any', ...limits },
      [scenario],
    );
    const found = !result.ok && result.code === 'no-violation' ? null : unwrap(result).report;
    if (found === null) return null;
    const { spec, claim, isProven } = found;
    const {
      result: replayed,
      verdict,
      sentences,
    } = replayExample(scenario, found, found.steps.length);
    const { variant, parameters, interventions } = spec;
    return {
      variant,
      seed: spec.seed,
      ...(Object.keys(parameters).length > 0 && { parameters }),
      interventions,
      claim,
      steps: sentences,
      sentence: verdict.sentence,
      ...getDetails(verdict),
      isProven,
      ...findTiming(scenario, found),
      link: writeExampleLink(replayed, claim),
    };
  });
}

/** Like `withScenario`, but also takes a link. */
const withRun: typeof withScenario = (subject, options, work) => {
  if (isProtocolInput(subject) || !subject.includes('#/'))
    return withScenario(subject, options, work);
  return withRequest(
    subject,
    { variant: options.variant, seed: options.seed, parameters: options.parameters },
    ({ spec }, scenarios) => {
      const scenario = unwrap(findScenario(spec.scenario, scenarios));
      return work(scenario.today ? unwrap(scenario.today) : scenario, spec);
    },
  );
};

async function withScenario<Value>(
  subject: Subject,
  { variant, seed, parameters }: Pick<ShrinkOptions, 'variant' | 'seed' | 'parameters'>,
  work: (scenario: Scenario, spec: PartialSpec) => Value,
): Promise<Value> {
  const parse = (scenario: string, id = variant) =>
    unwrap(
      parseSpec(
        omitUndefined({ scenario, variant: id ?? undefined, seed: seed ?? undefined, parameters }),
      ),
    );
  if (isProtocolInput(subject)) {
    return withProtocol(subject, (scenario) =>
      work(scenario, parse(scenario.lesson.id, variant && findVariantId(scenario, variant))),
    );
  }
  const spec = parse(subject);
  return work(unwrap(findScenario(subject, await loadScenarios(subject))), spec);
}
