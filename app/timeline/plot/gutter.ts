/** Gutter: the space for lane names on the left of the diagram. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { measureEms } from '../../model/canvas/label-placer.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { defaultArrangement, type Arrangement } from '../../model/run/arrangement.ts';
import { getSockets } from '../../model/trace-index/sockets.ts';
import { measureName, shortenLaneNames } from './lane-names.ts';

/**
 * Width of a socket state, in characters of a lane name. "REQ waiting" needs nine in its smaller
 * font.
 */
const SOCKET_CHARS = 9;

/** Font size of a name, with an allowance for its bold type. */
const NAME_SIZE = 15;

/** Sizes in lane-heads.module.css: a name's font, and the space around a name in a recording. */
const HEAD = { font: 13.5, phoneFont: 12, padding: 32 } as const;
/** Least room for a name. A folded group's name, such as "25 clients", also has an arrow. */
const MIN_EMS = { lane: 3.5, group: 6.2 } as const;

const cache = new WeakMap<Trace, Map<number, readonly string[]>>();

/** Returns the names of the lanes as they fit into the gutter of a diagram of this width. */
export function fitLaneNames(trace: Trace, width: number): readonly string[] {
  const [font, widest] = width < 600 ? [HEAD.phoneFont, 108] : [HEAD.font, 204];
  const byFont = memoize(cache, trace, () => new Map<number, readonly string[]>());
  return memoize(byFont, font, () => shortenLaneNames(trace, (widest - HEAD.padding) / font));
}

/** Returns a gutter width that fits the longest name, within limits. */
export function computeGutter(
  trace: Trace,
  width: number,
  arrangement?: Arrangement | null,
): number {
  if (trace.data.annotations)
    return computeRecordingGutter(trace, width, arrangement ?? defaultArrangement(trace));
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

function computeRecordingGutter(trace: Trace, width: number, { lanes }: Arrangement): number {
  const least = MIN_EMS[lanes.some(({ merged }) => merged) ? 'group' : 'lane'];
  const ems = Math.max(least, ...fitLaneNames(trace, width).map(measureName));
  return Math.ceil(ems * (width < 600 ? HEAD.phoneFont : HEAD.font)) + HEAD.padding;
}
