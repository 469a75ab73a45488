/**
 * Works out which outcomes of a question can happen. Each stage runs only for the outcomes that
 * the earlier ones leave open. Every limit counts work, so the key is the same in every engine.
 *
 *     seeds → the model checker → more seeds → runs with extreme draws → guided searches
 */
import { mapInterim, type Computation } from '../../../base/computation.ts';
import { count } from '../../../base/text/format.ts';
import type { AnswerKey, Possibility } from '../../../lesson/question.ts';
import type { Build } from '../../program/program.ts';
import { askClaim } from '../claims/ask-claim.ts';
import { findExtremeRuns } from './extreme-runs.ts';
import { getQuestion, toCondition } from './outcomes.ts';
import { createOutcomeCluster, priceRun, sampleRuns } from './sample.ts';
import type { SampledRun, SampleLimits } from './sample.ts';
import { OutcomeSearch } from './search-outcomes.ts';

const FIRST_SEEDS: SampleLimits = { runs: 100, events: 10_000 };
const ALL_SEEDS: SampleLimits = { runs: 1000, events: 24_000 };

/** Returns null if a condition has an error, or if the sandbox has nothing left to spend. */
export function* computeAnswerKey(
  build: Build,
  seed: number,
): Computation<AnswerKey | null, never> {
  const all = [...getQuestion(build).outcomes.keys()];
  const sample = new Sample(build, seed);
  yield* sample.extend(all, FIRST_SEEDS);
  const missing = all.filter((outcome) => !sample.find(outcome));
  const search = new OutcomeSearch(build, missing, sample.isCutOff);
  if (missing.length > 0 && !sample.hasError) {
    yield* search.checkStates();
    // A seed is a better example than a list of steps, because its run has the lesson's story.
    yield* sample.extend(search.listUnproved(), ALL_SEEDS);
    for (const outcome of missing) search.settle(outcome, sample.find(outcome));
    for (const [outcome, run] of yield* findExtremeRuns(build, search.listOpen()))
      search.settle(outcome, run);
    yield* mapInterim(search.searchDeeply());
  }
  if (sample.hasError || isExhausted(build)) return null;
  return all.map((outcome) => sample.find(outcome) ?? search.conclude(outcome, sample.runs));
}

class Sample {
  runs = 0;
  /** True if `sim.duration` or a bound ended a run that was still busy. */
  isCutOff = false;
  hasError = false;
  private events = 0;
  private readonly source: Iterator<SampledRun, void>;
  /** Seeds by outcome. A run is told as its first outcome, so it shows that one best. */
  private readonly best = new Map<number, number>();
  private readonly others = new Map<number, number>();

  constructor(
    private readonly build: Build,
    first: number,
  ) {
    this.source = sampleRuns(build, first, ALL_SEEDS, createOutcomeCluster(build));
  }

  /** Runs more seeds, until each wanted outcome has one. */
  *extend(wanted: readonly number[], limits: SampleLimits): Computation<void, never> {
    while (this.runs < limits.runs && this.events < limits.events && !this.hasError) {
      const next = wanted.some((outcome) => !this.best.has(outcome)) && this.source.next();
      if (!next || next.done) return;
      this.add(next.value);
      yield { text: () => `Working out the answers: ${count(this.runs, 'run')}` };
    }
  }

  find(outcome: number): Possibility | undefined {
    const seed = this.best.get(outcome) ?? this.others.get(outcome);
    return seed === undefined ? undefined : { isPossible: true, seed };
  }

  private add(run: SampledRun): void {
    const { result, matches } = run;
    this.runs++;
    this.events += priceRun(this.build, run);
    this.isCutOff ||= result.ended !== 'quiet';
    this.hasError ||= !matches.ok;
    for (const [rank, { outcome }] of (matches.ok ? matches.value : []).entries()) {
      const seeds = rank === 0 ? this.best : this.others;
      if (!seeds.has(outcome)) seeds.set(outcome, result.spec.seed);
    }
  }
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
