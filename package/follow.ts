/** Loose replay of a run's steps, for the test that `lightcone shrink --test` prints. */
import { allOf } from '../sim-core/base/numbers-in-words.ts';
import { quoted } from '../sim-core/base/quoted.ts';
import type { Step } from '../sim-core/kernel/interventions.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runBuilt } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { stepsOf, stepsRun } from '../sim-core/run/steps.ts';
import { notAppliedWords } from '../sim-core/run/words.ts';
import { InputError, valueOf } from './input-error.ts';
import { loadScenarios } from './load.ts';
import { linkOf, runOf, type Run, type RunSpec } from './runs.ts';

export interface FollowOptions {
  /** The `SCENARIOS` of a family that is not built in. */
  readonly among?: readonly { readonly lesson: { readonly id: string } }[] | undefined;
}

export interface Followed {
  readonly isViolated: boolean;
  /** The verdict, the steps that no longer fit, and a link to the run: for a test that fails. */
  readonly sentence: string;
  /** Steps that found nothing of their kind. */
  readonly missed: readonly Step[];
  /** By the steps that did, with the names that they found. */
  readonly run: Run;
}

export async function followSteps(
  claim: string,
  what: RunSpec | string,
  { among }: FollowOptions,
): Promise<Followed> {
  const asked = linkOf(what).spec;
  // What a scenario is made of is private: a family's author has it from `scenariosOf`.
  const scenarios =
    (among as readonly Scenario[] | undefined) ?? (await loadScenarios(asked.scenario));
  const { built, spec, scenario } = valueOf(prepareRun(scenarios, asked));
  const { followed, notApplied } = runBuilt(built, spec, { isLoose: true });
  const own = stepsOf(spec);
  const found = followed?.taken.flatMap((one) => one?.step ?? []) ?? [];
  const exact = own ? stepsRun(spec, found, own) : spec;
  const run = runOf({ spec: exact, view: {} }, runBuilt(built, exact), scenario.lesson);
  const verdict = run.verdicts.find((one) => one.claim === claim);
  if (!verdict) {
    const names = allOf(built.claims.map(({ name }) => name));
    throw new InputError(`This run has no claim ${quoted(claim)}. There are ${names}.`);
  }
  const told = [`${claim}: ${verdict.outcome}.`, verdict.sentence];
  return {
    isViolated: verdict.outcome === 'violated',
    sentence: [...told, ...notApplied.map(notAppliedWords), `The run: ${run.link}`].join(' '),
    missed: stepsOf({ interventions: notApplied })?.steps ?? [],
    run,
  };
}
