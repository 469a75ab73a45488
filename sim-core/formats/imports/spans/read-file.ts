/** One file of spans: JSON in one of the formats, alone or among a program's other output. */
import { countLarge } from '../../../base/text/format.ts';
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { readJsonDocuments, type JsonDocuments } from '../json-documents.ts';
import type { TextFile } from '../source.ts';
import { readConsole } from './console.ts';
import { compactJaeger, readJaeger } from './jaeger.ts';
import { extractDocuments } from './mixed-output.ts';
import { compactOtlp, readOtlp } from './otlp.ts';
import type { Span } from './span.ts';
import { readZipkin } from './zipkin.ts';

export interface SpanFile extends TextFile {
  readonly format: 'otlp' | 'jaeger' | 'zipkin' | 'printed';
}

export interface FileContents {
  readonly spans: readonly Span[];
  readonly notices: readonly string[];
  readonly isCut: boolean;
}

export const FORMATS = {
  otlp: {
    name: 'OTLP',
    field: 'spans',
    start: '“startTimeUnixNano”, in nanoseconds since 1970',
    compact: compactOtlp,
    read: readOtlp,
  },
  jaeger: {
    name: 'Jaeger',
    field: 'spans',
    start: '“startTime”, in microseconds since 1970',
    compact: compactJaeger,
    read: readJaeger,
  },
  zipkin: {
    name: 'Zipkin',
    field: undefined,
    start: '“timestamp”, in microseconds since 1970',
    compact: undefined,
    read: readZipkin,
  },
  printed: {
    name: 'Console exporter',
    field: undefined,
    start: 'its timestamps',
    compact: undefined,
    read: readConsole,
  },
} as const;

export function readFile(given: SpanFile): Result<FileContents> {
  const file = toCamelCase(given);
  const { field, compact, read } = FORMATS[file.format];
  const whole = readJsonDocuments(file, field, compact);
  const mixed = whole.ok ? null : extractDocuments(file.text);
  const documents = mixed
    ? readJsonDocuments({ ...file, text: mixed.text }, field, compact)
    : whole;
  if (!documents.ok) return documents;
  const spans = read(documents.value);
  if (!whole.ok && spans.length === 0) return whole;
  const { line } = spans.find(({ id }) => id === '') ?? {};
  if (line) return err(`${quoted(file.name)}, line ${line}: ${NO_ID}`, { line });
  const { cut } = documents.value;
  const skipped = [...(mixed?.skipped ?? []), ...findOtherJson(documents.value, spans, field)];
  const describe = (lines: readonly number[], noun: string, what: string): string[] => {
    const first = lines.reduce((a, b) => Math.min(a, b), Infinity);
    const where = `${lines.length > 1 ? 'first in ' : ''}line ${first} of ${quoted(file.name)}`;
    return lines.length > 0
      ? [`Skipped ${countLarge(lines.length, noun)} ${what} (${where}).`]
      : [];
  };
  const notices = [
    ...(cut ? [cut] : []),
    ...describe(mixed?.damaged ?? [], 'record', 'with damaged or cut-off spans'),
    ...describe(skipped, 'line', 'of other output'),
  ];
  return ok({ spans, notices, isCut: cut !== undefined });
}

const NO_ID = 'this span has no id. Add its id, or delete the span.';

/** Returns the lines of valid JSON that is not telemetry, such as a structured log's entries. */
function findOtherJson(
  { entries, outlines, outlineLines }: JsonDocuments,
  spans: readonly Span[],
  field: string | undefined,
): number[] {
  if (field) return outlineLines.filter((_, index) => !isTelemetry(outlines[index]!));
  const used = new Set(spans.map(({ line }) => line));
  return entries.map(({ line }) => line).filter((line) => !used.has(line));
}

/** The collector writes metrics, logs and empty batches into the same file as the spans. */
function isTelemetry(outline: Json): boolean {
  const names = isObject(outline) ? Object.keys(outline) : [];
  if (isObject(outline) && names.length === 0) return true;
  return names.some((name) => /^resource_?[sml]/i.test(name)) || hasSpanList(outline);
}

function hasSpanList(value: Json): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return 'spans' in value || Object.values(value).some(hasSpanList);
}

const SNAKE_CASE = /"[a-z_]{1,24}_(?:spans|id|nano|value)"(?=\s*:)/g;

/** Protobuf's own field names are also valid in its JSON, and some exporters write them. */
function toCamelCase(file: SpanFile): SpanFile {
  if (file.format !== 'otlp' || !file.text.slice(0, 65_536).includes('"resource_spans"'))
    return file;
  const rename = (name: string): string =>
    name.replace(/_(.)/g, (_, first: string) => first.toUpperCase());
  return { ...file, text: file.text.replace(SNAKE_CASE, rename) };
}
