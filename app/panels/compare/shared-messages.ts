/**
 * A message that one compared run draws is in the other too, if only faintly, because its absence
 * would read as a difference.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { FigureSource } from '../../model/figure/figure.ts';
import { addRequests, getExchanges } from '../../model/figure/fold/exchanges.ts';
import { toSends, type Selection } from '../../model/figure/fold/overview.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';

interface DrawnRun extends Pick<FigureSource, 'trace' | 'spans'> {
  readonly selection: Selection;
}

/** Returns the sends of a run's messages that match those of the other run, with their requests. */
export function findSharedMessages(
  { trace, spans }: Pick<FigureSource, 'trace' | 'spans'>,
  other: Trace,
  sends: Iterable<number>,
): Set<number> {
  const wanted = new Set(Array.from(sends, (sent) => identify(other, sent)));
  const { messages } = getExchanges(getTraceIndex(trace, spans));
  return toSends(
    addRequests(messages.filter(({ span }) => wanted.has(identify(trace, span.sent)))),
  );
}

/** Returns a run's selection, with the messages that the other run draws. */
export function addSharedMessages(own: DrawnRun, { trace, selection }: DrawnRun): Selection {
  const { near, faint } = own.selection;
  const shared = findSharedMessages(own, trace, [...selection.near, ...selection.faint]);
  const all = [...faint, ...shared];
  return { ...own.selection, faint: new Set(all.filter((sent) => !near.has(sent))) };
}

/** Once the runs have drifted apart, nobody looks for the message at another time. */
function identify(trace: Trace, sent: number): string {
  const names = [trace.lane(sent), trace.peerLane(sent)].map((lane) => trace.nodes[lane]?.name);
  return [trace.at(sent), trace.type(sent), ...names].join();
}
