/**
 * Interventions: the user's edits to messages, timers and faults, stored as data in the run spec.
 */
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Command, Fault } from '../../network/faults.ts';
import type { NetworkIntervention } from '../../network/interventions.ts';
import type { RandomFaults } from '../../network/random-faults.ts';
import type { CrashAfter, TriggeredFault } from './script.ts';

/** Identifies the n-th setting (from 0) of a delayed transition or a keyed timer. */
export interface TimerName {
  readonly node: NodeId;
  readonly part: string;
  readonly timer: string;
  /** The waiting state's path, or the timer's own key. */
  readonly key: string;
  readonly n: number;
}

/** The decisions within one step (`decisions.ts`). */
export interface Decisions {
  /** The options that the node picks, in order. */
  readonly choices?: readonly string[];
  /** The node crashes at this crash point of the step, counted from 1. */
  readonly crashAt?: number;
}

/**
 * One step: an action named as in the event queue, or a fault. It happens no earlier than `at`.
 * This repeats `ScheduledChoice` so that the package's public types do not depend on state
 * machines.
 */
export type Step = { readonly at?: Micros } & Decisions &
  (
    | { readonly take: string; readonly fate?: 'deliver' | 'lose' | 'duplicate' }
    | { readonly fault: Fault }
  );

/**
 * An explicit schedule for the whole run (`follow-steps.ts`). All other interventions except
 * `crashAfter` and `draws` are ignored.
 */
export interface Steps {
  readonly do: 'steps';
  readonly steps: readonly Step[];
  /** The steps apply to the variant's minimal model instead of the lesson's configuration. */
  readonly smallest?: true;
  /** The run continues in time order after the last step. By default it stops there. */
  readonly goesOn?: true;
  /** The steps from this index on are said to repeat forever. `run/lasso/` verifies that. */
  readonly loop?: number;
}

/** The arguments of a random draw (`base/random/choices.ts`), and its result. */
export type Draw = readonly [domain: string, key: string, counter: number, value: number];

/** Replaces some draws of the seed. Every delay and fault therefore stays in its declared range. */
interface Draws {
  readonly do: 'draws';
  readonly draws: readonly Draw[];
  /** Each small random range is drawn as a choice, as in a search. */
  readonly enumerates?: true;
}

export type Intervention =
  | NetworkIntervention
  /** Fires the timer at this time, if it is armed then. */
  | ({ readonly do: 'hurry'; readonly at: Micros } & TimerName)
  /** Once both timers are armed, moves the later one so that they fire at the same instant. */
  | { readonly do: 'collide'; readonly timers: readonly [TimerName, TimerName] }
  | { readonly do: 'fault'; readonly at: Micros; readonly fault: Fault }
  | ({ readonly do: 'command'; readonly at: Micros } & Command)
  | ({ readonly do: 'when' } & TriggeredFault)
  | ({ readonly do: 'crashAfter' } & CrashAfter)
  /** Random faults. The kinds are drawn first, then their intensities. */
  | ({ readonly do: 'swarm' } & RandomFaults)
  /** Turns off the lesson's own faults (`run/own-faults.ts`). */
  | { readonly do: 'noFaults' }
  | Draws
  | Steps;

/** An intervention that changes nothing before its time, so that a live run can add it. */
export type TimedAction = Extract<Intervention, { readonly at: Micros }>;

/** True for an intervention that also applies to a list of steps. */
export function canAccompanySteps(one: Intervention): boolean {
  return one.do === 'crashAfter' || one.do === 'draws';
}
