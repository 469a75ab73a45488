/** A guess at the actions that a fault model tolerates. The finished run decides. */
import type { Tolerance } from '../../../../sim-core/lesson/tolerance.ts';
import { listPossibleBreaches } from '../../../../sim-core/run/assumptions/breaches.ts';
import type { UserFault } from '../../../../sim-core/run/assumptions/user-faults.ts';
import type { LiveAction } from '../../../../sim-core/run/live/actions.ts';

/** Assumes that the action's fault is repaired later. */
export function isTolerated(
  tolerance: Tolerance,
  action: LiveAction,
  nodes: readonly string[],
): boolean {
  const fault = toFault(action, nodes);
  if (!fault) return true;
  // An assumption reads no other fields.
  const faults = [{ ...fault, lasts: 1 } as UserFault];
  const { safety, progress } = tolerance.claims;
  return [...safety, ...progress].every(
    (one) => listPossibleBreaches(tolerance, one, faults).length === 0,
  );
}

function toFault(action: LiveAction, nodes: readonly string[]): Partial<UserFault> | null {
  if (action.type === 'crash') return { kinds: ['restart'], node: action.node };
  if (action.type === 'pause') return { kinds: ['pause'], node: action.node };
  if (action.type === 'timeout') return { kinds: ['clock'], node: action.node };
  if (action.type === 'drop') return { kinds: ['loss'], links: [action] };
  if (action.type === 'hold') return { kinds: ['delay'], links: [action] };
  if (action.type === 'network') return { kinds: [action.loss === undefined ? 'delay' : 'loss'] };
  if (action.type !== 'partition') return null;
  const side = action.groups.flat();
  const links = nodes.flatMap((from) =>
    nodes.filter((to) => side.includes(from) !== side.includes(to)).map((to) => ({ from, to })),
  );
  return { kinds: ['partition'], links };
}
