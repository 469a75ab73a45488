/**
 * The last stages of a look ahead that has left a claim false: one with rare orders, one that adds
 * the longest timers, and then the periods of extreme timing. No real run is like them, so they can
 * only put an outlook in doubt.
 */
import type { Choices } from '../../base/random/choices.ts';
import type { World } from '../../kernel/world/world.ts';
import type { Ending } from './ending.ts';
import { applyTiming, createQuietTiming, listExtremeTimings } from './extreme-timing.ts';
import { RareOrders } from './rare-orders.ts';

/** What each stage may add to the scripts' load. All six add less than its margin of 0.4. */
const SCRIPT_SHARE = 0.05;

/** The scripts are measured once in this many events. */
const MEASURING = 20;

export class LastTries {
  readonly orders = new RareOrders();
  /** The ending so far. Null until the first stage begins. */
  ending: Ending | null = null;
  /** The extreme timings that are still ahead, once the first has begun. */
  private timings: Choices[] | null = null;
  private maxLoad = Infinity;
  private measuresAt = 0;

  constructor(private readonly measureScripts: (world: World) => number) {}

  get isExtreme(): boolean {
    return this.timings !== null;
  }

  begin(world: World, ending: Ending): void {
    this.ending = ending;
    this.orders.isOn = true;
    this.allowShare(world);
  }

  /** Returns false if no period is left. */
  beginPeriod(world: World): boolean {
    const isFirst = this.timings === null;
    this.timings ??= listExtremeTimings(world.choices);
    // The quiet timing comes twice, first with rare orders.
    const timing = isFirst ? createQuietTiming(world.choices) : this.timings.shift();
    this.orders.isOn = isFirst;
    this.orders.reset();
    if (timing) applyTiming(world, timing);
    this.allowShare(world);
    return timing !== undefined;
  }

  /** True if the stage must end early. A script that fails at its limit may seem to recover. */
  hasUsedShare(world: World): boolean {
    if (!this.ending || world.events < this.measuresAt) return false;
    this.measuresAt = world.events + MEASURING;
    return this.measureScripts(world) >= this.maxLoad;
  }

  private allowShare(world: World): void {
    this.maxLoad = Math.max(1, this.measureScripts(world)) + SCRIPT_SHARE;
  }
}
