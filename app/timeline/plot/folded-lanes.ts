/**
 * Folding of a figure's unused lanes. The overview of a story removes them. Its frames, and a
 * figure without frames, keep a thin line for each.
 */
import { formatList } from '../../../sim-core/base/text/format.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { TimeScale } from '../../model/axis/axis.ts';
import type { TimeView } from '../../model/axis/view.ts';
import { getFigure } from '../../model/figure/figure.ts';
import { defaultArrangement } from '../../model/run/arrangement.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getRowAssignment, type RowAssignment } from './rows.ts';
import type { Selection } from '../../model/figure/fold/overview.ts';

/** A view may exceed the figure by this share of its width, as the opening view does. */
const OVERHANG = 0.1;

const cache = new WeakMap<Selection, RowAssignment>();

/** Returns null if every lane is in use, or if the view shows more than the figure. */
export function foldUnusedLanes(
  traceIndex: TraceIndex,
  selection: Selection,
  view: TimeView,
  scale: TimeScale,
): RowAssignment | null {
  const figure = getFigure(traceIndex.trace);
  const { unused, window } = selection;
  if (!figure || !unused?.length) return null;
  const { frame, steps } = figure;
  const left = scale.toAxis(window.from);
  const right = scale.toAxis(window.until);
  const overhang = Math.max(left - scale.toAxis(view.from), scale.toAxis(view.until) - right);
  if (overhang > OVERHANG * (right - left)) return null;
  return memoize(cache, selection, () => {
    const change = frame || steps.length === 0 ? { folded: true } : { hidden: true };
    const lanes = defaultArrangement(traceIndex.trace).lanes.map((one) => {
      return unused.includes(one.lane) ? { ...one, ...change } : one;
    });
    const { specs, rowByTrack } = getRowAssignment(traceIndex, { lanes });
    const marked = specs.map((spec) => ({ ...spec, isUnused: spec.folded }));
    return { specs: marked, rowByTrack, hidden: [], unused };
  });
}

export function describeUnusedLanes({ nodes }: Trace, unused: readonly number[]): string {
  const names = nodes.filter((_, lane) => unused.includes(lane)).map(({ name }) => name);
  if (names.length === 0) return '';
  return `${names.length === 1 ? 'Lane' : 'Lanes'} ${formatList(names)} folded`;
}
