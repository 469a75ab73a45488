/** Readability ranking of failing runs. */
import type { Step } from '../../kernel/interventions.ts';
import { stepsOf } from '../../run/steps.ts';
import type { Failure, Piece } from './trials.ts';

/**
 * Prefers a run that ends with its last step, then fewer steps, fewer faults, and fewer switches
 * between nodes.
 */
export function readsBetter(one: Failure, other: Failure): boolean {
  const [own, others] = [costsOf(one), costsOf(other)];
  // Node switches do not justify changing the seed, because the first seed is that of the user's
  // own run.
  if (one.spec.seed !== other.spec.seed) own.pop();
  const differences = own.map((cost, place) => cost - (others[place] ?? 0));
  return (differences.find((by) => by !== 0) ?? 0) < 0;
}

function costsOf({ spec, pieces }: Failure): number[] {
  const troubles = pieces.filter(({ step }) => isTrouble(step)).length;
  return [stepsOf(spec)?.goesOn ? 1 : 0, pieces.length, troubles, changesOfNode(pieces)];
}

/** True if the step is a fault, or forces a delivery outcome or a time. */
export function isTrouble(step: Step): boolean {
  return 'fault' in step || 'fate' in step || 'at' in step;
}

export function changesOfNode(pieces: readonly Piece[]): number {
  const nodes = pieces.map(({ step }) => nodeOf(step));
  return nodes.filter((node, place) => place > 0 && node !== nodes[place - 1]).length;
}

/** Returns the node that the step happens on, or '' for the network. */
export function nodeOf(step: Step): string {
  if ('fault' in step) return 'node' in step.fault ? step.fault.node : '';
  const [, receiver, own] = NODE.exec(step.take) ?? [];
  return receiver ?? own ?? '';
}

/**
 * Matches the node in `A>B:put#0~0`, `B/store/timeout@ 0`, `served B/store:put 0`, `synced B 0` and
 * `respawn B`.
 */
const NODE = /^[^/<>]+>([^:]+):|^(?:served |synced |call |respawn )?([^/<>]+?)(?:\/| \d+$|$)/;
