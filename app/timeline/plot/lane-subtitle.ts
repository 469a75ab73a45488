/** The second line of a lane's name, on the page and in an exported image. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getSocketLabel } from '../../trace-index/socket-states.ts';
import type { Row } from './plot.ts';

/** Height of a name with its group below it. */
const TWO_LINE_HEIGHT = 34;

/**
 * Returns the name of the row's thread or part, or else the socket state or the group. Returns ''
 * if there is no room.
 * @param event the moment of the socket state
 */
export function getLaneSubtitle(
  trace: Trace,
  rows: readonly Row[],
  { strand, lane, group, folded }: Row,
  event: number,
): string {
  if (strand !== null) return strand === '' ? 'main' : strand;
  const isTight = rows.some(({ y }, row) => y - (rows[row - 1]?.y ?? -Infinity) < TWO_LINE_HEIGHT);
  return isTight || folded ? '' : getSocketLabel(trace, lane, event) || group;
}
