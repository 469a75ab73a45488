/** Minimap layout: the event density and the faults of the whole run, for the scrubber's track. */
import type { Box } from '../../../model/canvas/geometry.ts';
import {
  countEvents,
  countOperations,
  divideView,
  findTroubles,
  toHeights,
} from '../../plot/profile.ts';
import { getActivity, TROUBLES } from '../../plot/activity.ts';
import type { TroubleMark } from '../../plot/footer.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { fit, createFullScale } from '../../../model/axis/view.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';

export interface Minimap extends Box {
  /** Event density by lane and column, from 0 to 1. */
  readonly rows: readonly (readonly number[])[];
  /** Partitions, and intervals in which messages are held. */
  readonly partitions: readonly Pick<Box, 'left' | 'right'>[];
  readonly troubles: readonly TroubleMark[];
  readonly faults: readonly MinimapFault[];
  /** Positions of skipped idle periods. */
  readonly breaks: readonly number[];
}

export interface MinimapFault extends Pick<Box, 'left' | 'right'> {
  readonly kind: 'down' | 'paused';
  readonly row: number;
}

/** Height of the ticks of each trouble. They lie in rows along the top edge. */
const TROUBLE_ROW = 3;

export function layOutMinimap(traceIndex: TraceIndex, box: Box, timeScale: TimeScale): Minimap {
  const { trace, spans, tracks, outages } = traceIndex;
  const scale = createFullScale(timeScale, box.left, box.right);
  const x = (at: number): number => scale(timeScale.toAxis(at));
  const edges = divideView(timeScale, fit(timeScale), box);
  // A simulated run's messages already show its operations.
  const isImported = trace.data.annotations !== undefined || spans.messages.length === 0;
  const activity = isImported ? getActivity(traceIndex) : [];
  const countLane = (lane: number): Uint32Array => {
    const lists = tracks.filter((track) => track.lane === lane).map(({ events }) => events);
    const operations = countOperations(activity.slice(lane, lane + 1), edges);
    return countEvents(lists, edges).map((events, column) => events + operations[column]!);
  };
  const partitions = spans.partitions.map(({ started, healed }) => {
    return { from: started, until: healed };
  });
  const clogs = spans.intervals.filter(({ kind }) => kind === 'clogged');
  return {
    ...box,
    rows: toHeights(trace.nodes.map((_node, lane) => countLane(lane))),
    partitions: [...partitions, ...clogs].map(({ from, until }) => ({
      left: x(trace.at(from)),
      right: x(until < 0 ? trace.ends : trace.at(until)),
    })),
    troubles: TROUBLES.map((kind, row) => {
      const top = box.top + row * TROUBLE_ROW;
      return { kind, columns: findTroubles(activity, kind, edges), top, bottom: top + TROUBLE_ROW };
    }).filter(({ columns }) => columns.length > 0),
    faults: outages.map(({ kind, lane, from, until }) => {
      return { kind, row: lane, left: x(from), right: Math.max(x(from) + 2, x(until)) };
    }),
    breaks: timeScale.breaks.map(({ from, until }) => x((from + until) / 2)),
  };
}
