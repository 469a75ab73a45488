/** Builds the fault that crashes a node between two effects of a step. */
import type { NodeId } from '../base/names.ts';
import type { CrashAfter } from '../kernel/schedule/script.ts';

export function crashAfter(
  node: NodeId,
  part: string,
  effect: CrashAfter['crashAfter']['effect'],
  n = 0,
): CrashAfter {
  return { crashAfter: { node, part, effect, n } };
}
