import { describe, expect, it } from 'vitest';
import {
  convert,
  listMessages,
  listSpans,
  ORIGIN,
  span,
  zipkin,
} from '../../../testing/histories/spans.ts';
import { ALL_PARTS } from '../source.ts';

describe('OTLP', () => {
  const nanos = (micros: number): string => `${ORIGIN + micros}999`;
  const times = (start: number, end: number) => ({
    startTimeUnixNano: nanos(start),
    endTimeUnixNano: nanos(end),
  });
  const batch = (name: string, spans: object[], list = 'scopeSpans') => ({
    resource: { attributes: [{ key: 'service.name', value: { stringValue: name } }] },
    [list]: [{ spans }],
  });
  const client = { traceId: 'FF', spanId: '0A', name: 'get', kind: 3, ...times(0, 50) };
  const server = {
    traceId: '/w==',
    spanId: 'Cw==',
    parentSpanId: 'Cg==',
    name: 'serve',
    ...times(10, 40),
    kind: 'SPAN_KIND_SERVER',
    status: { code: 'STATUS_CODE_ERROR', message: 'full' },
    attributes: [
      { key: '__proto__', value: { arrayValue: { values: [{ intValue: '7' }] } } },
      { key: 'big', value: { intValue: '9007199254740993' } },
    ],
    events: [{ timeUnixNano: nanos(20), name: 'retry' }],
  };
  const lines = [
    { resourceSpans: [batch('shop/web', [client])] },
    { resourceMetrics: [] },
    { batches: [batch('db', [server], 'instrumentationLibrarySpans')] },
  ].map((line) => JSON.stringify(line));

  it('joins a trace from lines in several dialects', () => {
    const { draft } = convert('otlp', lines.join('\n'));
    expect(draft.summary).toBe('OTLP: 2 spans in 1 trace from 2 services.');
    expect(listSpans(draft)).toEqual(['shop/web get 0+50', 'db serve 10+30<shop/web']);
    expect(listMessages(draft)).toEqual(['serve shop/web@0 db@10', 'reply db@40 shop/web@50']);
    expect(draft.events.slice(3, 6)).toMatchObject([
      { kind: 'begin', span: 'server', trace: 'ff', line: 3, cause: 2 },
      { kind: 'note', data: 'retry', at: ORIGIN + 20, parent: 3 },
      { kind: 'end', outcome: 'fail', error: 'full' },
    ]);
    expect(JSON.stringify(draft.events[3]?.details)).toBe(
      '{"__proto__":[7],"big":"9007199254740993","span id":"0b","service.name":"db"}',
    );
  });

  it('keeps the whole spans of a cut-off file, and says so', () => {
    const { draft } = convert('otlp', lines.join('\n').slice(0, -20));
    expect(listSpans(draft)).toEqual(['shop/web get 0+50']);
    expect(draft.notices).toEqual([expect.stringContaining('cut off in line 3')]);
  });

  it('draws a link as a message only if it names an earlier span that is shown', () => {
    const link = (traceId: string, spanId: string) => ({ links: [{ traceId, spanId }] });
    const producer = { ...client, kind: 4, ...link('1', '2') };
    const consumer = { traceId: '1', spanId: '2', name: 'eat', ...times(70, 80) };
    const batches = [batch('a', [producer]), batch('b', [{ ...consumer, ...link('ff', '0a') }])];
    const text = JSON.stringify({ batches });
    const { draft } = convert('otlp', text, { part: ALL_PARTS });
    expect(listMessages(draft)).toEqual(['eat a@0 b@70']);
    expect(draft.events.flatMap(({ links = [] }) => links)).toEqual([0]);
    expect(listMessages(convert('otlp', text, { part: '1' }).draft)).toEqual([]);
  });

  it('does not copy a large resource to every span', () => {
    const attributes = Array.from({ length: 3000 }, (_, n) => ({ key: `k${n}`, value: {} }));
    const spans = Array.from({ length: 50 }, (_, n) => ({ ...client, spanId: `${n + 1}` }));
    const text = JSON.stringify({ batches: [{ ...batch('a', spans), resource: { attributes } }] });
    const { events } = convert('otlp', text).draft;
    expect(events.filter(({ details = {} }) => 'k0' in details)).toHaveLength(5);
  });

  it('refuses a file with metrics only by name', () => {
    expect(() => convert('otlp', lines[1]!)).toThrow('has metrics but no spans');
  });
});

describe('Jaeger', () => {
  const refer = (refType: string, spanID: string) => ({ refType, traceID: 'f', spanID });
  const create = (spanID: string, processID: string, start: number, more: object = {}) => {
    const times = { startTime: ORIGIN + start, duration: 5 };
    return { traceID: 'f', spanID, operationName: spanID, processID, ...times, ...more };
  };
  const trace = {
    spans: [
      create('1', 'p1', 0),
      create('2', 'p2', 1, { tags: [{ key: 'error', value: false }] }),
      create('3', 'p3', 9, {
        references: [refer('FOLLOWS_FROM', '1'), refer('CHILD_OF', '2')],
        tags: [{ key: 'error', value: true }],
        process: { serviceName: 'c' },
      }),
    ],
    processes: { p1: { serviceName: 'a' }, p2: { serviceName: 'b' } },
  };

  it.each([[trace], [{ data: trace }], [{ data: [trace] }]])('reads wrapping %#', (value) => {
    const { draft } = convert('jaeger', JSON.stringify(value));
    expect(listSpans(draft)).toEqual(['a 1 0+5', 'b 2 1+5', 'c 3 9+5<b']);
    expect(listMessages(draft)).toEqual(['3 b@6 c@9', '3 a@5 c@9']);
    expect(draft.events.flatMap(({ outcome }) => outcome ?? [])).toEqual(['ok', 'fail', 'ok']);
  });
});

describe('Zipkin', () => {
  it('nests the halves of a shared id, and gives each its own children', () => {
    const { draft } = zipkin([
      span('1 - b SERVER 10 30', { shared: true }),
      span('1 - a CLIENT 0 50'),
      span('2 1 a - 11 1'),
      span('3 1 b - 12 1'),
      span('4 1 c - 13 1'),
    ]);
    const expected = ['a 1 0+50', 'b 1 10+30<a', 'b 3 12+1<b', 'c 4 13+1<b', 'a 2 11+1<a'];
    expect(listSpans(draft)).toEqual(expected);
  });

  it('merges parts and duplicates, and counts what has no time', () => {
    const whole = span('2 1 a - 3 -');
    const part = span('1 - a - - 9', { tags: { error: '' } });
    const { draft } = zipkin([span('1 - a SERVER 0 -'), part, whole, whole, span('3 - a - - 1')]);
    expect(listSpans(draft)).toEqual(['a 1 0+9', 'a 2 3+0<a']);
    expect(draft.events.flatMap(({ outcome }) => outcome ?? [])).toEqual(['info', 'fail']);
    expect(draft.notices).toEqual([
      'Merged with another entry for the same span: 2 spans (for example in line 4).',
      'Left out for lack of a start time: 1 span (line 5).',
    ]);
  });

  it('names the line of a span without an id', () => {
    expect(() => zipkin([span('1 - a - 0 1'), span('- - a - 0 1')])).toThrow('line 2: this span');
  });
});

describe('clock skew', () => {
  const early = [span('1 - a CLIENT 20 50'), span('2 1 b SERVER 5 30'), span('3 2 b - 8 4')];

  it('moves an early server with its children', () => {
    const { draft, choices } = zipkin(early);
    expect(listSpans(draft)).toEqual(['a 1 20+50', 'b 2 20+30<a', 'b 3 23+4<b']);
    const begins = draft.events.filter(({ kind }) => kind === 'begin');
    expect(begins.map(({ moved }) => moved)).toEqual([0, 15, 15]);
    expect(choices.skew).toEqual({ spans: 2, isCorrected: true });
  });

  it('keeps the logged times on request, without the impossible message', () => {
    const { draft, choices } = zipkin(early, { correctSkew: false });
    expect(listSpans(draft)).toEqual(['a 1 20+50', 'b 2 5+30<a', 'b 3 8+4<b']);
    expect(listMessages(draft)).toEqual(['reply b@35 a@70']);
    expect(draft.summary).toContain('1 message that would arrive before it was sent is left out');
    expect(choices.skew).toEqual({ spans: 2, isCorrected: false });
  });

  it.each([
    ['moves a late server back', 30, {}, 20, ['2 a@0 b@20', 'reply b@50 a@50']],
    ['leaves it if the client failed', 30, { tags: { error: 'timeout' } }, 40, ['2 a@0 b@40']],
    ['leaves it if it is longer than the client', 51, {}, 40, ['2 a@0 b@40']],
  ])('%s', (_, duration, client, start, messages) => {
    const { draft } = zipkin([
      span('1 - a CLIENT 0 50', client),
      span(`2 1 b SERVER 40 ${duration}`),
    ]);
    expect(listSpans(draft)[1]).toBe(`b 2 ${start}+${duration}<a`);
    expect(listMessages(draft)).toEqual(messages);
  });

  it('gives no cause to a child that begins before its parent in one service', () => {
    const { events } = zipkin([span('1 - a - 5 9'), span('2 1 a - 4 2')]).draft;
    expect(events[1]).toMatchObject({ type: '2', at: ORIGIN + 4, parent: 0 });
    expect(events[1]?.cause).toBeUndefined();
  });
});

describe('traces', () => {
  it('makes roots of spans in a cycle or without their parent', () => {
    const cycles = [span('1 2 a - 0 1'), span('2 1 a - 1 1'), span('3 3 a - 2 1')];
    const { draft } = zipkin([...cycles, span('4 9 a - 3 1')]);
    expect(listSpans(draft)).toEqual(['a 1 0+1', 'a 2 1+1<a', 'a 3 2+1', 'a 4 3+1']);
    expect(draft.notices.join()).toMatch(/missing: 1 span \(line 4\).*cycle: 2 spans/);
  });

  it('reads a chain of parents that is deeper than the call stack', () => {
    const chain = Array.from({ length: 15_000 }, (_, n) => span(`${n + 1} ${n} a - ${n} 1`));
    expect(zipkin(chain).draft.events[14_999]).toMatchObject({ type: '15000', parent: 14_998 });
  });

  it('opens the slowest failed trace, or else the largest', () => {
    const large = [span('1 - a - 0 99'), span('2 1 a - 1 1')];
    const fail = (traceId: string, duration: number) =>
      span(`1 - b - 5 ${duration}`, { traceId, tags: { error: 'x' } });
    const { parts } = zipkin([...large, fail('c', 2), fail('d', 3)]).choices;
    expect(parts?.chosen).toBe('d');
    expect(parts?.rows[0]).toEqual({ id: 'f', title: 'a: 1', size: 2, duration: 99, errors: 0 });
    const small = span('1 - b - -5 500', { traceId: 'e' });
    expect(zipkin([small, ...large]).choices.parts?.chosen).toBe('f');
    expect(() => zipkin(large, { part: 'nope' })).toThrow('There is no trace “nope”');
  });
});
