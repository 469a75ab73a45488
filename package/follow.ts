/** Tolerant replay of a run's steps, for the test that `lightcone shrink --test` prints. */
import { suggest } from '../sim-core/base/text/nearest.ts';
import { quoted } from '../sim-core/base/text/quoted.ts';
import type { Intervention, Step } from '../sim-core/kernel/schedule/interventions.ts';
import { prepareRun, type PreparedRun } from '../sim-core/run/prepare.ts';
import { runCluster } from '../sim-core/run/run.ts';
import { findClaimId } from '../sim-core/lesson/protocol-names.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { findSteps, withSteps } from '../sim-core/spec/steps.ts';
import {
  describeIntervention,
  describeStep,
  describeNotApplied,
} from '../sim-core/lesson/words/describe-fault.ts';
import { toRun } from './convert.ts';
import { InputError, unwrap } from './input-error.ts';
import { isProtocolInput } from './protocol-input.ts';
import type { Run, RunInput, RunOptions } from './runs.ts';
import { withRequest } from './with-protocol.ts';

export interface FollowOptions extends RunOptions {
  /** The `SCENARIOS` of a family that is not built in. */
  readonly among?: readonly { readonly lesson: { readonly id: string } }[] | undefined;
  /**
   * Steps and interventions that need not apply, because a fix has removed them. The `sentence` of
   * an inconclusive result gives the list to copy.
   */
  readonly mayMiss?: readonly string[] | undefined;
}

export interface Followed {
  readonly isViolated: boolean;
  /** False if the run had no event that the claim is about. */
  readonly isExercised: boolean;
  /**
   * True if `isViolated` can be trusted: the claim was exercised, and every step and intervention
   * was applied or is listed in `mayMiss`.
   */
  readonly isConclusive: boolean;
  /**
   * A failure message for a test: the verdict, the steps that no longer fit, and a link to the run.
   */
  readonly sentence: string;
  /** Steps that matched no message or timer of their kind. */
  readonly missed: readonly Step[];
  /**
   * The run that results from the matched steps. Each step is named after the message or timer that
   * it matched.
   */
  readonly run: Run;
}

export async function followSteps(
  claim: string,
  input: RunInput,
  { among, mayMiss = [], ...options }: FollowOptions,
): Promise<Followed> {
  if (!Array.isArray(mayMiss) || mayMiss.some((name) => typeof name !== 'string')) {
    throw new InputError('mayMiss should be a list of step names.');
  }
  return withRequest(input, options, ({ spec }, loaded) => {
    // The Scenario type is private. A family's author gets scenarios from `scenariosOf`.
    const prepared = unwrap(prepareRun((among as readonly Scenario[] | undefined) ?? loaded, spec));
    const id = isProtocolInput(input) ? findClaimId(prepared.scenario, claim) : claim;
    return followPrepared(id, prepared, mayMiss);
  });
}

function followPrepared(
  claim: string,
  { cluster, spec, scenario, skipped }: PreparedRun,
  mayMiss: readonly string[],
): Followed {
  const stepList = findSteps(spec);
  const { followed, notApplied } = runCluster(cluster, spec, { fuzzySteps: stepList !== null });
  const found = followed?.taken.flatMap((one) => one?.step ?? []) ?? [];
  const exact = stepList ? withSteps(spec, found, stepList) : spec;
  const result = runCluster(cluster, exact);
  const run = toRun({ spec: exact, view: {} }, result, scenario.lesson);
  const verdict = result.verdicts.find((one) => one.claim === claim);
  if (!verdict) {
    const names = cluster.claims.map(({ name }) => name);
    throw new InputError(`Unknown claim ${quoted(claim)}. ${suggest(claim, names)}`);
  }
  const isViolated = verdict.outcome === 'violated';
  // An unknown verdict is not evidence either.
  const isExercised = isViolated || (verdict.outcome === 'holds' && verdict.premises > 0);
  const missedNames = [...skipped.map((one) => one.intervention), ...notApplied].flatMap(
    listStepNames,
  );
  const areMissesAccepted = areAllListed(missedNames, mayMiss);
  const sentences = [
    `${claim}: ${verdict.outcome}.`,
    verdict.sentence,
    ...notApplied.map(describeNotApplied),
    ...(areMissesAccepted ? [] : [adviseOnMissed(missedNames)]),
    ...(isExercised
      ? []
      : [stepList && !stepList.goesOn ? `${UNEXERCISED} ${GO_ON}` : UNEXERCISED]),
    `The run: ${run.link}`,
  ];
  return {
    isViolated,
    isExercised,
    isConclusive: isExercised && areMissesAccepted,
    sentence: sentences.join(' '),
    missed: findSteps({ interventions: notApplied })?.steps ?? [],
    run,
  };
}

const UNEXERCISED = 'The claim was not exercised, so this run says nothing about it.';
const GO_ON = 'To let the run continue after its last step, add goesOn: true beside the steps.';

function listStepNames(intervention: Intervention): string[] {
  if (intervention.do === 'steps') return intervention.steps.map(describeStep);
  return [describeIntervention(intervention)];
}

/** A name that is missed twice has to be listed twice. */
function areAllListed(missed: readonly string[], listed: readonly string[]): boolean {
  const occurrences = (names: readonly string[], name: string): number =>
    names.filter((one) => one === name).length;
  return missed.every((name) => occurrences(missed, name) <= occurrences(listed, name));
}

function adviseOnMissed(missed: readonly string[]): string {
  return [
    'The steps no longer fit the protocol.',
    'If your fix has removed these steps, accept that with this option of follow:',
    `{ mayMiss: ${JSON.stringify(missed)} }.`,
    'Otherwise print a new test with “lightcone shrink --test”.',
  ].join(' ');
}
