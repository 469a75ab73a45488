/** Readability ranking of failing runs. */
import { getItem } from '../../base/checked.ts';
import type { Step } from '../../kernel/schedule/interventions.ts';
import { isCommandStep } from '../../lesson/live.ts';
import { findSteps, isPerturbed } from '../../spec/steps.ts';
import type { Failure, TracedStep } from './trials.ts';

/**
 * Prefers a run that ends with its last step, then fewer steps, fewer faults, and fewer switches
 * between nodes.
 */
export function isMoreReadable(one: Failure, other: Failure): boolean {
  const own = computeCosts(one);
  const others = computeCosts(other);
  // Fewer node switches are not enough reason to leave the seed of the user's own run, which is
  // tried first.
  if (one.spec.seed !== other.spec.seed) own.pop();
  const differences = own.map((cost, index) => cost - getItem(others, index));
  return (differences.find((by) => by !== 0) ?? 0) < 0;
}

function computeCosts({ spec, pieces }: Failure): number[] {
  const faults = pieces.filter(({ step }) => isPerturbed(step) && !isCommandStep(step)).length;
  return [findSteps(spec)?.goesOn ? 1 : 0, pieces.length, faults, countNodeSwitches(pieces)];
}

export function countNodeSwitches(pieces: readonly TracedStep[]): number {
  const nodes = pieces.map(({ step }) => getStepNode(step));
  return nodes.filter((node, index) => index > 0 && node !== nodes[index - 1]).length;
}

/** Returns the node that the step happens on, or '' for the network. */
export function getStepNode(step: Step): string {
  if ('fault' in step) return 'node' in step.fault ? step.fault.node : '';
  const [, receiver, own] = NODE.exec(step.take) ?? [];
  return receiver ?? own ?? '';
}

/**
 * Matches the node in `A>B:put#0~0`, `B/store/timeout@ 0`, `served B/store:put 0`, `synced B 0` and
 * `respawn B`.
 */
const NODE = /^[^/<>]+>([^:]+):|^(?:served |synced |call |respawn )?([^/<>]+?)(?:\/| \d+$|$)/;
