import { describe, expect, test } from 'vitest';
import { parseHistory } from '../../formats/exchange/history-file.ts';
import { readSketch } from '../read.ts';
import { splitRows } from '../notation/rows.ts';
import { toHistoryFile, writeHistoryJson } from './convert.ts';
import { isHistory } from './detect.ts';
import { readText } from './testing/read-text.ts';

const listLabels = (...rows: string[]) => readText(...rows).calls.map(({ label }) => label);
const listSpans = (...rows: string[]) => readText(...rows).calls.map((one) => [one.start, one.end]);

const NOTATIONS = {
  'W(x)1': [
    ...['Wx1', 'wx1', 'W(x)1', 'w(x,1)', 'w(x, 1)', 'W(x=1)', 'W(x):=1', 'W(x←1)', 'W(x) 1'],
    ...['Wx=1', 'Wx(1)', 'W2(x)1', 'W x 1', 'write x 1', 'put x=1', 'write(x,1)', 'SET(x,1)'],
    ...['Put("x", 1)', 'Put(“x”, “1”) -> OK', 'x.write(1)', 'x.write(1):void', 'w[x]1', 'w1[x=1]'],
  ],
  'R(x)1': [
    ...['Rx1', 'R(x)1', 'R(x)=1', 'R(x):1', 'r(x) -> 1', 'R(x)→1', 'R(x,1)', 'Rx->1', 'Rx:1'],
    ...['Get(x) = 1', "get('x') => '1'", 'read x -> 1', 'Get(x) returns 1', 'x.read(1)', 'r[x]1'],
  ],
  'W(x)a': ['Wxa', 'wxa', 'W(x)a'],
  'R(x)NIL': ['R(x)NIL', 'RxNIL'],
  'R(x)?': ['Rx?', 'R(x)?', 'Get(x) = ?', 'R(x,?)'],
  'R(x)-1': ['R(x)-1', 'R(x) = −1', 'R(x,-1)'],
  'W(x)007': ['Wx007', 'W(x,"007")'],
  'W(k1)5': ['Wk1=5', 'W(k1)5'],
  'W(balance)1.5': ['W(balance, 1.5)'],
  'W(k)"a b"': ['Put(k, "a b")'],
  'W(1)': ['W(1)', 'write(1)', 'write(1):void'],
  'R(1)': ['R()1', 'R(1)', 'read():1'],
  'append(x,a)': ['Append(x,a)', 'append("x", "a") -> ok'],
  'append(x,b)=a': ['Append(x,b) -> a'],
  'cas(x,1,2)': ['cas(x,1,2)', 'CAS(x, 1→2)'],
  'cas(x,1,2)=true': ['cas(x,1,2) -> true', 'cas(x,1,2) -> ok', 'x.compareAndSet(1,2):T'],
  'cas(x,1,2)=false': ['cas(x,1,2)=false', 'cas(x,1,2) -> fail'],
  'enq(a)': ['enq(a)', 'Enqueue("a")'],
  'deq()=a': ['deq()=a', 'deq(a)', 'dequeue() -> a'],
  'deq(q)=empty': ['q.deq():null', 'deq(q)=EMPTY'],
  'inc(c,5)=6': ['inc(c,5)=6'],
  'contains(a)=true': ['contains(a) -> yes'],
  'unlock()': ['unlock()', 'release()'],
};

describe('notation', () => {
  const cases = Object.entries(NOTATIONS).flatMap(([label, all]) => all.map((one) => [one, label]));

  test.each(cases)('%s is %s, with any bars or none', (call, label) => {
    const rows = [
      `C: ${call} ${call}`,
      `C: ${call}, ${call}`,
      `C: |--${call}--|  |-${call}-|`,
      `C: |-- ${call} --|--${call}--|`,
      `C | ${call} | ${call} |`,
      `C [--${call}--][${call}]`,
      `C: <--${call}--> <-${call}->`,
    ];
    for (const row of rows) expect(listLabels(row), row).toEqual([label, label]);
  });

  test('a call spans its bars, or else its text, whatever the length of the row’s name', () => {
    expect(listSpans('Alice: |-Wx1-|-Wx2-|', 'B: R(x) = 1   [-Rx2--]')).toEqual([
      [3, 10],
      [7, 13],
      [13, 19],
      [14, 21],
    ]);
  });

  test.each(['|--Wx1---', '|--Wx1--->', '[--Wx1...', '<--Wx1--', '|--Rx--'])(
    '%s never returns',
    (call) => expect(listSpans(`C: ${call}`)).toEqual([[3, null]]),
  );

  test('a result may stand at the end of the bars, or after them', () => {
    expect(listLabels('C: |-Get(x)----1-|  |-Get(x)-| -> 2')).toEqual(['R(x)1', 'R(x)2']);
  });

  test('a line along a process and a time axis are not calls', () => {
    const history = readText('P1: --- W(x)1 ---- R(x)1 --->', '---------> time', 'P2: ---->');
    expect([history.processes, history.calls.length]).toEqual([['P1', 'P2'], 2]);
  });

  test.each(['.', ' # a->b', '// it’s "late', ' (sent twice)', ' (after W(x)1).', ' (lost) # c'])(
    'a row may end with %j',
    (end) => {
      const rows = ['A: W(x)a', 'B: |-Wx2---', 'C: |-Rx2-|', 'D: Rx3', 'ask: seq'];
      expect(listLabels(...rows.map((row) => row + end))).toEqual(listLabels(...rows));
    },
  );

  test('a value is not a remark', () => {
    expect(listLabels('A: enq("a # b") enq(#1) enq (abc)')).toEqual([
      'enq("a # b")',
      'enq(#1)',
      'enq(abc)',
    ]);
  });

  test('a row needs no colon, and no name', () => {
    const { processes } = readText('R  W(x)1', 'Client 2 |-Rx1-|', '  |-Rx1-|', 'Wx2 Rx2');
    expect(processes).toEqual(['R', 'Client 2', 'P3', 'P4']);
  });

  test.each(['model: seq', 'Consistency: sequential', 'check: sequential consistency'])(
    '%j works as “ask” does',
    (row) =>
      expect(readText('P: Wx1', row)).toMatchObject({ processes: ['P'], asked: ['sequential'] }),
  );

  test('keys ignore the letter case, and values do not', () => {
    expect(listLabels('P: W(X)a r(x)A')).toEqual(['W(X)a', 'R(X)A']);
  });
});

describe('initial values', () => {
  test.each([
    ['P: Wx1 Ry0', { x: '0', y: '0' }],
    ['P: Wx1 Ry0\ninitial: 5', { x: '5', y: '5' }],
    ['P: Wx1 Ry0\nInitially: X = 1, y = "a b"', { x: '1', y: 'a b' }],
    ['P: Wx1 Ry0 Rz0\ninitial: 7 x=y=2', { x: '2', y: '2', z: '7' }],
    ['P: R(x)null Wx0', { x: 'nil' }],
    ['P: R(x)⊥ Rx0', { x: '0' }],
    ['P: append(x,a)', { x: '' }],
  ])('%j starts with %j', (text, initial) => {
    expect(Object.fromEntries(readText(text).initial)).toEqual(initial);
  });
});

describe('warnings', () => {
  const warn = (...rows: string[]) => readText(...rows).warnings.join();

  test('a tab moves to the next multiple of 8', () => {
    expect(listSpans('P:\tWx1\t\tWx2')).toEqual([
      [8, 10],
      [24, 26],
    ]);
  });

  test.each([
    ['A: Wx1 Wy1\nB: Ry1 Rx?', true],
    ['Alice: W(x)1\nB: R(x)1', true],
    ['Alice: Wx1, Wx2\nB:     Rx2, Rx1', true],
    ['A: Wx1 Wy1\nB:     Ry1 Rx?', false],
    ['A: Wx1     Wy1\nB: Ry1 Rx?', false],
    ['A: |-Wx1-|\nB: Rx1', false],
    ['A: Wx1 Rx1', false],
    ['A: Wx1 Wy1\nB: Ry1 Rx?\nask: sequential, causal', false],
  ])('say whether %j looks like lists: %s', (text, isListed) => {
    expect(warn(text)).toMatch(isListed ? /^These rows .* “ask: sequential, causal”\.$/ : /^$/);
  });

  test('name two calls that share a column only if that changes an answer', () => {
    expect(warn('A: |-Wx1-|', 'B:       |-Rx0-|')).toMatch(/^W\(x\)1 ends .* R\(x\)0 starts/);
    expect(warn('A: |-Wx1-|', 'B:       |-Rx?-|')).not.toBe('');
    expect(warn('A: |-Wx1-|', 'B:       |-Rx1-|')).toBe('');
    expect(warn('A: |-Wx1-|-Rx0-|')).toBe('');
    expect(warn('A: |-Wx1-|       |-Wx2-|', 'B:       |-Rx1-|       |-Rx1-|')).toMatch(/^W\(x\)2/);
  });
});

describe('mistakes', () => {
  const rows = (length: number) => Array.from({ length }, (_, row) => `P${row}: Wx1`).join('\n');

  test.each([
    ['C: |--', 1, 4, 'This bar starts no call'],
    ['C: |--W', 1, 7, 'lacks a value'],
    ['C: |--Wx--|', 1, 7, 'lacks a value'],
    ['C: W(x', 1, 5, 'Add a “)”'],
    ['C: W(x,"a)', 1, 8, 'quotation mark is not closed'],
    ['C: W(x,)', 1, 8, 'is missing here'],
    ['C: Wx1\n\nD: R(x) R(y)1', 3, 4, 'type “?” to ask for it'],
    ['C: |--Rx1--', 1, 9, 'Close it with a bar'],
    ['C: |--Wx1--   |--Rx1--|', 1, 4, 'no call can follow it'],
    ['C: Wx1--|', 1, 4, 'no opening bar'],
    ['C: [--Wx1--|', 1, 12, 'Close it with “]”'],
    ['C: |--Wx1 Wx2--|', 1, 11, 'The call has ended before “Wx2”'],
    ['C: |--push(1)--|', 1, 7, 'Stacks are not supported'],
    ['C: s.pop()=1', 1, 6, 'Stacks are not supported'],
    ['C: Wx1\nstart: x=1', 2, 8, 'The settings are'],
    ['C: Wx1\nmodel: strict', 2, 8, 'not a consistency model'],
    ['P1: W(x)a · P2: R(x)a', 1, 13, 'each process on its own row'],
    ['W1: |-Wx1-|; R2: |-Rx1-|', 1, 14, '“R2:” starts another row'],
    ['A: Wx1 / Client 2: Rx1', 1, 10, '“Client 2:” starts another row'],
    ['C: Wx1 (R(x)1)', 1, 8, 'is not a call'],
    ['p Enq(a) C\np Ok( ) C', 2, 1, '“A: |--q.enq(x)--|'],
    ['C p.enq(1)\nC p:void', 2, 1, 'list of invocations'],
    ['A: enq(a) B: deq()=a', 1, 11, '“B:” starts another row'],
    ['C: Wx1 foo', 1, 8, '“foo” is not a call'],
    ['C: Wx1 wrte(x,1)', 1, 8, '“wrte” is not a call'],
    ['C: W(x,1,2)', 1, 10, 'a value too many'],
    ['C: Wx1 R(1)', 1, 8, 'lacks a key or a value'],
    ['C: Wx1 enq(x,a)', 1, 8, 'both “write” and “enqueue”'],
    ['C: cas(x,1,2)=7', 1, 15, 'Type “true”, “false” or “?”'],
    ['C: inc(c) R(c)a', 1, 15, 'Type a whole number'],
    ['C: W(x)?', 1, 8, 'has named before'],
    ['C: W(y)a+1 Rx?a', 1, 8, 'has named before'],
    ['C: Rx?a\nD: W(y)a', 2, 8, 'has named before'],
    ['C: Rx?a Ry?a', 1, 11, 'Rename one'],
    ['C: W(?,1)', 1, 6, 'A key cannot be'],
    ['C: Wx1\nC: Rx1', 2, 1, 'is also named'],
    ['C: Wx1\nask: causal strict', 2, 13, '“strict” is not a consistency model'],
    ['C: Wx1\ninitial: z=1', 2, 10, 'No call has the key “z”'],
    ['C: Wx1\ninitial: x=', 2, 12, 'not an initial value'],
    ['C: Wx1\ninitial: x is 1', 2, 12, 'not an initial value'],
    ['C: enq(a)\ninitial: 1', 2, 9, 'A queue starts empty'],
    ['ask: causal', 1, 12, 'Type a row of calls'],
    [`C: W(x)${'a'.repeat(25)}`, 1, 8, '24 characters'],
    [`C: ${'Rx? '.repeat(5)}`, 1, 22, '4 blanks'],
    [`C: ${'Wx1 '.repeat(121)}`, 1, 484, '120 calls'],
    [rows(13), 13, 1, '12 processes'],
  ])('%j fails in row %i, column %i', (text, line, column, advice) => {
    const error = expect.stringContaining(advice);
    expect(readSketch(text)).toMatchObject({ ok: false, line, column, error });
  });
});

describe('recognition', () => {
  const isClaimed = (text: string): boolean => {
    const split = splitRows(text);
    return split.ok && isHistory(split.value.rows);
  };

  test.each([
    ...['P: a>m1 b | c', 'P: w1 r2', 'a->b', 'P: sm1 a\nQ: rm1', 'P: read write | put'],
    ...['P: a --|-- b', 'P: send(m) r(n)', 'P: a <-- b', 'P: Rx1<m Tx2>n', 'P: req red wait'],
    ...['S1: 1 1 3', 'S1: 1:set(x) 2', '| 1 | 2 |\n|---|---|', 'P: a b\nask: vector'],
  ])('%j is not a history', (text) => expect(isClaimed(text)).toBe(false));

  test.each(['C1: |-', 'C1: |--W', 'C1: W(', 'C1: Wx', 'C1 |--', '|--', 'C: get(x', 'C: [--'])(
    '%j is the start of a history',
    (text) => expect(isClaimed(text)).toBe(true),
  );
});

test.each([
  'A: |-Wx1-|-Wy007--\nB:   |-Rx?-| R(y)nil\ninitial: y=5',
  'A: cas(x,0,1)=false cas(x,0,2)',
  'A: append(x,1) Rx1',
  'A: enq(a) deq()=a deq()=empty',
  'A: inc(c) add(c,2)=3 R(c)3',
  'A: add(a) remove(a) contains(a)=false',
  'A: lock() unlock()\nB: lock()=false',
])('%j becomes a history file with the same operations', (text) => {
  const history = readText(text);
  const { model, initial, operations } = toHistoryFile(history, ['1']);
  const expected = operations.map(({ process: _, ...operation }) => operation);
  expect(parseHistory(writeHistoryJson(history, ['1']))).toMatchObject({
    value: { model, initial, operations: expected, notices: [] },
  });
});

test('a quoted value may look like a message', () => {
  expect(listLabels('A: W(x)"a>b" R(x)"<b>x</b>"')).toEqual(['W(x)a>b', 'R(x)<b>x</b>']);
  expect(readSketch('S1: 1\nS2: 1\ninitial: x=0')).toMatchObject({ ok: false, line: 3 });
});
