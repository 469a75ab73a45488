/**
 * The cycle of a deadlock, reduced for drawing. Parties that hold the same resource and wait for
 * the same thing share one link of the cycle, so a deadlock on a pool is still a single loop.
 */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { computeWaits, type Arrow, type WaitVertex } from './waits-at.ts';
import { summarizeWaits } from './waits-text.ts';

export interface DeadlockCycle {
  /** "A and B wait for each other" */
  readonly summary: string;
  /** Each link points to the next, and the last one to the first. */
  readonly links: readonly CycleLink[];
  /** Describes the deadlock's arrows that are not on the loop. */
  readonly others: readonly string[];
}

export interface CycleLink {
  /** The vertex, or several that have the same neighbours. */
  readonly vertices: readonly WaitVertex[];
  /** Label of the arrow to the next link: "waits for" or "held by". */
  readonly relation: string;
  /** The fact that reported the wait or the hold. */
  readonly event: number;
}

/** @param event the last event of the deadlock's witness */
export function findDeadlockCycle(trace: Trace, event: number): DeadlockCycle {
  const atWitness = computeWaits(trace, event);
  // On a pool, the wait that completes the deadlock can come after the witness.
  const waits = atWitness.stuck.length > 0 ? atWitness : computeWaits(trace, trace.length - 1);
  const stuck = waits.arrows.filter(({ isStuck }) => isStuck);
  const loop = findLoop(stuck);
  const hasArrow = (from: string, to: string): boolean => {
    return stuck.some((arrow) => arrow.from === from && arrow.to === to);
  };
  const drawn = new Set(loop.map(({ from }) => from));
  const links = loop.map((arrow, position): CycleLink => {
    const previous = loop.at(position - 1)?.from ?? '';
    const isTwin = (id: string) =>
      !drawn.has(id) && hasArrow(previous, id) && hasArrow(id, arrow.to);
    const vertices = waits.vertices
      .filter(({ id }) => id === arrow.from || isTwin(id))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    for (const { id } of vertices) drawn.add(id);
    return { vertices, relation: nameRelation(arrow, vertices.length), event: arrow.event };
  });
  const others = stuck
    .filter(({ from, to }) => !drawn.has(from) || !drawn.has(to))
    .map((arrow) => `${arrow.from.trim()} ${nameRelation(arrow, 1)} ${arrow.to.trim()}`);
  return { summary: summarizeWaits(waits), links, others };
}

/**
 * Returns the first loop that closes, starting at a party. The arrows of the cycle come first and
 * in order, but a cycle can pass through a pool more than once.
 */
function findLoop(arrows: readonly Arrow[]): readonly Arrow[] {
  for (const [last, { to }] of arrows.entries()) {
    const first = arrows.findIndex(({ from }) => from === to);
    if (first < 0 || first > last) continue;
    const loop = arrows.slice(first, last + 1);
    return loop[0]?.relation === 'in hands' ? [...loop.slice(1), ...loop.slice(0, 1)] : loop;
  }
  return [];
}

function nameRelation({ relation }: Arrow, subjects: number): string {
  if (relation === 'in hands') return 'is held by';
  return subjects === 1 ? 'waits for' : 'wait for';
}
