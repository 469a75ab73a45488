/**
 * Liveness search: finds a fair cycle on which an *eventually* claim stays unmet, as a lasso.
 *
 * It expands the state graph, and looks for fair cycles whenever the graph has doubled. If the
 * graph keeps growing, it also looks for loops that repeat with higher counters. The kernel
 * confirms every lasso, exactly as it does when a link is opened.
 */
import { assert } from '../../base/assert.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import { NO_FAULTS, type Budgets } from '../../lesson/budgets.ts';
import { describeConstraints } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getShape } from '../../run/lasso/counters.ts';
import { verifyLasso } from '../../run/lasso/judge-lasso.ts';
import { MAX_STEPS } from '../../spec/intervention-schema.ts';
import type { Move } from '../states/moves.ts';
import { replayPath } from '../states/replay-path.ts';
import { SCRIPT_LIMIT } from '../states/script-limit.ts';
import { MAX_BYTES } from '../../reports/search.ts';
import { validateModel } from '../exhaustive/validate-model.ts';
import { checkReadings } from '../timed/readings.ts';
import { listExactLassos, listGrowingLassos, type Candidate, type Region } from './candidates.ts';
import { Traversal } from './graph.ts';
import { DEFAULT_MAX_STATES } from '../../reports/liveness.ts';
import type { LivenessFinding, LivenessOptions, LivenessReport } from '../../reports/liveness.ts';
import { StateGraph, type MoveEdge } from './state-graph.ts';
import { whyUnsearchable } from './target.ts';

const STATES_PER_ADVANCE = 200;
const FIRST_CHECK = 1000;

/**
 * A smaller graph may yet prove finite, which gives an exact answer. Until then, a long count is
 * not taken for an endless one.
 */
const MIN_STATES_FOR_GROWTH = 8000;

/** The limit on the rejected lassos of one claim, per check. */
const MAX_REJECTED = 40;
/** The limit on the improbable lassos of one claim, in all. */
const MAX_IMPROBABLE = 5;

export class LivenessSearch {
  private reach: LivenessReport['reach'] = 'under way';
  private depth = 0;
  private readonly budgets: Budgets;
  private readonly claims: readonly Claim[];
  private readonly searched: readonly Claim[];
  private readonly graph: StateGraph;
  private readonly lassos = new Map<Claim, LivenessFinding>();
  /** For each claim, the reason why the kernel rejected a cycle of the graph. */
  private readonly rejections = new Map<Claim, string>();
  /** For each claim, the shapes of its improbable livelocks. */
  private readonly improbable = new Map<Claim, Set<string>>();
  private readonly stepper = memoizeStepper(standardStepper());
  private readonly work = this.search();

  /** @param config the result of `getLivenessModel` */
  constructor(
    private readonly config: MinimalModel,
    private readonly options: LivenessOptions = {},
  ) {
    validateModel(config);
    const { claims: names, seed = 0 } = options;
    this.claims = config.claims.filter(
      ({ name, kind }) => kind === 'eventually' && (names?.includes(name) ?? true),
    );
    assert(this.claims.length === (names ?? this.claims).length, 'every claim must exist');
    this.searched = this.claims.filter((claim) => whyUnsearchable(claim) === null);
    this.budgets = { ...NO_FAULTS, ...config.budgets, ...options.budgets, timeouts: {} };
    this.graph = new StateGraph(config, this.searched, { budgets: this.budgets, seed });
  }

  /** Does a small amount of work. Returns false when the search has finished. */
  advance(): boolean {
    return !this.work.next().done;
  }

  report(): LivenessReport {
    const { reach, budgets, depth, graph, options } = this;
    return {
      reach,
      budgets,
      seed: options.seed ?? 0,
      states: graph.expanded.length,
      maxStates: options.maxStates ?? DEFAULT_MAX_STATES,
      depth,
      bytes: graph.bytes,
      hasReadings: graph.space.stage.hasReadings,
      findings: reach === 'under way' ? [] : this.claims.map((claim) => this.conclude(claim)),
    };
  }

  private *search(): Generator<void> {
    const { graph, searched } = this;
    const { maxStates = DEFAULT_MAX_STATES, mostBytes = MAX_BYTES } = this.options;
    for (let next = FIRST_CHECK; this.reach === 'under way'; next *= 2) {
      let hasRoom = true;
      while (hasRoom && !graph.isComplete && graph.expanded.length < Math.min(next, maxStates)) {
        hasRoom = graph.expandNext(mostBytes);
        if (graph.expanded.length % STATES_PER_ADVANCE === 0) yield;
      }
      const states = graph.expanded.length;
      const limit = !hasRoom ? 'memory' : states >= maxStates ? 'states' : null;
      const mayGrow = !graph.isComplete && (limit !== null || states >= MIN_STATES_FOR_GROWTH);
      const stems = new Traversal(graph, 0).finish();
      for (const [index, claim] of searched.entries()) {
        const region = { graph, stems, unmet: graph.unmet[index] ?? new Set<number>() };
        if (!this.isSettled(claim)) yield* this.findLasso(claim, region, mayGrow);
      }
      this.depth = measureDepth(graph, stems);
      const isOver =
        searched.some((one) => this.hasLivelock(one)) ||
        searched.every((one) => this.isSettled(one));
      if (graph.isComplete) this.reach = 'all';
      else if (isOver) this.reach = 'livelock';
      else this.reach = limit ?? 'under way';
    }
  }

  /** Keeps the first confirmed lasso, but prefers one that random draws do not end. */
  private *findLasso(claim: Claim, region: Region, mayGrow: boolean): Generator<void> {
    const improbable = this.improbable.get(claim) ?? new Set();
    this.improbable.set(claim, improbable);
    for (const isExact of mayGrow ? [true, false] : [true]) {
      const rejected: string[] = [];
      for (const candidate of isExact ? listExactLassos(region) : listGrowingLassos(region)) {
        if (this.isSettled(claim) || rejected.length === MAX_REJECTED) break;
        yield;
        if (candidate === null) continue;
        // Growing loops that differ only in their counters would fail alike.
        const shape = describeShape(candidate);
        if (improbable.has(shape) || (!isExact && rejected.includes(shape))) continue;
        const result = this.confirm(claim, region.stems.getPath(candidate.start), candidate.loop);
        if (typeof result === 'string') {
          rejected.push(shape);
          if (isExact) this.rejections.set(claim, result);
          continue;
        }
        if (result.outcome === 'improbable') improbable.add(shape);
        if (result.outcome === 'livelock' || !this.lassos.has(claim))
          this.lassos.set(claim, result);
      }
    }
  }

  private isSettled(claim: Claim): boolean {
    return this.hasLivelock(claim) || this.improbable.get(claim)?.size === MAX_IMPROBABLE;
  }

  private hasLivelock(claim: Claim): boolean {
    return this.lassos.get(claim)?.outcome === 'livelock';
  }

  /** Returns the finding, or the reason why the kernel rejects the lasso. */
  private confirm(
    claim: Claim,
    stem: readonly MoveEdge[],
    loop: readonly MoveEdge[],
  ): LivenessFinding | string {
    const { config, stepper } = this;
    const { seed = 0 } = this.options;
    const toMove = ({ move }: MoveEdge): Move =>
      config.messages === 'kept' && 'fate' in move.does && move.does.fate === 'deliver'
        ? { ...move, does: { fate: 'duplicate' } }
        : move;
    const replay = (path: readonly MoveEdge[]) =>
      replayPath(config, path.map(toMove), { seed, stepper }).steps;
    const lasso = { steps: replay([...stem, ...loop]), loop: replay(stem).length };
    if (lasso.steps.length > MAX_STEPS) return `it has more than ${MAX_STEPS} steps`;
    const verified = verifyLasso({ ...config, claims: [claim] }, seed, lasso);
    if (!verified.ok) return verified.error;
    const found = { steps: lasso.steps, continuation: { loop: lasso.loop } };
    if (this.graph.space.stage.hasReadClock && !checkReadings(config, claim, seed, found))
      return 'it depends on clock readings that no run within the declared times confirms';
    const [livelock] = verified.value;
    assert(livelock !== undefined, 'a verified lasso has a claim');
    return { outcome: livelock.escapes ? 'improbable' : 'livelock', ...livelock, ...lasso };
  }

  private conclude(claim: Claim): LivenessFinding {
    const index = this.searched.indexOf(claim);
    const lasso = this.lassos.get(claim);
    if (lasso) return lasso;
    const why = whyUnsearchable(claim) ?? this.findGap(claim, index);
    if (why !== undefined) return { claim: claim.name, outcome: 'not judged', why };
    const endsUnmet = this.graph.endsUnmet[index] ?? false;
    const { constraints = [] } = this.graph.space.limitsMet;
    const within = constraints.length > 0 && { within: describeConstraints(constraints) };
    return { claim: claim.name, outcome: 'no fair cycle', endsUnmet, ...within };
  }

  /** A user's protocol has the same gaps here as in the search for safety violations. */
  private findGap(claim: Claim, index: number): string | undefined {
    const rejection = this.rejections.get(claim);
    if (rejection !== undefined) {
      return `The search found a fair cycle, but a run with real times rejects it: ${rejection}.`;
    }
    const { budgets, graph, config } = this;
    const { limitsMet } = graph.space;
    if (limitsMet.hasFullScript) return SCRIPT_LIMIT.why;
    if (limitsMet.constraintProblem !== undefined) return limitsMet.constraintProblem;
    const gap = config.derived?.findGap(claim.name, { budgets, ...limitsMet });
    const why = gap && !gap.isDeclared ? gap.why : config.derived?.findDoubt(claim.name);
    return graph.problems[index] ?? why ?? undefined;
  }
}

function describeShape({ loop }: Candidate): string {
  return loop
    .map(({ move }) => getShape(move.text))
    .sort()
    .join();
}

/** Returns the greatest number of steps after which every run is still in an expanded state. */
function measureDepth(graph: StateGraph, stems: Traversal<MoveEdge>): number {
  const getDepth = (state: number): number => stems.getDepth(state);
  if (graph.isComplete) return graph.expanded.map(getDepth).reduce((a, b) => Math.max(a, b), 0);
  const nearest = graph.frontier.map(getDepth).reduce((a, b) => Math.min(a, b), Infinity);
  return nearest === Infinity ? 0 : Math.max(0, nearest - 1);
}
