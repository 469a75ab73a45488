/** The line above the live timeline's rows: remarks on the figure, and then what it folds. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { getOwn } from '../../../../sim-core/base/text/fields.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import { NEWS } from '../../../model/figure/fold/news.ts';
import { nameKind } from '../../../model/figure/folded-line.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import type { Focus } from '../../../timeline/plot/focus.ts';

/**
 * Names each folded message. A reply counts with its request, unless that is drawn.
 * @param reasons the names of the messages that a rule has folded
 */
export function nameFolded(
  { trace }: TraceIndex,
  { folds }: RunWindow,
  { folding, chosen, isFolded }: Focus,
  reasons: ReadonlyMap<Message, string>,
): Map<Message, string> {
  const names = new Map<Message, string>();
  const kinds = new Map<readonly Message[], string>();
  const nameSeries = (message: Message): string => {
    const { series } = message;
    const kind = kinds.get(series) ?? nameWithoutValues(trace, series[0] ?? message);
    kinds.set(series, kind);
    return kind;
  };
  const drawn = new Set(chosen.filter(({ request }) => !request).map(nameSeries));
  const name = (message: Message): string => {
    const { span, request, series } = message;
    const known = reasons.get(message) ?? getOwn(folds?.messages ?? {}, trace.type(span.sent));
    if (known) return known;
    const asked = request && names.get(request);
    if (asked) return asked;
    if (request && folding.isListed(message)) return 'some replies';
    if (series[0] !== message && trace.requestNumber(span.sent) > 0) return 'retries';
    const kind = nameSeries(message);
    return drawn.has(kind) ? `some “${kind}”` : `“${kind}”`;
  };
  for (const message of folding.messages) if (isFolded(message)) names.set(message, name(message));
  return names;
}

/** Matches a list, a number, and a name such as Q. */
const VALUES = / ?(?:\[.*\]|(?:for )?\S*\d\S*|(?<!\S)\p{L}(?:’s|\b(?![’-])))/gu;

function nameWithoutValues(trace: Trace, message: Message): string {
  const { said, type } = trace.event(message.span.sent);
  return nameKind(trace, [message]).replace(VALUES, '').trim() || said?.type || type;
}

/** Lists the names, first those of the messages that change something. A long line keeps them. */
export function rankFolded(
  { folding }: Focus,
  names: ReadonlyMap<Message, string>,
  usual: readonly string[],
): string[] {
  const causes = [...names].filter(([{ span }]) => {
    return span.fate === 'delivered' && folding.hasNews(span.until, NEWS.any);
  });
  return [...new Set([...causes.map(([, name]) => name), ...usual, ...names.values()])];
}

/** Says why the rows of a live system are empty. */
export function explainEmptiness(
  { trace, spans }: TraceIndex,
  { view: { episode } }: RunWindow,
  { from, hasChanges }: { readonly from: number; readonly hasChanges: boolean },
  hasEvents: boolean,
): string | null {
  if (episode.actions.length === 0)
    return episode.from === 0 && !hasEvents ? 'Your actions will appear here.' : null;
  if (hasChanges) return spans.messages.length === 0 ? 'No message was sent in this time.' : null;
  const { length } = spans.intervals.filter((one) => {
    return one.kind === 'down' && one.until < 0 && trace.at(one.from) < from;
  });
  // A longer remark would not fit beside the list of what is folded.
  if (length === 0) return 'All changes on these rows were earlier.';
  return `The ${length === 1 ? 'crash' : 'crashes'} and other changes were earlier.`;
}

/** A restart that is out of view may be the reason for what the next call has to do. */
export function explainRestarts({ view }: RunWindow, from: number): string | null {
  const earlier = view.episode.restarts.filter(({ at }) => at < from);
  const names = new Set(earlier.flatMap(({ lane }) => view.trace.nodes[lane]?.name ?? []));
  return names.size > 0 ? `${formatList([...names])} restarted earlier.` : null;
}

/** Returns the forms of the line, from the longest to the shortest. */
export function listNotes(
  remarks: readonly string[],
  isWarped: boolean,
  folded: readonly string[],
): string[] {
  const lists = folded.map((_, omitted) => {
    const names = folded.slice(0, folded.length - omitted).join(', ');
    return `Folded: ${names}${omitted > 0 ? ' and more' : ''}.`;
  });
  // The ticks also show that the axis is uneven.
  const fullest = isWarped ? [[...remarks, 'Waits are shortened.', ...lists.slice(0, 1)]] : [];
  const starts = remarks.map((_, omitted) => remarks.slice(0, remarks.length - omitted));
  const shorter = [...starts, []].flatMap((start) =>
    lists.length > 0 ? lists.map((list) => [...start, list]) : [start],
  );
  return [...fullest, ...shorter].map((parts) => parts.join(' ')).filter(Boolean);
}
