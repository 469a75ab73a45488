/** Repeats. A message that stands for folded ones says how often it was sent. */
import { bisector, greatest, group } from 'd3-array';
import { memoize } from '../../ui/page/memoize.ts';
import type { TimeView } from '../axis/view.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { computeLabels, getLabelsOfMessage } from './message-labels.ts';
import { getExchanges, isBroadcast, type Message } from './fold/exchanges.ts';
import { overlaps } from './fold/overview.ts';
import { formatTimes } from '../../../sim-core/base/text/format.ts';

export interface Repeats {
  /** The number of sends in view, including those that are drawn. */
  readonly times: number;
  /** The receiver, if the rest of the message's broadcast has another count. */
  readonly to: string | null;
  /** Replaces the count if other sends are drawn, went elsewhere, or arrived while this is lost. */
  readonly note?: string;
}

/** Maximum number of a series' messages to read. It bounds the cost of a frame. */
const MAX_READ = 200;

/** Counts each series that is partly folded, by the send event of its first drawn message. */
export function countRepeats(
  traceIndex: TraceIndex,
  drawn: readonly Message[],
  view: TimeView,
  isFolded: (message: Message) => boolean,
): Map<number, Repeats> {
  const { trace } = traceIndex;
  const byTime = bisector(({ span }: Message): number => trace.at(span.sent));
  const findInView = (message: Message): { first: number; times: number } => {
    const series = listCounted(traceIndex, message);
    let first = byTime.left(series, view.from);
    while (first > 0 && overlaps(trace, series[first - 1]!, view)) first--;
    return { first, times: byTime.right(series, view.until) - first };
  };
  const listInView = (message: Message): Message[] => {
    const { first, times } = findInView(message);
    return listCounted(traceIndex, message).slice(first, first + Math.min(times, MAX_READ));
  };
  const counts = new Map<number, Repeats>();
  const seen = new Set<readonly Message[]>();
  for (const message of drawn) {
    const { span, request, broadcast } = message;
    if (request || message.series.length === 1) continue;
    const series = listCounted(traceIndex, message);
    if (seen.has(series)) continue;
    seen.add(series);
    const { first, times } = findInView(message);
    const sends = listInView(message);
    if (times < 2 || !sends.some(isFolded)) continue;
    const isOwn = isBroadcast(message) && broadcast.some((one) => findInView(one).times !== times);
    // The label of a broadcast's stubs already names all of their receivers.
    if (isOwn && span.until < 0) continue;
    // A count for each receiver would crowd a broadcast.
    const shown = isOwn
      ? broadcast.filter((one) => drawn.includes(one) && listInView(one).some(isFolded))
      : [message];
    const losses = shown.filter((one) => one.span.fate === 'lost');
    const rivals = losses.length > 0 ? losses : shown;
    if (greatest(rivals, (one) => findInView(one).times) !== message) continue;
    const to = isOwn ? trace.nodes[trace.peerLane(span.sent)]?.name : null;
    const isRedirected = sends.some(
      (one) => trace.peerLane(one.span.sent) !== trace.peerLane(span.sent),
    );
    const place = isRedirected && {
      note: `try ${series.indexOf(message, first) + 1} of ${first + times}`,
    };
    const lost = sends.filter((one) => one.span.fate === 'lost').length;
    const share = span.fate === 'lost' &&
      lost < times &&
      times <= MAX_READ && { note: `${lost} of ${times} lost` };
    // Ten entries that share a short label are not one entry that was sent ten times.
    const texts = new Set(sends.map((one) => getLabelsOfMessage(trace, one.span.sent).texts[0]));
    if (texts.size > 1 && !share && series !== message.series) continue;
    // The count includes the drawn repeats. A broadcast's count is per receiver, and is no total.
    const isDrawnAgain = drawn.some((one) => one !== message && sends.includes(one));
    const total = isDrawnAgain && !isBroadcast(message) && { note: `${times} in all` };
    counts.set(span.sent, { times, to: to ?? null, ...total, ...share, ...place });
  }
  return counts;
}

const cache = new WeakMap<TraceIndex, Map<number, Map<string | undefined, Message[]>>>();

/**
 * Returns the tries of a message's request, or else all on its link that have its label. A reader
 * cannot tell two heartbeats apart by a field that the label omits.
 */
function listCounted(traceIndex: TraceIndex, message: Message): readonly Message[] {
  const { trace } = traceIndex;
  const { place, peer, type, detail, places, types } = trace.data;
  const { series, span } = message;
  const id = trace.requestNumber(span.sent);
  const isTry = (one: Message): boolean => trace.requestNumber(one.span.sent) === id;
  if (id > 0 && series.length > 1 && isTry(series[0]!) && isTry(series.at(-1)!)) return series;
  // A message joins two lanes, and a call two threads.
  const getLink = (sent: number): number =>
    trace.kind(sent) === 'call'
      ? -1 - place[sent]! * places.length - peer[sent]!
      : trace.lane(sent) * places.length + trace.peerLane(sent);
  const labels = new Map<number, string | undefined>();
  const getLabel = ({ span: { sent } }: Message): string | undefined =>
    memoize(labels, detail[sent]! * types.length + type[sent]!, () =>
      computeLabels(trace, sent).texts.at(-1),
    );
  const link = getLink(span.sent);
  const byLabel = memoize(
    memoize(cache, traceIndex, () => new Map()),
    link,
    () => {
      const { messages } = getExchanges(traceIndex);
      const sends = messages.filter(
        (one) => one.span.copy === 0 && getLink(one.span.sent) === link,
      );
      return group(sends, getLabel);
    },
  );
  return byLabel.get(getLabel(message)) ?? series;
}

/** Returns a message's labels with their count, from longest to shortest. */
export function addCount(texts: readonly string[], { times, to, note }: Repeats): string[] {
  const receiver = to === null ? '' : ` to ${to}`;
  const text = texts.at(-1) ?? '';
  if (note) return [`${text}${receiver}, ${note}`];
  // "Reassign jobs > 9 to B" would make the receiver a part of the content.
  const brief = `${text}${receiver && /\d$/.test(text) ? ',' : ''}${receiver} ×${times}`;
  return text.endsWith('?') ? [brief] : [`${text}, sent${receiver} ${formatTimes(times)}`, brief];
}
