/**
 * Claim memories, compared with the claims' monitors over seeds, faults and random orders. A memory
 * is the state that the model checker keeps for a claim.
 */
import { expect, it } from 'vitest';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { createPicker, type Picker } from '../random/pick.ts';
import { randomFaults } from '../random/random-faults.ts';
import { scanRun } from '../random/random-spec.ts';
import type { Claim, Monitor } from '../../../sim-core/checkers/claims/claim.ts';
import { NEEDS_TIME, type ClaimMemory } from '../../../sim-core/checkers/claims/memory.ts';
import { getLimits } from '../../../sim-core/explore/states/limits.ts';
import type { SearchReport } from '../../../sim-core/reports/search.ts';
import { searchAll, searchStates } from '../../../sim-core/explore/exhaustive/search.ts';
import { createScheduler } from '../../../sim-core/kernel/schedule/enumerate-interleavings.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import type { Variant } from '../../../sim-core/lesson/lesson.ts';
import type { Cluster, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import {
  buildCluster,
  getExceededBound,
  runCluster,
  type RunOptions,
} from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { MemoryChecker } from '../../../sim-core/testing/memory-checker.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { createSpec, type LessonRuns } from './lesson-runs.ts';
import { listModelVariants } from './search.ts';

/** Runs of each kind per variant. */
const RUNS = 1;

/** Maximum number of seeds to try for a run that violates a claim. */
const MAX_SEEDS = 400;

/** Maximum length of a random order. */
const MAX_STEPS = 200;

/** Maximum number of states to expand. With all events as the memory, the states form a tree. */
const MAX_STATES = 100;

export function checkMemories(scenario: Scenario, runs: LessonRuns): void {
  it('memories: every claim declares one, or that it depends on time', () => {
    const claims = scenario.lesson.variants.flatMap(({ id }) => [
      ...buildCluster(scenario, { variant: id, parameters: {} }).claims,
      ...(scenario.minimalModel?.(id)?.claims ?? []),
    ]);
    expect(claims.filter(lacksMemory).map(({ name }) => name)).toEqual([]);
  });

  it.each(scenario.lesson.variants)('memories: agree with the monitors: $id', (variant) => {
    const spec = createSpec(scenario, variant.id);
    const pick = createPicker(1, `${spec.scenario} ${spec.variant}`);
    const checker = new MemoryCheckerHarness(buildCluster(scenario, spec));
    for (let seed = 1; seed <= RUNS; seed++) {
      checker.try({ ...spec, seed });
      checker.try(withRandomFaults(scenario, { ...spec, seed }, pick));
    }
    for (let seed = RUNS + 1; seed <= MAX_SEEDS; seed++) {
      const wanted = checker.listUnviolated(variant);
      if (wanted.length === 0) break;
      const { verdicts } = runs.getRunner(variant.id)(seed);
      if (verdicts.some(({ claim, outcome }) => outcome === 'violated' && wanted.includes(claim)))
        checker.try({ ...spec, seed });
    }
    expect(checker.listUnviolated(variant)).toEqual([]);

    const model = scenario.minimalModel?.(variant.id);
    if (!model) return;
    const small = new MemoryCheckerHarness(model);
    const limits = { ...getLimits(model), eager: () => false };
    for (let run = 0; run < 3 * RUNS; run++) {
      let steps = 0;
      const order = createScheduler((of) => (steps++ < MAX_STEPS ? pick.below(of) : null), limits);
      small.try(spec, { order });
    }
  });

  const searched = listModelVariants(scenario);
  it.each(isDeep(scenario.lesson.id) ? searched : searched.slice(0, 1))(
    'memories: a search finds the same with all events: %s',
    (variant) => {
      const config = scenario.minimalModel!(variant)!;
      for (const claim of config.claims) {
        if (typeof claim.memory !== 'object' || claim.predicate) continue;
        const byEvents = searchStates({
          ...config,
          claims: [withEventMemory(claim, claim.memory)],
        });
        byEvents.advance(MAX_STATES);
        const { depth } = byEvents.report();
        const byMemory = searchAll({ ...config, claims: [claim] }, { depth });
        expect(getCounterexampleLength(byMemory, depth), claim.name).toBe(
          getCounterexampleLength(byEvents.report(), depth),
        );
      }
    },
  );
}

function lacksMemory({ memory, monitor }: Claim): boolean {
  if (memory === NEEDS_TIME) return false;
  return memory === undefined || (memory.monitor ?? monitor)().state === undefined;
}

/** Returns the claim with its memory replaced by the list of events that it observes. */
function withEventMemory(claim: Claim, memory: ClaimMemory): Claim {
  const monitor = (): Monitor => {
    const own = memory.monitor?.() ?? claim.monitor();
    return { see: (event) => own.see(event), verdict: (run) => own.verdict(run) };
  };
  return { ...claim, memory: { ...memory, monitor } };
}

/** Returns the length of the minimal counterexample, or null if there is none within `depth`. */
function getCounterexampleLength(
  { findings: [found] }: SearchReport,
  depth: number,
): number | null {
  return found?.outcome === 'violated' && found.steps.length <= depth ? found.steps.length : null;
}

/** Adds random faults to a spec, unless they conflict. */
function withRandomFaults(scenario: Scenario, spec: RunSpec, pick: Picker): RunSpec {
  const contents = scanRun(scenario, spec);
  const faulty = { ...spec, interventions: contents ? randomFaults(contents, pick) : [] };
  return prepareRun([scenario], faulty).ok ? faulty : spec;
}

/** Compares memory and monitor for each claim of a cluster that has a memory. */
class MemoryCheckerHarness {
  private readonly trials = new Map<string, MemoryChecker>();
  private readonly stepper = standardStepper();

  constructor(private readonly cluster: Cluster) {
    for (const claim of cluster.claims) {
      const { name, memory = NEEDS_TIME } = claim;
      // A claim with a predicate gets its verdict from node states, and not from its memory.
      // `sim-core/authoring/oracles.slow.test.ts` compares such claims with their monitors.
      if (memory === NEEDS_TIME || claim.predicate) continue;
      this.trials.set(name, new MemoryChecker(claim, memory));
    }
  }

  try(spec: RunSpec, options: RunOptions = {}): void {
    const events: TraceEvent[] = [];
    const recorder = { event: (event: TraceEvent) => void events.push(event) };
    const unjudged = { ...this.cluster, claims: [] };
    const result = runCluster(unjudged, spec, {
      ...options,
      stepper: this.stepper,
      recorder,
      skipFingerprint: true,
    });
    const problems = [...this.trials].flatMap(([claim, trial]) => {
      const problem = trial.findProblem(events, getExceededBound(result) !== null);
      return problem === null ? [] : [`${claim}: ${problem}`];
    });
    expect(problems, JSON.stringify(spec)).toEqual([]);
  }

  /** Returns the claims that should be violated in at least 1 run in 50, but have not been yet. */
  listUnviolated({ expect }: Variant): string[] {
    return [...this.trials].flatMap(([claim, { outcomes }]) => {
      const stated = expect[claim] ?? { is: 'holds' };
      const isOften =
        stated.is === 'sometimes' && stated.share && 50 * stated.share.num >= stated.share.of;
      return (isOften || stated.is === 'breaks') && !outcomes.has('violated') ? [claim] : [];
    });
  }
}
