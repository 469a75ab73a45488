/** Recordings in the forms that test harnesses write. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  buildRecordingFile,
  openRecording,
  type JsonFields,
} from '../../../testing/histories/recording-file.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { openTrace } from '../../../trace/trace.ts';
import { readRecording } from './read.ts';
import { writeRecording } from './write.ts';

const EVENTS: readonly JsonFields[] = [
  { at: 0, kind: 'begin', node: '1', type: 'read', key: '3', state: 'waiting' },
  { at: 1, kind: 'send', node: '1', peer: '2', type: 'get', id: 7, data: { key: '3' }, n: 4 },
  { at: 850, kind: 'deliver', node: '2', cause: 7 },
  { at: 860, kind: 'fact', node: '2', type: 'leads', data: { term: 5 } },
  { at: 870, kind: 'partition', data: { type: 'groups', groups: [['1'], ['2']] } },
  { at: 880, kind: 'clock', node: '2', data: { by: 10 } },
  { at: 900, kind: 'end', node: '1', outcome: 'ok', value: null },
];
const PLAIN = buildRecordingFile(EVENTS, { nodes: ['1', '2'] });
const LINES = EVENTS.map((event) => JSON.stringify(event));

describe('a recording is read identically', () => {
  const nulls = Object.fromEntries(
    'node peer id cause type data state disk variables key value error'
      .split(' ')
      .map((field) => [field, null]),
  );

  it.each([
    ['with quoted numbers', PLAIN.replace(/": ?(\d+)/g, '":"$1"')],
    ['with integer names', PLAIN.replace(/"([12])"/g, '$1').replace('"key":"3"', '"key":3')],
    [
      'with null fields',
      buildRecordingFile(
        EVENTS.map((one) => ({ ...nulls, ...one })),
        { title: null, nodes: null },
      ),
    ],
    ['as JSON Lines', `\ufeff${LINES.join('\r\n\r\n')}\r\n`],
    ['as JSON Lines with a header', ['{"format":"lightcone-recording"}', ...LINES].join('\n')],
    ['as a list', JSON.stringify(EVENTS)],
  ])('%s', (_, text) => {
    expect(text).not.toBe(PLAIN);
    expect(openRecording(text).notices).toEqual([]);
    expect(rewrite(text)).toBe(rewrite(PLAIN));
  });
});

it('null clears the data of a delivery in a file without other null fields', () => {
  const text = buildRecordingFile([EVENTS[1]!, { ...EVENTS[2], data: null }]);
  expect(listEvents(text).map(({ data }) => data)).toEqual([{ key: '3' }, null]);
});

describe('times', () => {
  const notes = (times: string, header = '{"title":""}'): string =>
    times
      .split(' ')
      .reduce(
        (text, at, n) => `${text}\n{"at":${at},"kind":"note","node":"n${n % 2}","data":${n}}`,
        header,
      );

  it.each([
    ['1714644000123456789 1714644000124306789', /as nanoseconds/],
    ['"1714644000123456789" "1714644000124306789"', /as nanoseconds/],
    ['1.714644e18 1.71464400000085E+18', /as nanoseconds/],
    ['1714644000.123456 1714644000.124306', /as seconds since 1970/],
    ['1714644000123.15 1714644000124', /as milliseconds since 1970/],
    ['1714644000123 1714644000973', /as microseconds\. If they are milliseconds, add "unit": "ms"/],
    ['0.25 849.75', /as microseconds\. If they are seconds/],
    ['"2024-05-02T10:00:00Z" "2024-05-02T12:00:00.00085+02:00"', /^$/],
    ['-900 -50', /^$/],
    ['0 8.5e2', /^$/],
  ])('%s are 850 microseconds apart', (times, notice) => {
    const text = notes(times);
    expect(listEvents(text).map(({ at }) => at)).toEqual([0, 850]);
    expect(openRecording(text).trace.ends).toBe(850);
    expect(openRecording(text).notices.join()).toMatch(notice);
    expect(rewrite(rewrite(text))).toBe(rewrite(text));
  });

  it.each([
    ['s', '0.00085'],
    ['ms', '0.85'],
    ['ns', '850000'],
  ])('can be in %s', (unit, at) => {
    const text = notes(`0 ${at}`, `{"unit":"${unit}","begins":-${at},"ends":${at}}`);
    expect(listEvents(text).map((event) => event.at)).toEqual([850, 1700]);
    expect(openRecording(text).notices).toEqual([]);
  });

  it.each([
    '1714644000123456003 1714644000123456002 1714644000123456001',
    '1714644000.123456003 1714644000.123456002 1714644000.123456001',
    '0.1 0 -0.1',
  ])('within one microsecond keep their exact order: %s', (times) => {
    expect(listEvents(notes(times)).map(({ data }) => data)).toEqual([2, 1, 0]);
  });

  it.each([
    ['0 5000000000', /^Event 1, on line 3: .* set “unit”/],
    ['1e30', /^Event 0, on line 2: the time “1e30” is too large/],
  ])('that do not fit are rejected: %s', (times, error) => {
    expect(readRecording(notes(times))).toEqual({
      line: expect.any(Number),
      ok: false,
      error: expect.stringMatching(error),
    });
  });
});

it('64-bit ids keep all their digits', () => {
  const text = PLAIN.replace(/:7\b/g, ':10276657743932975437').replace(
    '{"key":"3"}',
    '[9007199254740993]',
  );
  expect(listEvents(text)[2]).toMatchObject({ cause: 1, data: ['9007199254740993'] });
});

it('names may contain slashes', () => {
  const pod = `kube-system/${'x'.repeat(70)}`;
  const places = [
    ['a/b', 'c'],
    ['a', 'b/c'],
    ['a%2Fb', 'c'],
    [pod, ''],
  ] as const;
  const text = buildRecordingFile([
    ...places.map(([node, part]) => ({ at: 0, kind: 'begin', node, part, type: `op of ${node}` })),
    ...places.map(([node, part]) => ({ at: 1, kind: 'end', node, part, outcome: 'ok' })),
    { at: 2, kind: 'partition', data: { type: 'groups', groups: [['a/b'], [pod]] } },
    { at: 3, kind: 'clock', node: pod, data: { by: 5 } },
  ]);
  expect(listEvents(text).slice(4, 8)).toMatchObject(
    places.map(([node, part]) => ({ node, part, type: `op of ${node}` })),
  );
  expect([0, 1, 2, 3].map(openTrace(openRecording(text).trace).lane)).toEqual([0, 1, 2, 3]);
  expect(rewrite(rewrite(text))).toBe(rewrite(text));
});

it('the error for a truncated last line names the line', () => {
  expect(readRecording(LINES.join('\n').slice(0, -9))).toEqual({
    code: 'syntax-error',
    line: 7,
    ok: false,
    error: expect.stringMatching(/^Line 7 is incomplete: /),
  });
});

it('the JSON Lines example of the manual opens', () => {
  const page = readFileSync(
    new URL('../../../../docs/reference/recording-format.md', import.meta.url),
    'utf8',
  );
  const [, delivery] = listEvents(/```jsonl \S+\n([^`]*)/.exec(page)?.[1] ?? '');
  expect(delivery).toMatchObject({ at: 850, node: 'default/etcd-0', peer: 'default/client' });
});

function listEvents(text: string): TraceEvent[] {
  const trace = openTrace(openRecording(text).trace);
  return Array.from({ length: trace.length }, (_, index) => trace.event(index));
}

function rewrite(text: string): string {
  const written = writeRecording(openRecording(text));
  if (!written.ok) throw new Error(written.error);
  return written.value;
}
