/** The `judge` command. `sim-core/formats/exchange` tests the history format. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Json } from '../../sim-core/base/json.ts';
import { MAX_HISTORY_BYTES } from '../../sim-core/formats/exchange/history-file.ts';
import { judge } from './judge.ts';
import type { Terminal } from '../terminal/terminal.ts';

const A = { process: 'A' };
const B = { process: 'B' };
const write = (value: Json) => ({ type: 'invoke', operation: 'write', args: { value } });
const read = { type: 'invoke', operation: 'read' };
const returned = (value: Json) => ({ type: 'ok', value });

const GOOD = history([
  { ...A, ...write(1) },
  { ...B, ...read },
  { ...A, type: 'ok' },
  { ...B, ...returned(1) },
]);
const STALE = history([
  { ...A, ...write(1) },
  { ...A, type: 'ok' },
  { ...B, ...read },
  { ...B, ...returned(null) },
]);
const HARD = history(manyWriters(12));
const NAMELESS = GOOD.replace('"model":"register",', '');

test('a large number of operations has a separator', async () => {
  const writes = Array.from({ length: 1000 }, () => [
    { ...A, ...write(1) },
    { ...A, type: 'ok' },
  ]);
  expect((await runJudgeWithInput(history(writes.flat()), '-')).out).toContain('1,000 operations');
});

describe('--consistency', () => {
  const stored = ['--assume', 'stored-writes', '-'];
  const missed = history(
    [A, B].flatMap((who, turn) => [
      { ...who, ...write(1), key: turn },
      { ...who, type: 'ok' },
      { ...who, ...read, key: 1 - turn },
      { ...who, ...returned(null) },
    ]),
  );

  test.each([
    ['linearizable', '✕ not linearizable', 1, STALE],
    ['sequential', '✓ sequentially consistent', 0, STALE],
    ['sequential', '✕ not sequentially consistent', 1, missed],
    ['causal', '✓ causally consistent', 0, missed],
    ['causal', '✕ not causally consistent', 1, history(readOf(7))],
  ])('%s can report %s', async (consistency, verdict, exit, input) => {
    const result = await runJudgeWithInput(input, '--consistency', consistency, ...stored);
    expect(result).toMatchObject({ exit, out: expect.stringContaining(verdict) });
  });

  test.each([
    ['sequential', STALE, "\n  order  B's read of nothing, A's write of 1"],
    ['causal', missed, "\n  order for A  A's write of 1 at 0, A's read of nothing at 1, B's"],
  ])('%s prints the valid order', async (consistency, input, order) => {
    const { out } = await runJudgeWithInput(input, '--consistency', consistency, ...stored);
    expect(out).toContain(order);
  });

  test('passes a single stale read without a flag', async () => {
    expect((await runJudgeWithInput(STALE, '--consistency', 'sequential', '-')).exit).toBe(0);
  });

  test('says that a history without a seen write is allowed, and exits with 2', async () => {
    const forgotten = history(
      [1, 2].flatMap((value) => [
        { ...A, ...write(value) },
        { ...A, type: 'ok' },
        { ...B, ...read },
        { ...B, ...returned(null) },
      ]),
    );
    const { exit, out } = await runJudgeWithInput(forgotten, '--consistency', 'sequential', '-');
    expect(exit).toBe(2);
    expect(out).toContain('The history is sequentially consistent, but');
  });

  test('does not repeat an order that the sentence lists', async () => {
    expect((await runJudgeWithInput(GOOD, '-')).out.match(/write of 1/g)).toHaveLength(1);
  });

  test('says where the definitions of causal differ, and still passes with --strict', async () => {
    const crossed = [A, B].flatMap((who, turn) => [
      { ...who, ...write(turn) },
      { ...who, type: 'ok' },
      { ...who, ...read },
      { ...who, ...returned(1 - turn) },
    ]);
    const flags = ['--strict', '--consistency', 'causal', '-'];
    const { out, exit } = await runJudgeWithInput(history(crossed), ...flags);
    expect(out).toMatch(/✓ causally consistent[^]*\n {2}note +The definitions of causal/);
    expect(exit).toBe(0);
  });

  test.each([
    [['strong'], 'are: linearizable, sequential, causal, weak-causal, read-uncommitted,'],
    [['causal', '--model', 'queue'], 'the model cannot be queue'],
  ])('rejects %j', async (args, message) => {
    const { exit, errors } = await runJudgeWithInput(history([]), '--consistency', ...args, '-');
    expect([exit, errors.join()]).toEqual([2, expect.stringContaining(message)]);
  });
});

test('checks a sketch from standard input, and locates a mistake in one', async () => {
  const { out, exit } = await runJudgeWithInput('A: W(x)1\nB:       R(x)0', '-');
  expect([exit, out]).toEqual([1, expect.stringContaining('line 2  Key x is not linearizable')]);
  const { errors } = await runJudge(file('broken', 'A: W(x)1\nB: R(x)1 Q(x)'));
  expect(errors).toEqual([expect.stringMatching(/broken: Row 2, column 10: /)]);
});

describe('the report', () => {
  test('has a JSON row per file', async () => {
    const { out, errors, exit } = await runJudge(
      '--json',
      file('good', GOOD),
      file('stale', STALE),
    );
    expect({ errors, exit }).toEqual({ errors: [], exit: 1 });
    expect(JSON.parse(out)).toEqual([
      {
        file: file('good', GOOD),
        verdict: 'linearizable',
        operations: 2,
        milliseconds: 12.3,
        sentence: expect.stringMatching(/^[A-Z].*\.$/),
        exercised: true,
        warnings: [],
        orders: [
          {
            explains: 'all',
            steps: [
              { process: 'A', event: 0, text: "A's write of 1" },
              { process: 'B', event: 1, text: "B's read of 1" },
            ],
          },
        ],
      },
      expect.objectContaining({ verdict: 'not linearizable', operations: 2, milliseconds: 12.3 }),
    ]);
    expect(Object.keys(JSON.parse(out)[0])).toEqual([
      'file',
      'verdict',
      'operations',
      'milliseconds',
      'sentence',
      'exercised',
      'warnings',
      'orders',
    ]);
  });

  test('has a text row per file', async () => {
    const { out, exit } = await runJudge(file('good', GOOD));
    expect(exit).toBe(0);
    expect(out).toMatch(/^\S+good {2}✓ linearizable {2}2 operations {2}12\.3 ms {2}[A-Z]/);
  });

  test('has the sentence below the verdict if it does not fit beside it', async () => {
    const { out } = await judge(['-'], pieces(GOOD), { ...terminal, width: 100 }, clock());
    expect(out).toMatch(/^- {2}✓ linearizable .* ms\n {2}result {2}One order .*\.$/);
  });

  test('reads standard input, and cannot decide an empty history', async () => {
    const { out, exit } = await runJudgeWithInput(history([]), '-', '--json');
    expect(exit).toBe(2);
    expect(JSON.parse(out)).toMatchObject([{ file: '-', verdict: 'unknown', operations: 0 }]);
  });

  test('accepts UTF-16, which PowerShell 5 writes with >', async () => {
    const { out } = await runJudge('--json', file('wide', Buffer.from(`\ufeff${GOOD}`, 'utf16le')));
    expect(JSON.parse(out)).toMatchObject([{ verdict: 'linearizable', operations: 2 }]);
  });

  test('quotes a string that looks like a number', async () => {
    const { out } = await runJudge(
      file('text', GOOD.replace('"type":"ok","value":1', '"type":"ok","value":"1"')),
    );
    expect(out).toContain('B read "1", but the register holds 1');
  });

  test('suggests a larger budget if the verdict is unknown', async () => {
    const { out } = await runJudge('--json', '--budget', '1000', file('hard', HARD));
    expect(out).toMatch(/What could help: more steps, .* a shorter history\. Try --budget 10000\./);
  });

  test('lists an ignored field once, on standard error', async () => {
    const noted = GOOD.replaceAll('"process"', '"note":"late","process"');
    const { out, errors, exit } = await runJudge('--json', file('noted', noted));
    expect(JSON.parse(out)).toMatchObject([{ verdict: 'linearizable' }]);
    expect({ errors, exit }).toEqual({
      errors: [
        expect.stringMatching(
          /^In .*noted: Event 0, on line 1: an event has no field “note”\. It is ignored, here and/,
        ),
      ],
      exit: 0,
    });
  });

  test('cannot move the terminal’s cursor', async () => {
    const { out } = await runJudge(file('cursor', STALE.replaceAll('"B"', '"\\u001b[2J\\n"')));
    expect(out).not.toContain('\u001b');
    expect(out).toContain('\ufffd[2J\ufffd');
  });
});

describe('a doubt', () => {
  const typo = history([
    ...readOf(null),
    { ...A, type: 'invoke', operation: 'cas', args: { from: null, to: 2 } },
    { ...A, type: 'fail', error: 'missmatch' },
  ]).replace('register', 'cas-register');

  test.each([
    ['empty', history([]), /Nothing was checked/],
    ['typo', typo, /Did you mean “mismatch”\?/],
  ])('gives exit code 2 without a flag: %s', async (name, text, reason) => {
    const { out, exit } = await runJudge(file(name, text));
    expect([out, exit]).toEqual([expect.stringContaining('? unknown'), 2]);
    expect(JSON.parse((await runJudge('--json', file(name, text))).out)).toMatchObject([
      { verdict: 'unknown', exercised: name !== 'empty', sentence: expect.stringMatching(reason) },
    ]);
  });

  test('that cannot change a pass gives exit code 2 only with --strict', async () => {
    const lines = ['0 :invoke :write 1', '0 :ok :write 1', '0 :invoke :read nil', '0 :ok :read 1'];
    const path = file('stray.txt', [...lines, '1 :info :write 2', ''].join('\n'));
    const { errors, exit } = await runJudge(path);
    expect([errors.at(-1), exit]).toEqual([expect.stringMatching(/^Warning for/), 0]);
    expect((await runJudge('--strict', path)).exit).toBe(2);
  });

  test('leaves the other exit codes of --strict as they are', async () => {
    expect((await runJudge('--strict', file('good', GOOD))).exit).toBe(0);
    expect((await runJudge('--strict', file('typo', typo), file('stale', STALE))).exit).toBe(1);
  });
});

describe('a wildcard', () => {
  test('is expanded', async () => {
    const files = [file('a.json', GOOD), file('b.json', STALE)];
    const { out } = await runJudge('--json', join(folder, '*.json'));
    expect(JSON.parse(out)).toMatchObject(files.map((name) => ({ file: name })));
  });

  test('that matches nothing is an error', async () => {
    expect(await runJudge(file('good', GOOD), join(folder, '*.edn'))).toMatchObject({
      errors: [expect.stringMatching(/^No file matches .*\*\.edn\.$/)],
      exit: 2,
    });
  });
});

describe('the model', () => {
  test('from --model overrides the one in the file', async () => {
    const nameless = await runJudge('--model', 'register', file('nameless', NAMELESS));
    expect(nameless.exit).toBe(0);
    const { errors } = await runJudge('--model', 'set', file('good', GOOD));
    expect(errors).toEqual([expect.stringMatching(/the model set has no operation “write”/)]);
  });

  test('is not guessed', async () => {
    const { errors } = await runJudge(file('nameless', NAMELESS));
    expect(errors[0]).toMatch(/nameless: The history names no model\. .* Pass --model/);
  });

  test('starts from the state in --initial', async () => {
    const { exit } = await runJudge('--initial', '{"": 7}', file('seven', history(readOf(7))));
    expect(exit).toBe(0);
    expect((await runJudge(file('seven', history(readOf(7))))).exit).toBe(1);
  });
});

describe('the command', () => {
  test('exits with 0 if all are linearizable, 1 if one is not, 2 if undecided', async () => {
    const good = file('good', GOOD);
    const stale = file('stale', STALE);
    const hard = file('hard', HARD);
    const few = ['--budget', '1'];
    const exits = [[good], [good, stale], [good, hard], [hard, stale]].map(
      async (files) => (await runJudge(...few, ...files)).exit,
    );
    expect(await Promise.all(exits)).toEqual([0, 1, 2, 1]);
  });

  test('reports its progress', async () => {
    const lines: string[] = [];
    const files = [file('good', GOOD), file('stale', STALE)];
    await judge(files, pieces(''), { ...terminal, progress: (line) => lines.push(line) }, clock());
    expect(lines).toEqual(['0 of 2 histories', '1 of 2 histories', '']);
  });
});

describe('an unreadable input is rejected before any history is checked:', () => {
  test.each<readonly [string, readonly string[], RegExp]>([
    ['a missing file', ['none'], /^In \S*none: The file does not exist\.$/],
    ['a path below a file', ['good/none'], /^In \S*: The file does not exist\.$/],
    ['a folder', [''], /^In \S*: This is a folder, not a file\.$/],
    [
      'a file that is too long',
      ['long'],
      /^In \S*long: This history is larger than .* 16777216 bytes/,
    ],
    ['a binary file', ['bytes'], /^In \S*bytes: The file is not UTF-8 text\. .* Save it as UTF-8/],
    ['a truncated file', ['cut'], /^In \S*cut: Line 1, column 30: .*, but the input ends here\.$/],
    ['an invalid event', ['wrong'], /^In \S*wrong: Event 0, on line 1: “A” has no operation/],
  ])('%s', async (_, names, sentence) => {
    file('good', GOOD);
    file('long', ' '.repeat(MAX_HISTORY_BYTES + 1));
    file('bytes', Buffer.from([0x22, 0xff, 0x22]));
    file('cut', GOOD.slice(0, 29));
    file('wrong', history([{ ...A, type: 'ok' }]));
    const files = ['good', ...names].map((name) => join(folder, name));
    expect(await runJudge(...files)).toMatchObject({
      out: '',
      errors: [expect.stringMatching(sentence)],
      exit: 2,
    });
  });

  test('endless standard input', async () => {
    let given = 0;
    async function* endless() {
      for (; ; given++) yield Buffer.alloc(1_000_000, ' ');
    }
    const { errors, exit } = await judge(['-'], endless(), terminal, clock());
    expect(exit).toBe(2);
    expect(errors).toEqual([
      expect.stringMatching(/^In standard input: This history is larger than .* 16777216 bytes/),
    ]);
    expect(given).toBe(16);
  });

  test('a character that is split across two chunks is accepted', async () => {
    const bytes = Buffer.from(GOOD.replaceAll('"A"', '"Ä"'));
    const split = bytes.indexOf(0xc3) + 1;
    const input = pieces(bytes.subarray(0, split), bytes.subarray(split));
    expect((await judge(['-'], input, terminal, clock())).exit).toBe(0);
  });
});

let folder = '';
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'lightcone-judge-'))));
afterAll(() => rmSync(folder, { recursive: true }));

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 200, progress: () => undefined };

function runJudge(...args: string[]) {
  return runJudgeWithInput('', ...args);
}

function runJudgeWithInput(input: string, ...args: string[]) {
  return judge(args, pieces(input), terminal, clock());
}

/** A clock that advances by 12.34 ms on each reading. */
function clock(): () => number {
  let now = 0;
  return () => (now += 12.34);
}

async function* pieces(...all: (string | Uint8Array)[]) {
  yield* all.map((piece) => Buffer.from(piece));
}

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

function history(events: readonly Json[]): string {
  return JSON.stringify({ format: 'lightcone-history', version: 1, model: 'register', events });
}

function readOf(value: Json): Json[] {
  return [
    { ...A, ...read },
    { ...A, ...returned(value) },
  ];
}

/** Concurrent writes of two values, followed by a read. No written value is unique. */
function manyWriters(count: number): Json[] {
  const all = Array.from({ length: count }, (_, process) => ({ process }));
  return [
    ...all.map((who, turn) => ({ ...who, ...write(turn % 2) })),
    ...all.map((who) => ({ ...who, type: 'ok' })),
    ...readOf(1),
  ];
}
