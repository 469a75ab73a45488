/**
 * A timed run that continues from some steps, far beyond its planned end. It tells lasting damage
 * from a slow recovery where no loop repeats exactly, as when each heartbeat has a higher number.
 */
import { getItem } from '../../base/checked.ts';
import type { Choices } from '../../base/random/choices.ts';
import { createMonitors, type Monitor } from '../../checkers/claims/claim.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { combineRecorders } from '../../kernel/events/recorder.ts';
import { runWorld } from '../../kernel/run-world.ts';
import { armedTimers } from '../../kernel/world/timers.ts';
import type { World } from '../../kernel/world/world.ts';
import { Load } from '../growth/load.ts';
import { describeReads } from './describe-reads.ts';
import { applyTiming } from './extreme-timing.ts';
import { Novelty } from './novelty.ts';
import { RareOrders } from './rare-orders.ts';
import { RareTimers } from './rare-timers.ts';
import { createWorldSpec } from '../lasso/judge-lasso.ts';
import type { LassoCluster } from '../lasso/repeat-loop.ts';

export interface LongRun {
  /**
   * If the claim is still false, the run's second half may suggest a recovery: what the claim reads
   * `changes` to new values, or the run `waits` for one timer, or for more rounds of a rare one. An
   * `invalid` run cannot take its steps, or ends with an error in the claim's code.
   */
  readonly result: 'recovers' | 'stays false' | 'changes' | 'waits' | 'invalid';
  /** True if a counter may be on its way to a limit (`run/growth/`). */
  mayProgress(): boolean;
  /** True if a timer is set that has had few rounds, or none. */
  readonly hasSlowTimer: boolean;
  readonly events: number;
}

export interface LongRunOptions {
  /** The number of events after the steps. */
  readonly length: number;
  /** They replace the seed's draws after the steps. */
  readonly choices?: Choices;
  /** True to try orders that the draws rarely give. The result is then no real run. */
  readonly hasRareOrders?: boolean;
}

/** The claim is evaluated whenever the run has grown by this factor. */
const GROWTH = 1.05;

/** A timer is slow once it has been running for this many events. */
const SLOW_EVENTS = 200;

/** @param cluster has one claim, which is about the end of a run */
export function runLong(
  cluster: LassoCluster,
  seed: number,
  steps: readonly Step[],
  { length, choices, hasRareOrders = false }: LongRunOptions,
): LongRun {
  const claim = getItem(cluster.claims, 0);
  const monitor = claim.monitor();
  const monitors = createMonitors([{ ...claim, monitor: () => monitor }]);
  const watcher = new Watcher(monitor, length);
  const orders = new RareOrders();
  const recorder = combineRecorders([
    monitors.recorder,
    watcher.rareTimers.recorder,
    orders.recorder,
  ]);
  const growth = cluster.watchGrowth?.();
  const spec = createWorldSpec(cluster, seed, monitors);
  const { events, followed, ended } = runWorld({
    ...spec,
    stepper: growth?.watch(spec.stepper) ?? spec.stepper,
    recorder,
    interventions: [{ do: 'steps', steps, goesOn: true }],
    afterStep(world) {
      if (choices && !watcher.hasBegun) applyTiming(world, choices);
      orders.isOn = hasRareOrders;
      orders.reorder(world);
      return watcher.see(world);
    },
  });
  const { outcome, code } = monitor.verdict({ events, cut: false, isOutcomeOnly: true });
  const mayProgress = () => ended !== 'quiet' && (growth?.mayProgress() ?? false);
  const run = { events, mayProgress, hasSlowTimer: watcher.hasSlowTimer };
  if (followed?.taken.includes(null) || code === 'claim-error')
    return { ...run, result: 'invalid' };
  if (outcome === 'holds') return { ...run, result: 'recovers' };
  if (ended !== 'quiet' && (ended !== 'order' || !watcher.isSteady))
    return { ...run, result: 'changes' };
  return { ...run, result: watcher.isWaiting ? 'waits' : 'stays false' };
}

class Watcher {
  isSteady = true;
  isWaiting = false;
  hasSlowTimer = false;
  readonly rareTimers = new RareTimers();
  private first: number | null = null;
  private due = 0;
  private readonly load = new Load();
  private readonly reads = new Novelty();

  constructor(
    private readonly monitor: Monitor,
    private length: number,
  ) {}

  get hasBegun(): boolean {
    return this.first !== null;
  }

  /** Returns false to end the run. */
  see(world: World): boolean {
    const { events, nodes } = world;
    const done = events - (this.first ??= events);
    if (done < this.due) return true;
    // Twice the events have four times the load.
    if (this.load.measure(world) >= 1 / 4) this.length = Math.min(this.length, 2 * done);
    const { monitor, length } = this;
    this.due = Math.min(length, done * GROWTH + 1);
    if (monitor.verdict({ events, cut: false, isOutcomeOnly: true }).outcome === 'holds')
      return false;
    const isNew = this.reads.isNew(describeReads(world, monitor));
    if (isNew && done > (GROWTH * length) / 2) this.isSteady = false;
    if (done < length) return true;
    const timers = nodes.flatMap(({ parts }) => parts.flatMap(armedTimers));
    this.isWaiting = timers.some(({ set }) => set < events - length / 2);
    this.isWaiting ||= this.rareTimers.isProgressing(world);
    this.hasSlowTimer = timers.some(({ set }) => set < events - SLOW_EVENTS);
    this.hasSlowTimer ||= this.rareTimers.list(world).length > 0;
    return false;
  }
}
