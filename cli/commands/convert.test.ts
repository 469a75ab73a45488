/** `convert` and `judge` on the files of other tools. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { convert } from './convert.ts';
import { judge } from './judge.ts';

const folder = mkdtempSync(join(tmpdir(), 'lightcone-convert-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 200, progress: () => undefined };
const runJudge = (args, input = '') => judge(args, [input], terminal, () => 0);
const runConvert = (args, input = '') => convert(args, [input], terminal);

function file(name, content) {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const call = (f, input, output = input) =>
  `{:process 0, :type :invoke, :f :${f}, :value ${input}}\n` +
  `{:process 0, :type :ok, :f :${f}, :value ${output}}\n`;
const read = (key, value) => call('read', `[${key} nil]`, `[${key} ${value}]`);
const writes = [1, 2, 3].map((key) => call('write', `[${key} 5]`)).join('');
const STALE = writes + read(3, 4) + read(2, 'nil') + read(1, 4);
const COUNTER = call('add', 2) + call('read', 'nil', 0);
const SPANS = JSON.stringify(
  ['a1', 'b2'].map((id, index) => {
    const times = { timestamp: 1000, duration: 1000 + index };
    return { traceId: id, id, name: `get-${id}`, ...times, localEndpoint: { serviceName: 'web' } };
  }),
);

describe('judge', () => {
  test('names every failing key and its line, and says once what it assumed', async () => {
    const { out, errors, exit } = await runJudge([
      file('stale.gz', gzipSync(STALE)),
      '--nil-means-unknown',
    ]);
    expect(exit).toBe(1);
    expect(out.split('\n')).toEqual([
      expect.stringMatching(/✕ not linearizable {2}6 operations/),
      expect.stringMatching(/^ {2}line 8 +Key 3 is not linearizable/),
      expect.stringMatching(/^ {2}line 12 +Key 1 is not linearizable/),
    ]);
    expect(errors).toEqual([expect.stringMatching(/Jepsen history: .* ignores 1 read of nil/)]);
  });

  test.each([[[]], [['--nil-means-empty']]])('checks reads of nil with %j', async (flags) => {
    const { out } = await runJudge(['-', '--json', ...flags], STALE);
    expect(JSON.parse(out)[0].failures.map(({ key }) => key)).toEqual(['3', '2', '1']);
  });

  test.each([
    [[], 2, '--assume harmless-gaps'],
    [['--assume', 'file-order,harmless-gaps'], 0, 'Warning'],
    [['--assume', 'harmless-gaps', '--assume', 'file-order', '--strict'], 2, 'Warning'],
    [['--assume', 'harmles-gaps'], 2, 'Did you mean'],
    [['--assume', 'file-order,time-order'], 2, 'either file-order or time-order'],
    [['--nil-means-empty', '--nil-means-unknown'], 2, 'Pass either'],
  ])('judges a cut-off file with %j', async (flags, expected, message) => {
    const { out, errors, exit } = await runJudge(['-', ...flags], `${writes}${read(1, 5)}{:pro`);
    expect([exit, out + errors.join()]).toEqual([expected, expect.stringContaining(message)]);
  });

  test.each([
    ['Jepsen’s', read(1, 7) + read(2, 7) + writes + read(1, 5)],
    [
      'our own',
      `{"model": "register"}
       {"process": 0, "type": "invoke", "operation": "read", "key": "x", "f": 1}
       {"process": 0, "type": "ok", "value": 7}`,
    ],
  ])('takes one initial value for all keys in %s format', async (_, text) => {
    expect((await runJudge(['-', '--initial', 'nil'], text)).exit).toBe(1);
    expect((await runJudge(['-', '--initial', '7'], text)).exit).toBe(0);
  });

  test.each([
    [true, 'valid', 0],
    [false, 'not valid', 1],
    [':unknown', 'unknown', 2],
  ])('reports Maelstrom’s :valid? %s as Maelstrom’s', async (valid, verdict, expected) => {
    file('counter/history.edn', call('increment', 2) + call('read', 'nil', 0));
    const results = `{:net {:all {:send-count 4}}, :workload {:valid? ${valid}}, :valid? ${valid}}`;
    const run = dirname(file('counter/results.edn', results));
    const { out, exit } = await runJudge([run, '--json']);
    expect(JSON.parse(out)).toMatchObject([{ verdict, checker: 'maelstrom', operations: 2 }]);
    expect(exit).toBe(expected);
  });

  test('prints a cycle with its transactions, and takes a level', async () => {
    const skew = call('txn', '[[:r :x nil] [:w :y 1]]') + call('txn', '[[:r :y nil] [:w :x 2]]');
    const { out, exit } = await runJudge(['-'], skew);
    expect(exit).toBe(1);
    expect(out).toMatch(/✕ not strict-serializable[^]*It satisfies snapshot-isolation/);
    expect(out).toMatch(/line 4 +G2-item \(write skew\): T1 → T2 → T1 /);
    expect(out).toContain('T2 (line 4): read y = nil, write x = 2');
    expect(out).toContain(
      'T1 must precede T2, because T1 read x = nil, which T2 overwrote with 2.',
    );
    const seen = skew + call('txn', '[[:r :x 2]]');
    expect((await runJudge(['-', '--consistency', 'snapshot-isolation'], seen)).exit).toBe(0);
  });

  test('shows both verdicts of a Jepsen run, and fails if either does', async () => {
    file('rejected/history.edn', writes + read(1, 5));
    const run = dirname(file('rejected/results.edn', '{:crashes {:valid? false}, :valid? false}'));
    const { out, exit } = await runJudge([run]);
    expect(out).toMatch(/✕ not valid[^]*Lightcone +linearizable[^]*Jepsen +not valid.* crashes/);
    expect(exit).toBe(1);
  });

  test('finds a run in a folder whose links form a cycle', async () => {
    const run = dirname(file('store/test/1/history.edn', STALE));
    symlinkSync(run, join(folder, 'store/latest'), 'junction');
    symlinkSync(join(folder, 'store'), join(run, 'up'), 'junction');
    expect((await runJudge([join(folder, 'store')])).exit).toBe(1);
  });

  test.each([
    [SPANS, 'not a history of operations'],
    ['a {"a":1} starts\nb {"a":1,"b":1} hears\n', 'not a history of operations'],
    ['Dear diary', 'does not recognise this file'],
    [`${COUNTER}{:process 0, :type ]`, 'Line 5'],
  ])('refuses %j', async (text, message) => {
    const errors = [expect.stringContaining(message)];
    expect(await runJudge(['-'], text)).toMatchObject({ out: '', errors, exit: 2 });
  });
});

describe('convert', () => {
  test('prints only the recording on standard output', async () => {
    const { out, errors, exit } = await runConvert([file('stale.edn', STALE)]);
    expect(JSON.parse(out)).toMatchObject({ format: 'lightcone-recording' });
    expect(errors).toContain('Key 3 is not linearizable (invoked on line 7).');
    expect(exit).toBe(0);
    const edn = await runConvert(['-', '--to', 'edn'], out);
    expect((await runJudge(['-'], edn.out)).out.match(/Key \d/g)).toEqual([
      'Key 3',
      'Key 2',
      'Key 1',
    ]);
  });

  test.each([
    [[], ['3']],
    [['--claim', 'linearizable-3'], ['1']],
    [['--view'], ['1', '2', '3']],
    [
      ['--until', '3steps'],
      ['1', '2'],
    ],
  ])('draws in Mermaid, with %j, the keys %j', async (flags, keys) => {
    const { out } = await runConvert(['-', '--to', 'mermaid', ...flags], STALE);
    expect(out.match(/(?<=as key )\d/g)).toEqual(keys);
  });

  test('lists traces, and converts the chosen one', async () => {
    expect((await runConvert(['-', '--list'], SPANS)).out).toMatch(/--trace a1 +1 span +1 ms/);
    for (const id of ['a1', 'b2']) {
      const { events } = JSON.parse((await runConvert(['-', '--trace', id], SPANS)).out);
      expect(events.flatMap(({ type }) => type ?? [])).toEqual([`get-${id}`]);
    }
  });

  test.each([
    [[], 'Name the files'],
    [['missing.edn'], 'In missing.edn: The file does not exist.'],
    [['-', '--from', '5'], '--from should be a time such as 1.5s'],
    [['-', '--view'], '--view needs --to mermaid.'],
    [['-', '--to', 'mermaid', '--lanes', 'p9'], 'There is no lane “p9”.'],
    [['-', '--to', 'mermaid', '--claim', 'x'], 'There is no witness for “x”.'],
    [['-', '--to', 'edn', '--until', '3steps'], 'Export the whole history.'],
  ])('refuses %j', async (args, message) => {
    const errors = [expect.stringContaining(message)];
    expect(await runConvert(args, STALE)).toEqual({ out: '', errors, exit: 2 });
  });
});
