/**
 * Exact loops. A run that only repeats earlier steps will do nothing new, so a look ahead can stop
 * early. A step is new if its input or its result is, or if it reads a clock or makes a choice.
 */
import { readState, type Stepper } from '../../kernel/parts/stepper.ts';
import { armedTimers } from '../../kernel/world/timers.ts';
import type { World } from '../../kernel/world/world.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** A run with more distinct steps has a growing field, and comparing them would only slow it. */
const MAX_DISTINCT = 1000;

/** Each call has a new id, such as `A#7`. */
const CALL_NUMBER = /#\d+"/g;

/** Returns a text that is the same in each round of a loop. */
export function describeData(data: unknown): string {
  return JSON.stringify(data ?? null).replace(CALL_NUMBER, '"');
}

export class Repetition {
  private readonly steps = new Set<string>();
  private events = 0;
  /** The number of events at the last new step, or the last random loss. */
  private newAt = 0;
  private isStepNew = false;

  see({ index, kind, why }: TraceEvent): void {
    this.events = index;
    if (kind === 'lose' && why === 'loss') this.newAt = index;
    // The next round of a timer that a new step sets may be new as well.
    if (kind === 'timerSet' && this.isStepNew) this.newAt = index;
  }

  watch(stepper: Stepper): Stepper {
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (machine, state, input) => {
        const result = stepper.step(machine, state, input);
        this.isStepNew = '$answers' in input || this.steps.size >= MAX_DISTINCT;
        if (!this.isStepNew) {
          const { value, context } = readState(result.state);
          const step = describeData([input, value, { ...context, $ghost: null }]);
          const { size } = this.steps;
          this.isStepNew = this.steps.add(step).size > size;
        }
        if (this.isStepNew) this.newAt = this.events;
        return result;
      },
    };
  }

  /**
   * True if this many events had nothing new, and every running timer was set among them.
   * @param ignored the names of timers that may be older
   */
  hasLasted({ events, nodes }: World, length: number, ignored: readonly string[] = []): boolean {
    if (events - this.newAt < length) return false;
    const timers = nodes.flatMap(({ parts }) => parts.flatMap(armedTimers));
    return timers.every(({ name, set }) => set > this.newAt || ignored.includes(name));
  }
}
