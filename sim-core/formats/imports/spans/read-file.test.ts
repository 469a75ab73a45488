import { describe, expect, it } from 'vitest';
import { assert } from '../../../base/assert.ts';
import {
  convert,
  listMessages,
  listSpans,
  ORIGIN,
  span,
} from '../../../testing/histories/spans.ts';
import { detectFormat } from '../../open/detect.ts';
import type { Draft } from '../draft.ts';

function open(...lines: readonly (string | object)[]): Draft {
  const text = lines.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))).join('\n');
  const detected = detectFormat(Uint8Array.from(text, (letter) => letter.charCodeAt(0)));
  assert(detected.is === 'spans', 'the text has spans');
  return convert(detected.format, text).draft;
}

function otlp(spanId: string, more: object = {}): object {
  const times = { startTimeUnixNano: `${ORIGIN}000`, endTimeUnixNano: `${ORIGIN + 5}000` };
  const spans = [{ traceId: 'f', spanId, name: spanId, ...times, ...more }];
  return { resourceSpans: [{ scopeSpans: [{ spans }] }] };
}

it('reads a 64-bit integer that is written as two halves', () => {
  const split = (value: bigint) => ({
    low: Number(value % 2n ** 32n) | 0,
    high: Number(value >> 32n),
  });
  const nanos = (micros: number) => split(BigInt(ORIGIN + micros) * 1000n);
  const times = { startTimeUnixNano: nanos(0), endTimeUnixNano: nanos(2_000_000) };
  expect(times.endTimeUnixNano.low).toBeLessThan(0);
  expect(listSpans(open(otlp('1', times)))).toEqual(['unknown_service 1 0+2000000']);
});

describe('other output', () => {
  it.each(['Listening on 80', '[INFO] up {', '{ port: 80 }', '{"level":"info"}', '{', 'say "hi'])(
    'such as %s is skipped with a notice',
    (other) => {
      for (const write of [otlp, (id: string) => [span(`${id} - a - 0 5`)]]) {
        const draft = open(other, write('1'), other, write('2'), other);
        expect(draft.events.map(({ line }) => line)).toEqual([2, 2, 4, 4]);
        expect(draft.notices).toEqual([expect.stringMatching(/3 lines of other.*line 1 of/)]);
      }
    },
  );

  it('may precede spans on their line', () => {
    const [first, second] = [otlp('1'), otlp('2')].map((one) => JSON.stringify(one));
    expect(listSpans(open(`INFO: ${first}`, `app-1  | ${second}`))).toHaveLength(2);
  });

  it('may be a line that was cut off', () => {
    const { notices } = open(otlp('1'), JSON.stringify(otlp('2')).slice(0, 70), otlp('3'));
    expect(notices).toEqual([expect.stringMatching(/1 record with damaged.*line 2 of/)]);
  });

  it('is no excuse for an error within one document', () => {
    const [a, b] = ['1', '2'].map((id) => JSON.stringify(span(`${id} - a - 0 5`)));
    expect(() => open(`[${a!.replace(':', '')},`, b!, ']')).toThrow('line 1, column');
  });
});

describe('Zipkin v1', () => {
  const note = (value: string, at: number, serviceName: string) => {
    return { value, timestamp: ORIGIN + at, endpoint: { serviceName } };
  };
  const create = (id: string, more: object) => ({ traceId: 'f', id, name: id, ...more });
  const client = [note('cs', 0, 'a'), note('cr', 30, 'a')];
  const server = [note('sr', 5, 'b'), note('retry', 7, 'b'), note('ss', 20, 'b')];
  const binaryAnnotations = [{ key: 'error', value: 'full', endpoint: { serviceName: 'b' } }];

  it.each([
    [[create('1', { annotations: [...client, ...server], binaryAnnotations })]],
    [
      [
        create('1', { annotations: server, binaryAnnotations }),
        create('1', { annotations: client }),
      ],
    ],
  ])('has a span for each end of a call %#', (spans) => {
    const draft = open(spans);
    expect(listMessages(draft)).toEqual(['1 a@0 b@5', 'reply b@20 a@30']);
    expect(draft.events.filter(({ error, data }) => error ?? data)).toMatchObject([
      { node: 'b', data: 'retry' },
      { node: 'b', error: 'full' },
    ]);
  });

  it('has local spans and one-way messages', () => {
    const local = { binaryAnnotations: [{ key: 'lc', value: '', endpoint: { serviceName: 'a' } }] };
    const draft = open([
      create('1', { ...local, timestamp: ORIGIN, duration: 9 }),
      create('2', { parentId: '1', annotations: [note('ms', 1, 'a'), note('mr', 4, 'b')] }),
    ]);
    expect(listSpans(draft)).toEqual(['a 1 0+9', 'a 2 1+0<a', 'b 2 4+0<a']);
  });
});

describe('a console exporter', () => {
  const JAVASCRIPT = `{
  resource: { attributes: { 'service.name': 'b', args: [ 'x', ... 2 more items ] } },
  instrumentationScope: { name: 'demo', version: undefined },
  traceId: 'f',
  parentSpanContext: {
    spanId: '1',
    traceState: TraceState { _internalState: Map(1) { 'k' => 'v' } }
  },
  name: "it's",
  id: '2',
  kind: 1,
  timestamp: ${ORIGIN + 5}.5,
  duration: 15.25,
  attributes: [Object: null prototype] { deep: [Array], ratio: NaN, tiny: 1e-7 },
  status: {
    code: 2,
    message: 'disk\\n' +
      \`"full" isn't\`
  },
  events: [ { name: 'retry', time: [ 1700000000, 7000 ] } ],
  links: []
}`;
  const error = 'disk\n"full" isn\'t';
  const python = {
    name: "it's",
    kind: 'SpanKind.SERVER',
    parent_id: '0x1',
    context: { trace_id: '0xf', span_id: '0x2' },
    start_time: '2023-11-14T22:13:20.000005Z',
    end_time: '2023-11-14T22:13:20.000020Z',
    status: { status_code: 'ERROR', description: error },
    events: [{ name: 'retry', timestamp: '2023-11-14T22:13:20.000007Z' }],
    resource: { attributes: { 'service.name': 'b' } },
  };
  const go = {
    Name: "it's",
    SpanKind: 2,
    Parent: { SpanID: '1' },
    Links: null,
    SpanContext: { TraceID: 'f', SpanID: '2' },
    StartTime: '2023-11-15T03:43:20.000005999+05:30',
    EndTime: '2023-11-14T14:13:20.00002-08:00',
    Status: { Code: 'Error', Description: error },
    Events: [{ Name: 'retry', Time: '2023-11-14T22:13:20.000007Z' }],
    Resource: [{ Key: 'service.name', Value: { Type: 'STRING', Value: 'b' } }],
  };

  it.each([
    ['JavaScript', JAVASCRIPT],
    ['Python', JSON.stringify(python, null, 4)],
    ['Go', JSON.stringify(go)],
  ])('of %s is read among other output', (_, text) => {
    const draft = open('Listening', text, 'Done', text);
    expect(listSpans(draft)).toEqual(["b it's 5+15"]);
    expect(draft.events).toMatchObject([
      { span: 'server', trace: 'f', line: 2, details: { 'missing parent': '1' } },
      { data: 'retry', at: ORIGIN + 7 },
      { outcome: 'fail', error },
    ]);
    expect(draft.notices[1]).toContain(`1 span (line ${text.split('\n').length + 3})`);
  });
});
