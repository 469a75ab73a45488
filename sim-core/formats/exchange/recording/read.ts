/**
 * Recording parser. Invalid input gives an error message with its position. Common defects of real
 * logs are repaired and reported: unsorted events, truncation at either end, and clock skew.
 *
 *     text ─▶ validated events ─▶ log: causes, clocks, implied events ─▶ total order ─▶ trace
 */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { ok, err, type Result } from '../../../base/result.ts';
import { MAX_RUN_TIME, formatTime, type Micros } from '../../../base/time.ts';
import type { Measurement } from '../../../checkers/claims/measure.ts';
import type { LinkKind } from '../../../spec/spec.ts';
import type { NodeInfo } from '../../../trace/columns.ts';
import { isObject, type Fields } from '../../../base/text/fields.ts';
import { readEventFile, type FileLayout } from '../event-file.ts';
import { refuseEvent, type FindLine } from '../event-position.ts';
import { checkShape, pickValid } from './check.ts';
import { correctClockSkew } from './clocks.ts';
import { addImplied } from './implied.ts';
import { readLanes } from './lanes.ts';
import { openLog, type Log } from './log.ts';
import { normalize, normalizeHeader } from './normalize.ts';
import { Notices } from '../notices.ts';
import { orderEvents } from './order.ts';
import { readAnnotations, type AnnotationHeader } from './read-annotations.ts';
import { checkEvents } from './read-events.ts';
import { readVerdicts, type FindEvent } from './read-verdicts.ts';
import {
  FORMAT,
  MAX_RECORDING_BYTES,
  MAX_DURATION,
  describeTooLarge,
  VERSION,
  type Recording,
} from './recording.ts';
import { HEADER, MEASURED } from './shapes.ts';
import { readTimes, type TimeFields, type Times } from './times.ts';
import { buildTrace } from './build-trace.ts';

export function readRecording(text: string): Result<Recording> {
  if (text.length > MAX_RECORDING_BYTES) return err(describeTooLarge(text.length));
  const read = readEventFile(text, LAYOUT);
  if (!read.ok) return read;
  const { lineOf } = read.value;
  const value = normalizeHeader(read.value.value);
  const notices = new Notices();
  const problem = checkHeader(value, notices);
  if (problem !== null) return err(problem);
  // The header has been validated.
  const header = pickValid(HEADER, value as Fields) as unknown as Header;
  const events = checkEvents(header.events, lineOf, notices);
  if (!events.ok) return events;
  const nodes = readLanes(header.nodes, events.value, lineOf, notices);
  if (!nodes.ok) return nodes;
  // A step of logical time takes one millisecond of trace time (`STEP`).
  const timed: TimeFields = header.time === 'logical' ? { ...header, unit: 'ms' } : header;
  const times = readTimes(timed, events.value, lineOf, notices);
  if (!times.ok) return times;
  const log = openLog(events.value, times.value, lineOf, notices);
  if (!log.ok) return log;
  return buildRecording({
    head: header,
    span: times.value,
    nodes: nodes.value,
    log: log.value,
    lineOf,
    notices,
  });
}

const LAYOUT: FileLayout = {
  defaults: { format: FORMAT, version: VERSION },
  headerFields: Object.keys(HEADER.fields),
  eventFields: ['at', 'kind'],
  times: ['at', 'begins', 'ends'],
  values: [],
};

interface Header extends TimeFields, AnnotationHeader {
  readonly title?: string;
  readonly summary?: string;
  readonly links?: LinkKind;
  readonly nodes?: readonly Json[];
  readonly verdicts?: readonly Json[];
  readonly measured?: readonly Json[];
  readonly events: readonly Json[];
}

function checkHeader(value: Json, notices: Notices): string | null {
  const { format, version } = isObject(value) ? value : {};
  if (format === undefined) return 'This file is not a recording: “format” is missing.';
  if (format !== FORMAT) {
    return `This file is not a recording: its “format” must be “${FORMAT}”, not ${quoted(format)}.`;
  }
  if (version === undefined) return `“version” is missing. It must be ${VERSION}.`;
  if (version !== VERSION) {
    return `The “version” of a recording must be ${VERSION}, not ${quoted(version)}.`;
  }
  const problem = checkShape(HEADER, value, (field) => notices.ignore('The recording', field));
  return problem === null ? null : `In the recording, ${problem}`;
}

interface ParsedLog {
  readonly head: Header;
  readonly span: Pick<Times, 'begins' | 'ends'>;
  readonly nodes: readonly NodeInfo[];
  readonly log: Log;
  readonly lineOf: FindLine;
  readonly notices: Notices;
}

function buildRecording({ head, span, nodes, log, lineOf, notices }: ParsedLog): Result<Recording> {
  correctClockSkew(log, notices);
  const begins = span.begins ?? minTime(log.times);
  log.times.forEach((at, event) => (log.times[event] = at - begins));
  // Without a unit, a long recording probably has nanoseconds.
  const max = head.unit ? MAX_RUN_TIME : MAX_DURATION;
  const outOfRange = log.times.findIndex((at) => at < 0 || at > max);
  if (outOfRange >= 0)
    return refuseEvent(outOfRange, lineOf, describeOutOfRange(log.times[outOfRange] ?? 0, max));
  const ends = Math.max(maxTime(log.times), (span.ends ?? begins) - begins);
  if (ends > max) return err(`The recording “ends” too late: ${describeOutOfRange(ends, max)}`);
  addImplied(log, ends, notices);
  const found = orderEvents(log, notices);
  if ('circular' in found) {
    const cause = log.causes[found.circular];
    const problem = `its cause, event ${cause}, can only happen after it. The events form a cycle.`;
    return refuseEvent(found.circular, lineOf, problem);
  }
  const traced = buildTrace({ nodes, log, order: found.order, ends });
  if ('problem' in traced) return refuseEvent(traced.event, lineOf, traced.problem);
  const findEvent: FindEvent = (id) => traced.positions[log.ids.get(id) ?? -1];
  const verdicts = readVerdicts(head.verdicts ?? [], findEvent, notices);
  if (!verdicts.ok) return verdicts;
  const measured = readMeasured(head.measured ?? [], notices);
  if (!measured.ok) return measured;
  return ok({
    title: head.title ?? '',
    ...(head.summary ? { summary: head.summary } : {}),
    links: head.links ?? 'unordered',
    begins,
    trace: readAnnotations(traced, head, log),
    verdicts: verdicts.value,
    measured: measured.value,
    notices: notices.messages(),
  });
}

function describeOutOfRange(after: Micros, max: Micros): string {
  if (after < 0) return '“at” must not be earlier than the recording’s “begins”.';
  const longest = `a recording may last at most ${formatTime(max)}`;
  return `the time is ${formatTime(after)} after the start, but ${longest}. ${UNIT_HINT}`;
}

const UNIT_HINT = 'To allow more, set “unit”, as in "unit": "us" or "unit": "ns".';

function readMeasured(written: readonly Json[], notices: Notices): Result<readonly Measurement[]> {
  const values = written.map((value) => normalize(MEASURED, value));
  for (const [index, value] of values.entries()) {
    const where = `Measure ${index}`;
    const problem = checkShape(MEASURED, value, (field) => notices.ignore(where, field));
    if (problem !== null) return err(`${where}: ${problem}`);
  }
  return ok(
    (values as readonly Fields[]).map((fields) => {
      const { name, title, unit, value, otherwise } = fields as unknown as Measurement;
      return { name, title, unit, value, ...(otherwise === undefined ? {} : { otherwise }) };
    }),
  );
}

function minTime(times: readonly number[]): number {
  return times.reduce((least, at) => Math.min(least, at), times[0] ?? 0);
}

function maxTime(times: readonly number[]): number {
  return times.reduce((greatest, at) => Math.max(greatest, at), 0);
}
