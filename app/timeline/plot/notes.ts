/** Notes of a recording, by lane. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { TraceIndex } from '../../model/trace-index/trace-index.ts';
import { memoize } from '../../ui/page/memoize.ts';

const cache = new WeakMap<Trace, readonly Uint32Array[]>();

/** Returns each lane's notes in order. A simulated run has none that the diagram draws. */
export function getNotes({
  trace,
  omitted,
}: Pick<TraceIndex, 'trace' | 'omitted'>): readonly Uint32Array[] {
  return memoize(cache, trace, () => {
    if (!trace.data.annotations) return [];
    const { content, parent } = trace.data.annotations;
    const notes = trace.nodes.map((): number[] => []);
    for (let event = 0; event < trace.length; event++) {
      // A span's events are drawn on its bar.
      const isOnBar = content === 'spans' && parent[event]! >= 0;
      if (!isOnBar && trace.kind(event) === 'note' && !omitted?.has(event))
        notes[trace.lane(event)]?.push(event);
    }
    return notes.map((events) => Uint32Array.from(events));
  });
}
