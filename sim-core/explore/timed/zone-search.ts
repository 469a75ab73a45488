/**
 * Search of the runs that keep the declared times. It pairs each state of the model checker with a
 * zone (`zone.ts`), so a narrow window is as easy to find as a wide one. Timers need neither
 * default budgets nor `longTimers` here, because they fire only when they are due.
 *
 * The search proves nothing: it has no pauses or clock readings, and it may stop at its limit. To
 * get far within that, it postpones a state that resembles many earlier ones.
 */
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claim.ts';
import { memoizeStepper } from '../../kernel/memoized-stepper.ts';
import { standardStepper } from '../../kernel/stepper.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { toTimedSteps, type TimedSteps } from '../../run/timed/example.ts';
import { Heap } from '../guided/heap.ts';
import { getLimits } from '../limits.ts';
import { Findings, isModelCheckable, type PathResolver } from '../states/findings.ts';
import type { Move } from '../states/moves.ts';
import { replayPath, type PathReplay } from '../states/replay-path.ts';
import { getValue, newRow, type Row } from '../states/rows.ts';
import { createMoveList, getPosition, StateSpace } from '../states/space.ts';
import { hash64 } from '../states/values.ts';
import { toFoundSpec } from './readings.ts';
import { Schedules, type Schedule } from './schedules.ts';

export interface ZoneOptions {
  /** The names of the claims to look for. */
  readonly claims: readonly string[];
  readonly budgets: Budgets;
  readonly seed: number;
  /** The limit, in memoized steps. */
  readonly work: number;
}

interface TimedState {
  readonly row: Row;
  readonly schedule: Schedule;
  readonly from: { readonly state: TimedState; readonly move: Move } | null;
  readonly depth: number;
  /** True once a later state has a zone that includes this one. */
  isCovered?: boolean;
}

/** Costs in memoized steps. */
const WORK = {
  step: 1,
  pairOfWaits: 1 / 16,
  comparison: 1 / 64,
  replayedStep: 4,
  kernelStep: 26,
  confirmation: 2000,
};

/** Zones allow a little more than timed runs do, such as either order of two events at one time. */
export type ZoneViolation = TimedSteps | 'unconfirmed';

/** Returns the violations by their claims. */
export function searchZones(
  derived: DerivedModel,
  options: ZoneOptions,
): Map<string, ZoneViolation> {
  return new ZoneSearch(derived, options).run();
}

class ZoneSearch {
  private readonly config: MinimalModel;
  private readonly claims: readonly Claim[];
  private readonly space: StateSpace;
  private readonly schedules: Schedules;
  private readonly stepper = memoizeStepper(standardStepper());
  private readonly found = new Map<string, ZoneViolation>();
  private readonly queue = new Heap<TimedState>();
  /** The number of states with each outline. */
  private readonly outlines = new Map<number, number>();
  private readonly pieceHashes = new Map<number, number>();
  /** By their rows and waits. */
  private readonly visited = new Map<string, TimedState[]>();
  private readonly moves = createMoveList();
  private readonly next = newRow();
  private findings: Findings;
  /** The state that the findings are testing, and whether it has violated a claim. */
  private latest: TimedState | null = null;
  private hasNews = false;
  private work = 0;

  constructor(
    private readonly derived: DerivedModel,
    private readonly options: ZoneOptions,
  ) {
    const { budgets, seed } = options;
    const config = (this.config = { ...derived.createCopy(), whenIdle: [] });
    const claims = (this.claims = config.claims
      .filter((claim) => isModelCheckable(claim) && claim.predicate?.when !== 'at rest')
      .filter(({ name }) => options.claims.includes(name)));
    const limits = { ...getLimits(config), ignoresTimerOrder: true };
    this.space = new StateSpace(config, { budgets, limits, claims, seed });
    this.schedules = new Schedules(this.space, derived.times);
    this.findings = this.createFindings();
  }

  run(): Map<string, ZoneViolation> {
    const { space, next, queue } = this;
    space.first(next);
    if (next.length >= 0) this.visit(this.schedules.begin(next), null);
    while (queue.first && queue.firstCost < Infinity && !this.isOver) {
      const state = queue.first;
      queue.setFirstCost(Infinity);
      if (!state.isCovered) this.expand(state);
    }
    return this.found;
  }

  private get isOver(): boolean {
    const work = this.work + WORK.kernelStep * this.space.stage.kernelSteps;
    return work >= this.options.work || this.claims.every((claim) => this.isConfirmed(claim));
  }

  private expand(state: TimedState): void {
    const { space, schedules, moves, next } = this;
    const { row } = state;
    space.listMoves(row, moves);
    for (let i = 0; i < moves.count && !this.isOver; i++) {
      const [move, position] = [getItem(moves.moves, i), getPosition(moves, i)];
      const due = schedules.take(state.schedule, move, getValue(row, position));
      if (!due) continue;
      const step = space.take(row, move, position, next);
      this.work += WORK.step + WORK.pairOfWaits * due.waits.length * due.waits.length;
      if (step.decided) space.addAlternatives(row, step, position, moves);
      if (step.isTakenBack || next.length < 0) continue;
      this.visit(schedules.advance(due, next, step), { state, move });
    }
  }

  private visit(schedule: Schedule, from: TimedState['from']): void {
    const { length, values } = this.next;
    const row = { values: values.slice(0, length), length };
    const state: TimedState = { row, schedule, from, depth: from ? from.state.depth + 1 : 0 };
    const key = `${row.values.join()} ${schedule.waits.join()}`;
    const known = this.visited.get(key) ?? [];
    const isNew = !known.some((one) => one.schedule.zone.includes(schedule.zone));
    this.work += WORK.comparison * known.length;
    this.latest = state;
    if (from) this.findings.seeStep(0, 0, from.state.row, row);
    if (isNew) this.findings.see(0, row);
    if ((this.hasNews && !this.confirm()) || !isNew) return;
    for (const one of known) one.isCovered = schedule.zone.includes(one.schedule.zone);
    this.visited.set(key, [...known.filter(({ isCovered }) => !isCovered), state]);
    const outline = this.toOutline(row);
    const similar = this.outlines.get(outline) ?? 0;
    this.outlines.set(outline, similar + 1);
    this.queue.add(state, state.depth + similar);
  }

  /** Returns a hash of the nodes' fields and the messages' types, whichever nodes have them. */
  private toOutline(row: Row): number {
    const { stage, surroundings, messages } = this.space;
    const describe = (piece: number, position: number): string => {
      if (position >= messages) return stage.messages.get(piece).view.type;
      const { view, moves } = stage.nodes.get(piece);
      return JSON.stringify([view.value, view.fields, moves.length]);
    };
    return row.values.reduce((sum, piece, position) => {
      if (position >= surroundings && position < messages) return sum;
      const hash = this.pieceHashes.get(piece) ?? hash64(describe(piece, position))[0];
      this.pieceHashes.set(piece, hash);
      return (sum + hash) | 0;
    }, 0);
  }

  /** Returns false if no timed run repeats a new violation. Its state must not cover others. */
  private confirm(): boolean {
    const { derived, found } = this;
    const spec = toFoundSpec(this.options.seed, this.replay([]));
    const { known } = this.findings;
    const fresh = this.claims.filter((one, n) => known[n]?.violation && !this.isConfirmed(one));
    for (const claim of fresh) {
      const run = derived.confirm(claim, spec);
      const steps = run && toTimedSteps(derived.timed, claim, run, derived.parameters);
      found.set(claim.name, steps ?? 'unconfirmed');
      this.work += WORK.confirmation;
    }
    const isConfirmed = fresh.every((claim) => this.isConfirmed(claim));
    // The findings note only a claim's first violation, and a later one may be real.
    if (!isConfirmed) this.findings = this.createFindings();
    this.hasNews = false;
    return isConfirmed;
  }

  private isConfirmed({ name }: Claim): boolean {
    return typeof this.found.get(name) === 'object';
  }

  private replay(claims: readonly Claim[]): PathReplay {
    const { config, options, stepper } = this;
    const path: Move[] = [];
    for (let from = this.latest?.from; from; { from } = from.state) path.unshift(from.move);
    this.work += WORK.replayedStep * path.length;
    return replayPath(config, path, { seed: options.seed, stepper, claims });
  }

  private createFindings(): Findings {
    const resolver: PathResolver = {
      depthOf: () => 0,
      violationAt: () => ((this.hasNews = true), { moves: [], steps: [] }),
      outcomeAt: (_, claim) => getItem(this.replay([claim]).verdicts(), 0),
    };
    return new Findings(this.claims, this.space, resolver, null);
  }
}
