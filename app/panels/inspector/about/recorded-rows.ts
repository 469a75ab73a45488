/** Event details for an annotated recording: its span or log entry, and the file's own fields. */
import { formatTime } from '../../../../sim-core/base/time.ts';
import { readAnnotation } from '../../../../sim-core/trace/annotation-columns.ts';
import { getContent } from '../../../../sim-core/trace/annotations.ts';
import {
  findOwningSpan,
  isGuessedCause,
  listReceivers,
  listSenders,
  mapSpanTargets,
} from '../../../../sim-core/trace/relatives.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { formatValue } from '../../../model/text/format-data.ts';
import { formatRawValue } from '../../../model/text/recorded-sentences.ts';
import { describeEvent } from '../../../model/text/sentences.ts';
import { formatTraceTime, getKnownDuration } from '../../../model/text/trace-time.ts';
import { getEventDetails, row, type DetailGroup, type DetailRow } from './rows.ts';
import { shorten } from '../../../model/text/shorten.ts';

/** Returns the details of any event. An event without annotations has those of a simulated run. */
export function getRecordedDetails(run: OpenRecording, event: number): readonly DetailGroup[] {
  const { trace } = run;
  if (!trace.data.annotations) return getEventDetails(run, event);
  const content = getContent(trace.data);
  const groups =
    content === 'spans'
      ? [group('Span', getSpanRows(run, findOwningSpan(trace, event)))]
      : content === 'log'
        ? [group('Entry', getEntryRows(trace, event))]
        : getEventDetails(run, event);
  const isInferred = content === 'spans' && ['send', 'deliver'].includes(trace.kind(event));
  const log = content === 'messages' ? getLogRows(trace, event) : [];
  const all = [
    group(LOG, log),
    ...(isInferred ? [group('Message', [INFERRED])] : []),
    ...groups,
    group('From the file', getFileRows(trace, event, log.length > 0)),
  ];
  return all.filter(({ rows }) => rows.length > 0);
}

export const LOG: DetailGroup['title'] = 'Log of this step';

/** The number of events after an input in which to look for its notes. */
const MAX_LOG_SEARCH = 5000;

/**
 * Returns the lines that a node logged for one input, given the input or any of its effects. The
 * input has them all as its detail `log` if its notes omit some.
 */
function getLogRows(trace: Trace, event: number): readonly DetailRow[] {
  const isInput = (one: number) => one >= 0 && ['deliver', 'timerFired'].includes(trace.kind(one));
  const input = [event, trace.cause(event)].find(isInput);
  if (input === undefined) return [];
  const { log } = readAnnotation(trace.data, input).details ?? {};
  if (typeof log === 'string') return log.split('\n').map((line) => row('', line));
  const rows: DetailRow[] = [];
  for (let one = input; one < Math.min(trace.length, input + MAX_LOG_SEARCH); one++) {
    if (trace.kind(one) !== 'note' || trace.cause(one) !== input) continue;
    for (const line of formatValue(trace.event(one).data).split('\n')) rows.push(row('', line));
  }
  return rows;
}

const INFERRED = row('source', 'Inferred from the spans at its ends. A trace records no messages.');

function group(title: DetailGroup['title'], rows: readonly DetailRow[]): DetailGroup {
  return { title, rows, data: null };
}

function getSpanRows({ trace, spans }: OpenRecording, begun: number): readonly DetailRow[] {
  const operation = spans.operations.find((one) => one.begun === begun);
  if (!operation) return [];
  const { name, node, ended, outcome, error } = operation;
  const { span, trace: id, parent, links = [], moved } = readAnnotation(trace.data, begun);
  const duration = getKnownDuration(trace, operation);
  const link = (relation: string, other: number) =>
    row(relation, `${trace.nodes[trace.lane(other)]?.name}: ${shorten(trace.type(other))}`, other);
  return [
    row('name', name),
    row('service', node),
    ...(span ? [row('kind', span)] : []),
    row('start', formatTraceTime(trace, trace.at(begun)), begun),
    ...(outcome === 'info' ? [] : [row('end', formatTraceTime(trace, trace.at(ended)), ended)]),
    row('duration', duration === null ? 'not recorded' : formatTime(duration)),
    ...(outcome === 'fail' || error !== '' ? [row('failed', error || 'no message')] : []),
    ...(moved ? [row('moved', describeMove(moved))] : []),
    ...(id ? [row('trace', id)] : []),
    ...(parent === undefined ? [] : [link('parent', parent)]),
    ...links.map((other) => link('links to', other)),
    ...(mapSpanTargets(trace).get(begun) ?? []).map((other) =>
      link(trace.data.annotations?.parent[other] === begun ? 'child' : 'linked from', other),
    ),
  ];
}

function describeMove(by: number): string {
  const direction = by > 0 ? 'later' : 'earlier';
  return `${formatTime(Math.abs(by))} ${direction} than logged, to correct clock skew`;
}

function getEntryRows(trace: Trace, entry: number): readonly DetailRow[] {
  const { node, data } = trace.event(entry);
  const link = (name: string, other: number, isGuess: boolean) =>
    row(isGuess ? `${name} (a guess)` : name, describeEvent(trace, other), other);
  return [
    row('host', node),
    row('text', formatValue(data)),
    ...listSenders(trace, entry).map((from) =>
      link('heard from', from, isGuessedCause(trace, from, entry)),
    ),
    ...listReceivers(trace, entry).map((to) =>
      link('heard by', to, isGuessedCause(trace, entry, to)),
    ),
  ];
}

/** An `end` adds its details to those of its `begin`. A note has its text, if that was cut. */
function getFileRows(trace: Trace, event: number, isInLog: boolean): readonly DetailRow[] {
  const { kind, cause, data, recorded } = trace.event(event);
  const { details = {} } = readAnnotation(trace.data, event);
  const inherited = kind === 'end' ? readAnnotation(trace.data, cause).details : {};
  const text = kind === 'note' && recorded?.content !== 'log' && !isInLog ? formatValue(data) : '';
  return [
    ...(shorten(text) === text ? [] : [row('text', text)]),
    ...Object.entries({ ...inherited, ...details })
      .filter(([name, value]) => !(isInLog && name === 'log' && typeof value === 'string'))
      .map(([name, value]) => row(name, formatRawValue(value))),
  ];
}
