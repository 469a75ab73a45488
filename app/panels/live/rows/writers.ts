/**
 * Writers in a tree of brokers. While one client watches and another only commits, the commits'
 * way to the watcher matters, and their way back to the writer is folded.
 */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { isEditedByUser } from '../../../model/figure/fold/rule.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { listWatches } from './lane-contents.ts';

export interface Writer {
  readonly lane: number;
  /** Its broker, if that serves nobody else. */
  readonly broker: number | null;
}

/** Anything but a successful commit unfolds the replies for the rest of the episode. */
export function findWriter(traceIndex: TraceIndex, window: RunWindow): Writer | null {
  const { trace, spans } = traceIndex;
  const { wiring, callers, view } = window;
  const { from } = view.episode;
  const calls = spans.operations.filter(({ ended }) => ended < 0 || trace.at(ended) >= from);
  const [first] = calls;
  if (!first || wiring.length === 0) return null;
  const { lane, begun } = first;
  const watches = listWatches(trace).filter(({ until }) => until >= from);
  const isWatched = watches.some((one) => one.from < trace.at(begun) + window.pace / 100);
  if (!isWatched || watches.some((one) => one.lane === lane)) return null;
  const onlyWrites = calls.every(
    (call) => call.lane === lane && 'value' in getFields(call.args) && call.error === '',
  );
  if (!onlyWrites || hasFault(traceIndex)) return null;
  const listNeighbours = (one: number): number[] =>
    wiring.flatMap((pair) => (pair.includes(one) ? pair.filter((other) => other !== one) : []));
  const [broker = -1] = listNeighbours(lane);
  // A parent is declared before its children.
  const isLeaf = listNeighbours(broker).every(
    (one) => one === lane || (one < broker && !callers.includes(one)),
  );
  return { lane, broker: isLeaf ? broker : null };
}

export function returnsTo({ trace }: TraceIndex, { span }: Message, writer: Writer): boolean {
  const from = trace.lane(span.sent);
  const to = trace.peerLane(span.sent);
  return to === writer.lane || (to === writer.broker && from !== writer.lane);
}

function hasFault({ trace, spans, outages }: TraceIndex): boolean {
  return (
    outages.length + spans.partitions.length > 0 ||
    spans.messages.some((span) => span.fate === 'lost' || isEditedByUser(trace, span))
  );
}
