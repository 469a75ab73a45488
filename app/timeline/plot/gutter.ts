/** Gutter: the space for lane names on the left of the diagram. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getSockets } from '../../trace-index/sockets.ts';

/**
 * Width of a socket state, in characters of a lane name. "REQ waiting" needs nine in its smaller
 * font.
 */
const SOCKET_CHARS = 9;

/** Returns a gutter width that fits the longest name, within limits. */
export function computeGutter(trace: Trace, width: number): number {
  const longest = Math.max(
    getSockets(trace).length > 0 ? SOCKET_CHARS : 0,
    ...trace.nodes.map(({ name, group }) => Math.max(name.length, group.length)),
  );
  const isPhone = width < 600;
  return Math.min(isPhone ? 92 : 172, Math.max(56, longest * 7.6 + (isPhone ? 18 : 30)));
}
