/**
 * The model checker's search (`breadth-first.ts`), with sorting as a reduction:
 *
 *     exact  --a step has an order-->  sorted  --the order may matter-->  exact
 *
 * Each change starts the search again, and expands as many states as before. The result therefore
 * depends only on that number, and not on how a caller divides the work.
 */
import { NO_FAULTS } from '../../lesson/budgets.ts';
import type { Comparison, SortedSearch, Sorting } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type { SearchOptions, SearchReport } from '../../reports/search.ts';
import { BreadthFirstSearch } from './breadth-first.ts';
import type { ClaimStatus, Findings } from '../states/findings.ts';
import type { StateSet } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';

/** An incremental search, so that the caller can report progress and cancel it. */
export interface Search {
  /** Expands about this many states. Returns false when the search has finished. */
  advance(states: number): boolean;
  report(): SearchReport;
}

/** Throws if the options name a claim that the configuration does not have. */
export function searchStates(config: MinimalModel, options: SearchOptions = {}): StateSearch {
  return new StateSearch(config, options);
}

/** Runs the work to completion. */
export function searchAll(config: MinimalModel, options: SearchOptions = {}): SearchReport {
  const search = searchStates(config, options);
  search.advance(Infinity);
  return search.report();
}

/** The forms are compared after this many states, and again each time that the number doubles. */
const FIRST_COMPARISON = 1024;

export class StateSearch implements Search {
  private search: BreadthFirstSearch;
  /** Null once the search has tried sorting. */
  private sorting: Sorting | null;
  private sorted: SortedSearch | null = null;
  private expanded = 0;
  private isUnderWay = true;
  private nextComparison = FIRST_COMPARISON;
  /** The number of violations that a comparison has confirmed. */
  private violations = 0;

  constructor(
    readonly config: MinimalModel,
    private readonly options: SearchOptions,
  ) {
    // Shards must agree on their states, and one might miss the step that tells two orders apart.
    this.sorting = (options.depth === undefined && config.derived?.sorting) || null;
    this.search = new BreadthFirstSearch(config, options);
  }

  get space(): StateSpace {
    return this.search.space;
  }

  get rows(): StateSet {
    return this.search.rows;
  }

  get findings(): Findings {
    return this.search.findings;
  }

  get widths(): readonly number[] {
    return this.search.widths;
  }

  get drawCost(): number {
    return this.search.drawCost;
  }

  advance(states: number, maxDrawCost = Infinity): boolean {
    for (let remaining = states; remaining > 0 && this.isUnderWay; remaining--) {
      if (!this.sorting && !this.sorted) return this.search.advance(remaining, maxDrawCost);
      this.expanded++;
      this.isUnderWay = this.run(() => this.search.advance(1));
      if (this.sorting?.isUseful && this.isUnderWay) this.beginSorting(this.sorting, maxDrawCost);
      if (this.sorted) this.compareIfDue(maxDrawCost);
      if (this.drawCost >= maxDrawCost) break;
    }
    return this.isUnderWay;
  }

  /** Call this before the last report of a search that is still under way. */
  confirm(maxDrawCost = Infinity): void {
    if (this.isUnderWay) this.require(['same'], maxDrawCost);
  }

  report(): SearchReport {
    return this.run(() => this.search.report());
  }

  listStatuses(): ClaimStatus[] {
    return this.run(() => this.search.listStatuses());
  }

  private run<Value>(work: () => Value): Value {
    return this.sorted ? this.sorted.run(work) : work();
  }

  private beginSorting(sorting: Sorting, maxDrawCost: number): void {
    this.sorting = null;
    this.sorted = sorting.begin({ ...NO_FAULTS, ...this.config.budgets, ...this.options.budgets });
    this.restart(maxDrawCost);
  }

  private compareIfDue(maxDrawCost: number): void {
    const violations = this.findings.known.filter(({ violation }) => violation).length;
    if (!this.isUnderWay) this.require(['same'], maxDrawCost);
    else if (violations > this.violations) this.require(['same', 'same runs'], maxDrawCost);
    else if (this.expanded >= this.nextComparison) {
      this.nextComparison = 2 * this.expanded;
      this.require(['same', 'same runs', 'unfinished'], maxDrawCost);
    }
    this.violations = violations;
  }

  private require(accepted: readonly Comparison[], maxDrawCost: number): void {
    if (!this.sorted || accepted.includes(this.sorted.compare(this.rows.count))) return;
    this.sorted = null;
    this.restart(maxDrawCost);
  }

  private restart(maxDrawCost: number): void {
    this.run(() => {
      this.search = new BreadthFirstSearch(this.config, this.options);
      this.isUnderWay = this.search.advance(this.expanded, maxDrawCost);
    });
  }
}
