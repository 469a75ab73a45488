/** What the planner of a run's end (`end-planner.ts`) is given, and what it decides. */
import type { Micros } from '../../base/time.ts';
import type { Claim, Monitor } from '../../checkers/claims/claim.ts';
import { viewNode } from '../../kernel/world/view-world.ts';
import type { World } from '../../kernel/world/world.ts';
import type { GrowthWatcher, OpenEnd } from '../../lesson/scenario.ts';
import type { Habits } from './aftermath.ts';
import type { SlowWork } from './slow-work.ts';

/** What becomes of a claim that is false when the run ends. */
export type Outlook = 'recovers' | 'stays false' | 'undecided';

export interface Ending {
  /** Infinity if the run comes to rest. */
  readonly at: Micros;
  /** By claim. The default is `undecided`. */
  readonly outlooks: ReadonlyMap<string, Outlook>;
  /** What kept the run busy, if it was expected to come to rest or to return to its habits. */
  readonly routine: string | null;
  /** True if following that routine showed neither its end nor anything new. */
  readonly isEndless: boolean;
  /** True if a limit of the simulator ends the run. */
  readonly isAtLimit?: boolean;
  /** True if it does so too soon after a fault to show the fault's effect. */
  readonly isCutShort?: boolean;
  /** The claims that were false after a short look ahead, with no sign of a later recovery. */
  readonly hopeless?: readonly string[];
}

/** The result of one long run without faults. */
export interface Probe {
  /** Null if the run does not come to rest. */
  readonly eventsToRest: number | null;
  /** Only for the probe itself: a loop ends it after no fewer events than this. */
  readonly leastEvents?: number;
  /** Only for the probe itself: true if it waits for several rounds of a rare timer. */
  readonly followsRounds?: boolean;
  /** The time by which it has violated each claim that it violates at all. */
  readonly violatesBy: Micros;
  /** Null while the probe itself runs. */
  readonly habits: Habits | null;
}

/** What other runs of the protocol have shown. */
export interface Precedents {
  probe(): Probe;
  /**
   * The time by which a longer run shows a violation, or 0.
   * @param calm the time that the run reaches in any case
   */
  findHarm(calm: Micros, work: Pick<SlowWork, 'faultAt' | 'harmedAt'>): Micros;
  /** True if the first seed with this routine never leaves it, as with endless retries. */
  isEndless(routine: string): boolean;
  /**
   * The outlook after a long run, in the first seed that leaves the claim false. It is undecided
   * if an earlier seed has recovered although it seemed hopeless.
   */
  findOutlook(claim: string): Outlook | undefined;
}

export interface PlannerContext extends Precedents, Pick<OpenEnd, 'measureScripts'> {
  /** Only a copy that looks ahead has one. */
  readonly growth: GrowthWatcher | undefined;
}

export interface EndClaim {
  readonly claim: Claim;
  readonly monitor: Monitor;
}

/** Returns the ending without the certainty that these claims stay false. */
export function doubt(ending: Ending, claims: readonly string[]): Ending {
  const outlooks = new Map(ending.outlooks);
  for (const name of claims)
    if (outlooks.get(name) === 'stays false') outlooks.set(name, 'undecided');
  return { ...ending, outlooks };
}

/** Returns the greatest load of any node's scripts. */
export function measureScripts(openEnd: Pick<OpenEnd, 'measureScripts'>, { nodes }: World): number {
  return Math.max(...nodes.map((node) => openEnd.measureScripts(viewNode(node))));
}
