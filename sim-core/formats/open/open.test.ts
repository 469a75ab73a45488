import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { readRecording } from '../exchange/recording/read.ts';
import { writeRecording } from '../exchange/recording/write.ts';
import { buildRecordingFile, openRecording } from '../../testing/histories/recording-file.ts';
import { readAnnotation } from '../../trace/annotation-columns.ts';
import { computeSpans } from '../../trace/spans.ts';
import { openTrace } from '../../trace/trace.ts';
import { judgeInput, readForJudging } from './judge-files.ts';
import { INPUT_TOO_LARGE, MAX_FILES, MAX_INPUT_BYTES, TOO_MANY_FILES } from '../imports/limits.ts';
import { openFiles } from './open.ts';
import { REFUSALS } from '../imports/refusals.ts';
import type { ImportOptions, InputFile } from '../imports/source.ts';
import { unpack } from '../imports/unpack.ts';

const manual = ['guide/importing', 'reference/imports']
  .map((page) => readFileSync(new URL(`../../../docs/${page}.md`, import.meta.url), 'utf8'))
  .join('');
const EXAMPLES = new Map(
  [...manual.matchAll(/^```\w+ (\S+)\n(.*?)^```/gms)].map(([, name, text]) => [name!, text!]),
);
const HISTORY = EXAMPLES.get('history.edn')!;

function toFile(name: string, content: string | Uint8Array): InputFile {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  return { name, size: bytes.length, read: (length) => bytes.subarray(0, length) };
}

function unwrap<T>(result: { ok: true; value: T } | { ok: false; error: string }): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function open(files: readonly InputFile[], options: ImportOptions = {}) {
  return unwrap(unwrap(openFiles(files, undefined, options)).convert(options));
}

describe.each([
  ['history.edn', 'jepsen'],
  ['history.txt', 'jepsen'],
  ['events.csv', 'jepsen'],
  ['otlp.json', 'otlp'],
  ['jaeger.json', 'jaeger'],
  ['zipkin.json', 'zipkin'],
  ['shiviz.log', 'shiviz'],
])('the manual’s %s', (name, format) => {
  const text = EXAMPLES.get(name)!;
  const { recording } = open([toFile('file', text)]);

  it('is recognised by its content, however it was saved', () => {
    expect(unwrap(openFiles([toFile('file', text)])).format).toBe(format);
    expect(recording.notices).toEqual([]);
    const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
    for (const saved of [
      gzipSync(text),
      `\ufeff${text.replaceAll('\n', '\r\n')}`,
      text.replaceAll('\n', '\r'),
      utf16,
    ]) {
      expect(open([toFile('file', saved)]).recording).toEqual(recording);
    }
  });

  it('converts to a recording that reads back unchanged', () => {
    const written = unwrap(writeRecording(recording));
    const read = unwrap(readRecording(written));
    expect([read.notices, read.summary, read.verdicts]).toEqual([
      [],
      recording.summary,
      recording.verdicts,
    ]);
    expect(read.trace.annotations).toEqual(recording.trace.annotations);
    expect(read.trace.at).toEqual(recording.trace.at);
  });
});

it.each([
  ['itf', '{"#meta":{},"vars":["x"],"states":[{"x":1}]}'],
  ['tlc', 'TLC2 Version 2.19\nState 1: <Initial predicate>\n/\\ x = 1\n'],
  ['tlc', '{"state":[[1,{"x":1}]],"action":[]}'],
  ['etcd-raft', '{"ts":1,"event":{"name":"Commit","nid":"1"}}\n'],
  ['protobuf', '\n\x20\n\x1e\n\x1c\n\x0cservice.name\x12\x05'],
  ['console-spans', 'Activity.TraceId:  1a\nActivity.SpanId:  2b\n'],
  ['console-spans', '{"name":"a","context":{"trace_id":"0x1","span_id":"0x2"}}'],
  ['jepsen-results', '{:linear {:valid? false, :op {:type :ok}}, :valid? false}'],
  ['jepsen-store', 'JEPSEN\0\0\0\x01'],
  ['archive', 'PK\x03\x04....'],
  ['lightcone', '{"format":"lightcone-run"}'],
  ['empty', ' \n'],
  ['unknown', 'Dear diary,\n'],
] as const)('a file of the kind %s is refused by name', (reason, text) => {
  const error = REFUSALS[reason];
  const page = /docs\/(\S+)\.md/.exec(error)?.[1];
  expect(openFiles([toFile('file', text)])).toEqual({ ok: false, error, manual: page });
});

describe('gzip', () => {
  const operations = Array.from({ length: 400 }, (_, value) =>
    ['invoke', 'ok'].map((type) => `{:process 0 :type :${type} :f :write :value ${value}}\n`),
  );
  const packed = gzipSync(operations.flat().join(''));

  it('that is cut off keeps its whole entries, and says so', () => {
    const { recording } = open([toFile('cut', packed.subarray(0, packed.length / 2))]);
    expect(recording.trace.length).toBeGreaterThan(200);
    expect(recording.trace.length).toBeLessThan(600);
    expect(recording.notices.join()).toMatch(/cut/);
  });

  it('that is damaged is refused', () => {
    const damaged = Uint8Array.from(packed).fill(0xff, 10, 20);
    expect(openFiles([toFile('bad', damaged)])).toMatchObject({
      error: expect.stringMatching(/damaged/),
    });
  });

  it('is not decompressed beyond the limit', () => {
    const bomb = toFile('bomb', gzipSync(Buffer.alloc(100_000)));
    expect(unpack(bomb, 99_999, () => {})).toEqual({ ok: false, error: INPUT_TOO_LARGE });
    expect(unwrap(unpack(bomb, 100_000, () => {})).bytes).toHaveLength(100_000);
  });
});

it.each([
  ['one object', '{"format":"lightcone-history","version":1,"model":"register","events":[\n', ','],
  ['JSON Lines', '{"model":"register"}\n', ''],
])('our own history as %s keeps its whole events if it is cut off', (_, head, comma) => {
  const invoke = '{"process":0,"type":"invoke","operation":"write","args":{"value":1}';
  const text = `${head}${invoke}}${comma}\n{"process":0,"type":"ok"}${comma}\n${invoke}`;
  const { recording } = open([toFile('cut', text)]);
  expect(recording.trace.length).toBe(2);
  expect(recording.notices[0]).toMatch(/cut/);
});

it('too many files and too large a file are refused after reading at most their start', () => {
  const read = (length: number) => {
    expect(length).toBeLessThan(2_000_000);
    return Buffer.from(HISTORY);
  };
  const huge = { name: 'huge', size: MAX_INPUT_BYTES + 1, read };
  expect(openFiles([huge])).toEqual({ ok: false, error: INPUT_TOO_LARGE });
  const many = Array.from({ length: MAX_FILES + 1 }, () => huge);
  expect(openFiles(many)).toEqual({ ok: false, error: TOO_MANY_FILES });
});

describe('several files', () => {
  const run = (folder: string) => [
    toFile(`${folder}/history.txt`, EXAMPLES.get('history.txt')!),
    toFile(`${folder}/history.edn`, HISTORY),
    toFile(`${folder}/independent/0/history.edn`, HISTORY),
    toFile(`${folder}/rate.png`, '\x89PNG'),
  ];

  it('of a Jepsen run are one history, read from the EDN', () => {
    const { recording, choices } = open(run('store/etcd/1'));
    expect(recording).toEqual({ ...open([toFile('x', HISTORY)]).recording, title: 'etcd/1' });
    expect(choices.inputs).toBeUndefined();
  });

  it('of two runs open the later run, offer the other, and are not judged as one', () => {
    const files = [...run('z/1'), ...run('a/2')];
    expect(open(files).choices.inputs).toEqual({
      chosen: 'a/2',
      names: ['a/2', 'z/1'],
    });
    expect(open(files, { input: 'z/1' }).recording.title).toBe('z/1');
    expect(readForJudging(files, {})).toMatchObject({ ok: false });
  });

  it('of spans are merged, and a file that is not read is named', () => {
    const names = ['otlp.json', 'zipkin.json'];
    const files = names.map((name) => toFile(name, EXAMPLES.get(name)!));
    const { recording, choices } = open([...files, toFile('notes.txt', 'Hello')]);
    expect(choices.parts?.rows).toHaveLength(2);
    expect(recording.notices).toEqual(['Lightcone cannot read 1 other file: notes.txt.']);
  });
});

describe('a stretch of time', () => {
  const entry = (process: number | string, type: string, f: string, value: string, at: number) =>
    `{:process ${process} :type :${type} :f :${f} :value ${value} :time ${at * 1e9}}\n`;
  const call = (f: string, value: number, at: number, length = 1) =>
    entry(0, 'invoke', f, String(value), at) + entry(0, 'ok', f, String(value), at + length);
  const partition = entry(':nemesis', 'info', 'start', '[:isolated {"a" #{"b"} "b" #{"a"}}]', 5);
  const text = call('write', 1, 0) + partition + call('write', 2, 8000, 10) + call('read', 1, 9000);
  const files = [toFile('long.edn', text)];
  const getDurations = ({ trace: data }: ReturnType<typeof open>['recording']) => {
    const trace = openTrace(data);
    return computeSpans(trace).operations.map((one) => trace.at(one.ended) - trace.at(one.begun));
  };

  it('is chosen around the culprit of too long a history, with the faults that last', () => {
    const { recording, choices } = open(files);
    const trace = openTrace(recording.trace);
    expect(choices.stretch).toMatchObject({ total: 9001e6 });
    expect(getDurations(recording)).toEqual([10e6, 1e6]);
    expect(trace.kind(0)).toBe('partition');
    expect(trace.event(recording.verdicts[0]!.culprit!).type).toBe('read');
    expect(recording.summary).toContain('Only the stretch');
  });

  it('keeps an overlapping operation whole, and the verdict of the whole file', () => {
    const { recording } = open(files, { from: 8004e6, until: 8005e6 });
    expect(getDurations(recording)).toEqual([10e6]);
    expect(recording.verdicts[0]).toMatchObject({ outcome: 'violated' });
    expect(recording.verdicts[0]).not.toHaveProperty('culprit');
    expect(recording.verdicts[0]!.witness).toEqual([]);
    expect(recording.verdicts[0]!.sentence).toContain('at 2 h 30 min, outside the stretch');
  });

  it('is chosen around a failed span, and names a span that is too long for a bar', () => {
    const localEndpoint = { serviceName: 'ci' };
    const span = { traceId: '1', localEndpoint, tags: { error: 'exit 1' } };
    const spans = [
      { ...span, id: 'a', name: 'pipeline', timestamp: 1e6, duration: 7200e6 },
      { ...span, id: 'b', parentId: 'a', name: 'deploy', timestamp: 7100e6, duration: 5e6 },
    ];
    const { recording } = open([toFile('spans', JSON.stringify(spans))]);
    expect(getDurations(recording)).toEqual([5e6]);
    expect(recording.summary).toContain('pipeline failed after 2 h');
  });

  it.each([
    [{ from: 0, until: 5000e6 }, /longer than the limit/],
    [{ from: 9500e6 }, /has no events/],
    [{ from: 20e6, until: 10e6 }, /has no events/],
  ])('%o is refused', (options, error) => {
    expect(unwrap(openFiles(files)).convert(options)).toEqual({
      ok: false,
      error: expect.stringMatching(error),
    });
  });
});

it('names beyond the recording format’s limit are shortened, and lanes stay distinct', () => {
  const spans = ['a', 'b'].map((id) => {
    const localEndpoint = { serviceName: 's'.repeat(300) + id };
    return { traceId: '1', id, name: 'n'.repeat(300), timestamp: 5, duration: 2, localEndpoint };
  });
  const { recording } = open([toFile('spans', JSON.stringify(spans))]);
  const { trace } = unwrap(readRecording(unwrap(writeRecording(recording))));
  expect(trace.nodes).toHaveLength(2);
  expect(readAnnotation(trace, 0).details).toMatchObject({ 'full name': 'n'.repeat(300) });
});

it('a released recording that used an annotation’s name for something else still opens', () => {
  const note = { at: 1, kind: 'note', node: 'a', line: 'main.go:7', details: 'text', span: 12 };
  const verdicts = [{ claim: 'c', outcome: 'holds', sentence: '', title: [], culprit: 'n1' }];
  const read = openRecording(buildRecordingFile([note], { time: 1714644000, verdicts }));
  expect(readAnnotation(read.trace, 0)).toEqual({});
  expect(Object.keys(read.verdicts[0]!)).not.toContain('title');
  expect(read.notices).toHaveLength(6);
});

describe('a history', () => {
  const draw = (...lines: string[]) => open([toFile('log', lines.join('\n'))]).recording;
  const WRITE = ['0 :invoke :write 1', '0 :ok :write 1', '0 :invoke :read nil'];

  it('whose reads list many writes is not taken for a register', () => {
    expect(draw(...WRITE, '0 :ok :read [1 1]').verdicts).toEqual([]);
  });

  it('without a result to check does not pass', () => {
    expect(draw(...WRITE, '0 :fail :read nil').verdicts).toMatchObject([{ outcome: 'unknown' }]);
  });

  it('that may be cut off within its last number says so', () => {
    const { notices } = draw('1 :invoke :write 12', ...WRITE, '0 :ok :read 1');
    expect(notices).toEqual([expect.stringContaining('Line 5')]);
  });

  it('shows no crash for a kill that failed', () => {
    const { trace } = draw(...WRITE, ':nemesis :info :kill {"n1" [:error "ssh"], "n2" ""}');
    expect(trace.nodes.map(({ name }) => name).sort()).toEqual(['n2', 'p0']);
  });

  it('that is linearizable does not pass `judge` if Maelstrom rejects the run', () => {
    const history = toFile('history.edn', HISTORY.replace(/\[:x 1\]\}\n$/, '[:x 2]}'));
    const judge = (valid: boolean) => {
      const results = `{:net {:send-count 1}, :workload {:valid? ${valid}}, :valid? ${valid}}`;
      return judgeInput(unwrap(readForJudging([history, toFile('results.edn', results)], {})), {});
    };
    expect(judge(false)).toMatchObject({ verdict: 'not valid' });
    expect(judge(true)).toMatchObject({ verdict: 'linearizable' });
  });
});

it('OTLP with protobuf’s field names is the same as with JSON’s', () => {
  const text = EXAMPLES.get('otlp.json')!;
  const snake = text.replace(/[a-z][A-Z]/g, (pair) => `${pair[0]}_${pair[1]!.toLowerCase()}`);
  expect(open([toFile('x', snake)]).recording).toEqual(open([toFile('x', text)]).recording);
});
