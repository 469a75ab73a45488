/**
 * Event details as rows, for the event's message, operation or timer. A row can link to another
 * event.
 */
import { formatTime } from '../../../../sim-core/base/time.ts';
import { formatData as formatPacked } from '../../../../sim-core/conventions/packed.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { MessageSpan, Operation, TimerSpan } from '../../../../sim-core/trace/spans.ts';
import { displayValues } from '../../../../sim-core/trace/display-message.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { describeReason } from '../../../model/text/reasons.ts';
import { countAttempts, describeAttempts } from '../../../model/trace-index/attempts.ts';
import { requestEvents } from '../../../model/trace-index/requests.ts';
import { findSpanByEvent } from '../../../model/trace-index/trace-index.ts';
import {
  formatResult,
  displayOperation,
  formatData,
  getFields,
  formatFields,
  formatTimerName,
} from '../../../model/text/format-data.ts';
import { findThread } from './requests.ts';
import { formatRawFields, formatRecordedResult } from '../../../model/text/recorded-sentences.ts';
import {
  formatTraceDuration,
  formatTraceTime,
  getKnownDuration,
} from '../../../model/text/trace-time.ts';
import { getTimerLength } from '../../../model/shapes/timers.ts';
import { getActor } from '../../../../sim-core/trace/words/facts.ts';

export interface DetailRow {
  readonly name: string;
  readonly words: string;
  /** The linked event, or -1. */
  readonly event: number;
}

/** A group of rows, with its payload. */
export interface DetailGroup {
  readonly title:
    | 'Message'
    | 'Operation'
    | 'Timer'
    | 'Details'
    | 'Span'
    | 'Entry'
    | 'Log of this step'
    | 'From the file';
  readonly rows: readonly DetailRow[];
  readonly data: Json;
}

/** Returns the event's own details first, then those of its operation. */
export function getEventDetails(run: OpenRecording, event: number): readonly DetailGroup[] {
  const operation = getOperationDetails(run, event);
  const primary = getMessageDetails(run, event) ?? getTimerDetails(run, event);
  const { kind } = run.trace.event(event);
  const details =
    primary || kind === 'begin' || kind === 'end' ? null : getDataDetails(run, event, operation);
  return [primary, details, operation].filter((about) => about !== null);
}

export function row(name: string, words: string, event = -1): DetailRow {
  return { name, words, event };
}

function formatAt(trace: Trace, event: number): string {
  return formatTraceTime(trace, trace.at(event));
}

/** Returns a row for the time between two events, or no row with logical time. */
function getDurationRows(trace: Trace, name: string, from: number, until: number): DetailRow[] {
  const duration = formatTraceDuration(trace, trace.at(until) - trace.at(from));
  return duration === null ? [] : [row(name, duration)];
}

function getMessageDetails({ trace, spans }: OpenRecording, event: number): DetailGroup | null {
  const span = findSpanByEvent(trace, spans, event);
  if (!span) return null;
  const { sent, copy } = span;
  const { node, peer, peerPart, type, n, request, data, said } = trace.event(sent);
  const others = spans.messages.filter((other) => other.sent === sent && other !== span);
  return {
    title: 'Message',
    rows: [
      row('type', type),
      row('from', node),
      row('to', peerPart === '' || said?.isLiteral ? peer : `${peer} (part: ${peerPart})`),
      ...(n + copy === 0 ? [] : [row('number', formatNumber(type, n, copy))]),
      ...(request === '' || said?.isLiteral ? [] : [row('request', describeRequest(trace, sent))]),
      row('sent', formatAt(trace, sent), sent),
      ...span.delays.map((delay) =>
        row('delayed', `${formatAt(trace, delay)}: ${describeReason(trace.why(delay))}`, delay),
      ),
      ...getOutcomeRows(trace, span),
      ...others.map((other) =>
        row(other.copy === 0 ? 'original' : 'duplicate', describeOutcome(trace, other), other.from),
      ),
    ],
    data: said?.isLiteral ? said.data : displayValues(data, trace.data.guide?.words),
  };
}

/** Formats the message number as edits use it (`update 3`), and the copy number. */
function formatNumber(type: string, n: number, copy: number): string {
  return `${type} no. ${n + 1} on this link${copy === 0 ? '' : `, copy ${copy}`}`;
}

function getOutcomeRows(
  trace: Trace,
  { from, until, fate: outcome }: MessageSpan,
): readonly DetailRow[] {
  if (until < 0) return [row('outcome', 'in flight when the run ends')];
  const name = outcome === 'delivered' ? 'arrived' : 'lost';
  const why = outcome === 'lost' ? [row('why', describeReason(trace.why(until)))] : [];
  // A file does not say when a message was lost.
  if (outcome === 'lost' && trace.data.annotations)
    return [row(name, 'never received', until), ...why];
  return [
    row(name, formatAt(trace, until), until),
    ...why,
    ...getDurationRows(trace, 'took', from, until),
  ];
}

function describeOutcome(trace: Trace, { until, fate: outcome, why }: MessageSpan): string {
  if (until < 0) return 'in flight when the run ends';
  const lost = outcome === 'lost' ? `: ${describeReason(why)}` : '';
  return `${outcome} at ${formatAt(trace, until)}${lost}`;
}

function getTimerDetails({ trace, spans }: OpenRecording, event: number): DetailGroup | null {
  const span = spans.timers.find(({ set, ended }) => set === event || ended === event);
  const kind = trace.kind(event);
  if (!span || !['timerSet', 'timerFired', 'timerCancelled'].includes(kind)) return null;
  const { set, name } = span;
  const length = getTimerLength(trace, set);
  const due = length !== null ? [row('duration', formatTime(length))] : [];
  return {
    title: 'Timer',
    rows: [
      row('name', formatTimerName(name, trace.data.guide?.words)),
      row('set', formatAt(trace, set), set),
      ...due,
      ...getTimerEndRows(trace, span),
    ],
    data: null,
  };
}

function getTimerEndRows(trace: Trace, { set, ended }: TimerSpan): readonly DetailRow[] {
  if (ended < 0) return [row('end', 'pending when the run ends')];
  const kind = trace.kind(ended);
  const names = { timerFired: 'fired', timerCancelled: 'cancelled' } as const;
  const name = kind === 'timerFired' || kind === 'timerCancelled' ? names[kind] : 'gone';
  const end = row(name, formatAt(trace, ended), ended);
  return kind === 'timerFired' ? [end] : [end, ...getDurationRows(trace, 'after', set, ended)];
}

function getOperationDetails({ trace, spans }: OpenRecording, event: number): DetailGroup | null {
  const { request } = trace.event(event);
  const thread = findThread(trace, request);
  const operation = spans.operations.find(
    ({ begun, ended }) => begun === event || ended === event || begun === thread?.begun,
  );
  if (!operation) return null;
  const { name, key, args, begun, ended } = operation;
  const isRecorded = trace.data.annotations !== undefined;
  const duration = getKnownDuration(trace, operation);
  const isLiteral = trace.data.guide?.words?.isLiteral;
  const argsText = isLiteral
    ? formatPacked(args).slice(1, -1)
    : (isRecorded ? formatRawFields : formatFields)(args);
  return {
    title: 'Operation',
    rows: [
      row('name', name),
      row('caller', getActor(trace.event(begun))),
      ...(isRecorded && key !== '' ? [row('key', key)] : []),
      ...(argsText === '' ? [] : [row('arguments', argsText)]),
      row('invoked', formatAt(trace, begun), begun),
      row(outcomeName(operation), formatAt(trace, ended), ended),
      ...(duration === null ? [] : [row('took', formatTime(duration))]),
      ...getResultRows(
        isRecorded
          ? { ...operation, value: formatRecordedResult(trace.event(ended)) }
          : displayOperation(operation, trace.data.guide?.words),
        isLiteral ? formatPacked : formatResult,
      ),
      ...(isLiteral ? [] : getThreadRows(trace, trace.event(begun).request)),
    ],
    data: null,
  };
}

function outcomeName({ outcome }: Operation): string {
  return { ok: 'succeeded', fail: 'failed', info: 'unknown' }[outcome];
}

function getResultRows(
  { outcome, value, error }: Operation,
  format: (value: Json) => string,
): readonly DetailRow[] {
  const returned = value === null ? [] : [row('returned', format(value))];
  return error === '' ? returned : [...returned, row(outcome === 'fail' ? 'error' : 'why', error)];
}

/** Returns rows for a request's messages and duplicates, and for each execution or cached reply. */
function getThreadRows(trace: Trace, request: string): readonly DetailRow[] {
  const thread = findThread(trace, request);
  if (!thread) return [];
  const { sends, copies, executed, recalled } = thread;
  const at = (name: string, events: readonly number[]) =>
    events.map((event) =>
      row(name, `${trace.event(event).node}, ${formatAt(trace, event)}`, event),
    );
  return [
    row('request', describeRequest(trace, thread.begun < 0 ? (sends[0] ?? -1) : thread.begun)),
    row(
      'messages',
      `${sends.length} in total` +
        (copies.length === 0 ? '' : `, ${copies.length} duplicated by the network`),
    ),
    ...at('executed', executed),
    ...at('cached reply', recalled),
  ];
}

/**
 * Summarizes a request as the diagram does: "C#1 was sent twice, and 1 reply arrived".
 */
function describeRequest(trace: Trace, event: number): string {
  const attempts = countAttempts(trace, requestEvents(trace, event));
  return attempts ? describeAttempts(attempts) : trace.event(event).request;
}

const WAIT_LABELS: Readonly<Record<string, string>> = { by: 'waiting', of: 'waiting for' };

/** Returns the fields of a fact, a fault or a note. */
function getDataDetails(
  { trace }: OpenRecording,
  event: number,
  operation: DetailGroup | null,
): DetailGroup | null {
  const { kind, type, data, request, said } = trace.event(event);
  // The sentence of a user's protocol has all the details of these events.
  if (said?.isLiteral && ['fact', 'crash', 'step', 'note'].includes(kind)) return null;
  const displayed = displayValues(data, trace.data.guide?.words);
  const fields = Object.entries(getFields(displayed)).filter(([, value]) => value !== null);
  const rows = [
    // The operation's rows already show the request.
    ...(request === '' || operation ? [] : [row('request', request)]),
    ...fields.map(([name, value]) =>
      row((type === 'awaits' && WAIT_LABELS[name]) || name, formatData(value)),
    ),
  ];
  return rows.length === 0 ? null : { title: 'Details', rows, data: null };
}
