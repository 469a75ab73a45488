/**
 * Fault scripts. A fault is injected at a fixed time or when an event triggers it.
 *
 *     at(ms(400), partition(['S1', 'S2'], ['S3', 'S4', 'S5']))
 *     when({ kind: 'fact', type: 'leads', nth: 2 }, crash(THAT_NODE), { after: ms(1) })
 */
import type { Choices } from '../../base/random/choices.ts';
import type { Ratio } from '../../base/random/integers.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Fault } from '../../network/faults.ts';
import type { Effect } from '../parts/effects.ts';
import type { Pattern } from '../events/pattern.ts';

/** A fault at a fixed time. */
export interface TimedFault {
  readonly at: Micros;
  readonly fault: Fault;
}

/** A fault triggered by an event. It may refer to `THAT_NODE` and `THAT_PEER`. */
export interface TriggeredFault {
  readonly when: Pattern;
  readonly fault: Fault;
  /** Delay after the event. By default the fault follows as soon as the event's step ends. */
  readonly after?: Micros;
  /** Probability that a match injects the fault. Defaults to 1. */
  readonly chance?: Ratio;
  /** Number of times that the pattern is matched, starting over each time. Defaults to 1. */
  readonly times?: number;
}

/** An effect, or one message of a send or a broadcast. */
export type EffectBoundary = Effect['type'] | 'message';

/**
 * A mid-step crash just after the part's n-th effect of a kind (from 0). The step's remaining
 * effects never run, except for the facts that report a synced write (`recordWriteFacts`). Writes
 * that it already persisted may not have synced yet.
 */
export interface CrashAfter {
  readonly crashAfter: {
    readonly node: NodeId;
    readonly part: string;
    readonly effect: EffectBoundary;
    readonly n: number;
  };
  readonly unsynced?: 'lost' | 'torn';
}

export type ScriptedFault = TimedFault | TriggeredFault | CrashAfter;

/** Draws the faults of one run before it starts. They are added to the script. */
export type FaultDrawer = (choices: Choices) => readonly ScriptedFault[];

export function at(time: Micros, fault: Fault): TimedFault {
  return { at: time, fault };
}

export function when(
  pattern: Pattern,
  fault: Fault,
  options: Pick<TriggeredFault, 'after' | 'chance' | 'times'> = {},
): TriggeredFault {
  return { when: pattern, fault, ...options };
}
