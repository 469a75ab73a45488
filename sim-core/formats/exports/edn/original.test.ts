import { expect, test } from 'vitest';
import { toInputFile } from '../../imports/given.ts';
import { openFiles } from '../../open/open.ts';
import { exportRecording } from '../../export.ts';

const convert = (text, options = {}) =>
  openFiles([toInputFile('file', Buffer.from(text))]).value.convert(options).value;
const toEdn = (text, options = {}) => exportRecording(convert(text, options), 'edn').value;
const listVerdicts = ({ recording }) => recording.verdicts.map((one) => [one.claim, one.outcome]);
const dropNotes = ({ text }) => text.split('\n').filter((line) => !line.startsWith(';'));

/** Writes calls that run one after another. Each is a function, an input and a result. */
const writeCalls = (...calls) =>
  calls
    .flatMap(([f, input, result = input]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${input}}`,
      `{:process 0, :type :ok, :f :${f}, :value ${result}}`,
    ])
    .join('\n');

test.each([
  ['keywords and strings', ['write', '[:x :a]'], ['read', '["y" nil]', '["y" "a"]']],
  ['sets and lists', ['write', '#{2 1 (:a "b" c)}'], ['write', '{[1 2] {3 \\a}, "k" #inst "1"}']],
  ['numbers', ['write', '12345678901234567890N'], ['write', '[1.50M 1/3 ##Inf]']],
  ['two steps', ['txn', '[[:r :x nil] [:w :x 1]]'], ['txn', '[[:r :x nil]]', '[[:r :x 2]]']],
  ['a bank', ['transfer', '{:from 0, :to 1, :amount 5}'], ['read', 'nil', '{0 5, 1 15}']],
  ['a final read', ['add', '1'], ['read', 'nil, :final? true', '#{}, :final? true']],
])('an EDN history keeps its text and verdict: %s', (_, ...calls) => {
  const text = writeCalls(...calls);
  expect(toEdn(text)).toEqual({ text, notes: [] });
});

test('each entry gets one line, without comments, metadata or its tag', () => {
  const text = `[#jepsen.history.Op{:process 0 ; a comment
    :type :invoke #_ :skipped :f :write :value ^:meta "a
b"} {:process :nemesis :type :info :f :start} {:process 0 :type :o`;
  const exported = toEdn(text, { assume: ['harmless-gaps'] });
  expect(dropNotes(exported)).toEqual([
    '{:process 0, :type :invoke, :f :write, :value "a\\nb"}',
    '{:process :nemesis, :type :info, :f :start}',
  ]);
  expect(exported.notes).toContainEqual(expect.stringContaining('cut off'));
});

test('log lines keep the form of their values and errors', () => {
  const text = '0 :invoke :write [:x #{1}]\n0 :info :write [:x #{1}] [:timeout "a"]\n';
  expect(dropNotes(toEdn(text))[1]).toBe(
    '{:process 0, :type :info, :f :write, :value [:x #{1}], :error [:timeout "a"], :index 1}',
  );
});

test('JSON becomes what Elle reads, and the comment names a chosen level', () => {
  const value = JSON.parse('[["r", "x", null], ["append", 1, 2]]');
  const entries = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'txn', value }));
  const exported = toEdn(JSON.stringify(entries), { consistency: 'serializable' });
  expect(dropNotes(exported)[0]).toContain(':f :txn, :value [[:r "x" nil] [:append 1 2]]');
  expect(exported.notes.at(-1)).toContain('judge with --consistency serializable.');
});

test.each([
  ['transfer', { from: 'a', to: 'b', amount: 1 }, 'read', null, { a: 4, b: 6 }, '{"a" 4, "b" 6}'],
  ['assign', ['1'], 'poll', [['poll']], [['poll', { 1: [] }]], '[[:poll {"1" []}]]'],
])(
  'a name in JSON has one form as a value and as a key: %s',
  (first, named, f, input, output, form) => {
    const call = (name, ...values) =>
      ['invoke', 'ok'].map((type, index) => ({ process: 0, type, f: name, value: values[index] }));
    const text = JSON.stringify([...call(first, named, named), ...call(f, input, output)]);
    expect(toEdn(text).text).toContain(`:value ${form}`);
  },
);

test('a recording of transactions has their steps, and says what it has lost', () => {
  const text = writeCalls(['txn', '[[:r :x nil] [:w :x 1]]'], ['txn', '[[:r :x 1]]']);
  const exported = toEdn(exportRecording(convert(text), 'recording').value.text);
  expect(exported.text).toContain(':value [[:r "x" nil] [:w "x" 1]]');
  expect(exported.notes).toEqual([expect.stringContaining('has lost the form')]);
});

test.each([
  ['a pair', (value) => `[:x ${value}]`, ':value [:x 7]'],
  ['a field', (value) => `${value}, :key :x`, ':key :x, :value 7'],
])('an initial value keeps a key in %s', (_, keyed, expected) => {
  const text = writeCalls(['cas', keyed('[7 1]')], ['read', keyed('nil')]);
  const exported = toEdn(text, { initial: 7 });
  expect(dropNotes(exported)[0]).toBe(`{:type :invoke, :process 1, :f :write, ${expected}}`);
  expect(listVerdicts(convert(exported.text))).toEqual([['linearizable', 'violated']]);
});

const CONTROLS = '\u001b\u007f\u009b\u202e\u2066\u2028\u{e0041}';
const own = [
  { process: 'A', type: 'invoke', operation: 'write', key: CONTROLS, args: { value: CONTROLS } },
  { process: 'A', type: 'info', error: CONTROLS },
];

test.each([
  writeCalls(['write', `["${CONTROLS}" :a\u202e \\\u009b #"\u009b" #t\u202e 1 {"\u202e" 1}]`]),
  `0 :invoke :write "${CONTROLS.replace('\u2028', '')}"\n0 :info :write 1 a\u202e b\u009b\n`,
  JSON.stringify([{ process: CONTROLS, type: 'invoke', f: CONTROLS, value: { [CONTROLS]: 1 } }]),
  JSON.stringify([{ model: 'register' }, ...own]),
])('control characters are escaped: %#', (text) => {
  const exported = toEdn(text).text;
  expect(exported).toMatch(/^[\n -~]*\\u202e[\n -~]*$/);
  expect(listVerdicts(convert(exported))).toEqual(listVerdicts(convert(text)));
});
