/**
 * Swizzle-clogging, after FoundationDB's workload of that name. Nodes are cut off one by one and
 * restored one by one in a different order, so that they get many partial views of each other.
 *
 *     A  ──┤                 ├──────      clogged in the order A, C, B,
 *     B  ────────┤     ├────────────      unclogged in the order B, C, A
 *     C  ─────┤           ├─────────
 */
import type { Choices } from '../base/random/choices.ts';
import type { Micros } from '../base/time.ts';
import { shuffleNodes } from './random-order.ts';
import type { Fault } from './faults.ts';

export interface SwizzleStep {
  /** Time since the swizzle began. */
  readonly at: Micros;
  readonly fault: Fault;
}

/** Draws the steps of a run's n-th swizzle. The last step is at the end of its duration. */
export function drawSwizzle(
  { nodes, over }: Extract<Fault, { readonly type: 'swizzle' }>,
  choices: Choices,
  n: number,
): SwizzleStep[] {
  const order = (key: string) => shuffleNodes(nodes, choices, { domain: 'swizzle', key, n });
  const clogged = order('clog');
  const unclogged = order('unclog');
  const steps = 2 * clogged.length;
  return [
    ...clogged.flatMap((node, i) => bothWays('clog', node, Math.floor((over * i) / steps))),
    ...unclogged.flatMap((node, i) =>
      bothWays('unclog', node, Math.floor((over * (clogged.length + i + 1)) / steps)),
    ),
  ];
}

function bothWays(type: 'clog' | 'unclog', node: string, at: Micros): SwizzleStep[] {
  return [
    { at, fault: { type, from: node } },
    { at, fault: { type, to: node } },
  ];
}
