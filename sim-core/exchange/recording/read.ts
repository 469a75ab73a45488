/**
 * Recording parser. Invalid input gives an error message with its position. Common defects of real
 * logs are repaired and reported: unsorted events, truncation at either end, and clock skew.
 *
 *     text ─▶ validated events ─▶ log: causes, clocks, implied events ─▶ total order ─▶ trace
 */
import type { Json } from '../../base/json.ts';
import { quoted } from '../../base/quoted.ts';
import { ok, wrong, type Result } from '../../base/result.ts';
import { timeWords, type Micros } from '../../base/time.ts';
import type { Measured } from '../../checkers/measure.ts';
import type { LinkKind } from '../../run/spec.ts';
import type { NodeInfo } from '../../trace/columns.ts';
import { isObject, type Fields } from '../../base/fields.ts';
import { readEventFile, type FileLayout } from '../event-file.ts';
import { problemWith } from './check.ts';
import { settleClocks } from './clocks.ts';
import { addImplied } from './implied.ts';
import { lanesOf } from './lanes.ts';
import { openLog, type Log } from './log.ts';
import { normalize, normalizeHead } from './normalize.ts';
import { Notices } from './notices.ts';
import { orderOf } from './order.ts';
import { checkEvents, type PlaceOf } from './read-events.ts';
import { readVerdicts } from './read-verdicts.ts';
import {
  FORMAT,
  LARGEST_RECORDING,
  LONGEST,
  tooLarge,
  VERSION,
  type Recording,
} from './recording.ts';
import { HEAD, MEASURED } from './shapes.ts';
import { readTimes, type TimeFields, type Times } from './times.ts';
import { traceOf } from './trace-of.ts';

export function readRecording(text: string): Result<Recording> {
  if (text.length > LARGEST_RECORDING) return wrong(tooLarge(text.length));
  const read = readEventFile(text, LAYOUT);
  if (!read.ok) return read;
  const { lineOf } = read.value;
  const value = normalizeHead(read.value.value);
  const notices = new Notices();
  const problem = problemWithHead(value, notices);
  if (problem !== null) return wrong(problem);
  const head = value as unknown as Head; // The header has been validated.
  const placeOf: PlaceOf = (event) => `Event ${event}, on line ${lineOf(event)}`;
  const events = checkEvents(head.events, placeOf, notices);
  if (!events.ok) return events;
  const nodes = lanesOf(head.nodes, events.value, placeOf, notices);
  if (!nodes.ok) return nodes;
  const times = readTimes(head, events.value, placeOf, notices);
  if (!times.ok) return times;
  const log = openLog(events.value, times.value, placeOf, notices);
  if (!log.ok) return log;
  return inOrder({ head, span: times.value, nodes: nodes.value, log: log.value, placeOf, notices });
}

const LAYOUT: FileLayout = {
  defaults: { format: FORMAT, version: VERSION },
  headerFields: Object.keys(HEAD.fields),
  eventFields: ['at', 'kind'],
  times: ['at', 'begins', 'ends'],
  values: [],
};

interface Head extends TimeFields {
  readonly title?: string;
  readonly links?: LinkKind;
  readonly nodes?: readonly Json[];
  readonly verdicts?: readonly Json[];
  readonly measured?: readonly Json[];
  readonly events: readonly Json[];
}

function problemWithHead(value: Json, notices: Notices): string | null {
  const { format, version } = isObject(value) ? value : {};
  if (format === undefined) return 'This file is not a recording: “format” is missing.';
  if (format !== FORMAT) {
    return `This file is not a recording: its “format” must be “${FORMAT}”, not ${quoted(format)}.`;
  }
  if (version === undefined) return `“version” is missing. It must be ${VERSION}.`;
  if (version !== VERSION) {
    return `The “version” of a recording must be ${VERSION}, not ${quoted(version)}.`;
  }
  const problem = problemWith(HEAD, value, (field) => notices.ignore('The recording', field));
  return problem === null ? null : `In the recording, ${problem}`;
}

interface Opened {
  readonly head: Head;
  readonly span: Pick<Times, 'begins' | 'ends'>;
  readonly nodes: readonly NodeInfo[];
  readonly log: Log;
  readonly placeOf: PlaceOf;
  readonly notices: Notices;
}

function inOrder({ head, span, nodes, log, placeOf, notices }: Opened): Result<Recording> {
  settleClocks(log, notices);
  const begins = span.begins ?? leastOf(log.times);
  log.times.forEach((at, event) => (log.times[event] = at - begins));
  const far = log.times.findIndex((at) => at < 0 || at > LONGEST);
  if (far >= 0) return wrong(`${placeOf(far)}: ${tooFar(log.times[far] ?? 0)}`);
  const ends = Math.max(greatestOf(log.times), (span.ends ?? begins) - begins);
  if (ends > LONGEST) return wrong(`The recording “ends” too late: ${tooFar(ends)}`);
  addImplied(log, ends, notices);
  const found = orderOf(log, notices);
  if ('circular' in found) {
    const cause = log.causes[found.circular];
    const problem = `its cause, event ${cause}, can only happen after it. The events form a cycle.`;
    return wrong(`${placeOf(found.circular)}: ${problem}`);
  }
  const traced = traceOf({ nodes, log, order: found.order, ends });
  if ('problem' in traced) return wrong(`${placeOf(traced.event)}: ${traced.problem}`);
  const { trace, findEvent } = traced;
  const verdicts = readVerdicts(head.verdicts ?? [], findEvent, notices);
  if (!verdicts.ok) return verdicts;
  const measured = readMeasured(head.measured ?? [], notices);
  if (!measured.ok) return measured;
  return ok({
    title: head.title ?? '',
    links: head.links ?? 'unordered',
    begins,
    trace,
    verdicts: verdicts.value,
    measured: measured.value,
    notices: notices.messages(),
  });
}

function tooFar(after: Micros): string {
  if (after < 0) return '“at” must not be earlier than the recording’s “begins”.';
  const longest = `a recording may last at most ${timeWords(LONGEST)}`;
  return `the time is ${timeWords(after)} after the start, but ${longest}. ${UNIT_HINT}`;
}

const UNIT_HINT = 'If the times are not microseconds, set “unit”, as in "unit": "ns".';

function readMeasured(written: readonly Json[], notices: Notices): Result<readonly Measured[]> {
  const values = written.map((value) => normalize(MEASURED, value));
  for (const [place, value] of values.entries()) {
    const where = `Measure ${place}`;
    const problem = problemWith(MEASURED, value, (field) => notices.ignore(where, field));
    if (problem !== null) return wrong(`${where}: ${problem}`);
  }
  return ok(
    (values as readonly Fields[]).map((fields) => {
      const { name, title, unit, value, otherwise } = fields as unknown as Measured;
      return { name, title, unit, value, ...(otherwise === undefined ? {} : { otherwise }) };
    }),
  );
}

function leastOf(times: readonly number[]): number {
  return times.reduce((least, at) => Math.min(least, at), times[0] ?? 0);
}

function greatestOf(times: readonly number[]): number {
  return times.reduce((greatest, at) => Math.max(greatest, at), 0);
}
