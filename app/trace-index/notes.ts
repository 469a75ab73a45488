/** Notes of a recording: the notes on each lane, and the entries of a log. */
import { getContent } from '../../sim-core/trace/annotations.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { memoize } from '../page/memoize.ts';

const noteCache = new WeakMap<Trace, readonly Uint32Array[]>();
const entryCache = new WeakMap<Trace, Uint32Array>();

/** Returns each lane's notes in order. A simulated run has none that the diagram draws. */
export function getNotes(trace: Trace): readonly Uint32Array[] {
  return memoize(noteCache, trace, () => {
    if (!trace.data.annotations) return [];
    const notes = trace.nodes.map((): number[] => []);
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) === 'note') notes[trace.lane(event)]?.push(event);
    }
    return notes.map((events) => Uint32Array.from(events));
  });
}

/**
 * Maps each event of a log to its entry's note, or to itself if it belongs to no entry. Returns
 * null if the trace is not a log.
 */
export function getEntries(trace: Trace): Uint32Array | null {
  if (getContent(trace.data) !== 'log') return null;
  return memoize(entryCache, trace, () => {
    const entries = new Uint32Array(trace.length);
    const nextNotes = new Int32Array(trace.nodes.length).fill(-1);
    for (let event = trace.length - 1; event >= 0; event--) {
      const [kind, lane] = [trace.kind(event), trace.lane(event)];
      if (kind === 'note') nextNotes[lane] = event;
      const note = kind === 'send' ? trace.cause(event) : (nextNotes[lane] ?? -1);
      const isEdge = (kind === 'send' || kind === 'deliver') && note >= 0;
      const belongs = isEdge && trace.kind(note) === 'note' && trace.at(note) === trace.at(event);
      entries[event] = belongs ? note : event;
    }
    return entries;
  });
}
