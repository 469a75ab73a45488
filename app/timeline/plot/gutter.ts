/** Gutter: the space for lane names on the left of the diagram. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { measureEms } from '../../canvas/label-placer.ts';
import { getSockets } from '../../trace-index/sockets.ts';

/**
 * Width of a socket state, in characters of a lane name. "REQ waiting" needs nine in its smaller
 * font.
 */
const SOCKET_CHARS = 9;

/** Font size of a name, with an allowance for its bold type. */
const NAME_SIZE = 15;

/** Returns a gutter width that fits the longest name, within limits. */
export function computeGutter(trace: Trace, width: number): number {
  const longest = Math.max(
    getSockets(trace).length > 0 ? SOCKET_CHARS : 0,
    ...trace.nodes.map(({ name, group }) => Math.max(name.length, group.length)),
  );
  const names = trace.nodes.map(({ name }) => measureEms(name) * NAME_SIZE);
  const isPhone = width < 600;
  return Math.min(
    isPhone ? 92 : 172,
    Math.max(56, Math.max(longest * 7.6, ...names) + (isPhone ? 24 : 30)),
  );
}
