/**
 * The order of the timers that one step of a user's protocol has set. Model checking and shrinking
 * ignore time, but they keep this order, because no delay, pause or drift can change it.
 *
 * A timer precedes another if its longest duration is below the other's shortest. Equal durations
 * have no order, because the event queue breaks that tie by name and by earlier settings. A slow
 * write within the step can delay the rest of it, so a timer never precedes one from before it.
 */
import { toMultiset, type LooseJson } from '../../base/json.ts';
import { listRacingStates } from '../parts/stepper.ts';
import { armedTimers, type TimerSlot } from '../world/timers.ts';
import type { NodeState, PartState, World } from '../world/world.ts';
import { describeNode } from './describe-node.ts';
import type { Entry } from './node.ts';

/** True if a timer that must fire before this one has not fired yet. */
export function awaitsEarlierTimer(slot: TimerSlot): boolean {
  return slot.range !== null && listRunning(slot.part).some((other) => precedes(other, slot));
}

/** A node's state in a search. A lasso is verified without the order, as released links need. */
export function describeSearchedNode(
  world: World,
  node: NodeState,
  entries: readonly Entry[],
): LooseJson {
  const description = describeNode(world, node, entries);
  const order = describeTimerOrder(node);
  return order === null ? description : [description, order];
}

/** Describes the order of a node's timers and eventless transitions, or returns null for none. */
function describeTimerOrder({ parts }: NodeState): LooseJson {
  const facts = parts.flatMap((part): LooseJson[] => {
    if (!part.spec.crashPoints) return [];
    const running = listRunning(part);
    const pairs = running.flatMap((first) =>
      running.filter((second) => precedes(first, second)).map(({ label }) => [first.label, label]),
    );
    const racing =
      part.snapshot && typeof part.snapshot.value !== 'string'
        ? listRacingStates(part.snapshot)
        : [];
    return [...pairs, ...describeSuspended(part, running), ...(racing.length > 0 ? [racing] : [])];
  });
  return facts.length > 0 ? toMultiset(facts) : null;
}

/** A step that waits for its disk may set more timers, whose order depends on those so far. */
function describeSuspended({ thread }: PartState, running: readonly TimerSlot[]): LooseJson[] {
  const { waiting } = thread;
  if (!waiting?.effects.slice(waiting.next).some(({ type }) => type === 'setTimer')) return [];
  const own = running.filter(({ step }) => step === waiting.stepContext.step);
  return own.map(({ label, range }) => [label, range?.high]);
}

function listRunning(part: PartState): TimerSlot[] {
  return armedTimers(part).filter(({ entry }) => entry !== null);
}

function precedes(first: TimerSlot, second: TimerSlot): boolean {
  if (first.range === null || second.range === null || first.step !== second.step) return false;
  return first.range.high < second.range.low && first.writes <= second.writes;
}
