/** The line that says what is folded: "38 messages folded (2 lost): heartbeat, fetch". */
import { countLarge } from '../../../../sim-core/base/format.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getLabelsOfMessage } from '../message-labels.ts';
import { getList, type Message } from './exchanges.ts';

const MAX_NAMES = 3;

/**
 * Names the most frequent kinds. A reply counts with its request.
 * @param sample the folded messages, or some of them if there are very many
 */
export function describeFolded(trace: Trace, sample: readonly Message[], total: number): string {
  if (total <= 0) return '';
  const byKind = new Map<number, Message[]>();
  for (const message of sample) {
    const first = message.request ?? message;
    getList(byKind, first.kind).push(first);
  }
  const kinds = [...byKind.values()].sort((a, b) => b.length - a.length);
  const names = new Set(kinds.slice(0, MAX_NAMES).map((kind) => nameKind(trace, kind)));
  const isWhole = sample.length === total;
  if (kinds.length > MAX_NAMES || !isWhole) names.add('…');
  const lost = isWhole ? sample.filter(({ span }) => span.fate === 'lost').length : 0;
  const losses = lost > 0 ? ` (${lost} lost)` : '';
  return `${countLarge(total, 'message')} folded${losses}: ${[...names].join(', ')}`;
}

/** Returns the shortest label that all of the messages have, or else their type. */
function nameKind(trace: Trace, messages: readonly Message[]): string {
  const listLabels = ({ series }: Message): readonly string[] =>
    getLabelsOfMessage(trace, series[0]!.span.sent).texts;
  const { said, type } = trace.event(messages[0]!.span.sent);
  const name = said?.type || type;
  const shared = listLabels(messages[0]!).filter((label) => {
    return messages.every((message) => listLabels(message).includes(label));
  });
  return shared.includes(name) ? name : (shared.at(-1) ?? name);
}
