/**
 * Works out which outcomes of a question can happen: from seeds, and then by searches for those
 * that no seed has. Every limit counts work, so the key is the same in every engine.
 */
import { mapInterim, type Computation } from '../../../base/computation.ts';
import { count } from '../../../base/format.ts';
import type { AnswerKey, Possibility } from '../../../lesson/question.ts';
import type { Build } from '../../program/program.ts';
import { askClaim } from '../ask-claim.ts';
import { createCluster } from '../cluster.ts';
import { getQuestion, listViolated, toCondition } from './outcomes.ts';
import { sampleRuns, type SampleLimits } from './sample.ts';
import { searchOutcomes } from './search-outcomes.ts';

const LIMITS: SampleLimits = { runs: 1000, events: 40_000 };

interface Sample {
  readonly runs: number;
  /** By outcome, the seed of a run that has it. */
  readonly seeds: ReadonlyMap<number, number>;
  /** True if `sim.duration` or a bound ended a run that was still busy. */
  readonly isCutOff: boolean;
}

/** Returns null if a condition has an error, or if the sandbox has nothing left to spend. */
export function* computeAnswerKey(
  build: Build,
  seed: number,
): Computation<AnswerKey | null, never> {
  const sample = yield* sampleOutcomes(build, seed);
  if (!sample) return null;
  const all = [...getQuestion(build).outcomes.keys()];
  const missing = all.filter((outcome) => !sample.seeds.has(outcome));
  const searched = yield* mapInterim(searchOutcomes(build, missing, sample));
  if (isExhausted(build)) return null;
  return all.map(
    (outcome): Possibility =>
      searched.get(outcome) ?? { isPossible: true, seed: sample.seeds.get(outcome) ?? seed },
  );
}

function* sampleOutcomes(build: Build, first: number): Computation<Sample | null, never> {
  const { outcomes } = getQuestion(build);
  const cluster = createCluster(build, null);
  const needed = outcomes.flatMap((outcome) => listViolated(build.declaration, outcome));
  const claims = cluster.claims.filter(({ name }) => needed.includes(name));
  // A run is told as its first outcome, so it is a better example of that one than of the others.
  const [best, others] = [new Map<number, number>(), new Map<number, number>()];
  let [runs, isCutOff] = [0, false];
  for (const { result, matches } of sampleRuns(build, first, LIMITS, { ...cluster, claims })) {
    if (!matches.ok) return null;
    runs++;
    isCutOff ||= result.ended !== 'quiet';
    for (const [rank, { outcome }] of matches.value.entries()) {
      const seeds = rank === 0 ? best : others;
      if (!seeds.has(outcome)) seeds.set(outcome, result.spec.seed);
    }
    if (best.size === outcomes.length) break;
    yield { text: () => `Working out the answers: ${count(runs, 'run')}` };
  }
  return { runs, seeds: new Map([...others, ...best]), isCutOff };
}

/** Every step fails in an exhausted sandbox, so its runs say nothing about the outcomes. */
function isExhausted(build: Build): boolean {
  const system = {
    getNode: () => ({ name: '', status: 'not started', value: null, fields: {} }) as const,
    listMessages: () => [],
    getTime: () => null,
  };
  const { evaluation } = askClaim(toCondition(build, 0), { system, history: null });
  return evaluation.type === 'error' && evaluation.code === 'sandbox-limit';
}
