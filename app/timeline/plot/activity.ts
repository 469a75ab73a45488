/** Each lane's operations and troubles as sorted events, for overviews of a busy run. */
import { memoize } from '../../ui/page/memoize.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';

/** The outcomes that an overview marks on top of the density. The last is painted last. */
export const TROUBLES = ['fail', 'info', 'lost'] as const;
export type Trouble = (typeof TROUBLES)[number];

/** An operation's outcome is at its end, and a loss is at the send event, on the sender's lane. */
export type Activity = Readonly<Record<'begun' | 'ended' | Trouble, Uint32Array>>;

const cache = new WeakMap<TraceIndex, readonly Activity[]>();

/** Returns the activity of each lane. */
export function getActivity(traceIndex: TraceIndex): readonly Activity[] {
  return memoize(cache, traceIndex, () => {
    const { trace, spans } = traceIndex;
    const lanes = trace.nodes.map((): Record<keyof Activity, number[]> => {
      return { begun: [], ended: [], fail: [], info: [], lost: [] };
    });
    for (const { lane, begun, ended, outcome } of spans.operations) {
      lanes[lane]?.begun.push(begun);
      if (ended < 0) continue;
      lanes[lane]?.ended.push(ended);
      if (outcome !== 'ok') lanes[lane]?.[outcome].push(ended);
    }
    for (const { sent, fate } of spans.messages) {
      if (fate === 'lost') lanes[trace.lane(sent)]?.lost.push(sent);
    }
    return lanes.map(({ begun, ended, fail, info, lost }) => ({
      begun: sort(begun),
      ended: sort(ended),
      fail: sort(fail),
      info: sort(info),
      lost: sort(lost),
    }));
  });
}

function sort(events: readonly number[]): Uint32Array {
  return Uint32Array.from(events).sort();
}
