/**
 * Exact loops. A run that only repeats earlier steps will do nothing new, so a look ahead can stop
 * early. A step is new if its input or its result is, or if it reads a clock or makes a choice.
 */
import { readState, type Stepper } from '../../kernel/stepper.ts';
import { armedTimers } from '../../kernel/timers.ts';
import type { World } from '../../kernel/world.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** A run with more distinct steps has a growing field, and comparing them would only slow it. */
const MAX_DISTINCT = 1000;

/** Each call has a new id, such as `A#7`. */
const CALL_NUMBER = /#\d+"/g;

export class Repetition {
  private readonly steps = new Set<string>();
  private events = 0;
  /** The number of events at the last new step, or the last random loss. */
  private newAt = 0;

  see({ index, kind, why }: TraceEvent): void {
    this.events = index;
    if (kind === 'lose' && why === 'loss') this.newAt = index;
  }

  watch(stepper: Stepper): Stepper {
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (machine, state, input) => {
        const result = stepper.step(machine, state, input);
        if ('$answers' in input || this.steps.size >= MAX_DISTINCT) this.newAt = this.events;
        else {
          const { value, context } = readState(result.state);
          const step = JSON.stringify([input, value, { ...context, $ghost: null }]);
          const { size } = this.steps;
          if (this.steps.add(step.replace(CALL_NUMBER, '"')).size > size) this.newAt = this.events;
        }
        return result;
      },
    };
  }

  /** True if this many events had nothing new, and every running timer was set among them. */
  hasLasted({ events, nodes }: World, length: number): boolean {
    if (events - this.newAt < length) return false;
    const timers = nodes.flatMap(({ parts }) => parts.flatMap(armedTimers));
    return timers.every(({ set }) => set > this.newAt);
  }
}
