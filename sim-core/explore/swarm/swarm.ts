/**
 * Swarm search (Holzmann, Joshi and Groce, 2011): many small, independent searches, each with its
 * own budgets, cut links, move order and strategy. A swarm finds violations that are too deep for a
 * breadth-first search, or that lie just outside a minimal model. It proves nothing.
 *
 * The searches of one `Swarm` share their memoized steps. If these reach the memory limit, they are
 * dropped and the current search starts again. The limit ends a search only if the search reaches
 * it alone, so no result depends on the searches that a worker ran before.
 */
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { isMessage } from '../../lesson/budgets.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import type {
  Milestone,
  SearchPlan,
  SwarmOptions,
  SwarmTally,
  SwarmViolation,
} from '../../reports/swarm.ts';
import type { ClaimStatus } from '../states/findings.ts';
import { NO_PARENT, StateSet, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import { validateModel } from '../exhaustive/validate-model.ts';
import { getSwarmLimits, type SwarmLimits } from './limits.ts';
import { MoveOrder } from './move-order.ts';
import { SearchPath, type PathMove, type SwarmContext } from './path.ts';
import { createDraw, planSearch } from './plan.ts';
import { shorten } from './shorten.ts';
import { SharedSpaces } from './spaces.ts';
import { STRATEGIES, type Traversal } from './strategies.ts';
import { confirmReadings, listBeyondModel } from './violation.ts';

/** Receives each state that a search visits. */
export type StateListener = (row: Row, space: StateSpace) => void;

export class Swarm {
  private readonly limits: SwarmLimits;
  private readonly shared: Omit<SwarmContext, 'stepper'>;

  constructor(
    config: MinimalModel,
    private readonly options: SwarmOptions,
  ) {
    validateModel(config);
    const { seed } = options;
    const claims = config.claims.filter(({ name }) => options.claims.includes(name));
    this.limits = getSwarmLimits(config, options.budgets);
    const spaces = new SharedSpaces(config, this.limits, claims, seed);
    this.shared = { config, claims, seed, spaces };
  }

  /** Runs the search with this number. Call it with increasing numbers. */
  search(number: number, onState?: StateListener): SwarmTally {
    const { shared, limits, options } = this;
    const plan = planSearch(shared.config, limits, options, number);
    const isAlone = shared.spaces.bytes === 0;
    const context = { ...shared, stepper: memoizeStepper(standardStepper()) };
    const tally = new SingleSearch(context, { plan, limits, options }, onState).run();
    if (tally.outOfMemory === 0) return tally;
    shared.spaces.clear();
    return isAlone ? tally : this.search(number, onState);
  }
}

interface SearchSettings {
  readonly plan: SearchPlan;
  readonly limits: SwarmLimits;
  readonly options: SwarmOptions;
}

class SingleSearch implements Traversal {
  readonly path: SearchPath;
  readonly order: MoveOrder;
  readonly depth: number;
  private readonly findings;
  private visited = new StateSet();
  /** The claims that the search has violated, with the moves if a real run has confirmed them. */
  private readonly violated = new Map<string, readonly PathMove[] | null>();
  private steps = 0;
  private hasNews = false;
  private isConfirmed = false;
  private isFull = false;

  constructor(
    private readonly context: SwarmContext,
    private readonly settings: SearchSettings,
    private readonly onState: StateListener | undefined,
  ) {
    const { plan, options } = settings;
    this.path = new SearchPath(context, plan);
    this.order = new MoveOrder(createDraw(options.swarmSeed, plan.search));
    this.depth = plan.depth;
    this.findings = this.path.createFindings(() => (this.hasNews = true));
  }

  run(): SwarmTally {
    const { plan } = this.settings;
    this.visit();
    if (plan.depth > 0) STRATEGIES[plan.strategy](this);
    const milestones = this.findings.known.flatMap((status) => this.listMilestones(status));
    const violations = [...this.violated].flatMap(([claim, moves]) =>
      moves ? [this.toViolation(claim, moves)] : [],
    );
    return {
      searches: 1,
      steps: this.steps,
      outOfMemory: Number(this.isFull),
      firsts: Object.fromEntries(milestones.map((milestone) => [milestone, plan.search])),
      violations,
    };
  }

  isOver(): boolean {
    return this.isConfirmed || this.steps >= this.settings.plan.maxSteps || this.isOutOfMemory();
  }

  restart(): void {
    this.path.truncate(0);
    this.visited = new StateSet();
    this.visit();
  }

  take(move: PathMove): ReturnType<Traversal['take']> {
    this.steps++;
    if (!this.path.push(move)) return 'rejected';
    return this.visit() ? 'new' : 'visited';
  }

  private isOutOfMemory(): boolean {
    const free = this.settings.options.mostBytes - this.context.spaces.bytes;
    return (this.isFull ||= !this.visited.makeRoom(free));
  }

  /** Returns true if the path's last state is new to this search. */
  private visit(): boolean {
    const { path, findings } = this;
    const isNew = this.visited.add(path.row, path.row, NO_PARENT, 0) >= 0;
    if (isNew) this.onState?.(path.row, path.space);
    path.check(findings, isNew);
    if (this.hasNews) this.confirmNews();
    return isNew;
  }

  /** Claims about the end of a run assume that disabled timers never fire. */
  private isApplicable({ needsRest }: ClaimStatus): boolean {
    return !needsRest || this.settings.plan.enabled.every(isMessage);
  }

  private confirmNews(): void {
    const { moves } = this.path;
    this.hasNews = false;
    for (const status of this.findings.known) {
      const { claim, violation, error } = status;
      if (!(violation ?? error) || this.violated.has(claim) || !this.isApplicable(status)) continue;
      const isReal = confirmReadings(this.context, claim, moves) !== null;
      this.violated.set(claim, isReal ? [...moves] : null);
      this.isConfirmed ||= isReal;
    }
  }

  private toViolation(claim: string, found: readonly PathMove[]): SwarmViolation {
    const { context, path } = this;
    const { plan, limits } = this.settings;
    const isConfirmed = (moves: readonly PathMove[]): boolean =>
      confirmReadings(context, claim, moves) !== null;
    const isOutOfMemory = (): boolean => this.isOutOfMemory();
    const moves = shorten({ path, claim, isConfirmed, isOutOfMemory }, found);
    const steps = confirmReadings(context, claim, moves) ?? [];
    return { claim, plan, steps, beyondModel: listBeyondModel(context.config, limits.own, moves) };
  }

  private listMilestones(status: ClaimStatus): Milestone[] {
    const { claim, hasSeenEvent, hasMetPremise, needsRest, restsAfter, isUnknown, gap } = status;
    const reached = [
      ['exercised', hasSeenEvent && hasMetPremise],
      ['checked', this.isApplicable(status) && (!needsRest || restsAfter !== null)],
      ['unconfirmed', this.violated.get(claim) === null],
      ['undecided', isUnknown || (gap !== undefined && !gap.isCutOff)],
    ] as const;
    return reached.flatMap(([name, isReached]) => (isReached ? [`${name} ${claim}` as const] : []));
  }
}
