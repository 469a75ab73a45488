/** Gutter: the space for lane names on the left of the diagram. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { textWidth } from '../../model/canvas/label-placer.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { defaultArrangement, type Arrangement } from '../../model/run/arrangement.ts';
import { measureName, shortenLaneNames } from './lane-names.ts';
import { describeRole } from './lane-subtitle.ts';

/** Sizes in lane-heads.module.css: a name's font, and the space around a name in a recording. */
const HEAD = { font: 15, phoneFont: 14, padding: 32 } as const;
/** Least room for a name. A folded group's name, such as "25 clients", also has an arrow. */
const MIN_EMS = { lane: 3.5, group: 6.2 } as const;

const cache = new WeakMap<Trace, Map<number, readonly string[]>>();

/** Returns the names of the lanes as they fit into the gutter of a diagram of this width. */
export function fitLaneNames(trace: Trace, width: number): readonly string[] {
  const [font, widest] = width < 600 ? [HEAD.phoneFont, 120] : [HEAD.font, 224];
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
  const isPhone = width < 600;
  const widths = trace.nodes.flatMap((node) => [
    measureName(node.name) * (isPhone ? HEAD.phoneFont : HEAD.font),
    textWidth(describeRole(trace, node), 'words'),
  ]);
  return Math.min(isPhone ? 104 : 180, Math.max(56, Math.ceil(Math.max(...widths)) + HEAD.padding));
}

function computeRecordingGutter(trace: Trace, width: number, { lanes }: Arrangement): number {
  const least = MIN_EMS[lanes.some(({ merged }) => merged) ? 'group' : 'lane'];
  const ems = Math.max(least, ...fitLaneNames(trace, width).map(measureName));
  return Math.ceil(ems * (width < 600 ? HEAD.phoneFont : HEAD.font)) + HEAD.padding;
}
