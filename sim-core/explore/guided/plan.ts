/** The searches that an effort pays for, their budgets, and the report of all of them. */
import { getItem } from '../../base/checked.ts';
import { NO_FAULTS, type Budgets } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { GuidedReport, GuidedSearchResult } from '../../reports/guided.ts';

import type { SearchReport } from '../../reports/search.ts';
import type { Patience } from './bursts.ts';
import type { Weights } from './triggers.ts';

/** One search. */
export interface GuidedTask {
  /** Counts from 1, and determines every random choice. */
  readonly search: number;
  /** The budget, in memoized steps. */
  readonly work: number;
  /** The budget for timed runs, if they are known to be needed. */
  readonly timedWork?: number;
}

/** How a search draws its bursts. */
export interface Style {
  readonly weights: Weights;
  readonly patience: Patience;
  /** True to record the state after each step that changes a node, and not only after a burst. */
  readonly recordsSteps: boolean;
}

const WEIGHTS = { timer: 4, message: 3, restart: 3, work: 4 };

/**
 * A search without faults has far fewer states to cover, and still has every delay. A search with
 * many faults has short bursts, so that it can crash a node just after its state has changed.
 * Recording each step finds the membership bug of Raft sooner, and Figure 8 later.
 */
const STYLES: readonly Style[] = [
  { weights: { ...WEIGHTS, fault: 0 }, patience: [2, 8, 64], recordsSteps: true },
  { weights: { ...WEIGHTS, fault: 4 }, patience: [1, 1, 3, 64], recordsSteps: false },
  { weights: { ...WEIGHTS, fault: 1 }, patience: [2, 8, 64], recordsSteps: false },
  { weights: { ...WEIGHTS, fault: 4 }, patience: [1, 4, 8, 64], recordsSteps: true },
];

export function getStyle(search: number): Style {
  return getItem(STYLES, (search - 1) % STYLES.length);
}

/** One long search finds more than several short ones, so the default effort has only two. */
const DEFAULT_SEARCHES = 2;
const WORK_PER_SEARCH = 1_200_000;

/** After each round of the styles, the searches are twice as long, up to this factor. */
const MAX_GROWTH = 4;

/** Above 1, a higher effort has the searches of a lower one, and more. */
export function planSearches(effort: number): GuidedTask[] {
  const tasks: GuidedTask[] = [];
  const first = Math.ceil(WORK_PER_SEARCH * Math.min(1, effort));
  let size = first;
  let left = Math.ceil(effort * DEFAULT_SEARCHES * WORK_PER_SEARCH);
  for (let search = 1; left > 0; search++) {
    tasks.push({ search, work: Math.min(left, size) });
    left -= size;
    if (search % STYLES.length === 0) size = Math.min(2 * size, MAX_GROWTH * first);
  }
  return tasks;
}

const SMALL_MODEL_SHARE = 0.1;

/** A model that was searched to its end, with each timer firing once, needs less effort. */
export function planSearchesAfter(report: SearchReport, effort: number): GuidedTask[] {
  const share = report.reach === 'all' ? SMALL_MODEL_SHARE : 1;
  // Only timed runs can add to a search that nothing has cut off.
  const needsTime = report.readsClock || (report.reach === 'all' && !report.isCutOff);
  if (!needsTime) return planSearches(effort * share);
  return planSearches(effort).map(({ search, work }) => {
    return { search, work: Math.ceil(work * share), timedWork: Math.ceil(work * TIMED_SHARE) };
  });
}

/** If a node reads a clock, this much more work goes to timed runs. */
export const TIMED_SHARE = 1;

/** A default budget of a timer only limits the model's size, whereas a declared one is kept. */
export function getGuidedBudgets({ budgets, derived }: MinimalModel): Budgets {
  const own = { ...NO_FAULTS, ...budgets };
  const declared = Object.entries(own.timeouts).filter(
    ([timer]) => !derived?.hasDefaultBudget(timer),
  );
  return { ...own, timeouts: Object.fromEntries(declared) };
}

/** Leaves out the searches after a final one, which only some cores or shards have run. */
export function listCounted<Result extends GuidedSearchResult>(
  results: readonly Result[],
): Result[] {
  const sorted = results.toSorted((a, b) => a.search - b.search);
  const final = sorted.findIndex(({ isFinal }) => isFinal);
  return final < 0 ? sorted : sorted.slice(0, final + 1);
}

export function reportSearches(
  config: MinimalModel,
  results: readonly GuidedSearchResult[],
): GuidedReport {
  const counted = listCounted(results);
  const all = counted.flatMap(({ violations }) => violations);
  const extent = {
    searches: counted.length,
    steps: counted.reduce((total, { steps }) => total + steps, 0),
    depth: counted.reduce((max, { depth }) => Math.max(max, depth), 0),
    budgets: getGuidedBudgets(config),
  };
  const violations = all.filter((one) => one === all.find(({ claim }) => claim === one.claim));
  return { extent, violations };
}
