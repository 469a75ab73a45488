/**
 * Seed sampling: the outcome of one claim for each seed, with the measure of the lesson's question.
 */
import { ok, type Result } from '../base/result.ts';
import { poseQuestion, type HowOften } from '../run/question.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';
import { endingOf, judgeOf, type Ending } from './judging.ts';
import { seedPlayer } from './often.ts';
import type { SeedRange } from './tally.ts';

export interface SeedEnding {
  readonly seed: number;
  readonly ending: Ending;
  /** The value of the measure that `SeedSamples.by` names, or null if this run has none. */
  readonly measure: number | null;
}

export interface Endings {
  /** The measure by which the lesson's question groups the runs, or null. */
  readonly by: NonNullable<HowOften['by']> | null;
  readonly runs: readonly SeedEnding[];
}

/**
 * Returns a function that gives, for a range of seeds, the same outcomes as `run`. The rest of the
 * spec is unchanged. Returns an error if the variant has no such claim.
 */
export function endingsOf(
  scenario: Scenario,
  spec: RunSpec,
  claim: string,
): Result<(seeds: SeedRange) => Endings> {
  const judge = judgeOf(scenario, spec, claim);
  if (!judge.ok) return judge;
  const { question } = scenario;
  const by = measuredIn(scenario, spec.variant);
  const play = by && seedPlayer(scenario, spec);
  const endOf = (seed: number): SeedEnding => {
    // A question may read any event or verdict, so it needs the full run.
    const run = play?.(seed);
    if (!run || !question) return { seed, ending: judge.value.run(seed).ending, measure: null };
    const ending = endingOf(run.verdicts.find((verdict) => verdict.claim === claim));
    return { seed, ending, measure: poseQuestion(question, run)?.answer.measure ?? null };
  };
  return ok(({ first, last }) => {
    const runs = Array.from({ length: last - first + 1 }, (_, place) => endOf(first + place));
    return { by, runs };
  });
}

function measuredIn({ question }: Scenario, variant: string): Endings['by'] {
  if (!question || question.variants?.includes(variant) === false) return null;
  const { often } = question;
  return (typeof often === 'function' ? often(variant) : often)?.by ?? null;
}
