/**
 * Incremental spans of a live run's windows. A window usually extends the one before it, and then
 * only its new events are read. The reader starts again if the window has moved, or after a rewind.
 */
import { openDecoders, type Decoders } from '../../trace/decoders.ts';
import { SpanReader, type Spans } from '../../trace/spans.ts';
import type { Trace } from '../../trace/trace.ts';
import { extendsColumns, type Column } from './growing-tables.ts';

interface Reading {
  readonly reader: SpanReader;
  readonly length: number;
  /** The columns refer to tables, so equal numbers mean equal events only if these are the same. */
  readonly decoders: Decoders;
  /** Copies, because the worker transfers a window's own columns to the page. */
  readonly columns: readonly Column[];
}

const COLUMNS = ['at', 'kind', 'place', 'peer', 'type', 'n', 'cause', 'detail'] as const;
const NAMES = ['places', 'types'] as const;

export class GrowingSpans {
  private latest: Reading | null = null;

  read(trace: Trace): Spans {
    const { latest } = this;
    const decoders = openDecoders(trace.data);
    const columns = [...COLUMNS, ...NAMES].map((name) => trace.data[name].slice());
    const isExtension = latest?.decoders === decoders && extendsColumns(columns, latest.columns);
    const reader = isExtension ? latest.reader : new SpanReader(trace);
    this.latest = { reader, length: trace.length, decoders, columns };
    return copyOpenSpans(reader.readOn(trace, isExtension ? latest.length : 0));
  }
}

/** The reader will end the open spans in place, and an earlier view must not change. */
function copyOpenSpans({ messages, operations, partitions, timers, intervals }: Spans): Spans {
  return {
    messages: messages.map((span) => (span.until < 0 ? { ...span } : span)),
    operations: operations.map((span) => (span.ended < 0 ? { ...span } : span)),
    partitions: partitions.map((span) => (span.healed < 0 ? { ...span } : span)),
    timers: timers.map((span) => (span.ended < 0 ? { ...span } : span)),
    intervals: intervals.map((span) => (span.until < 0 ? { ...span } : span)),
  };
}
