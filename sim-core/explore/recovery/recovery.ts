/**
 * Claims about the end of a run, in a system that never rests. Such a claim may be false for a
 * while, so the question is whether a state can *recover*: whether some continuation without faults
 * makes the claim true. A calm run (`calm-run.ts`) answers yes, usually within a few steps, because
 * it soon meets a state that is known to recover. Only real runs answer no (`confirm.ts`).
 */
import { getItem } from '../../base/checked.ts';
import type { Claim } from '../../checkers/claims/claim.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { MEGABYTE } from '../../reports/search.ts';
import type { CallIds } from '../states/call-ids.ts';
import type { Move } from '../states/moves.ts';
import type { Predicates, StatePredicate } from '../states/predicates.ts';
import { newRow, NO_PARENT, StateSet, type Row } from '../states/rows.ts';
import type { StateSpace } from '../states/space.ts';
import type { SymmetryCheck } from '../states/symmetry-check.ts';
import { CalmRun, MAX_CALM_STEPS, type CalmStyle, type Origin } from './calm-run.ts';
import { Confirmer, type Confirmation, type Suspicion } from './confirm.ts';
import { recordSteps } from './loops.ts';

/** A system is restless if none of this many calm runs from its start comes to rest. */
const RESTLESS_RUNS = 3;

/** A claim is given up after this many events of timed runs. */
const MAX_EVENTS = 500_000;
/** A claim is given up after this many timed runs without a result. */
const MAX_UNDECIDED = 3;

/** The limit on the states that are known to recover, for each claim. */
const MAX_BYTES = 64 * MEGABYTE;

/** Costs in memoized steps. */
const WORK = { nodeState: 30, event: 2 };

export interface RecoveryContext {
  readonly config: MinimalModel;
  readonly seed: number;
  readonly space: StateSpace;
  /** The claims that `predicates` refers to. */
  readonly claims: readonly Claim[];
  readonly predicates: Predicates;
  readonly callIds: CallIds;
}

/** A state that a search has reached. */
export interface Reached extends Origin {
  getStem(): readonly Move[];
}

type Judgement = Exclude<Confirmation, 'waits'>;

export class Recovery {
  /** True if the system does not come to rest by itself, as with a heartbeat or a poller. */
  isRestless: boolean;
  private readonly run: CalmRun;
  private readonly confirmer: Confirmer;
  /** By the claim's index. */
  private readonly recovering = new Map<number, StateSet>();
  private readonly undecided = new Map<number, number>();
  /** The keys of the current calm run's states. Later entries are spare. */
  private readonly keys: Row[] = [];
  private calmWork = 0;
  /** Null until a proof with symmetry begins. */
  private check: SymmetryCheck | null = null;

  constructor(private readonly context: RecoveryContext) {
    const { config, seed, space } = context;
    const run = (this.run = new CalmRun(space));
    this.confirmer = new Confirmer(config, seed);
    const first = newRow();
    space.first(first);
    const isBusy = (attempt: number): boolean => {
      run.start({ row: first }, { attempt });
      while (run.length < MAX_CALM_STEPS && run.advance());
      return !run.isAtRest;
    };
    const attempts = Array.from({ length: RESTLESS_RUNS }, (_, attempt) => attempt);
    this.isRestless = first.length >= 0 && attempts.every(isBusy);
  }

  /** The cost so far, in memoized steps. */
  get work(): number {
    return this.calmWork + WORK.event * this.confirmer.events;
  }

  get bytes(): number {
    let bytes = 0;
    for (const states of this.recovering.values()) bytes += states.bytes;
    return bytes;
  }

  /** True if real runs could not tell whether some state recovers. */
  hasUndecided({ index }: StatePredicate): boolean {
    return this.undecided.has(index);
  }

  isGivenUp({ index }: StatePredicate): boolean {
    return (this.undecided.get(index) ?? 0) >= MAX_UNDECIDED;
  }

  /**
   * From now on, a calm run also stands for its renamings. The search has verified the symmetry
   * only within its budgets, so each step is verified here.
   */
  verifySymmetry(check: SymmetryCheck): void {
    this.check = check;
    this.recovering.clear();
  }

  /** True if a calm run from this state makes the claim true. */
  recovers(predicate: StatePredicate, from: Origin, style?: CalmStyle): boolean {
    const { run } = this;
    const { predicates, space } = this.context;
    if (predicates.testRow(predicate, from.row) === true) return true;
    const known = this.getRecovering(predicate);
    const nodeStates = space.stage.nodeValues.length;
    run.start(from, style);
    let isRecovered = false;
    while (!isRecovered) {
      isRecovered = known.find(this.keepKey()) >= 0;
      const taken = !isRecovered && run.length < MAX_CALM_STEPS && run.advance();
      if (!taken) break;
      // A search that has read a clock proves nothing.
      const check = space.stage.hasReadings || this.check?.asymmetry ? null : this.check;
      check?.checkStep(run.previous, taken.move, taken.position, taken.step);
      isRecovered = predicates.testRow(predicate, run.row) === true;
      if (isRecovered && check && !check.asymmetry) predicates.testState(predicate, run.row);
    }
    this.calmWork += 1 + run.length + WORK.nodeState * (space.stage.nodeValues.length - nodeStates);
    if (isRecovered) this.remember(predicate, this.keys.slice(0, run.length));
    return isRecovered;
  }

  /** A system that rests may become restless after a fault. Tests one state for that. */
  watchForUnrest(predicate: StatePredicate, from: Origin): void {
    this.isRestless ||= !this.recovers(predicate, from) && !this.run.isAtRest;
  }

  /** @param shorten returns a state with a shorter run, from which no calm run recovers either */
  judge(predicate: StatePredicate, from: Reached, shorten?: () => Reached): Judgement {
    if (this.recovers(predicate, from)) return 'recovers';
    const { confirmer, undecided } = this;
    const { index } = predicate;
    if (confirmer.events > MAX_EVENTS) undecided.set(index, MAX_UNDECIDED);
    if (this.isGivenUp(predicate)) return 'undecided';
    const suspicion = this.suspect(predicate, from);
    const keys = this.keys.splice(0);
    const cleared = confirmer.screen(suspicion);
    const short = !cleared && shorten && confirmer.confirm(this.suspect(predicate, shorten()));
    const result = typeof short === 'object' ? short : (cleared ?? confirmer.confirm(suspicion));
    if (result === 'recovers') this.remember(predicate, keys.slice(0, suspicion.calm.length + 1));
    if (result !== 'waits' && result !== 'undecided') return result;
    // The timed run has shown that nothing restarts the long timer.
    if (result === 'waits' && this.recovers(predicate, from, { isImpatient: true }))
      return 'recovers';
    undecided.set(index, (undecided.get(index) ?? 0) + 1);
    return 'undecided';
  }

  private suspect({ index }: StatePredicate, from: Reached): Suspicion {
    const { run, context } = this;
    const record = (style?: CalmStyle) => {
      run.start(from, style);
      return recordSteps(run, MAX_CALM_STEPS);
    };
    const hurried = [true, false].map((isRegular) => record({ isRegular, isImpatient: true }));
    const calm = record();
    return {
      claim: getItem(context.claims, index),
      stem: from.getStem(),
      calm,
      isAtRest: run.isAtRest,
      hurried,
      readsClock: context.space.stage.hasReadClock,
    };
  }

  private getRecovering({ index }: StatePredicate): StateSet {
    const states = this.recovering.get(index) ?? new StateSet();
    this.recovering.set(index, states);
    return states;
  }

  /** Stores the key of the calm run's state. */
  private keepKey(): Row {
    const { values, length } = this.context.callIds.toKey(this.run.row);
    let key = this.keys[this.run.length];
    if (!key || key.values.length < length) {
      key = this.keys[this.run.length] = { values: new Int32Array(2 * length), length };
    }
    for (let i = 0; i < length; i++) key.values[i] = values[i] ?? 0;
    key.length = length;
    return key;
  }

  private remember(predicate: StatePredicate, keys: readonly Row[]): void {
    const known = this.getRecovering(predicate);
    if (!known.makeRoom(MAX_BYTES)) return;
    for (const key of keys) known.add(key, key, NO_PARENT, 0);
  }
}
