/** Reader of spans. The spans of all files are merged, and one trace or all of them are shown. */
import { countLarge, formatList } from '../../../base/text/format.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { MAX_NODES } from '../../exchange/recording/recording.ts';
import type { DraftNode } from '../draft.ts';
import { ALL_PARTS, type Conversion, type ImportOptions, type PartRow } from '../source.ts';
import type { ReportProgress, Source } from '../source.ts';
import { createEvents, getSpanName, type GetLane } from './events.ts';
import { buildForest, type Forest, type SpanNode, type SpanTrace } from './forest.ts';
import { toLowHalf, trimZeros, unifyIds } from './ids.ts';
import { mayCallOtherInstance } from './instances.ts';
import { FORMATS, readFile, type SpanFile } from './read-file.ts';
import type { Span } from './span.ts';

export function readSpans(files: readonly SpanFile[], report: ReportProgress): Result<Source> {
  const lists: (readonly Span[])[] = [];
  const notices: string[] = [];
  let isCut = false;
  for (const file of files) {
    report('Reading spans', lists.length / files.length);
    const read = readFile(file);
    if (!read.ok) return read;
    notices.push(...read.value.notices);
    isCut ||= read.value.isCut;
    lists.push(read.value.spans);
  }
  const [first] = files;
  const { spans, widened } = unifyIds(lists.flat());
  if (!first || spans.length === 0) return err(describeAbsence(files, isCut));
  report('Linking spans');
  const { traces, defects, splitServices } = buildForest(spans);
  if (traces.length === 0) {
    return err(`No span has a valid start time. Give each span ${FORMATS[first.format].start}.`);
  }
  const names = formatList([...new Set(files.map(({ format }) => FORMATS[format].name))]);
  const countDistinct = (field: 'trace' | 'service'): string =>
    countLarge(new Set(spans.map((span) => span[field])).size, field);
  const total = `${countLarge(spans.length, 'span')} in ${countDistinct('trace')}`;
  const contents = {
    traces,
    splitServices,
    rows: traces.map(createRow),
    summary: `${names}: ${total} from ${countDistinct('service')}.`,
    notices: [...notices, ...describeDefects(defects, widened)],
  };
  const format = first.format === 'printed' ? 'console' : first.format;
  return ok({ format, convert: (options) => convert(contents, options) });
}

interface Contents extends Omit<Forest, 'defects'> {
  readonly rows: readonly Required<PartRow>[];
  readonly summary: string;
  readonly notices: readonly string[];
}

function convert(contents: Contents, options: ImportOptions): Result<Conversion> {
  const { traces, rows } = contents;
  const { part, correctSkew: isCorrected = true } = options;
  const preferred = chooseTrace(rows);
  const chosen = part === undefined ? preferred.id : findTrace(rows, part.toLowerCase());
  const shown = traces.filter(({ id }) => chosen === ALL_PARTS || id === chosen);
  if (shown.length === 0) {
    return err(`There is no trace ${quoted(part)}. Use an id such as ${preferred.id}, or “all”.`);
  }
  const spans = shown.flatMap(({ nodes }) => nodes);
  const roots = shown.flatMap((trace) => trace.roots);
  const lanes = new Set(spans.map(({ lane }) => lane));
  const hasRoom = lanes.size <= MAX_NODES;
  const getLane: GetLane = ({ lane, span }) => (hasRoom ? lane : span.service);
  const { events, impossible, waiting, early } = createEvents(roots, isCorrected, getLane);
  const skewed = spans.filter(({ shift }) => shift !== 0).length;
  const which = preferred.errors > 0 ? 'slowest failed' : 'largest';
  const isPreferred = rows.length > 1 && chosen === preferred.id;
  const summary = [
    contents.summary,
    ...(isPreferred ? [`The ${which} trace is shown.`] : []),
    ...(hasRoom ? describeInstances(contents, spans) : []),
    ...(skewed > 0 ? [describeSkew(skewed, impossible, isCorrected)] : []),
  ].join(' ');
  const toLine = ({ span }: SpanNode): number => span.line;
  const notices = [
    ...contents.notices,
    ...(hasRoom ? [] : [`The instances need over ${MAX_NODES} lanes, so each service has one.`]),
    ...describeSpans([
      [waiting, 'Began before the message was sent, so the time of its arrival is a guess'],
      [early, 'Linked to a later span, so the link is not drawn'],
      [findHiddenLinks(traces, chosen).map(toLine), HIDDEN_LINK],
      [spans.filter(mayCallOtherInstance).map(toLine), OWN_CALL],
    ]),
  ];
  const nodes = listLanes(spans, getLane);
  return ok({
    draft: { content: 'spans', isLogical: false, summary, notices, nodes, events, verdicts: [] },
    choices: {
      ...(rows.length > 1 && { parts: { noun: 'trace', chosen, rows } }),
      ...(skewed > 0 && { skew: { spans: skewed, isCorrected } }),
    },
  });
}

const HIDDEN_LINK = 'Linked across traces, so the link is drawn only if all traces are shown';
const OWN_CALL = 'Called from the same service, with no service.instance.id to give each a lane';

/** Accepts any spelling of a trace's id. */
function findTrace(rows: Contents['rows'], part: string): string {
  const row =
    rows.find(({ id }) => trimZeros(id) === trimZeros(part)) ??
    rows.find(({ id }) => toLowHalf(id) === trimZeros(part));
  return part === ALL_PARTS ? part : (row?.id ?? part);
}

/** Returns the spans with a link into or out of the chosen trace. */
function findHiddenLinks(traces: readonly SpanTrace[], chosen: string): SpanNode[] {
  const isShown = ({ span }: SpanNode): boolean => span.trace === chosen;
  return traces.flatMap(({ nodes }) =>
    nodes.filter((node) => node.links.some((link) => isShown(link) !== isShown(node))),
  );
}

function createRow({ id, roots, nodes }: SpanTrace): Required<PartRow> {
  let first = Infinity;
  let last = 0;
  let errors = 0;
  for (const { span, start, shift } of nodes) {
    first = Math.min(first, start + shift);
    last = Math.max(last, start + shift + (span.duration ?? 0));
    if (span.error !== null) errors++;
  }
  // Every trace has a root, because cycles are broken.
  const root = roots.find(({ span }) => span.parentId === '') ?? roots[0]!;
  const title = `${root.span.service}: ${getSpanName(root)}`;
  return { id, title, size: nodes.length, duration: last - first, errors };
}

/** Returns the slowest failed trace, or else the largest. */
function chooseTrace(rows: Contents['rows']): Required<PartRow> {
  const failed = rows.filter(({ errors }) => errors > 0);
  if (failed.length > 0) return failed.reduce((a, b) => (b.duration > a.duration ? b : a));
  return rows.reduce((a, b) => (b.size > a.size ? b : a));
}

/**
 * Orders the services, and the instances of each, by their first call. The order does not depend on
 * the skew switch.
 */
function listLanes(spans: readonly SpanNode[], getLane: GetLane): DraftNode[] {
  const services = new Map<string, Set<string>>();
  for (const node of spans.toSorted((a, b) => findCallTime(a) - findCallTime(b))) {
    const { service } = node.span;
    services.set(service, (services.get(service) ?? new Set<string>()).add(getLane(node)));
  }
  return [...services].flatMap(([service, lanes]) => {
    const group = lanes.size > 1 ? `${service.slice(0, MAX_GROUP)} instances` : 'services';
    return Array.from(lanes, (name) => ({ name, group }));
  });
}

/** A consumer that waits is called only when its message is sent. */
function findCallTime({ span, start, shift, links: [link] }: SpanNode): number {
  const sent = link && span.kind === 'consumer' ? link.start + link.shift + 1 : 0;
  return Math.max(start + shift, sent);
}

const MAX_GROUP = 100;
const MAX_NAMED_SERVICES = 3;

function describeInstances({ splitServices }: Contents, spans: readonly SpanNode[]): string[] {
  const shown = new Set(spans.map(({ span }) => span.service));
  const split = splitServices.filter(({ service }) => shown.has(service));
  if (split.length === 0) return [];
  const names = split.slice(0, MAX_NAMED_SERVICES).map(({ service }) => quoted(service));
  if (split.length > names.length) names.push(`${split.length - names.length} more`);
  const by = formatList([...new Set(split.map((one) => one.by))]);
  return [`Instances of ${formatList(names)} call each other, so each has a lane, by ${by}.`];
}

function describeSkew(skewed: number, impossible: number, isCorrected: boolean): string {
  if (isCorrected) return `Correcting clock skew moved ${countLarge(skewed, 'span')}.`;
  if (impossible === 0) return 'Times are as logged.';
  const rest = impossible === 1 ? 'it was sent is' : 'they were sent are';
  const messages = countLarge(impossible, 'message');
  return `Times are as logged; ${messages} that would arrive before ${rest} left out.`;
}

function describeDefects(defects: Forest['defects'], widened: readonly number[]): string[] {
  return describeSpans([
    [widened, 'Joined to the 128-bit trace whose id ends with the 64-bit id'],
    [defects.merged, 'Merged with another entry for the same span'],
    [defects.untimed, 'Left out for lack of a start time'],
    [defects.orphaned, 'Shown as a root because the parent is missing'],
    [defects.cyclic, 'Shown as a root because the parents form a cycle'],
    [defects.unlinked, 'Linked to a span that is not in the file'],
  ]);
}

/** @param kinds the lines of the spans that each text applies to */
function describeSpans(kinds: readonly (readonly [readonly number[], string])[]): string[] {
  return kinds.flatMap(([lines, text]) => {
    const where = `${lines.length > 1 ? 'for example in ' : ''}line ${lines[0]}`;
    return lines.length > 0 ? `${text}: ${countLarge(lines.length, 'span')} (${where}).` : [];
  });
}

function describeAbsence(files: readonly SpanFile[], isCut: boolean): string {
  const has = (field: string): boolean => files.some(({ text }) => text.includes(`"${field}"`));
  const signals = ['Metrics', 'Logs'].filter((signal) => has(`resource${signal}`));
  if (signals.length > 0) {
    const found = formatList(signals).toLowerCase();
    return `This OTLP file has ${found} but no spans. Export the traces pipeline as JSON instead.`;
  }
  const problem = isCut ? 'is cut off before the end of its first span' : 'has no spans';
  return `The file ${problem}. Export the trace again.`;
}
