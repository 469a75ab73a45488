/**
 * Spellings of ids. Some tracers omit leading zeros, and older ones keep only the low 64 bits of a
 * 128-bit trace id. Zipkin and Jaeger accept both, so one trace may have several spellings.
 */
import type { Span } from './span.ts';

export interface UnifiedSpans {
  /** Each id has its longest spelling. */
  readonly spans: readonly Span[];
  /** The lines of the spans whose 64-bit trace id was replaced by a 128-bit id. */
  readonly widened: readonly number[];
}

export function unifyIds(given: readonly Span[]): UnifiedSpans {
  const spans = padIds(given);
  const wider = findWiderIds(spans);
  if (wider.size === 0) return { spans, widened: [] };
  const widen = (trace: string): string => wider.get(trace) ?? trace;
  return {
    spans: spans.map((span) => respell(span, widen, (id) => id)),
    widened: spans.filter(({ trace }) => wider.has(trace)).map(({ line }) => line),
  };
}

/** Returns the low 64 bits of a trace id, without leading zeros. */
export function toLowHalf(id: string): string {
  return trimZeros(/^[\da-f]{17,32}$/.test(id) ? id.slice(-16) : id);
}

export function trimZeros(id: string): string {
  return id.startsWith('0') ? id.replace(/^0+/, '') : id;
}

type Respell = (id: string) => string;

function respell(span: Span, spellTrace: Respell, spellSpan: Respell): Span {
  return {
    ...span,
    trace: spellTrace(span.trace),
    id: spellSpan(span.id),
    parentId: spellSpan(span.parentId),
    links: span.links.map(({ trace, id }) => ({ trace: spellTrace(trace), id: spellSpan(id) })),
  };
}

function padIds(spans: readonly Span[]): readonly Span[] {
  const traces = new Spellings();
  const ids = new Spellings();
  for (const span of spans) {
    for (const { trace, id } of [span, ...span.links]) {
      traces.add(trace);
      ids.add(id);
    }
    ids.add(span.parentId);
  }
  if (!traces.isMixed() && !ids.isMixed()) return spans;
  return spans.map((span) => respell(span, traces.pad, ids.pad));
}

/** The longest spelling of each id that has leading zeros. */
class Spellings {
  private readonly padded = new Map<string, string>();
  private readonly widths = new Set<number>();

  readonly pad = (id: string): string => this.padded.get(trimZeros(id)) ?? id;

  add(id: string): void {
    if (id !== '') this.widths.add(id.length);
    if (id.startsWith('0') && id.length >= this.pad(id).length) this.padded.set(trimZeros(id), id);
  }

  isMixed(): boolean {
    return this.widths.size > 1 && this.padded.size > 0;
  }
}

/**
 * Maps a 64-bit trace id to the only 128-bit id that ends with it. An id that is padded to 128 bits
 * may name a trace of its own, so it is joined only if one trace has a parent of the other.
 */
function findWiderIds(spans: readonly Span[]): ReadonlyMap<string, string> {
  const traces = new Set(spans.map(({ trace }) => trace));
  for (const { links } of spans) for (const { trace } of links) traces.add(trace);
  const narrow = new Set([...traces].filter((id) => trimZeros(id).length <= 16));
  if (narrow.size === 0 || narrow.size === traces.size) return new Map();
  const byLowHalf = new Map<string, string | null>();
  for (const id of traces) {
    if (!narrow.has(id)) byLowHalf.set(toLowHalf(id), byLowHalf.has(toLowHalf(id)) ? null : id);
  }
  const ids = new Set(spans.map(({ trace, id }) => `${trace} ${id}`));
  const wider = new Map<string, string>();
  const padded = new Map<string, string>();
  for (const id of narrow) {
    const wide = byLowHalf.get(trimZeros(id));
    if (wide && id.length <= 16) wider.set(id, wide);
    else if (wide) padded.set(id, wide).set(wide, id);
  }
  for (const { trace, parentId } of spans) {
    const other = padded.get(trace);
    if (!other || ids.has(`${trace} ${parentId}`) || !ids.has(`${other} ${parentId}`)) continue;
    if (narrow.has(trace)) wider.set(trace, other);
    else wider.set(other, trace);
  }
  return wider;
}
