/**
 * Coverage-guided search, like Go-Explore (Ecoffet et al., 2021). It finds violations that are too
 * deep for a breadth-first search, and proves nothing.
 *
 *     until the budget is spent
 *       return to a state whose features are rare (corpus.ts)
 *       take a few random bursts of steps (bursts.ts), and check the claims after each step
 *       keep the states that have new features (features.ts)
 *
 * A search has its own state space, and counts steps and not time. Its result therefore depends on
 * neither the machine nor the searches that ran before it.
 *
 * Priority schedules and partial-order reduction within a burst are left out, because each needed
 * more work to find Raft's Figure 8. Bursts without coverage needed six times as much.
 */
import type { Computation } from '../../base/computation.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { GuidedSearchResult, GuidedViolation } from '../../reports/guided.ts';
import { MEGABYTE } from '../../reports/search.ts';
import { Dice } from './dice.ts';
import { Explorer } from './explorer.ts';
import { getStyle, type GuidedTask } from './plan.ts';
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

/** If a node reads its clock, this much more work goes to runs in which the clock advances. */
const CLOCK_SHARE = 0.5;

/** Yields the share of the budget that it has spent. */
export function* searchGuided(
  config: MinimalModel,
  options: GuidedOptions,
  { search, work }: GuidedTask,
): Computation<GuidedSearchResult, number> {
  const { seed, mostBytes = MAX_BYTES } = options;
  const dice = new Dice(options.searchSeed, search);
  const found: GuidedViolation[] = [];
  const listFound = (): string[] => found.map(({ claim }) => claim);
  const done = { work: 0, steps: 0, depth: 0 };
  let [isFinal, isOver, hasReadClock] = [false, false, false];
  function* explore(hasClock: boolean, limit: number): Computation<void, number> {
    for (let isFull = true; isFull && !isFinal && !isOver && done.work < limit;) {
      const claims = options.claims.filter((claim) => !listFound().includes(claim));
      const violations = new Violations(config, claims, { seed, hasClock }, (violation) => {
        found.push({ ...violation, search });
        isFinal = isSettled(options, listFound());
      });
      const explorer = new Explorer(config, violations, dice, getStyle(search));
      const { walk } = violations;
      const getSpent = (): number => done.work + explorer.work;
      const result = (): number => {
        const isExtended = hasClock || walk.space.stage.hasReadClock;
        return Math.min(1, getSpent() / (isExtended ? work * (1 + CLOCK_SHARE) : work));
      };
      const text = (): string => `search ${search} is ${Math.floor(100 * result())}% done`;
      let due = 0;
      do {
        if (explorer.work >= due) {
          due = explorer.work + WORK_PER_YIELD;
          yield { text, result };
        }
        explorer.takeRun();
        isFull = explorer.bytes > mostBytes;
        isOver = options.isOver?.(getSpent()) ?? false;
      } while (!isFull && !isFinal && !isOver && !explorer.isExhausted && getSpent() < limit);
      done.work += explorer.work;
      done.steps += walk.steps;
      done.depth = Math.max(done.depth, walk.maxDepth);
      hasReadClock ||= walk.space.stage.hasReadClock;
    }
  }
  yield* explore(false, work);
  if (hasReadClock) yield* explore(true, work * (1 + CLOCK_SHARE));
  return { search, steps: done.steps, depth: done.depth, violations: found, isFinal };
}
