/** Reader of spans. The spans of all files are merged, and one trace or all of them are shown. */
import { formatList } from '../../../base/format.ts';
import { quoted } from '../../../base/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { countLarge } from '../count-large.ts';
import { readJsonDocuments } from '../json-documents.ts';
import { ALL_PARTS, type Conversion, type ImportOptions, type PartRow } from '../source.ts';
import type { ReportProgress, Source, TextFile } from '../source.ts';
import { createEvents, getSpanName } from './events.ts';
import { buildForest, type Forest, type SpanNode, type SpanTrace } from './forest.ts';
import { compactJaeger, readJaeger } from './jaeger.ts';
import { compactOtlp, readOtlp } from './otlp.ts';
import type { Span } from './span.ts';
import { readZipkin } from './zipkin.ts';

export interface SpanFile extends TextFile {
  readonly format: 'otlp' | 'jaeger' | 'zipkin';
}

export function readSpans(files: readonly SpanFile[], report: ReportProgress): Result<Source> {
  const lists: Span[][] = [];
  const cuts: string[] = [];
  for (const file of files) {
    report('Reading spans', lists.length / files.length);
    const { field, compact, read } = FORMATS[file.format];
    const documents = readJsonDocuments(toCamelCase(file), field, compact);
    if (!documents.ok) return documents;
    const spans = read(documents.value);
    const nameless = spans.find(({ id }) => id === '');
    if (nameless)
      return err(`${quoted(file.name)}, line ${nameless.line}: ${NO_ID}`, { line: nameless.line });
    if (documents.value.cut) cuts.push(documents.value.cut);
    lists.push(spans);
  }
  const [first] = files;
  const spans = lists.flat();
  if (!first || spans.length === 0) return err(describeAbsence(files, cuts.length > 0));
  report('Linking spans');
  const { traces, defects } = buildForest(spans);
  if (traces.length === 0) {
    return err(`No span has a start time. Add “${FORMATS[first.format].start}” to each span.`);
  }
  const names = formatList([...new Set(files.map(({ format }) => FORMATS[format].name))]);
  const countDistinct = (field: 'trace' | 'service'): string =>
    countLarge(new Set(spans.map((span) => span[field])).size, field);
  const total = `${countLarge(spans.length, 'span')} in ${countDistinct('trace')}`;
  const contents = {
    traces,
    rows: traces.map(createRow),
    summary: `${names}: ${total} from ${countDistinct('service')}.`,
    notices: [...cuts, ...describeDefects(defects)],
  };
  return ok({ format: first.format, convert: (options) => convert(contents, options) });
}

const FORMATS = {
  otlp: {
    name: 'OTLP',
    field: 'spans',
    start: 'startTimeUnixNano',
    compact: compactOtlp,
    read: readOtlp,
  },
  jaeger: {
    name: 'Jaeger',
    field: 'spans',
    start: 'startTime',
    compact: compactJaeger,
    read: readJaeger,
  },
  zipkin: {
    name: 'Zipkin',
    field: undefined,
    start: 'timestamp',
    compact: undefined,
    read: readZipkin,
  },
} as const;

const SNAKE_CASE = /"[a-z_]{1,20}_(?:spans|id|nano|value)"(?=\s*:)/g;

/** Protobuf's own field names are also valid in its JSON, and some exporters write them. */
function toCamelCase(file: SpanFile): SpanFile {
  if (file.format !== 'otlp' || !file.text.slice(0, 65_536).includes('"resource_spans"'))
    return file;
  const rename = (name: string): string =>
    name.replace(/_(.)/g, (_, first: string) => first.toUpperCase());
  return { ...file, text: file.text.replace(SNAKE_CASE, rename) };
}

const NO_ID = 'this span has no id. Add its id, or delete the span.';

interface Contents {
  readonly traces: readonly SpanTrace[];
  readonly rows: readonly Required<PartRow>[];
  readonly summary: string;
  readonly notices: readonly string[];
}

function convert(contents: Contents, options: ImportOptions): Result<Conversion> {
  const { traces, rows, notices } = contents;
  const { part, correctSkew: isCorrected = true } = options;
  const preferred = chooseTrace(rows);
  const chosen = part?.toLowerCase() ?? preferred.id;
  const shown = traces.filter(({ id }) => chosen === ALL_PARTS || id === chosen);
  if (shown.length === 0) {
    return err(`There is no trace ${quoted(part)}. Use an id such as ${preferred.id}, or “all”.`);
  }
  const spans = shown.flatMap(({ nodes }) => nodes);
  const roots = shown.flatMap((trace) => trace.roots);
  const { events, impossible } = createEvents(roots, isCorrected);
  const skewed = spans.filter(({ shift }) => shift !== 0).length;
  const which = preferred.errors > 0 ? 'slowest failed' : 'largest';
  const isPreferred = rows.length > 1 && chosen === preferred.id;
  const summary = [
    contents.summary,
    ...(isPreferred ? [`The ${which} trace is shown.`] : []),
    ...(skewed > 0 ? [describeSkew(skewed, impossible, isCorrected)] : []),
  ].join(' ');
  const nodes = listServices(spans).map((name) => ({ name, group: 'services' }));
  return ok({
    draft: { content: 'spans', isLogical: false, summary, notices, nodes, events, verdicts: [] },
    choices: {
      ...(rows.length > 1 && { parts: { noun: 'trace', chosen, rows } }),
      ...(skewed > 0 && { skew: { spans: skewed, isCorrected } }),
    },
  });
}

function createRow({ id, roots, nodes }: SpanTrace): Required<PartRow> {
  let [first, last, errors] = [Infinity, 0, 0];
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

/** Orders the services by their first call. The order does not depend on the skew switch. */
function listServices(spans: readonly SpanNode[]): string[] {
  const firstCalls = new Map<string, number>();
  for (const { span, start, shift } of spans) {
    firstCalls.set(span.service, Math.min(firstCalls.get(span.service) ?? Infinity, start + shift));
  }
  return [...firstCalls].sort((a, b) => a[1] - b[1]).map(([service]) => service);
}

function describeSkew(skewed: number, impossible: number, isCorrected: boolean): string {
  if (isCorrected) return `Correcting clock skew moved ${countLarge(skewed, 'span')}.`;
  if (impossible === 0) return 'Times are as logged.';
  const rest = impossible === 1 ? 'it was sent is' : 'they were sent are';
  const messages = countLarge(impossible, 'message');
  return `Times are as logged; ${messages} that would arrive before ${rest} left out.`;
}

function describeDefects({ merged, untimed, orphaned, cyclic }: Forest['defects']): string[] {
  const defects = [
    [merged, 'Merged with another entry for the same span'],
    [untimed, 'Left out for lack of a start time'],
    [orphaned, 'Shown as a root because the parent is missing'],
    [cyclic, 'Shown as a root because the parents form a cycle'],
  ] as const;
  return defects.flatMap(([lines, text]) => {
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
