/**
 * Detection of runs that only repeat themselves. For example, a client polls for a value to change,
 * but the node that would change it has crashed. Such a run is cut off when three conditions hold:
 * - no operation has returned a new result for a long time;
 * - everything that was scheduled when the repetition began has happened;
 * - no other node is active, judging by its timers.
 *
 *     get 10   get 10   get 10 ... the last timer and fault of that moment ... get 10   cut off
 *              ^ first repeat                        repeats count from here: 300
 */
import { START, type Instant } from '../../base/time.ts';
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { TraceEvent } from '../events/event.ts';
import type { World } from './world.ts';

export interface RepeatDetector {
  /** All operation results so far, each with its node. */
  readonly results: Set<string>;
  /** True if the last result was a repeat. */
  isRepeating: boolean;
  /**
   * Consecutive repeats, counted once everything that was scheduled at the first repeat has
   * happened.
   */
  count: number;
  from: Instant;
  /** Nodes whose last result was a repeat. */
  readonly pollers: Map<NodeId, Poller>;
}

interface Poller {
  /** Number of consecutive repeated results. */
  readonly old: number;
  /** Number of timers fired since the last result. */
  readonly fired: number;
}

/**
 * Timers allowed between two results: one to retry, one for the reply, and some to find a server.
 */
const MAX_TIMERS_PER_POLL = 5;

/** Number of repeats after which a node's next timer is assumed to be just another poll. */
const MIN_POLLS = 20;

export function newRepeatDetector(): RepeatDetector {
  return { results: new Set(), isRepeating: false, count: 0, from: START, pollers: new Map() };
}

/**
 * Notes the result of an operation. A success without a return value always counts as new.
 * @param key the key that the operation accessed
 */
export function noteResult(world: World, event: TraceEvent, key: string, value?: Json): void {
  const { spec, repeats, now } = world;
  // These runs end by other means.
  if (spec.ends !== undefined || spec.order) return;
  const { node, type, why, text } = event;
  const result = `${node} ${type} ${key} ${why} ${text}`;
  const isDone = why === 'ok' && (value ?? null) === null;
  if (isDone || !repeats.results.has(result)) {
    repeats.results.add(result);
    repeats.pollers.delete(node);
    resetRepeats(repeats);
    return;
  }
  repeats.pollers.set(node, { old: (repeats.pollers.get(node)?.old ?? 0) + 1, fired: 0 });
  if (!repeats.isRepeating) {
    repeats.isRepeating = true;
    repeats.from = world.queue.latest() ?? now;
  } else if (repeats.from < now && ++repeats.count >= spec.bounds.repeats) {
    if (!isOnlyPolling(world)) resetRepeats(repeats);
  }
}

/** True if all armed timers belong to nodes that have long been polling without a new result. */
function isOnlyPolling({ queue, repeats }: World): boolean {
  return queue.pending().every(({ action }) => {
    if (action.happens !== 'timer') return true;
    return (repeats.pollers.get(action.part.node.name)?.old ?? 0) >= MIN_POLLS;
  });
}

/**
 * Notes that a timer fired. A node that does more than poll may still change other nodes' results.
 */
export function noteTimer({ repeats }: World, node: NodeId): void {
  if (!repeats.isRepeating) return;
  const { old, fired } = repeats.pollers.get(node) ?? { old: 0, fired: MAX_TIMERS_PER_POLL };
  if (fired >= MAX_TIMERS_PER_POLL) resetRepeats(repeats);
  else repeats.pollers.set(node, { old, fired: fired + 1 });
}

function resetRepeats(repeats: RepeatDetector): void {
  repeats.isRepeating = false;
  repeats.count = 0;
}
