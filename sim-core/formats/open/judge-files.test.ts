import { strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readAnnotation } from '../../trace/annotation-columns.ts';
import { toInputFile } from '../imports/given.ts';
import { isForeign, judgeInput, readForJudging } from './judge-files.ts';
import { openFiles } from './open.ts';

const entry = (process, type, f, value, more = '') =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}\n`;
const call = (f, input, output = input, process = 0) =>
  entry(process, 'invoke', f, input) + entry(process, 'ok', f, output);
const write = (input, output = input) => call('write', input, output);
const read = (value, input = 'nil') => call('read', input, value, 1);
const GOOD = write(1) + read(1);
const SEEN = call('txn', '[[:w :z 1]]') + call('txn', '[[:r :z 1]]');
const SKEW = call('txn', '[[:r :x nil] [:w :y 1]]') + call('txn', '[[:r :y nil] [:w :x 2]]');

describe('a verdict without a warning', () => {
  it.each([
    ['a value only in the completion', write('nil', 5) + read(5), 'linearizable'],
    ['a reply of OK', call('put', '"a"', '"OK"') + call('get', 'nil', '"a"'), 'linearizable'],
    ['a read that is invoked with its key', write('[:x 1]') + read(2, ':x'), 'not linearizable'],
    ['an add with its value in the completion', call('add', 'nil', 1) + read('[1]'), 'valid'],
    ['an echo of a pair', call('echo', '[1 2]'), 'valid'],
    [
      'the keys 1 and "1"',
      call('txn', '[[:w 1 5]]') + call('txn', '[[:r "1" nil] [:r 1 5]]'),
      'strict-serializable',
    ],
    [
      'a :key beside steps',
      call('txn', '[[:w 1 5]], :key 1') + call('txn', '[[:r 1 nil]], :key 2'),
      'not strict-serializable',
    ],
    [
      'a consumer that rewinds beside a subscriber',
      call('subscribe', '["j"]', '["j"]', 1) +
        call('send', '[[:send "k" 5]]', '[[:send "k" [0 5]]]') +
        call('assign', '["k"]') +
        call('poll', '[[:poll]]', '[[:poll {"k" [[0 5]]}]]').repeat(2),
      'not valid',
    ],
    [
      'transactions that poll each other',
      [1, 2].map((key) => entry(key, 'invoke', 'txn', `[[:send ${key} 5] [:poll]]`)).join('') +
        [1, 2]
          .map((key) =>
            entry(key, 'ok', 'txn', `[[:send ${key} [0 5]] [:poll {${3 - key} [[0 5]]}]]`),
          )
          .join(''),
      'not valid',
    ],
    [
      'an error or a comment after a value',
      '0 :invoke :write 1 ; first\n0 :ok :write 1\t:retried\n0 :invoke :write 2\n' +
        '0 :fail :write 2 no leader\n0 :invoke :read nil\n0 :ok :read 1\n',
      'linearizable',
    ],
    [
      'a key on which nothing was tested, beside another',
      call('txn', '[1 [[:w :x 1]]]') +
        call('txn', '[1 [[:r :x 1]]]') +
        call('txn', '[2 [[:r :x nil]]]'),
      'strict-serializable',
    ],
    ['a read of nil before the first write', read('nil') + GOOD, 'linearizable'],
    ['a harmless step back in time', stamp(GOOD, ':time', [1, 4, 3, 6]), 'linearizable'],
    [
      'steps under :read and :write',
      write('[[:w 0 1]]') + read('[[:r 0 1] [:r 1 nil]]', '[[:r 0 nil] [:r 1 nil]]'),
      'strict-serializable',
    ],
    [
      'transactions without processes',
      SKEW.replace(/:process 0, /g, ''),
      'not strict-serializable',
    ],
    [
      'a workload for each key',
      call('add', '[:a 1]') +
        call('add', '[:b 2]') +
        read('[:a #{1}]', '[:a nil]') +
        read('[:b #{2}]', '[:b nil]'),
      'valid',
    ],
  ])('%s', (_, text, verdict) => {
    expect(judge({ history: text })).toMatchObject({ verdict, warnings: [] });
  });
});

it('a log’s other lines cause no warning', () => {
  const lines = '0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n';
  const log = lines.replace(/^(?=.)/gm, 'INFO jepsen.util - ');
  const others = '{:type :ok, :f :read}\nINFO [main] jepsen.core - Analyzing\n0 :ok :read 1\n';
  expect(judge({ history: log + others })).toMatchObject({ outcome: 'holds', warnings: [] });
});

it('the transactions of a wrong read have their names in the diagram', () => {
  const history = call('txn', '[[:w :x 1] [:w :x 2]]') + call('txn', '[[:r :x 1]]');
  const { trace, verdicts } = openFiles(toFiles({ history })).value.convert({}).value.recording;
  expect(verdicts[0].sentence).toMatch(/^T2 read x = 1/);
  expect(readAnnotation(trace, verdicts[0].culprit).label).toBe('T2: r x 1');
});

it('text that looks like another type has quotes, in sentences and in labels', () => {
  const history = call('txn', '[[:r 4 nil]]', '[[:r 4 "null"]]') + call('txn', '[[:r 5 nil]]');
  const { trace, verdicts } = openFiles(toFiles({ history })).value.convert({}).value.recording;
  expect(verdicts[0].sentence).toMatch(/^T1 read key 4 = "null", but/);
  expect(readAnnotation(trace, verdicts[0].culprit).label).toBe('T1: r 4 "null"');
  expect(judge({ history: write('"a"') + read('"null"') }).sentence).toContain('read "null"');
  expect(judge({ history: read('"4"') + write(1) }).sentence).toContain('observes "4"');
  const counter = toFiles({ history: call('add', '"5"') });
  expect(readForJudging(counter, { model: 'pn-counter' }).error).toContain('of "5"');
});

it.each([{}, { model: 'kafka' }])('two steps or keys are not [key value], with %j', (options) => {
  const send = (process, value, offset) =>
    call(
      'send',
      `[[:send "a" ${value}] [:send "a" ${value + 1}]]`,
      `[[:send "a" [${offset} ${value}]] [:send "a" [${offset + 1} ${value + 1}]]]`,
      process,
    );
  const sends = send(0, 10, 0) + send(1, 12, 1);
  for (const history of [sends, call('assign', '["a" "b"]') + sends])
    expect(judge({ history }, options).failures[0].type).toBe('offset-conflict');
});

it.each([{ process: 0 }, {}])('transactions in JSON need no f: %j', (fields) => {
  const history = JSON.stringify([
    { ...fields, type: 'invoke', value: [['append', 7, 1]] },
    { ...fields, type: 'ok', value: [['append', 7, 1]] },
    { ...fields, type: 'invoke', value: [['r', 7, null]] },
    { ...fields, type: 'ok', value: [['r', 7, []]] },
  ]);
  expect(toFiles({ history }).every(isForeign)).toBe(true);
  expect(judge({ history }).failures[0].title).toContain('stale read');
});

it('a bank has transfers, and a read before them gives its total', () => {
  const reads = [100, 105, 105].map((total) => read(`{0 ${total}, 1 0}`));
  expect(readForJudging(toFiles({ history: reads.join('') }), {}).ok).toBe(false);
  const history = reads.toSpliced(1, 0, call('transfer', '{:from 0, :to 1, :amount 1}')).join('');
  expect(judge({ history }).failures).toMatchObject([{ title: 'The total is 105, not 100' }]);
});

it('a malformed operation is named by its line', () => {
  const history = SKEW + call('txn', '[[:r :x 1 2]]');
  expect(readForJudging(toFiles({ history }), {}).error).toContain('because of line 5');
});

it('writes of parts of an object are not taken for a register', () => {
  const history = write('{:x 1}') + write('{:y 2}') + read('{:x 1, :y 2}');
  expect(readForJudging(toFiles({ history }), {}).error).toContain('not checked');
});

describe('a run’s folder', () => {
  const maelstrom = (valid) =>
    `{:net {:send-count 1}, :workload {:valid? ${valid}}, :valid? ${valid}}`;
  const counter = (value) => call('add', 2) + read(value);
  it.each([
    [counter(2), true, 'valid', 'maelstrom'],
    [counter(2), false, 'not valid', 'maelstrom'],
    [counter(2), ':unknown', 'valid', 'lightcone'],
    [counter(3), true, 'not valid', 'lightcone'],
    [counter(3), false, 'not valid', 'maelstrom'],
    [call('add', 2), ':unknown', 'unknown', 'maelstrom'],
    [GOOD, true, 'linearizable', undefined],
    [GOOD + read(2), false, 'not linearizable', undefined],
  ])('has both verdicts, and the worse one counts: case %#', (history, valid, verdict, checker) => {
    const judged = judge({ 'history.edn': history, 'results.edn': maelstrom(valid) });
    expect([judged.verdict, judged.checker]).toEqual([verdict, checker]);
    expect(judged.verdicts.map((one) => one.checker)).toEqual(['lightcone', 'maelstrom']);
  });

  it.each([{ 'results.edn': maelstrom(false) }, { 'jepsen.log': 'maelstrom.net Starting' }])(
    'has no guess of an initial 0, if it is Maelstrom’s: %j',
    (others) => {
      const files = { 'history.edn': read('[1 0]', '[1 nil]') + write('[1 2]'), ...others };
      const judged = judge(files);
      expect(judged).toMatchObject({ verdict: 'not linearizable', warnings: [] });
      expect(judged.sentence).not.toContain('assumed');
      expect(judge(files, { initial: 0 }).warnings).toEqual([]);
    },
  );

  it.each([
    ['ok', ''],
    ['fail', ', :error [:key-does-not-exist "not found"]'],
    ['fail', ', :error [20 "not found"]'],
  ])('has its reads of nil checked, as in test: %s%s', (type, error) => {
    const readNil =
      entry(1, 'invoke', 'read', '[1 nil]') + entry(1, type, 'read', '[1 nil]', error);
    const run = (history) => ({ 'history.edn': history, 'results.edn': maelstrom(true) });
    const lost = run(write('[1 2]') + readNil);
    expect(judge(lost)).toMatchObject({ verdict: 'not linearizable' });
    const seen = entry(1, 'invoke', 'read', '[1 nil]') + entry(1, 'ok', 'read', '[1 2]');
    expect(judge(run(readNil + write('[1 2]') + seen)).verdict).toBe('linearizable');
    expect(judge(lost, { nilMeansEmpty: false }).exercised).toBe(false);
  });

  it('has its other failed reads ignored', () => {
    const failed = entry(1, 'fail', 'read', '[1 nil]', ', :error [:temporarily-unavailable "x"]');
    const history = write('[1 2]') + entry(1, 'invoke', 'read', '[1 nil]') + failed;
    const files = {
      'history.edn': history + read('[1 2]', '[1 nil]'),
      'results.edn': maelstrom(true),
    };
    expect(judge(files)).toMatchObject({ verdict: 'linearizable', warnings: [] });
  });

  it('fails by its results even if a model is named', () => {
    const files = { 'history.edn': GOOD, 'results.edn': '{:valid? false}' };
    expect(judge(files, { model: 'register' })).toMatchObject({ outcome: 'violated' });
  });

  it.each(['{:valid? fal', 'garbage', ''])('is unknown with results that are %j', (results) => {
    const { verdict, sentence } = judge({ 'history.edn': GOOD, 'results.edn': results });
    expect([verdict, sentence]).toEqual(['unknown', expect.stringContaining('cannot be read')]);
  });

  it.each(['linearizable', 'sequential'])('keeps its own verdict under %s', (consistency) => {
    const files = { 'history.edn': counter(2), 'results.edn': maelstrom(false) };
    expect(judge(files, { consistency })).toMatchObject({ verdict: 'not valid' });
  });

  it('cannot answer for a consistency model with its own pass', () => {
    const files = { 'history.edn': counter(2), 'results.edn': maelstrom(true) };
    expect(judge(files, { consistency: 'sequential' }).verdict).toBe('unknown');
  });

  it('may have only history.txt', () => {
    const history = '0 :invoke :add 2\n0 :ok :add 2\n0 :invoke :read nil\n0 :ok :read 3\n';
    expect(judge({ 'history.txt': history, 'results.edn': maelstrom(true) }).outcome).toBe(
      'violated',
    );
  });

  it.each([
    'Command line:\nlein run test -w txn-rw-register --consistency-models read-committed',
    'Running test:\n{:concurrency 4\n :consistency-models (:read-committed)}',
  ])('is checked at the level in its log, unless another is given', (log) => {
    const files = { 'history.edn': SKEW + SEEN, 'jepsen.log': log };
    expect(judge(files).verdict).toBe('read-committed');
    expect(judge(files, { consistency: 'serializable' }).verdict).toBe('not serializable');
  });
});

it.each([
  [GOOD, 'serializable', 'applies to transactions'],
  [GOOD, 'repeatable-read', 'applies to transactions'],
  [call('add', 2) + read(2), 'sequential', 'no choice of consistency'],
])('refuses a consistency model that does not apply: case %#', (history, consistency, message) => {
  const files = toFiles({ history });
  expect(readForJudging(files, { consistency }).error).toContain(message);
  expect(openFiles(files).value.convert({ consistency }).error).toContain(message);
});

function stamp(text, field, ranks) {
  let index = 0;
  return text.replace(/\}\n/g, () => `, ${field} ${ranks[index++] * 1e6}}\n`);
}

function toFiles(texts) {
  return Object.entries(texts).map(([name, text]) => toInputFile(`run/${name}`, strToU8(text)));
}

function judge(texts, options = {}) {
  const input = readForJudging(toFiles(texts), options);
  expect(input.error).toBeUndefined();
  return judgeInput(input.value, options);
}
