/**
 * Coverage-guided search, like Go-Explore (Ecoffet et al., 2021). It finds violations that are too
 * deep for a breadth-first search, and proves nothing.
 *
 *     until the budget is spent
 *       return to a state whose features are rare (corpus.ts)
 *       take a few random bursts of steps (bursts.ts), and check the claims after each step
 *       keep the states that have new features (features.ts)
 *
 * The clock stands still. If a node reads it, a search of timed runs follows (`timed/search.ts`).
 *
 * A search has its own state space, and counts steps and not time. Its result therefore depends on
 * neither the machine nor the searches that ran before it.
 *
 * Priority schedules and partial-order reduction within a burst are left out, because each needed
 * more work to find Raft's Figure 8. Bursts without coverage needed six times as much.
 */
import type { Computation } from '../../base/computation.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { GuidedSearchResult, GuidedViolation } from '../../reports/guided.ts';
import { MEGABYTE } from '../../reports/search.ts';
import { isModelCheckable } from '../states/findings.ts';
import { TimedSearch } from '../timed/search.ts';
import { Dice } from '../states/dice.ts';
import { Explorer } from './explorer.ts';
import { getStyle, TIMED_SHARE, type GuidedTask } from './plan.ts';
import { isSettled, type Targets } from './targets.ts';
import { Violations } from './violations.ts';

export interface GuidedOptions extends Targets {
  /** The seed of the runs. */
  readonly seed: number;
  /** Other values give other searches. */
  readonly searchSeed: number;
  /** At this estimate of live data, the search starts again with an empty state space. */
  readonly mostBytes?: number;
  /** Gets the work so far after each run. True ends the search. */
  readonly isOver?: (work: number) => boolean;
}

const MAX_BYTES = 160 * MEGABYTE;
const WORK_PER_YIELD = 1000;

/** The work for runs with aimed faults, as a share of that for the other timed runs. */
const AIMED_SHARE = 0.5;

/** Yields the share of the budget that it has spent. */
export function* searchGuided(
  config: MinimalModel,
  options: GuidedOptions,
  task: GuidedTask,
): Computation<GuidedSearchResult, number> {
  const search = new GuidedSearch(config, options, task);
  yield* search.walk();
  yield* search.takeTimedRuns();
  return search.report();
}

class GuidedSearch {
  private readonly dice: Dice;
  private readonly found: GuidedViolation[] = [];
  private readonly done = { work: 0, steps: 0, depth: 0 };
  private timedWork: number;
  private readsClock = false;
  private isFinal = false;
  private isOver = false;

  constructor(
    private readonly config: MinimalModel,
    private readonly options: GuidedOptions,
    private readonly task: GuidedTask,
  ) {
    this.dice = new Dice(options.searchSeed, task.search);
    this.timedWork = task.timedWork ?? 0;
  }

  report(): GuidedSearchResult {
    const { done, found: violations, isFinal, task } = this;
    return { search: task.search, steps: done.steps, depth: done.depth, violations, isFinal };
  }

  *walk(): Computation<void, number> {
    const { config, options, task, done } = this;
    const { seed, mostBytes = MAX_BYTES } = options;
    for (let isFull = true; isFull && this.canGoOn(done.work, task.work);) {
      const claims = this.listOpen(config).filter(isModelCheckable);
      const violations = new Violations(config, claims, seed, (one) => this.add(one));
      const explorer = new Explorer(config, violations, this.dice, getStyle(task.search));
      const { walk } = violations;
      const getSpent = (): number => done.work + explorer.work;
      let due = 0;
      do {
        if (explorer.work >= due) {
          due = explorer.work + WORK_PER_YIELD;
          yield this.describe(getSpent);
        }
        explorer.takeRun();
        this.readsClock ||= walk.space.stage.hasReadClock;
        if (this.readsClock) this.timedWork ||= task.work * TIMED_SHARE;
        isFull = explorer.bytes > mostBytes;
        this.isOver = options.isOver?.(getSpent()) ?? false;
      } while (!isFull && !explorer.isExhausted && this.canGoOn(getSpent(), task.work));
      this.count(explorer.work, walk.steps, walk.maxDepth);
    }
  }

  /** Every second search has the parameters of the seeded runs, for which the times are meant. */
  *takeTimedRuns(): Computation<void, number> {
    const { config, task, timedWork } = this;
    if (!this.canGoOn(0, timedWork)) return;
    const model = (task.search % 2 === 0 && config.forSeeds?.()) || config;
    yield* this.searchInTime(model, timedWork, (search) => search.takeRuns());
    // Without a clock, the walk has tried such faults much faster.
    if (!this.readsClock || !this.canGoOn(0, timedWork)) return;
    const work = AIMED_SHARE * timedWork;
    yield* this.searchInTime(config.forSeeds?.() ?? config, work, (one) => one.takeAimedRuns());
  }

  private *searchInTime(
    model: MinimalModel,
    work: number,
    takeRuns: (search: TimedSearch) => Generator<void>,
  ): Computation<void, number> {
    const { options, task, done } = this;
    const { derived } = model;
    if (!derived) return;
    const claims = this.listOpen(model).filter(({ predicate }) => predicate?.when !== 'at rest');
    const search = new TimedSearch({ ...model, derived }, claims, this.dice, (claim, found) =>
      this.add({ claim, ...found }),
    );
    const runs = takeRuns(search);
    const before = Math.max(task.work, done.work);
    for (let due = 0; this.canGoOn(search.work, work) && !runs.next().done;) {
      this.isOver = options.isOver?.(done.work + search.work) ?? false;
      if (search.work < due) continue;
      due = search.work + WORK_PER_YIELD;
      yield this.describe(() => before + search.work);
    }
    this.count(search.work, search.steps, search.depth);
  }

  private canGoOn(spent: number, limit: number): boolean {
    return !this.isFinal && !this.isOver && spent < limit;
  }

  private listOpen({ claims }: MinimalModel): Claim[] {
    const isFound = (name: string): boolean => this.found.some(({ claim }) => claim === name);
    return claims.filter(({ name }) => this.options.claims.includes(name) && !isFound(name));
  }

  private add(violation: Omit<GuidedViolation, 'search'>): void {
    this.found.push({ ...violation, search: this.task.search });
    const claims = this.found.map(({ claim }) => claim);
    this.isFinal = isSettled(this.options, claims);
  }

  private count(work: number, steps: number, depth: number): void {
    this.done.work += work;
    this.done.steps += steps;
    this.done.depth = Math.max(this.done.depth, depth);
  }

  private describe(getSpent: () => number) {
    const { search, work } = this.task;
    const result = (): number => Math.min(1, getSpent() / (work + this.timedWork));
    return { text: () => `search ${search} is ${Math.floor(100 * result())}% done`, result };
  }
}
