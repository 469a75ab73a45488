/**
 * Search of the runs that keep the declared times. It pairs each state of the model checker with a
 * zone (`zone.ts`), so a narrow window is as easy to find as a wide one. Timers need neither
 * default budgets nor `longTimers` here, because they fire only when they are due.
 *
 * The search has no pauses or clock readings, so it only tests a proof of the model checker. To
 * find a violation before its limit, it postpones a state that resembles many earlier ones.
 */
import { compareCosts, MinHeap } from '../../base/min-heap.ts';
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import { memoizeStepper } from '../../kernel/parts/memoized-stepper.ts';
import { standardStepper } from '../../kernel/parts/stepper.ts';
import type { Budgets } from '../../lesson/budgets.ts';
import type { DerivedModel } from '../../lesson/derived-model.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { getLimits } from '../states/limits.ts';
import { CallIds } from '../states/call-ids.ts';
import { Findings, isModelCheckable, type PathResolver } from '../states/findings.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { replayPath, type PathReplay } from '../states/replay-path.ts';
import { newRow, NO_PARENT, StateSet, type Row } from '../states/rows.ts';
import { createMoveList, getPosition, StateSpace } from '../states/space.ts';
import { hash64 } from '../states/values.ts';
import { EndlessRuns } from './endless-runs.ts';
import { toFoundSpec } from './readings.ts';
import { haveSameWaits, includes, Schedules, type Schedule } from './schedules.ts';
import { confirmInTime, TOO_MANY_ZONES, UNDECIDED_IN_TIME } from './zone-findings.ts';
import type { ZoneFinding } from './zone-findings.ts';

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
  /** True if a long timer has fired on the way here. The model checker may lack such a state. */
  readonly followsLongTimer: boolean;
  /** True once another state has a zone that includes this one. */
  isCovered?: boolean;
  /** True once the state has been tested as part of an endless run. */
  isTested?: boolean;
}

/** Costs in memoized steps. */
const WORK = {
  step: 1,
  state: 2,
  pairOfWaits: 1 / 16,
  comparison: 1 / 64,
  replayedStep: 4,
  kernelStep: 26,
  confirmation: 2000,
};

/** Once a state has this many zones, a loop that returns to it is widened. */
const MAX_EXACT_ZONES = 200;

/** After this many violations that no timed run confirms, a claim stays not checked. */
const MAX_UNCONFIRMED = 20;

/** Returns the findings by their claims. A claim without one holds in every timed run. */
export function searchZones(derived: DerivedModel, options: ZoneOptions): Map<string, ZoneFinding> {
  return new ZoneSearch(derived, options).run();
}

class ZoneSearch {
  private readonly config: MinimalModel;
  private readonly claims: readonly Claim[];
  private readonly space: StateSpace;
  private readonly schedules: Schedules;
  private readonly stepper = memoizeStepper(standardStepper());
  private readonly found = new Map<string, ZoneFinding>();
  /** The number of violations that timed runs have tried, by claim. */
  private readonly attempts = new Map<string, number>();
  /** An expanded state stays, at an infinite cost. Taking it would reorder the ties. */
  private readonly queue = new MinHeap<{ readonly state: TimedState; cost: number }>(compareCosts);
  /** The number of states with each outline. */
  private readonly outlines = new Map<number, number>();
  private readonly pieceHashes = new Map<number, number>();
  private readonly rows = new StateSet();
  /** By the offsets of their rows. */
  private readonly visited = new Map<number, TimedState[]>();
  private readonly moves = createMoveList();
  private readonly next = newRow();
  private findings: Findings;
  private endless: EndlessRuns | null = null;
  /** The state that the findings are testing, and whether it has violated a claim. */
  private latest: TimedState | null = null;
  private hasNews = false;
  private work = 0;

  constructor(
    private readonly derived: DerivedModel,
    private readonly options: ZoneOptions,
  ) {
    const { budgets, seed } = options;
    const config = (this.config = derived.createCopy());
    const claims = (this.claims = config.claims.filter(
      (claim) => isModelCheckable(claim) && options.claims.includes(claim.name),
    ));
    const limits = { ...getLimits(config), isTimed: true };
    this.space = new StateSpace(config, { budgets, limits, claims, seed });
    this.schedules = new Schedules(this.space, derived.times);
    this.findings = this.createFindings();
  }

  run(): Map<string, ZoneFinding> {
    const { space, next, queue, found } = this;
    space.first(next);
    this.visit(this.schedules.begin(next), null);
    for (let one = queue.first; one && one.cost < Infinity && !this.isOver; one = queue.first) {
      one.cost = Infinity;
      queue.replaceFirst(one);
      if (!one.state.isCovered) this.expand(one.state);
    }
    const { isOver } = this;
    for (const { claim, gap, isUnknown } of this.findings.known) {
      if (found.has(claim)) continue;
      const isOpen = isUnknown || space.stage.hasReadings || (gap && !gap.isCutOff);
      const why = isOver || isOpen ? null : this.config.derived?.findDoubt(claim);
      if (isOver || isOpen) found.set(claim, isOver ? TOO_MANY_ZONES : UNDECIDED_IN_TIME);
      else if (why) found.set(claim, { why, isDeclared: false });
    }
    return found;
  }

  private get isOver(): boolean {
    const { space, endless } = this;
    const work = this.work + WORK.kernelStep * space.stage.kernelSteps + (endless?.work ?? 0);
    return work >= this.options.work || this.claims.every((claim) => this.isSettled(claim));
  }

  private expand(state: TimedState): void {
    const { space, schedules, moves, next } = this;
    const { row } = state;
    let goesOn = false;
    space.listMoves(row, moves);
    for (let i = 0; i < moves.count && this.work < this.options.work; i++) {
      const move = getItem(moves.moves, i);
      const position = getPosition(moves, i);
      const due = schedules.take(state.schedule, move, row, position);
      if (!due) continue;
      const step = space.take(row, move, position, next);
      this.work += WORK.step + WORK.pairOfWaits * due.waits.length * due.waits.length;
      if (step.decided) space.addAlternatives(row, step, position, moves);
      if (next.length < 0) this.work = Infinity;
      if (step.isTakenBack || next.length < 0) continue;
      goesOn ||= move.priority !== PRIORITY.fault;
      this.visit(schedules.advance(due, next, step), { state, move });
    }
    if (!goesOn && !this.isOver && !space.isAtRest(row, moves)) this.testEndless(state);
  }

  private visit(exact: Schedule, from: TimedState['from']): void {
    const { next, rows, visited } = this;
    const known = visited.get(rows.find(next)) ?? [];
    const row = known[0]?.row ?? { values: next.values.slice(0, next.length), length: next.length };
    const schedule = known.length < MAX_EXACT_ZONES ? exact : widen(exact, row, from);
    const followsLongTimer =
      from !== null && (from.state.followsLongTimer || from.move.priority === PRIORITY.whenIdle);
    const state: TimedState = {
      row,
      schedule,
      from,
      depth: from ? from.state.depth + 1 : 0,
      followsLongTimer,
    };
    const wider = known.find((one) => includes(one.schedule, schedule));
    this.work += WORK.comparison * known.length;
    this.latest = state;
    if (from) this.findings.seeStep(0, 0, from.state.row, row);
    if (known.length === 0) this.findings.see(0, row);
    const isDoubted = this.hasNews && !this.confirm();
    if (wider) return this.cover(state, wider);
    if (!isDoubted) {
      for (const one of known) if (includes(schedule, one.schedule)) this.cover(one, state);
      rows.makeRoom(Infinity);
      rows.add(row, row, NO_PARENT, 0);
      visited.set(rows.find(row), [...known.filter(({ isCovered }) => !isCovered), state]);
    }
    const outline = this.toOutline(row);
    const similar = this.outlines.get(outline) ?? 0;
    this.outlines.set(outline, similar + 1);
    this.queue.add({ state, cost: state.depth + similar });
    this.work += WORK.state;
  }

  /** Each step leads to a deeper state, so each cycle has a state that a shallower one covers. */
  private cover(state: TimedState, wider: TimedState): void {
    state.isCovered = true;
    if (wider.depth < state.depth) this.testEndless(wider);
  }

  private testEndless(state: TimedState): void {
    if (state.isTested || !state.followsLongTimer) return;
    state.isTested = true;
    const { config, space, claims } = this;
    this.endless ??= new EndlessRuns(this.derived, {
      config,
      space,
      claims,
      seed: this.options.seed,
      predicates: this.findings.predicates,
      callIds: new CallIds(space, config.derived ?? this.derived),
    });
    this.endless.test({ row: state.row, getStem: () => listMoves(state) }, this.found);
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
    const { derived, found, attempts } = this;
    const { known } = this.findings;
    const fresh = this.claims.filter((one, n) => known[n]?.violation && !this.isSettled(one));
    for (const claim of fresh) {
      const spec = toFoundSpec(this.options.seed, this.replay([]));
      found.set(claim.name, confirmInTime(derived, claim, spec));
      attempts.set(claim.name, (attempts.get(claim.name) ?? 0) + 1);
      this.work += WORK.confirmation;
    }
    const isSettled = fresh.every((claim) => this.isSettled(claim));
    // The findings note only a claim's first violation, and a later one may be real.
    if (!isSettled) this.findings = this.createFindings();
    this.hasNews = false;
    return isSettled;
  }

  private isSettled({ name }: Claim): boolean {
    const finding = this.found.get(name);
    if (!finding) return false;
    return 'steps' in finding || this.attempts.get(name) === MAX_UNCONFIRMED;
  }

  private replay(claims: readonly Claim[]): PathReplay {
    const { config, options, stepper } = this;
    const path = listMoves(this.latest);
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

function listMoves(state: TimedState | null): Move[] {
  const moves: Move[] = [];
  for (let from = state?.from; from; { from } = from.state) moves.push(from.move);
  return moves.reverse();
}

/** A fast loop beside a distant timer has a zone for each round. One wider zone stands for all. */
function widen(schedule: Schedule, row: Row, last: TimedState['from']): Schedule {
  for (let from = last; from; { from } = from.state) {
    const earlier = from.state.schedule;
    if (from.state.row === row && haveSameWaits(earlier, schedule))
      return { waits: schedule.waits, zone: earlier.zone.widen(schedule.zone) };
  }
  return schedule;
}
