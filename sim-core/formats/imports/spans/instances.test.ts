import { describe, expect, it } from 'vitest';
import {
  convert,
  listMessages,
  listSpans,
  ORIGIN,
  span,
  zipkin,
} from '../../../testing/histories/spans.ts';
import type { Draft } from '../draft.ts';
import { ALL_PARTS } from '../source.ts';

type Tags = { readonly [name: string]: string | number | boolean };

/** "id parent service kind start duration", the process's attributes, and more. */
type Row = readonly [string, Tags?, { readonly tags?: Tags; readonly link?: string }?];

const FORMATS = ['otlp', 'jaeger', 'zipkin'] as const;

/** Writes the same spans in any format. A link is "trace span". */
function read(format: (typeof FORMATS)[number], rows: readonly Row[]): Draft {
  const lines = rows.map(([fields, process = {}, { tags = {}, link } = {}]) => {
    const [id, parent, service = '', kind = '', start = 0, duration = 0] = fields.split(' ');
    const parentId = parent === '-' ? '' : parent;
    const at = ORIGIN + +start;
    const [traceId, spanId] = link?.split(' ') ?? [];
    if (format === 'zipkin') {
      const links = link && { 'otlp.link.0': `${traceId}|${spanId}||{}|0` };
      return span(fields, { tags: { ...process, ...tags, ...links } });
    }
    const list = (all: Tags) =>
      Object.entries(all).map(([key, value]) => {
        return { key, value: format === 'otlp' ? { stringValue: value } : value };
      });
    if (format === 'jaeger') {
      const references = [
        ...(parentId ? [{ refType: 'CHILD_OF', traceID: 'f', spanID: parentId }] : []),
        ...(link ? [{ refType: 'FOLLOWS_FROM', traceID: traceId, spanID: spanId }] : []),
      ];
      const times = { startTime: at, duration: +duration };
      const one = { traceID: 'f', spanID: id, operationName: id, references, ...times };
      const spans = [{ ...one, tags: list({ 'span.kind': kind, ...tags }) }];
      return { spans, process: { serviceName: service, tags: list(process) } };
    }
    const times = { startTimeUnixNano: `${at}000`, endTimeUnixNano: `${at + +duration}000` };
    const one = { traceId: 'f', spanId: id, parentSpanId: parentId, name: id, kind, ...times };
    const spans = [{ ...one, attributes: list(tags), links: link ? [{ traceId, spanId }] : [] }];
    const resource = { attributes: list({ 'service.name': service, ...process }) };
    return { resourceSpans: [{ resource, scopeSpans: [{ spans }] }] };
  });
  return convert(format, lines.map((line) => JSON.stringify(line)).join('\n')).draft;
}

function listLanes({ nodes }: Draft): string[] {
  return nodes.map(({ name }) => name);
}

describe.each(FORMATS)('in %s', (format) => {
  const replicate = (leader: Tags, follower: Tags): Draft =>
    read(format, [
      ['1 - kv CLIENT 20 50', leader],
      ['2 1 kv SERVER 5 30', follower],
      ['3 2 kv - 8 4', follower],
    ]);

  it.each([
    ['service.instance.id', 'n1', 'n2', 'kv n1,kv n2'],
    ['service.instance.id', `${'a'.repeat(32)}`, `${'b'.repeat(32)}`, 'kv aaaaaaaa,kv bbbbbbbb'],
    ['k8s.pod.name', 'kv-0', 'kv-1', 'kv-0,kv-1'],
    ['hostname', 'x', 'y', 'kv x,kv y'],
    ['ip', 167772161, 167772162, 'kv 10.0.0.1,kv 10.0.0.2'],
    ['process.pid', 7, 8, 'kv h pid 7,kv h pid 8'],
  ])('replicas have a lane and a clock each, by %s', (name, first, second, lanes) => {
    const host = name === 'hostname' ? {} : { 'host.name': 'h' };
    const draft = replicate({ ...host, [name]: first }, { ...host, [name]: second });
    const [a, b] = lanes.split(',');
    expect(listSpans(draft)).toEqual([`${a} 1 20+50`, `${b} 2 20+30<${a}`, `${b} 3 23+4<${b}`]);
    expect(listMessages(draft)).toEqual([`2 ${a}@20 ${b}@20`, `reply ${b}@50 ${a}@70`]);
    expect(draft.summary).toContain('Instances of “kv” call each other');
  });

  it('instances that do not call each other share a lane', () => {
    const draft = read(format, [
      ['1 - web CLIENT 0 50'],
      ['2 1 kv SERVER 5 9', { 'host.name': 'x' }],
      ['3 1 kv SERVER 20 9', { 'host.name': 'y' }],
    ]);
    expect(listLanes(draft)).toEqual(['web', 'kv']);
  });

  it('a call between instances without names gets a notice', () => {
    expect(replicate({}, {}).notices).toEqual([expect.stringMatching(/instance.id.*line 2/)]);
  });

  it('a message arrives during the span of a consumer that waits for it', () => {
    const consume = (times: string): Draft =>
      read(format, [
        ['1 - a PRODUCER 10 2'],
        ['9 - b - 0 1'],
        [`2 9 b CONSUMER ${times}`, {}, { link: 'f 1' }],
      ]);
    expect(listMessages(consume('0 20'))).toEqual(['2 a@10 b@12']);
    expect(listMessages(consume('0 11'))).toEqual(['2 a@10 b@11']);
    expect(consume('0 20').notices).toEqual([expect.stringMatching(/is a guess.*line 3/)]);
    expect(listMessages(consume('0 9'))).toEqual([]);
    expect(consume('0 9').notices).toEqual([expect.stringMatching(/later span.*line 3/)]);
  });

  it('a link to a missing span gets a notice', () => {
    const { notices } = read(format, [['1 - a - 0 1', {}, { link: 'e 7' }]]);
    expect(notices).toEqual(['Linked to a span that is not in the file: 1 span (line 1).']);
  });

  it.each<[Tags, string]>([
    [{ error: true }, 'fail'],
    [{ error: 'timeout' }, 'fail timeout'],
    [{ error: 'true', 'error.message': 'full' }, 'fail full'],
    [{ 'otel.status_code': 'ERROR', 'otel.status_description': 'full' }, 'fail full'],
    [{ 'status.code': 2 }, 'fail'],
    [{ 'census.status_code': '14' }, 'fail'],
    [{ error: 'false' }, 'ok'],
    [{ 'otel.status_code': 'OK', 'census.status_code': '0' }, 'ok'],
  ])('the tags %o mean %s', (tags, expected) => {
    const { outcome, error = '' } = read(format, [['1 - a - 0 1', {}, { tags }]]).events[1]!;
    expect(`${outcome} ${error}`.trim()).toBe(expected);
  });

  it('a parent’s id may lack its leading zeros', () => {
    const draft = read(format, [['00b1 - a - 0 9'], ['2 b1 b - 1 1']]);
    expect(listSpans(draft)).toEqual(['a 00b1 0+9', 'b 2 1+1<a']);
  });
});

it('a span that follows from a later one is not moved, but a child is', () => {
  const producer: Row = ['1 - a PRODUCER 10 2'];
  const follower = read('jaeger', [producer, ['2 - b CONSUMER 0 20', {}, { link: 'f 1' }]]);
  expect(listSpans(follower)).toEqual(['a 1 10+2', 'b 2 0+20<a']);
  expect(listMessages(follower)).toEqual(['2 a@10 b@12']);
  expect(listSpans(read('jaeger', [producer, ['2 1 b CONSUMER 0 20']]))[1]).toBe('b 2 10+20<a');
});

it('two spans that link to each other have one message', () => {
  const draft = read('otlp', [
    ['1 - a PRODUCER 10 2', {}, { link: 'f 2' }],
    ['2 - b CONSUMER 0 20', {}, { link: 'f 1' }],
  ]);
  expect(listMessages(draft)).toEqual(['2 a@10 b@12']);
});

describe('Zipkin', () => {
  const at = (ipv4: string, port?: number) => ({
    localEndpoint: { serviceName: 'kv', ipv4, port },
  });

  it('gives each replica that shares a span’s id its own children', () => {
    const { draft } = zipkin([
      span('1 - kv CLIENT 0 50', at('h', 1)),
      span('1 - kv SERVER 10 30', { ...at('h', 2), shared: true }),
      span('1 - kv SERVER 10 30', { ...at('h', 3), shared: true }),
      span('2 1 kv - 11 1', at('h', 3)),
      span('3 2 kv - 11 1', at('h')),
    ]);
    expect(listLanes(draft)).toEqual(['kv h:1', 'kv h:2', 'kv h:3']);
    expect(listSpans(draft).slice(3)).toEqual(['kv h:3 2 11+1<kv h:3', 'kv h:3 3 11+1<kv h:3']);
  });

  it('does not take the port of an outgoing call for an instance', () => {
    const calls = [
      span('1 - kv SERVER 0 9', at('h', 80)),
      span('2 1 kv CLIENT 1 5', at('h', 5123)),
    ];
    expect(listLanes(zipkin(calls).draft)).toEqual(['kv']);
  });

  it('gives a service one lane if its instances need too many', () => {
    const chain = Array.from({ length: 257 }, (_, n) => span(`${n + 1} ${n} kv - 0 1`, at(`${n}`)));
    const { draft } = zipkin(chain);
    expect([listLanes(draft), listMessages(draft)]).toEqual([['kv'], []]);
    expect(draft.notices).toEqual([expect.stringContaining('over 256 lanes')]);
  });

  const LOW = '08485a3953bb6124';
  const WIDE = `463ac35c9f6413ad${LOW}`;
  const PADDED = LOW.padStart(32, '0');

  it.each([
    [[WIDE, LOW], '1', 1],
    [[WIDE, LOW.slice(1)], '-', 1],
    [[LOW, PADDED], '-', 1],
    [[PADDED, WIDE], '1', 1],
    [[PADDED, WIDE], '-', 2],
    [[WIDE, `1${WIDE.slice(1)}`], '1', 2],
  ])('counts the traces %j, with the parent %s, as %i', ([first, second], parent, traces) => {
    const spans = [
      span('1 - a - 0 9', { traceId: first }),
      span(`2 ${parent} b - 1 1`, { traceId: second }),
    ];
    expect(zipkin(spans, { part: ALL_PARTS }).draft.summary).toContain(`in ${traces} trace`);
    expect(listSpans(zipkin(spans, { part: second! }).draft)).toHaveLength(3 - traces);
  });

  it('says that a link to another trace is not drawn', () => {
    const link = { traceId: 'e', tags: { 'otlp.link.0': 'f|1' } };
    const spans = [span('1 - a - 0 9'), span('2 - b - 3 1', link)];
    expect(zipkin(spans).draft.notices).toEqual([expect.stringMatching(/all traces.*line 2/)]);
    expect(zipkin(spans, { part: ALL_PARTS }).draft.notices).toEqual([]);
  });
});
