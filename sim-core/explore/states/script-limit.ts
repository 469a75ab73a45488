/**
 * A script fails after 1,000 waits (`authoring/runtime/script.ts`). A search reaches that limit in
 * any loop, if need be by starving a timer. It is the protocol's bug only if a seed reaches it too.
 */
import { readFact } from '../../checkers/claims/stated.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { DerivedModel, Gap } from '../../lesson/derived-model.ts';
import type { Cluster, MinimalModel } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { FoundRun } from './findings.ts';

export const SCRIPT_LIMIT: Gap = {
  why:
    'The search reached Lightcone’s limit of 1,000 waits and choices in one script, and misses ' +
    'what follows. Write that loop with repeat.',
  isDeclared: false,
};

const SEEDS = [1, 2, 3, 4, 5];

const reachedBySeeds = new WeakMap<DerivedModel, boolean>();

export function isScriptLimit(event: TraceEvent): boolean {
  return readFact(event, 'failed')?.code === 'script-limit';
}

/** True if a protocol's seeded runs stay within the limit. */
export function staysWithinLimit({ derived }: MinimalModel): boolean {
  if (!derived) return false;
  const isReached =
    reachedBySeeds.get(derived) ?? SEEDS.some((seed) => reachesLimit(derived.timed, toSpec(seed)));
  reachedBySeeds.set(derived, isReached);
  return !isReached;
}

/** True if a counterexample runs into the limit, which no seed does. */
export function needsScriptLimit(
  config: MinimalModel,
  seed: number,
  { steps, continuation }: Pick<FoundRun, 'steps' | 'continuation'>,
): boolean {
  const spec = withSteps(toSpec(seed), steps, continuation?.goesOn ? { goesOn: true } : {});
  return reachesLimit(config, spec) && staysWithinLimit(config);
}

function reachesLimit(cluster: Cluster, spec: RunSpec): boolean {
  let isReached = false;
  const recorder: Recorder = {
    eventKinds: ['failed'],
    event: (event) => void (isReached ||= isScriptLimit(event)),
  };
  runCluster({ ...cluster, claims: [] }, spec, { skipFingerprint: true, recorder });
  return isReached;
}

function toSpec(seed: number): RunSpec {
  return { scenario: '', variant: '', parameters: {}, seed, interventions: [] };
}
