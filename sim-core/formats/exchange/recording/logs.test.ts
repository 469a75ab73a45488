/** Logs of real systems: unsorted, truncated at both ends, and written with skewed clocks. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../base/json.ts';
import {
  buildRecordingFile,
  openRecording,
  type JsonFields,
} from '../../../testing/histories/recording-file.ts';
import { lightCone } from '../../../trace/causality.ts';
import { computeSpans } from '../../../trace/spans.ts';
import { openTrace } from '../../../trace/trace.ts';
import { transcript } from '../../../trace/words/transcript.ts';
import { writeRecording } from './write.ts';

describe('a message', () => {
  it('inherits its payload from its send', () => {
    const result = readLog([send(1000, 'A', 'B', 'm1'), deliver(1850, 'B', 'm1')]);
    expect(result.lines).toEqual(['0.000  A -> B  put {"x":1}', '0.850  B <- A  put {"x":1}']);
    expect(result.notices).toEqual([]);
  });

  it('is delivered even if its send is not in the log', () => {
    const event = { ...deliver(5, 'B', 'm0'), type: 'put', peer: 'A' };
    const { lines, notices } = readLog([event, send(9, 'B', 'A', 'm1'), deliver(12, 'A', 'm1')]);
    expect(lines[0]).toBe('0.000  B <- A  put');
    expect(notices).toEqual(['The cause of 1 event is not in the recording (first: “m0”).']);
  });

  it('that never arrives is lost when due, unless the log ends first', () => {
    const { lines, notices, spans } = readLog([
      send(0, 'A', 'B', 'm1'),
      deliver(400, 'B', 'm1'),
      send(1000, 'A', 'B', 'm2'),
      send(2000, 'A', 'B', 'm3'),
      note(2300, 'A', 'over'),
    ]);
    expect(lines).toContain('1.400  B <- A  ✕ put {"x":1} lost:');
    expect(spans.messages.map(({ fate }) => fate)).toEqual(['delivered', 'lost', 'underway']);
    expect(notices).toEqual(['1 message was sent but never received, and shown as lost.']);
  });

  it('that arrives twice was duplicated', () => {
    const { spans } = readLog([
      send(0, 'A', 'B', 'm1'),
      deliver(400, 'B', 'm1'),
      deliver(400, 'B', 'm1'),
      deliver(900, 'B', 'm1'),
    ]);
    expect(spans.messages).toMatchObject([
      { sent: 0, from: 0, copy: 0, fate: 'delivered' },
      { sent: 0, copy: 1, fate: 'delivered' },
      { sent: 0, copy: 2, fate: 'delivered' },
    ]);
  });
});

describe('the order of events', () => {
  const baseline = [
    send(0, 'A', 'B', 'm1'),
    deliver(400, 'B', 'm1'),
    note(450, 'B', 'done'),
    send(500, 'B', 'A', 'm2'),
    deliver(950, 'A', 'm2'),
    note(2000, 'A', 'done'),
  ];

  it('does not depend on the order of the lines', async () => {
    const lines = readLog(baseline).lines;
    await fc.assert(
      fc.property(fc.shuffledSubarray(baseline, { minLength: baseline.length }), (shuffled) => {
        expect(readLog(shuffled).lines).toEqual(lines);
      }),
    );
  });

  it('survives clock skew: the clock is set forward and keeps its rate', () => {
    const late = baseline
      .map((event) => (event['node'] === 'B' ? earlier(event, 5000) : event))
      .map(sinceEpoch);
    const { lines, notices } = readLog(late);
    expect(lines).toEqual([
      '0.000  A -> B  put {"x":1}',
      '0.000  B <- A  put {"x":1}',
      '0.050  B       # done',
      '0.100  B -> A  put {"x":1}',
      '0.950  A <- B  put {"x":1}',
      '2.000  A       # done',
    ]);
    expect(notices).toEqual([
      'Messages arrive before they were sent, so clocks were set forward: B’s by 4.6 ms.',
    ]);
  });

  it('survives clock drift: an event is moved after its cause', () => {
    const drifting = [
      send(0, 'A', 'B', 'm1'),
      deliver(-1000, 'B', 'm1'),
      send(5000, 'B', 'A', 'm2'),
      deliver(4000, 'A', 'm2'),
      note(4500, 'A', 'done'),
    ].map(sinceEpoch);
    const { lines, notices } = readLog(drifting);
    expect(lines).toEqual([
      '1.000  A -> B  put {"x":1}',
      '1.000  B <- A  put {"x":1}',
      '6.000  B -> A  put {"x":1}',
      '6.000  A <- B  put {"x":1}',
      '6.000  A       # done',
    ]);
    expect(notices).toEqual([
      'The clocks put 3 events before the cause, so the times were moved forward.',
    ]);
  });

  it('respects causality for any clock offsets', async () => {
    await fc.assert(
      fc.property(fc.array(message, { maxLength: 30 }), offsets, (messages, clocks) => {
        const events = messages.flatMap(({ from, to, at, took }, number) => [
          earlier(send(at, from, to, number), clocks[from] ?? 0),
          earlier(deliver(at + took, to, number), clocks[to] ?? 0),
        ]);
        const { trace } = readLog(events.map(sinceEpoch));
        for (let index = 0; index < trace.length; index++) {
          expect(trace.cause(index)).toBeLessThan(index);
          expect(trace.at(index)).toBeGreaterThanOrEqual(index > 0 ? trace.at(index - 1) : 0);
        }
      }),
    );
  });

  const names = ['A', 'B', 'C'];
  const offsets = fc.record(Object.fromEntries(names.map((name) => [name, fc.nat(5000)])));
  const message = fc
    .record({
      way: fc.shuffledSubarray(names, { minLength: 2 }),
      at: fc.nat(9000),
      took: fc.nat(900),
    })
    .map(({ way: [from = '', to = ''], ...times }) => ({ from, to, ...times }));
});

describe('a node', () => {
  it('keeps its last reported state until it crashes', () => {
    const { trace, spans } = readLog([
      {
        ...note(0, 'A', 'up'),
        state: 'follower',
        variables: { term: 1, log: [] },
        disk: { term: 1 },
      },
      { ...note(10, 'A', 'won'), state: 'leader', variables: { term: 2 }, gone: ['log'] },
      { at: 20, kind: 'crash', node: 'A', states: { '': { state: null, disk: { term: 2 } } } },
      { at: 30, kind: 'restart', node: 'A' },
    ]);
    const states = [0, 1, 2, 3].map((event) => trace.stateAt(0, event)?.parts[0]);
    const durable = { term: 1 };
    expect(states).toEqual([
      { name: '', value: 'follower', context: { term: 1, log: [] }, durable },
      { name: '', value: 'leader', context: { term: 2 }, durable },
      { name: '', value: null, context: {}, durable: { term: 2 } },
      { name: '', value: null, context: {}, durable: { term: 2 } },
    ]);
    expect(spans.intervals).toMatchObject([{ kind: 'down', from: 2, until: 3 }]);
  });

  it('ends calls by id, else latest first, and the rest when the log ends', () => {
    const call = (at: number, id: string) => ({ at, kind: 'begin', node: 'A', id, type: id });
    const end = { kind: 'end', node: 'A', outcome: 'ok' };
    const { spans } = readLog([
      call(0, 'a'),
      call(1, 'b'),
      call(2, 'c'),
      call(3, 'd'),
      { ...end, at: 4, cause: 'b', value: 7 },
      { ...end, at: 5 },
    ]);
    expect(spans.operations).toMatchObject([
      { name: 'a', outcome: 'info', ended: 6, error: 'still open at the end of the recording' },
      { name: 'b', outcome: 'ok', ended: 4, value: 7 },
      { name: 'c', outcome: 'info', ended: 7 },
      { name: 'd', outcome: 'ok', ended: 5 },
    ]);
  });
});

it('payloads survive a round trip: numbers, nested objects and any key', async () => {
  const odd = { '10': 1, '9': -0.5, __proto__: null, constructor: [1e300, '\ud800', '\u2028'] };
  const values = fc.oneof(
    fc.jsonValue({ maxDepth: 4 }).map((value) => value as Json),
    fc.constant(JSON.parse(`{"__proto__":${JSON.stringify(odd)},"2":{"1":null}}`) as Json),
  );
  await fc.assert(
    fc.property(values, values, (payload, held) => {
      const event = { ...note(0, 'A', payload), variables: { held }, disk: held };
      const recording = openRecording(buildRecordingFile([event]));
      const trace = openTrace(recording.trace);
      const own = trace.stateAt(0, 0)?.parts[0];
      const plain = (value: Json | undefined) => JSON.parse(JSON.stringify(value)) as Json;
      expect(trace.event(0).data).toEqual(plain(payload));
      expect([own?.context, own?.durable]).toEqual([{ held: plain(held) }, plain(held)]);
      const text = writeRecording(recording);
      expect(text.ok && writeRecording(openRecording(text.value))).toEqual(text);
    }),
  );
});

it('required fields are written even if they are empty', () => {
  const call = { at: 0, kind: 'begin', node: 'A', type: '' };
  const text = writeRecording(
    openRecording(buildRecordingFile([call, { at: 1, kind: 'bound', why: '' }])),
  );
  expect(text.ok && writeRecording(openRecording(text.value))).toEqual(text);
});

it('a repaired recording is written in its repaired form', () => {
  const events = [
    deliver(0, 'B', 'm1'),
    send(500, 'A', 'B', 'm1'),
    send(600, 'A', 'B', 'm2'),
    note(9000, 'A', 'over'),
    { at: 700, kind: 'begin', node: 'A', type: 'get' },
  ];
  const repaired = openRecording(buildRecordingFile(events));
  const text = writeRecording(repaired);
  const again = openRecording(text.ok ? text.value : '');
  expect(repaired.notices).toHaveLength(2);
  expect(again).toEqual({ ...repaired, notices: [] });
  expect(lightCone(openTrace(again.trace), 0).future).toEqual([1, 0]);
});

function readLog(events: readonly JsonFields[]) {
  const { trace: data, notices } = openRecording(buildRecordingFile(events));
  const trace = openTrace(data);
  const lines = transcript(trace)
    .split('\n')
    .map((line) => line.trim());
  return { trace, notices, lines, spans: computeSpans(trace) };
}

function send(at: number, node: string, peer: string, id: Json): JsonFields {
  return { at, kind: 'send', node, peer, id, type: 'put', data: { x: 1 } };
}

function deliver(at: number, node: string, cause: Json): JsonFields {
  return { at, kind: 'deliver', node, cause };
}

function note(at: number, node: string, data: Json): JsonFields {
  return { at, kind: 'note', node, data };
}

function sinceEpoch(event: JsonFields): JsonFields {
  return earlier(event, -1_714_644_000_000_000);
}

function earlier(event: JsonFields, by: number): JsonFields {
  return { ...event, at: Number(event['at']) - by };
}
