/** Held inputs: the messages, timers and commands that reach a process while it is paused. */
import type { EventKind } from './event.ts';
import type { Trace } from './trace.ts';

/** Maps each input to the event that handles it, or to the trace's length if none does. */
export type HeldInputs = ReadonlyMap<number, number>;

const INPUTS: readonly EventKind[] = ['deliver', 'timerFired', 'command', 'linkDown', 'linkUp'];

/** Leaves out `selected`, whose own light cone starts at its arrival. */
export function findHeldInputs(trace: Trace, selected: number): HeldInputs {
  const { held, hasSteps } = getInboxes(trace);
  // A recording without steps does not say when an input was handled.
  return new Map(hasSteps ? [...held].filter(([input]) => input !== selected) : []);
}

export function isHeldInput(trace: Trace, event: number): boolean {
  return getInboxes(trace).held.has(event);
}

interface Inboxes {
  readonly held: HeldInputs;
  readonly hasSteps: boolean;
}

const cache = new WeakMap<Trace, Inboxes>();

function getInboxes(trace: Trace): Inboxes {
  const inboxes = cache.get(trace) ?? readInboxes(trace);
  cache.set(trace, inboxes);
  return inboxes;
}

function readInboxes(trace: Trace): Inboxes {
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
  return { held, hasSteps };
}
