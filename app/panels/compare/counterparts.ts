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

/** Returns a run's selection, with the messages that the other run draws. */
export function addCounterparts({ trace, spans, selection }: DrawnRun, other: DrawnRun): Selection {
  const { near, faint } = other.selection;
  const drawn = new Set([...near, ...faint].map((sent) => identify(other.trace, sent)));
  const counterparts = getExchanges(getTraceIndex(trace, spans)).messages.filter(({ span }) => {
    return drawn.has(identify(trace, span.sent));
  });
  const missing = [...toSends(addRequests(counterparts))].filter((one) => !selection.near.has(one));
  return { ...selection, faint: new Set([...selection.faint, ...missing]) };
}

/** Once the runs have drifted apart, nobody looks for the message at another time. */
function identify(trace: Trace, sent: number): string {
  const names = [trace.lane(sent), trace.peerLane(sent)].map((lane) => trace.nodes[lane]?.name);
  return [trace.at(sent), trace.type(sent), ...names].join();
}
