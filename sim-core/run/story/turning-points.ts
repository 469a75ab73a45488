/** Turning points: the events of an edited run that its story always tells. */
import type { Intervention } from '../../kernel/interventions.ts';
import type { Trace } from '../../trace/trace.ts';
import { findDifferences, findFirstChange, type Change, type Differences } from './consequences.ts';
import { locateEdits, type LocatedEdit } from './edits.ts';

export interface TurningPoints {
  /** In the order of their events. */
  readonly edits: readonly LocatedEdit[];
  /** The first role change, leader and result that the edits alter, where there is one. */
  readonly firstChanges: readonly Change[];
  readonly differences: Differences;
}

/**
 * Both traces need the same guide. A change's event is `now.event.index`.
 * @param edits the interventions that applied
 */
export function findTurningPoints(
  trace: Trace,
  edits: readonly Intervention[],
  unedited: Trace,
): TurningPoints {
  const differences = findDifferences(trace, unedited);
  const [role, result] = [
    findFirstChange(differences, 'role'),
    findFirstChange(differences, 'result'),
  ];
  const { leader } = differences;
  const isLeader = leader !== undefined && role?.now === leader.now;
  return {
    edits: locateEdits(trace, edits, unedited),
    firstChanges: [isLeader ? undefined : role, leader, result].filter((one) => one !== undefined),
    differences,
  };
}
