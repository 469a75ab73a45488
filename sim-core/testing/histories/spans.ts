/** Spans for tests: short ways to write them, and to list what a reader makes of them. */
import type { Draft } from '../../formats/imports/draft.ts';
import type { Conversion, ImportOptions } from '../../formats/imports/source.ts';
import type { SpanFile } from '../../formats/imports/spans/read-file.ts';
import { readSpans } from '../../formats/imports/spans/read.ts';

export const ORIGIN = 1_700_000_000_000_000;

export function convert(
  format: SpanFile['format'],
  text: string,
  options: ImportOptions = {},
): Conversion {
  const source = readSpans([{ name: 'a.json', text, format }], () => {});
  const result = source.ok ? source.value.convert(options, () => {}) : source;
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** Writes a Zipkin span from "id parent service kind start duration". `-` omits a field. */
export function span(fields: string, more: object = {}): object {
  const given = fields.split(' ').map((field) => (field === '-' ? undefined : field));
  const [id, parentId, serviceName, kind, start, duration] = given;
  const times = { timestamp: start && ORIGIN + +start, duration: duration && +duration };
  const localEndpoint = { serviceName };
  return { traceId: 'f', id, parentId, name: id, kind, localEndpoint, ...times, ...more };
}

export function zipkin(spans: readonly object[], options?: ImportOptions): Conversion {
  return convert('zipkin', `[${spans.map((one) => JSON.stringify(one)).join(',\n')}]`, options);
}

/** Lists each span as "service name start+duration<parent". */
export function listSpans({ events }: Draft): string[] {
  const ends = new Map(events.filter(({ kind }) => kind === 'end').map((e) => [e.cause, e.at]));
  return events.flatMap(({ kind, node, type, at, parent }, index) => {
    const above = parent === undefined ? '' : `<${events[parent]?.node}`;
    return kind === 'begin'
      ? `${node} ${type} ${at - ORIGIN}+${ends.get(index)! - at}${above}`
      : [];
  });
}

export function listMessages({ events }: Draft): string[] {
  return events.flatMap(({ kind, node, at, cause = -1 }) => {
    const send = events[cause];
    if (kind !== 'deliver' || !send) return [];
    return `${send.type} ${send.node}@${send.at - ORIGIN} ${node}@${at - ORIGIN}`;
  });
}
