/** The line that says what is folded: "38 messages folded (2 lost): heartbeat, fetch". */
import { countLarge } from '../../../sim-core/base/text/format.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { computeLabels, getLabelsOfMessage } from './message-labels.ts';
import { getList, type Message } from './fold/exchanges.ts';

const MAX_NAMES = 3;
/** Maximum number of different messages whose labels are compared. */
const MAX_COMPARED = 60;
/** A message that is sent this often is named apart from the others of its type. */
const OFTEN = 3;

/**
 * Names the most frequent kinds. A reply counts with its request, unless that is drawn.
 * @param sample the folded messages, or some of them if there are very many
 * @param drawn the send events of the other messages
 */
export function describeFolded(
  trace: Trace,
  sample: readonly Message[],
  total: number,
  drawn: ReadonlySet<number>,
): string {
  if (total <= 0) return '';
  const isWhole = sample.length === total;
  const byKind = new Map<unknown, Message[]>();
  for (const message of sample) {
    const { request } = message;
    const first = request && !drawn.has(request.span.sent) ? request : message;
    // Heartbeats have the type of other messages, but a label of their own.
    const { series, kind } = first;
    const label = series.length < OFTEN ? kind : listLabels(trace, series[0]!.span.sent).at(-1);
    getList(byKind, first.request ? -1 : label).push(first);
  }
  const kinds = [...byKind.values()].sort((a, b) => b.length - a.length);
  const names = new Set(kinds.slice(0, MAX_NAMES).map((kind) => nameKind(trace, kind)));
  if (kinds.length > MAX_NAMES || !isWhole) names.add('…');
  const lost = isWhole ? sample.filter(({ span }) => span.fate === 'lost').length : 0;
  const losses = lost > 0 ? ` (${lost} lost)` : '';
  return `${countLarge(total, 'message')} folded${losses}: ${[...names].join(', ')}`;
}

/** Returns the shortest label that the messages share, apart from numbers, or else their type. */
export function nameKind(trace: Trace, messages: readonly Message[]): string {
  const { span, request } = messages[0]!;
  if (request) return messages.length > 1 ? 'replies' : 'a reply';
  const { said, type } = trace.event(span.sent);
  const name = said?.type || type;
  const sends = [...new Set(messages.map(({ series }) => series[0]!.span.sent))];
  if (sends.length > MAX_COMPARED) return name;
  const labels = sends.map((sent) => listLabels(trace, sent));
  const findShared = (lists: readonly (readonly string[])[]): string | undefined => {
    const shared = lists[0]!.filter((text) => lists.every((list) => list.includes(text)));
    return shared.includes(name) ? name : shared.findLast((text) => /^\p{L}[^,]*$/u.test(text));
  };
  const omitNumbers = (text: string): string => text.replace(/ \S*\d\S*/g, '');
  return findShared(labels) ?? findShared(labels.map((list) => list.map(omitNumbers))) ?? name;
}

/** The labels of a counterexample's arrows also name receivers, which are no part of a kind. */
function listLabels(trace: Trace, sent: number): readonly string[] {
  return (trace.data.isStepwise ? computeLabels : getLabelsOfMessage)(trace, sent).texts;
}
