/**
 * Event details as rows, for the event's message, operation or timer. A row can link to another
 * event.
 */
import { count as counted } from '../../../../sim-core/base/numbers-in-words.ts';
import { timeWords, type Micros } from '../../../../sim-core/base/time.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Journey, Operation, TimerSpan } from '../../../../sim-core/trace/spans.ts';
import { displayValues } from '../../../../sim-core/trace/plain-words.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../run/open-run.ts';
import { attemptsIn, attemptWords } from '../../../survey/attempts.ts';
import { requestEvents } from '../../../survey/requests.ts';
import { journeyAt } from '../../../survey/survey.ts';
import { reasonWords, whoIn } from '../../../words/sentences.ts';
import {
  answerInWords,
  displayOperation,
  dataWords,
  fieldsOf,
  fieldWords,
  timerName,
} from '../../../words/words.ts';
import { threadOf } from './requests.ts';

export interface AboutRow {
  readonly name: string;
  readonly words: string;
  /** The linked event, or -1. */
  readonly event: number;
}

/** A group of rows, with its payload. */
export interface About {
  readonly title: 'Message' | 'Operation' | 'Timer' | 'Details';
  readonly rows: readonly AboutRow[];
  readonly data: Json;
}

/** Returns the event's own details first, then those of its operation. */
export function aboutEvent(run: OpenRecording, event: number): readonly About[] {
  const operation = aboutOperation(run, event);
  const own = aboutMessage(run, event) ?? aboutTimer(run, event);
  const { kind } = run.trace.event(event);
  const said = own || kind === 'begin' || kind === 'end' ? null : aboutData(run, event, operation);
  return [own, said, operation].filter((about) => about !== null);
}

function row(name: string, words: string, event = -1): AboutRow {
  return { name, words, event };
}

function aboutMessage({ trace, spans }: OpenRecording, event: number): About | null {
  const journey = journeyAt(trace, spans, event);
  if (!journey) return null;
  const { sent, copy } = journey;
  const { node, peer, peerPart, type, n, request, data } = trace.event(sent);
  const others = spans.messages.filter((other) => other.sent === sent && other !== journey);
  return {
    title: 'Message',
    rows: [
      row('type', type),
      row('from', `${node} to ${peer}${peerPart === '' ? '' : `’s ${peerPart}`}`),
      ...(n + copy === 0 ? [] : [row('number', numberWords(n, copy))]),
      ...(request === '' ? [] : [row('request', requestWords(trace, sent))]),
      row('sent', timeWords(trace.at(sent)), sent),
      ...journey.delays.map((delay) =>
        row('delayed', `${timeWords(trace.at(delay))}: ${reasonWords(trace.why(delay))}`, delay),
      ),
      ...fateRows(trace, journey),
      ...others.map((other) =>
        row(other.copy === 0 ? 'original' : 'duplicate', fate(trace, other), other.from),
      ),
    ],
    data: displayValues(data, trace.data.guide?.words),
  };
}

/** Formats the message number as edits use it (`update 3`), and the copy number. */
function numberWords(n: number, copy: number): string {
  return `${n + 1} of its type on this link${copy === 0 ? '' : `, copy ${copy}`}`;
}

function fateRows(trace: Trace, { from, until, fate: came }: Journey): readonly AboutRow[] {
  if (until < 0) return [row('outcome', 'in flight when the run ends')];
  const took = timeWords((trace.at(until) - trace.at(from)) as Micros);
  const name = came === 'delivered' ? 'arrived' : 'lost';
  const why = came === 'lost' ? [row('why', reasonWords(trace.why(until)))] : [];
  return [row(name, timeWords(trace.at(until)), until), ...why, row('took', took)];
}

function fate(trace: Trace, { until, fate: came, why }: Journey): string {
  if (until < 0) return 'in flight when the run ends';
  const lost = came === 'lost' ? `: ${reasonWords(why)}` : '';
  return `${came} at ${timeWords(trace.at(until))}${lost}`;
}

function aboutTimer({ trace, spans }: OpenRecording, event: number): About | null {
  const span = spans.timers.find(({ set, ended }) => set === event || ended === event);
  const kind = trace.kind(event);
  if (!span || !['timerSet', 'timerFired', 'timerCancelled'].includes(kind)) return null;
  const { set, name } = span;
  const { length } = fieldsOf(trace.event(set).data);
  const due = typeof length === 'number' ? [row('duration', timeWords(length))] : [];
  return {
    title: 'Timer',
    rows: [
      row('name', timerName(name, trace.data.guide?.words)),
      row('set', timeWords(trace.at(set)), set),
      ...due,
      ...endOfTimer(trace, span),
    ],
    data: null,
  };
}

function endOfTimer(trace: Trace, { set, ended }: TimerSpan): readonly AboutRow[] {
  if (ended < 0) return [row('end', 'pending when the run ends')];
  const after = timeWords((trace.at(ended) - trace.at(set)) as Micros);
  const kind = trace.kind(ended);
  const names = { timerFired: 'fired', timerCancelled: 'cancelled' } as const;
  const name = kind === 'timerFired' || kind === 'timerCancelled' ? names[kind] : 'gone';
  const end = row(name, timeWords(trace.at(ended)), ended);
  return kind === 'timerFired' ? [end] : [end, row('after', after)];
}

function aboutOperation({ trace, spans }: OpenRecording, event: number): About | null {
  const { request } = trace.event(event);
  const thread = threadOf(trace, request);
  const operation = spans.operations.find(
    ({ begun, ended }) => begun === event || ended === event || begun === thread?.begun,
  );
  if (!operation) return null;
  const { name, args, begun, ended } = operation;
  const asked = fieldWords(args);
  return {
    title: 'Operation',
    rows: [
      row('call', `${name} by ${whoIn(trace.event(begun))}`),
      ...(asked === '' ? [] : [row('with', asked)]),
      row('invoked', timeWords(trace.at(begun)), begun),
      row(outcomeName(operation), timeWords(trace.at(ended)), ended),
      row('took', duration(trace, operation)),
      ...answerRows(displayOperation(operation, trace.data.guide?.words)),
      ...threadRows(trace, trace.event(begun).request),
    ],
    data: null,
  };
}

function duration(trace: Trace, { begun, ended }: Operation): string {
  return timeWords((trace.at(ended) - trace.at(begun)) as Micros);
}

function outcomeName({ outcome }: Operation): string {
  return { ok: 'ok', fail: 'failed', info: 'unknown' }[outcome];
}

function answerRows({ outcome, value, error }: Operation): readonly AboutRow[] {
  const returned = value === null ? [] : [row('returned', answerInWords(value))];
  return error === '' ? returned : [...returned, row(outcome === 'fail' ? 'error' : 'why', error)];
}

/** Returns rows for a request's messages and duplicates, and for each execution or cached reply. */
function threadRows(trace: Trace, request: string): readonly AboutRow[] {
  const thread = threadOf(trace, request);
  if (!thread) return [];
  const { sends, copies, executed, recalled } = thread;
  const at = (name: string, events: readonly number[]) =>
    events.map((event) =>
      row(name, `${trace.event(event).node}, ${timeWords(trace.at(event))}`, event),
    );
  return [
    row('request', requestWords(trace, thread.begun < 0 ? (sends[0] ?? -1) : thread.begun)),
    row(
      'sent in',
      counted(sends.length, 'message') +
        (copies.length === 0 ? '' : `, ${copies.length} duplicated by the network`),
    ),
    ...at('executed', executed),
    ...at('cached reply', recalled),
  ];
}

/**
 * Summarizes a request as the diagram does: "C#1: sent 3 times, executed twice, replied to once".
 */
function requestWords(trace: Trace, event: number): string {
  const attempts = attemptsIn(trace, requestEvents(trace, event));
  return attempts ? attemptWords(attempts) : trace.event(event).request;
}

/** Returns the fields of a fact, a fault or a note. */
function aboutData({ trace }: OpenRecording, event: number, operation: About | null): About | null {
  const { data, request } = trace.event(event);
  const displayed = displayValues(data, trace.data.guide?.words);
  const fields = Object.entries(fieldsOf(displayed)).filter(([, value]) => value !== null);
  const rows = [
    // The operation's rows already show the request.
    ...(request === '' || operation ? [] : [row('request', request)]),
    ...fields.map(([name, value]) => row(name, dataWords(value))),
  ];
  return rows.length === 0 ? null : { title: 'Details', rows, data: null };
}
