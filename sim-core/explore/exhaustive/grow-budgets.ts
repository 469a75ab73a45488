/**
 * Growing budgets. If a default budget of losses, duplicates or timers has held back a step of a
 * complete search, the search is repeated with one more. The largest complete search is the result,
 * together with the violations of all searches. Effort is counted in states, and not in time.
 */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import { mapInterim, type Computation } from '../../base/computation.ts';
import { sum } from '../../base/lists.ts';
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { MAX_GROWN_BUDGET, NO_FAULTS, type Budgets } from '../../lesson/budgets.ts';
import { isObservationInSearch } from '../../lesson/observation.ts';
import type { MinimalModel, Scenario } from '../../lesson/scenario.ts';
import type { Finding, Growth, SearchOptions, SearchReport } from '../../reports/search.ts';
import { advanceSearch, type SearchLimits, type SearchSnapshot } from './advance-search.ts';
import { isModelCheckable } from '../states/findings.ts';
import { searchStates } from './search.ts';
import { preferPossible } from '../timed/prefer-possible.ts';
import { TOO_MANY_ZONES } from '../timed/zone-findings.ts';

export interface SearchedVariant extends Pick<Scenario, 'lesson'> {
  readonly variant: string;
  readonly model: MinimalModel;
}

/** @param growth without it, or with a depth limit, the budgets stay as they are */
export function searchGrowing(
  subject: SearchedVariant,
  options: SearchOptions,
  limits: SearchLimits,
  growth: Growth | undefined,
): Computation<SearchSnapshot, SearchSnapshot> {
  const { model, variant } = subject;
  if (!growth || !model.derived || options.depth !== undefined) {
    return advanceSearch(searchStates(model, options), variant, limits);
  }
  const growing = { ...model, derived: { ...model.derived, growsBudgets: true as const } };
  return new GrowingSearch({ ...subject, model: growing }, options, limits, growth).run();
}

/** The share of the remaining states that all larger searches may find together. */
const SHARE_OF_EFFORT = 0.5;

/** The factors by which one kind of budget may multiply the states, until one has been measured. */
const UNKNOWN_FACTOR = { low: 2, high: 10 };

const KINDS = ['losses', 'duplicates', 'timers'] as const;
type Kind = (typeof KINDS)[number];

const OWN_CLAIMS = [NO_ERRORS, CALLS_RETURN];

type Violation = Extract<Finding, { outcome: 'violated' }>;

interface FinishedSearch {
  readonly report: SearchReport;
  /** Unlike the report's, these include the timers that no step has set. */
  readonly budgets: Budgets;
  readonly usedUp: readonly string[];
}

class GrowingSearch {
  private expanded = 0;
  /** The states that further searches may find. */
  private effort = Infinity;
  /** The largest complete search, or else the first one. */
  private largest: FinishedSearch | null = null;
  /** Each claim's first violation. It needs the fewest faults and timeouts. */
  private readonly violations = new Map<string, Violation>();
  /** The factor by which the states grew last time, by the kinds that were raised together. */
  private readonly factors = new Map<string, number>();

  constructor(
    private readonly subject: SearchedVariant,
    private readonly options: SearchOptions,
    private readonly limits: SearchLimits,
    private readonly growth: Growth,
  ) {}

  *run(): Computation<SearchSnapshot, SearchSnapshot> {
    const own = { ...NO_FAULTS, ...this.subject.model.budgets, ...this.options.budgets };
    const first = yield* this.search(own, this.limits.states);
    if (!isComplete(first.report)) return { report: first.report, expanded: this.expanded };
    this.effort = Math.floor(SHARE_OF_EFFORT * (this.growth.states - first.report.states));
    for (let from = null; this.largest && from !== this.largest;) {
      from = this.largest;
      yield* this.growFrom(from);
    }
    const report = this.toResult(first.report);
    const search = { budgets: own, fixed: this.growth.fixed, seed: report.seed };
    const findings = report.findings.map((one) => {
      const isEarlier = listViolations(first.report).some(({ claim }) => claim === one.claim);
      return isEarlier ? one : preferPossible(this.subject.model, one, search);
    });
    return { report: { ...report, findings }, expanded: this.expanded };
  }

  /** Raises all kinds at once. If that may be too much, it first raises each of them alone. */
  private *growFrom(from: FinishedSearch): Computation<void, SearchSnapshot> {
    const limiting = this.listLimiting(from);
    const kinds = KINDS.filter((kind) => limiting.some((name) => getKind(name) === kind));
    const isSafe = kinds.length === 1 || this.canFinish(from, kinds, UNKNOWN_FACTOR.high);
    for (const raised of isSafe ? [kinds] : [...kinds.map((kind) => [kind]), kinds]) {
      const names = this.listLimiting(from).filter((name) => raised.includes(getKind(name)));
      if (names.length === 0 || !this.canFinish(from, raised, UNKNOWN_FACTOR.low)) continue;
      if (this.expanded === this.limits.until) return;
      const { report } = yield* this.search(raise(from.budgets, names), this.effort);
      this.factors.set(raised.join(), report.states / from.report.states);
      this.effort = isComplete(report) ? this.effort - report.states : 0;
    }
  }

  private canFinish({ report }: FinishedSearch, kinds: readonly Kind[], guess: number): boolean {
    const product = kinds.reduce((all, kind) => all * (this.factors.get(kind) ?? guess), 1);
    return report.states * (this.factors.get(kinds.join()) ?? product) <= this.effort;
  }

  /** Lists the budgets that can grow, and that have left a claim open. */
  private listLimiting({ report, budgets, usedUp }: FinishedSearch): string[] {
    const { derived } = this.subject.model;
    const names = this.listOpenClaims(report)
      .flatMap((claim) => derived?.listDefaultLimits(claim, usedUp) ?? [])
      .map((name) => (name in budgets.timeouts ? name : name.split('/').slice(-2).join('/')));
    return [...new Set(names)].filter(
      (name) => !this.growth.fixed.includes(name) && getBudget(budgets, name) < MAX_GROWN_BUDGET,
    );
  }

  /** After a bug, Lightcone's own claims keep no search going. */
  private listOpenClaims({ findings }: SearchReport): string[] {
    const { lesson, variant, model } = this.subject;
    const found = [...this.violations.values()];
    if (this.limits.endsAtFirst && found.some(({ isError }) => !isError)) return [];
    const hasBug = found.some(({ claim }) => !isObservationInSearch(lesson, variant, claim));
    return findings
      .filter((one) => !(one.outcome === 'not judged' && one.hasNoDepth && !one.isPartial))
      .map(({ claim }) => claim)
      .filter((claim) => model.claims.some((one) => one.name === claim && isModelCheckable(one)))
      .filter((claim) => !this.violations.has(claim) && !(hasBug && OWN_CLAIMS.includes(claim)));
  }

  private *search(budgets: Budgets, states?: number): Computation<FinishedSearch, SearchSnapshot> {
    const { subject, limits, expanded: before } = this;
    const search = searchStates(subject.model, { ...this.options, budgets });
    const until = (limits.until ?? Infinity) - before;
    const { report, expanded } = yield* mapInterim(
      advanceSearch(search, subject.variant, { ...limits, states, until }),
      (now) => ({ report: this.toResult(now.report), expanded: before + now.expanded }),
    );
    this.expanded += expanded;
    for (const one of listViolations(report)) {
      if (!this.violations.has(one.claim)) this.violations.set(one.claim, one);
    }
    const finished = { report, budgets, usedUp: search.space.limitsMet.usedUp };
    const isLargest = !this.largest || sumBudgets(budgets) > sumBudgets(this.largest.budgets);
    if (isComplete(report) && isLargest) this.largest = finished;
    return finished;
  }

  /** Returns the largest complete search with all violations, including those of `latest`. */
  private toResult(latest: SearchReport): SearchReport {
    if (!this.largest) return latest;
    const { report } = this.largest;
    const known = [...this.violations.values(), ...listViolations(latest)];
    const findings = report.findings.map((own): Finding => {
      const first = known.find(({ claim }) => claim === own.claim);
      if (!first) return own;
      const isAsShort = own.outcome === 'violated' && own.steps.length >= first.steps.length;
      const { foundWithin: _, ...plain } = first;
      return isAsShort ? plain : first;
    });
    return { ...report, findings };
  }
}

function isComplete({ reach, findings }: SearchReport): boolean {
  return reach === 'all' && !findings.some((one) => 'why' in one && one.why === TOO_MANY_ZONES.why);
}

function listViolations({ findings, budgets }: SearchReport): Violation[] {
  return findings.flatMap((one) =>
    one.outcome === 'violated' ? { ...one, foundWithin: budgets } : [],
  );
}

/** @param name `losses`, `duplicates`, or a key of `timeouts` */
function getKind(name: string): Kind {
  return name === 'losses' || name === 'duplicates' ? name : 'timers';
}

function getBudget(budgets: Budgets, name: string): number {
  const kind = getKind(name);
  return kind === 'timers' ? (budgets.timeouts[name] ?? Infinity) : budgets[kind];
}

function sumBudgets({ losses, duplicates, timeouts }: Budgets): number {
  return losses + duplicates + sum(Object.values(timeouts));
}

function raise(budgets: Budgets, names: readonly string[]): Budgets {
  const next = (name: string): number => getBudget(budgets, name) + Number(names.includes(name));
  const timeouts = Object.keys(budgets.timeouts).map((timer) => [timer, next(timer)]);
  return {
    ...budgets,
    losses: next('losses'),
    duplicates: next('duplicates'),
    timeouts: Object.fromEntries(timeouts),
  };
}
