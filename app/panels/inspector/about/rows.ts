/**
 * Event details as rows, for the event's message, operation or timer. A row can link to another
 * event.
 */
import { formatTime, type Micros } from '../../../../sim-core/base/time.ts';
import { formatData as formatPacked } from '../../../../sim-core/base/packed.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { MessageSpan, Operation, TimerSpan } from '../../../../sim-core/trace/spans.ts';
import { displayValues } from '../../../../sim-core/trace/display-message.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../run/open-run.ts';
import { countAttempts, describeAttempts } from '../../../trace-index/attempts.ts';
import { requestEvents } from '../../../trace-index/requests.ts';
import { findSpanByEvent } from '../../../trace-index/trace-index.ts';
import { describeReason, getSubject } from '../../../text/sentences.ts';
import {
  formatResult,
  displayOperation,
  formatData,
  getFields,
  formatFields,
  formatTimerName,
} from '../../../text/format-data.ts';
import { findThread } from './requests.ts';

export interface DetailRow {
  readonly name: string;
  readonly words: string;
  /** The linked event, or -1. */
  readonly event: number;
}

/** A group of rows, with its payload. */
export interface DetailGroup {
  readonly title: 'Message' | 'Operation' | 'Timer' | 'Details';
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

function row(name: string, words: string, event = -1): DetailRow {
  return { name, words, event };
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
      row('sent', formatTime(trace.at(sent)), sent),
      ...span.delays.map((delay) =>
        row(
          'delayed',
          `${formatTime(trace.at(delay))}: ${describeReason(trace.why(delay))}`,
          delay,
        ),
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
  const took = formatTime((trace.at(until) - trace.at(from)) as Micros);
  const name = outcome === 'delivered' ? 'arrived' : 'lost';
  const why = outcome === 'lost' ? [row('why', describeReason(trace.why(until)))] : [];
  return [row(name, formatTime(trace.at(until)), until), ...why, row('took', took)];
}

function describeOutcome(trace: Trace, { until, fate: outcome, why }: MessageSpan): string {
  if (until < 0) return 'in flight when the run ends';
  const lost = outcome === 'lost' ? `: ${describeReason(why)}` : '';
  return `${outcome} at ${formatTime(trace.at(until))}${lost}`;
}

function getTimerDetails({ trace, spans }: OpenRecording, event: number): DetailGroup | null {
  const span = spans.timers.find(({ set, ended }) => set === event || ended === event);
  const kind = trace.kind(event);
  if (!span || !['timerSet', 'timerFired', 'timerCancelled'].includes(kind)) return null;
  const { set, name } = span;
  const { length } = getFields(trace.event(set).data);
  const due = typeof length === 'number' ? [row('duration', formatTime(length))] : [];
  return {
    title: 'Timer',
    rows: [
      row('name', formatTimerName(name, trace.data.guide?.words)),
      row('set', formatTime(trace.at(set)), set),
      ...due,
      ...getTimerEndRows(trace, span),
    ],
    data: null,
  };
}

function getTimerEndRows(trace: Trace, { set, ended }: TimerSpan): readonly DetailRow[] {
  if (ended < 0) return [row('end', 'pending when the run ends')];
  const after = formatTime((trace.at(ended) - trace.at(set)) as Micros);
  const kind = trace.kind(ended);
  const names = { timerFired: 'fired', timerCancelled: 'cancelled' } as const;
  const name = kind === 'timerFired' || kind === 'timerCancelled' ? names[kind] : 'gone';
  const end = row(name, formatTime(trace.at(ended)), ended);
  return kind === 'timerFired' ? [end] : [end, row('after', after)];
}

function getOperationDetails({ trace, spans }: OpenRecording, event: number): DetailGroup | null {
  const { request } = trace.event(event);
  const thread = findThread(trace, request);
  const operation = spans.operations.find(
    ({ begun, ended }) => begun === event || ended === event || begun === thread?.begun,
  );
  if (!operation) return null;
  const { name, args, begun, ended } = operation;
  const isLiteral = trace.data.guide?.words?.isLiteral;
  const argsText = isLiteral ? formatPacked(args).slice(1, -1) : formatFields(args);
  return {
    title: 'Operation',
    rows: [
      row('name', name),
      row('caller', getSubject(trace.event(begun))),
      ...(argsText === '' ? [] : [row('arguments', argsText)]),
      row('invoked', formatTime(trace.at(begun)), begun),
      row(outcomeName(operation), formatTime(trace.at(ended)), ended),
      row('took', duration(trace, operation)),
      ...getResultRows(
        displayOperation(operation, trace.data.guide?.words),
        isLiteral ? formatPacked : formatResult,
      ),
      ...(isLiteral ? [] : getThreadRows(trace, trace.event(begun).request)),
    ],
    data: null,
  };
}

function duration(trace: Trace, { begun, ended }: Operation): string {
  return formatTime((trace.at(ended) - trace.at(begun)) as Micros);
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
      row(name, `${trace.event(event).node}, ${formatTime(trace.at(event))}`, event),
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
 * Summarizes a request as the diagram does: "C#1 was sent twice, replied to once".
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
