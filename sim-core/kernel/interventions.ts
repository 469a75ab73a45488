/** Interventions: what a viewer changes in a run, as data in its spec. Messages, timers, faults. */
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { Fault } from '../network/faults.ts';
import type { NetworkIntervention } from '../network/interventions.ts';
import type { Swarm } from '../network/swarm.ts';
import type { CrashAfter, TriggeredFault } from './script.ts';

/** The n-th setting (from 0) of a timer: of the state that waits, or under a key of its own. */
export interface TimerName {
  readonly node: NodeId;
  readonly part: string;
  readonly timer: string;
  /** The waiting state's path, or the timer's own key. */
  readonly key: string;
  readonly n: number;
}

/**
 * One thing that happens, by its name on the agenda, or a fault; with `at`, not before then. It is
 * a `ScheduledChoice`, written out: the package's types are to reach no chart.
 */
export type Step = { readonly at?: Micros } & (
  | { readonly take: string; readonly fate?: 'deliver' | 'lose' | 'duplicate' }
  | { readonly fault: Fault }
);

/** The whole run, step by step (`by-steps.ts`). Of other interventions only `crashAfter` acts. */
export interface Steps {
  readonly do: 'steps';
  readonly steps: readonly Step[];
  /** They are steps of the variant's smallest configuration, not of the lesson's. */
  readonly smallest?: true;
  /** After the last one the run goes on by the clock, to its end. Left out: it stops there. */
  readonly goesOn?: true;
}

export type Intervention =
  | NetworkIntervention
  /** The timer fires at this moment, if it is armed then. */
  | ({ readonly do: 'hurry'; readonly at: Micros } & TimerName)
  /** Once both are armed, the one that would fire later fires with the other, at one instant. */
  | { readonly do: 'collide'; readonly timers: readonly [TimerName, TimerName] }
  | { readonly do: 'fault'; readonly at: Micros; readonly fault: Fault }
  | ({ readonly do: 'when' } & TriggeredFault)
  | ({ readonly do: 'crashAfter' } & CrashAfter)
  /** Faults at random, of kinds that are drawn first and intensities second. */
  | ({ readonly do: 'swarm' } & Swarm)
  | Steps;
