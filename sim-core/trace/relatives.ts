/** Relations between a recording's events: the tree of its spans, and the edges of its log. */
import { getContent } from './annotations.ts';
import type { Trace } from './trace.ts';

/** Returns the `begin` of the span that an event belongs to, or -1. */
export function findOwningSpan(trace: Trace, event: number): number {
  const kind = trace.kind(event);
  if (kind === 'begin') return event;
  return kind === 'end' ? trace.cause(event) : (trace.data.annotations?.parent[event] ?? -1);
}

/** Returns a span's parent, if it has one, and then the spans that it links to. */
export function listSpanSources({ data: { annotations } }: Trace, span: number): number[] {
  const sources = [annotations?.parent[span] ?? -1, ...(annotations?.links.get(span) ?? [])];
  return [...new Set(sources)].filter((source) => source >= 0);
}

const targetCache = new WeakMap<Trace, ReadonlyMap<number, readonly number[]>>();

/** Maps each span to its children and to the spans that link to it. O(events), once per trace. */
export function mapSpanTargets(trace: Trace): ReadonlyMap<number, readonly number[]> {
  const cached = targetCache.get(trace);
  if (cached) return cached;
  const targets = new Map<number, number[]>();
  targetCache.set(trace, targets);
  for (let span = 0; span < trace.length; span++) {
    if (trace.kind(span) !== 'begin') continue;
    for (const source of listSpanSources(trace, span)) {
      if (!targets.get(source)?.push(span)) targets.set(source, [span]);
    }
  }
  return targets;
}

/** True for a `send` or a `deliver` of a log. It is part of an entry, not an event of its own. */
export function isLogEdge(trace: Trace, event: number): boolean {
  if (getContent(trace.data) !== 'log') return false;
  const kind = trace.kind(event);
  return kind === 'send' || kind === 'deliver';
}

/** Returns the log entry that an edge belongs to. Returns any other event unchanged. */
export function findEntry(trace: Trace, event: number): number {
  if (!isLogEdge(trace, event)) return event;
  const by = trace.kind(event) === 'send' ? -1 : 1;
  for (let other = event; other >= 0 && other < trace.length; other += by) {
    if (trace.kind(other) === 'note' && trace.lane(other) === trace.lane(event)) return other;
  }
  return event;
}

/** Returns the entries that a log entry heard from. */
export function listSenders(trace: Trace, entry: number): number[] {
  return listReceipts(trace, entry).map((receipt) => findEntry(trace, trace.cause(receipt)));
}

/** Returns the entries that heard from a log entry. O(events). */
export function listReceivers(trace: Trace, entry: number): number[] {
  const receivers: number[] = [];
  for (let event = entry + 1; event < trace.length; event++) {
    const sent = trace.kind(event) === 'deliver' ? trace.cause(event) : -1;
    if (sent >= 0 && findEntry(trace, sent) === entry) receivers.push(findEntry(trace, event));
  }
  return receivers;
}

/** True if the recording only guesses that one event caused another. */
export function isGuessedCause(trace: Trace, cause: number, effect: number): boolean {
  const receipts = getContent(trace.data) === 'log' ? listReceipts(trace, effect) : [effect];
  return receipts.some(
    (one) => trace.data.annotations?.guessed[one] && findEntry(trace, trace.cause(one)) === cause,
  );
}

function listReceipts(trace: Trace, entry: number): number[] {
  const receipts: number[] = [];
  for (let event = entry - 1; event >= 0 && trace.at(event) === trace.at(entry); event--) {
    if (trace.lane(event) !== trace.lane(entry)) continue;
    if (trace.kind(event) !== 'deliver') break;
    if (trace.cause(event) >= 0) receipts.push(event);
  }
  return receipts.reverse();
}
