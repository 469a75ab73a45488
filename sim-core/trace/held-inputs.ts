/** Held inputs: the messages, timers and commands that reach a process while it is paused. */
import type { EventKind } from './event.ts';
import type { Trace } from './trace.ts';

/** Maps each input to the event that handles it, or to the trace's length if none does. */
export type HeldInputs = ReadonlyMap<number, number>;

const INPUTS: readonly EventKind[] = ['deliver', 'timerFired', 'command', 'linkDown', 'linkUp'];

export function findHeldInputs(trace: Trace): Map<number, number> {
  const held = new Map<number, number>();
  const paused = new Set<number>();
  let hasSteps = false;
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    if (kind === 'pause') paused.add(trace.lane(event));
    else if (kind === 'resume' || kind === 'crash') paused.delete(trace.lane(event));
    else if (kind === 'take' || kind === 'step') {
      hasSteps = true;
      if (held.get(trace.cause(event)) === trace.length) held.set(trace.cause(event), event);
    } else if (paused.has(trace.lane(event)) && INPUTS.includes(kind))
      held.set(event, trace.length);
  }
  // A recording without steps does not say when an input was handled.
  return hasSteps ? held : new Map();
}
