import { describe, expect, it } from 'vitest';
import type { Result } from '../../../base/result.ts';
import { parseHistory } from '../../exchange/history-file.ts';
import type { Draft } from '../draft.ts';
import { NO_MODEL, type Conversion, type ImportOptions, type Source } from '../source.ts';
import { judgeKeys } from './judge.ts';
import { hasHistoryLines } from './lines.ts';
import { readHistory, type HistorySyntax } from './read.ts';

const STALE = call(0, 'write', '1') + call(0, 'write', '2') + call(1, 'read', 'nil', '1');

describe('syntaxes', () => {
  const entries = [
    { process: 0, type: 'invoke', f: 'cas', value: [1, 4] },
    { process: 0, type: 'info', f: 'cas', value: [1, 4], error: ['timeout', 'n1'] },
  ];
  const log = (time: string, fields: string) =>
    `2024-05-02 10:00:00,${time}{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ${fields}\n`;

  it.each<[HistorySyntax, string]>([
    ['json', JSON.stringify(entries)],
    ['json', entries.map((entry) => JSON.stringify(entry)).join('\n')],
    [
      'edn',
      '[{:process 0 :type :invoke :f :cas :value [1 4]} {:process 0 :type :info :error :timeout}]',
    ],
    ['lines', '0 :invoke :cas [1 4]\r\n0\t:info\t:cas\t[1 4]\t[:timeout "n1"]\r\n'],
    [
      'lines',
      'INFO  jepsen.util - 0 :invoke :cas [1 4]\nx\nINFO jepsen.util 0 :info :cas :timeout',
    ],
  ])('reads one operation from %s, case %#', (syntax, text) => {
    expect(draw(text, {}, syntax).events).toMatchObject([
      {
        kind: 'begin',
        node: 'p0',
        type: 'cas',
        args: { from: 1, to: 4 },
        label: 'cas 1→4',
        line: 1,
      },
      { kind: 'end', node: 'p0', cause: 0, outcome: 'info', error: 'timeout' },
    ]);
  });

  it('takes times from a log, and skips its analysis and a second test', () => {
    const logged = log('100', '0 :invoke :read nil') + log('125', '0 :ok :read 1');
    const text = `${logged}Analyzing\n${STALE}`;
    const again = `INFO jepsen.core: Running test\n${log('300', '0 :invoke :read nil')}`;
    const { events, isLogical, notices } = draw(text + again);
    expect([isLogical, events.length, events[1]!.at - events[0]!.at]).toEqual([false, 2, 25_000]);
    expect(notices).toEqual(['A second test starts on line 10. It was not read. Split the file.']);
  });

  it('recognises log lines', () => {
    const texts = [
      STALE,
      log('1', '0 :ok :read 1'),
      '{:process 0 :type :ok :f :read}',
      'a 1 :ok :b',
    ];
    expect(texts.map(hasHistoryLines)).toEqual([true, true, false, false]);
  });

  it.each<[HistorySyntax, string]>([
    ['lines', '0 :invoke :cas [1 2]\n0 :ok :cas [1'],
    ['lines', '0 :invoke :cas [1 2]\n0 :o'],
    ['edn', '[{:process 0 :type :invoke :f :read}\n {:process 0 :type :o'],
    ['json', '[{"process":0,"type":"invoke","f":"read"},\n{"process":0,"ty'],
  ])('keeps the whole entries of cut-off %s, case %#', (syntax, text) => {
    const { events, notices } = draw(text, {}, syntax);
    expect(events).toMatchObject([{ kind: 'begin' }]);
    expect(notices).toEqual([expect.stringContaining('cut off')]);
  });

  it('drops the last line of a compressed file that ended early', () => {
    const file = { name: 'h', text: '0 :invoke :read nil\n0 :ok :read 1', isCut: true };
    const source = unwrap(readHistory(file, 'lines', () => {}));
    expect(unwrap(source.convert({}, () => {})).draft.events).toHaveLength(1);
  });

  it.each<[HistorySyntax, string, string]>([
    ['edn', '\n{:type :invoke :f :read}', 'Line 2: this entry has no “process”'],
    ['edn', '{:process 0 :type :begin}', 'Line 1: “type” must be invoke, ok, fail or info'],
    ['edn', '[\n7]', 'Line 2: an entry must be a map'],
    ['edn', '[]', 'no whole entry'],
    ['lines', 'x\n0 :ok :read 1\n', 'Line 2: process “0” completes an operation that it has not'],
    ['lines', '0 :invoke :read nil\n0 :invoke :read nil\n', 'the one on line 1 has not completed'],
    ['lines', 'x\n0 :invoke :cas [1\n', 'Line 2: the value must be EDN'],
  ])('refuses bad %s, case %#', (syntax, text, error) => {
    expect(open(text, syntax)).toMatchObject({ ok: false, error: expect.stringContaining(error) });
  });
});

describe('times', () => {
  const timed = (...times: (number | null)[]): Draft => {
    const entries = times.map((time, i) => ({ process: 0, type: i % 2 ? 'ok' : 'invoke', time }));
    return draw(JSON.stringify(entries), {}, 'json');
  };

  it('keeps the order of the file where time runs backwards', () => {
    const { events, notices } = timed(1e6, 9e6, 5e6, 10e6);
    expect(events.map(({ at }) => at)).toEqual([1000, 9000, 9000, 10_000]);
    expect(notices).toEqual([expect.stringContaining('backwards')]);
  });

  it('invents no time', () => {
    const drafts = [timed(null, null), timed(-1, -1), timed(1e6, 9e6, null), timed(1, 2, 3)];
    expect(drafts.map(({ isLogical }) => isLogical)).toEqual([true, true, true, true]);
  });
});

describe('lanes, keys and labels', () => {
  const listLanes = (text: string) => draw(text).nodes.map(({ name }) => name);
  const listBegins = (text: string) => draw(text).events.filter(({ kind }) => kind === 'begin');

  it('continues a worker on its lane only after an info', () => {
    const history = (type: string) =>
      call(0, 'write', '1') + call(1, 'write', '2', '2', type) + call(3, 'write', '3');
    expect(listLanes(history('info'))).toEqual(['p0', 'p1']);
    expect(listBegins(history('info'))[2]).toMatchObject({ node: 'p1', details: { process: 3 } });
    expect(listLanes(history('ok'))).toEqual(['p0', 'p1', 'p3']);
  });

  it('shares lanes among hundreds of processes that never completed', () => {
    const crashed = Array.from({ length: 300 }, (_, p) => `${p} :invoke :ping nil\n`);
    expect(listLanes(crashed.join(''))).toEqual(['p0']);
  });

  it.each([
    [call(0, 'cas', '[1 2]'), '', 'cas 1→2'],
    [call(0, 'cas', '[7 [1 2]]'), '7', 'cas 1→2'],
    [call(0, 'read', '[7 3]', '[7 2]'), '7', 'r→2'],
    [call(0, 'write', '[7 3]') + call(0, 'read', 'nil'), '', 'w [7 3]'],
    [call(0, 'txn', '[[:r 1 nil] [:w 2 3]]', '[[:r 1 5] [:w 2 3]]'), '', 'r 1 5, w 2 3'],
    [call(0, 'read', 'nil', '2', 'fail'), '', 'r'],
    [call(0, 'get', 'nil', `"${'a'.repeat(40)}z"`), '', `get→…${'a'.repeat(18)}z`],
  ])('finds the key and label of case %#', (text, key, label) => {
    expect(listBegins(text)[0]).toMatchObject({ key, label });
  });
});

describe('models', () => {
  const outcomes = (text: string, options: ImportOptions = {}) =>
    draw(text, options).verdicts.map(({ outcome }) => outcome);

  it.each([
    ['cas-register', STALE],
    ['cas-register', call(0, 'put', '1') + call(0, 'get', 'nil', '2')],
    ['key-value', call(0, 'append', '"a"') + call(0, 'get', 'nil', '""')],
    ['mutex', call(0, 'acquire', 'nil') + call(1, 'acquire', 'nil')],
    ['queue', call(0, 'enqueue', '1') + call(0, 'enqueue', '2') + call(1, 'dequeue', 'nil', '2')],
  ])('checks a %s unasked, case %#', (chosen, text) => {
    expect(convert(text).choices.model).toMatchObject({ chosen });
    expect(outcomes(text)).toEqual(['violated']);
    expect(outcomes(text, { model: NO_MODEL })).toEqual([]);
  });

  it('checks a counter or a set for linearizability only if asked', () => {
    const stale =
      call(0, 'add', '2') + call(1, 'read', 'nil', '#{}') + call(1, 'read', 'nil', '#{2}');
    expect(convert(stale).choices.model).toEqual({
      chosen: 'g-set',
      offered: ['g-set', 'set'],
      takesInitial: true,
    });
    expect([outcomes(stale), outcomes(stale, { model: 'set' })]).toEqual([['holds'], ['violated']]);
    const counter = stale.replace('#{}', '0').replace('#{2}', '2');
    expect(outcomes(counter, { model: 'pn-counter' })).toEqual(['holds']);
    expect(outcomes(counter, { model: 'counter' })).toEqual(['violated']);
  });

  it('does not guess a model for reads alone, versioned writes or transfers', () => {
    expect(outcomes(call(0, 'read', 'nil', '5'))).toEqual([]);
    expect(outcomes(call(0, 'write', '[1 [nil 3]]', '[1 [8 3]]'))).toEqual([]);
    expect(draw(call(0, 'transfer', '1')).summary).toContain('no model fits');
  });

  it('names the line of an operation that the chosen model lacks', () => {
    const source = unwrap(open(STALE + call(0, 'cas', '[1 2]')));
    expect(source.toHistory?.({ model: 'register' })).toEqual({
      line: 7,
      ok: false,
      error: 'Line 7: the model register has no operation “cas”. Choose another model.',
    });
  });

  it('treats a failure as not having happened, and an info as possible', () => {
    const read = call(1, 'read', 'nil', '2');
    expect(
      outcomes(
        call(0, 'write', '1') +
          call(0, 'cas', '[1 2]', '[1 2]', 'fail') +
          call(1, 'read', 'nil', '1'),
      ),
    ).toEqual(['holds']);
    expect(outcomes(call(0, 'write', '2', '2', 'fail') + read)).toEqual(['violated']);
    expect(outcomes(call(0, 'write', '2', ':timed-out', 'info') + read)).toEqual(['holds']);
  });

  it('says how it takes a read of nil', () => {
    const text = call(0, 'write', '1') + call(1, 'read', 'nil');
    expect(draw(text).summary).toContain('nil means empty');
    expect(draw(text, { nilMeansEmpty: false }).summary).toContain('ignores 1 read of nil');
  });

  it('guesses an initial 0, and says so', () => {
    const text = call(0, 'read', 'nil', '0') + call(0, 'write', '0');
    expect(draw(text).summary).toContain('The initial 0 is a guess: line 2');
    expect([outcomes(text), outcomes(text, { initial: null })]).toEqual([
      ['unknown'],
      ['violated'],
    ]);
    expect(outcomes(call(1, 'read', 'nil') + text)).toEqual(['violated']);
    expect(draw(call(0, 'write', '1') + text).summary).toContain('starts empty');
  });

  it('says if a key fails only because of the assumed initial value', () => {
    const text = call(0, 'read', 'nil', '5') + call(0, 'write', '1');
    expect(draw(text).verdicts[0]?.sentence).toContain('Line 2 observes 5');
    expect(draw(STALE).verdicts[0]?.sentence).not.toContain('initial');
    expect(outcomes(text, { initial: 5 })).toEqual(['holds']);
  });
});

describe('verdicts', () => {
  const keys = [1, 2, 3, 4].map((key) => call(0, 'write', `[${key} 0]`)).join('');
  const text = keys + call(5, 'read', '[3 nil]', '[3 1]') + call(5, 'read', '[2 nil]', '[2 1]');

  it('gives one verdict per failing key, the earliest first, and one for the rest', () => {
    const { verdicts } = draw(text);
    expect(verdicts).toMatchObject([
      { title: 'Key 3 is not linearizable', culprit: 8, witness: [9], evidence: { key: '3' } },
      { title: 'Key 2 is not linearizable', culprit: 10 },
      { title: '2 keys are linearizable', outcome: 'holds' },
    ]);
    expect(verdicts[0]?.sentence).toMatch(
      /^Key 3 is not linearizable: p5 read 1, but key 3 holds 0/,
    );
    expect(new Set(verdicts.map(({ claim }) => claim)).size).toBe(3);
  });

  it('lists the values that a key could hold', () => {
    const writes = '1 :invoke :write [2 4]\n2 :invoke :write [2 7]\n';
    const history = call(0, 'write', '[2 0]') + writes + call(5, 'read', '[2 nil]', '[2 1]');
    const { verdicts } = draw(`${history}1 :ok :write [2 4]\n2 :ok :write [2 7]\n`);
    expect(verdicts[0]?.sentence).toMatch(/but key 2 holds \d, \d or \d in every/);
  });

  it('reports progress, and the line of each culprit', () => {
    const file = unwrap(unwrap(open(`\n${text}`)).toHistory!({}));
    const stages: string[] = [];
    const verdicts = judgeKeys(file, {}, (stage) => stages.push(stage));
    expect(stages).toEqual([1, 2, 3, 4].map((key) => `Checking key ${key}`));
    const lines = verdicts.map(({ culprit }) => culprit && file.origin?.lineOf(culprit.ended));
    expect(lines).toEqual([11, 13, undefined, undefined]);
  });

  it('does not count an undecided key as linearizable', () => {
    const swaps = call(0, 'write', '[1 0]') + call(0, 'cas', '[1 [0 1]]');
    const { verdicts } = draw(swaps + call(0, 'write', '[2 0]'), { budget: 1 });
    expect(verdicts.map(({ title }) => title)).toEqual([
      'Key 1 is undecided',
      'Key 2 is linearizable',
    ]);
  });
});

describe('the nemesis', () => {
  const act = (f: string, value: string) =>
    `:nemesis :info :${f} nil\n:nemesis :info :${f} ${value}\n`;
  const listFaults = (text: string) =>
    draw(text).events.map(({ kind, node, data }) =>
      kind === 'note' ? data : (data ?? `${kind} ${node ?? ''}`),
    );
  const HALVES = { type: 'groups', groups: [['a'], ['b', 'c']] };

  it.each([
    ['[:isolated {"a" #{"b" "c"} "b" #{"a"} "c" #{"a"}}]', [HALVES]],
    ['"Cut off {:a #{:b :c}, :b #{:a}, :c #{:a}}"', [HALVES]],
    ['Cut off {:a #{:b :c}, :b #{:a}, :c #{:a}}', [HALVES]],
    [
      '[:isolated {:a #{:c} :b #{} :c #{:a}}]',
      [{ type: 'bridge', node: 'b', sides: [['a'], ['c']] }],
    ],
    ['[:isolated {:a #{:b}}]', [{ type: 'oneWay', from: ['b'], to: ['a'] }]],
    [
      '[:isolated {:a #{:b :e} :c #{:d :b} :e #{:a :d} :b #{:a :c} :d #{:c :e}}]',
      [{ type: 'majorityRing', ring: ['a', 'c', 'e', 'b', 'd'] }],
    ],
    ['"Cut off {:a"', ['start', 'start Cut off {:a']],
  ])('reads the partition %s', (value, faults) => {
    expect(listFaults(act('start', value))).toEqual(faults);
  });

  it('replaces a partition, and heals only one that is in place', () => {
    const cut = (node: string) => act('start', `[:isolated {:a #{:${node}}}]`);
    const doubled = cut('b').replace(/.*\n/g, '$&$&');
    const heal = act('stop', ':network-healed');
    const kinds = draw(doubled + cut('c') + heal + heal).events.map(({ kind }) => kind);
    expect(kinds).toEqual(['partition', 'heal', 'partition', 'heal']);
    expect(listFaults(act('start', ':unknown') + heal).at(-1)).toBe('stop network-healed');
  });

  it('restarts and resumes only the nodes that are down', () => {
    const text =
      act('kill', '{"n1" ""}') +
      act('start', '{:n2 [:paused "db"]}') +
      act('start', '{"n1" :done "n2" :done "n3" :done}') +
      act('resume', '{"n1" :resumed "n2" :resumed}') +
      act('kill', '{:target "n1"}');
    const notes = ['kill', 'kill {target n1}'];
    expect(listFaults(text)).toEqual(['crash n1', 'pause n2', 'restart n1', 'resume n2', ...notes]);
    expect(draw(text).nodes.map(({ name }) => name)).toEqual(['nemesis', 'n1', 'n2']);
  });
});

describe('our own format', () => {
  const events = [
    { process: 'nemesis', type: 'info', operation: 'kill', value: { n1: 'killed', n2: 'killed' } },
    { process: 'A', type: 'invoke', operation: 'add', key: 'x', args: { by: 2 } },
    { process: 'A', type: 'ok' },
    { process: 'B', type: 'invoke', operation: 'read', key: 'x' },
    { process: 'B', type: 'ok', value: 5 },
  ];
  const write = (header: object, list: readonly object[] = events): string =>
    [header, ...list].map((line) => JSON.stringify(line)).join('\n');

  it('checks the model and the initial values that the file names', () => {
    const text = write({ model: 'counter', initial: { x: 5 } });
    const draft = draw(text, {}, 'lightcone');
    expect(draft.verdicts).toMatchObject([{ title: 'Key x is not linearizable', culprit: 4 }]);
    expect(draft.events[2]).toMatchObject({ node: 'A', args: { by: 2 }, label: 'add 2', line: 3 });
    expect(draw(text, { initial: 3 }, 'lightcone').verdicts).toMatchObject([{ outcome: 'holds' }]);
    expect(draft.summary).toContain('one counter that starts as 5');
  });

  it('draws a history without a model unjudged', () => {
    const draft = draw(JSON.stringify(events), {}, 'lightcone');
    expect([draft.events.length, draft.verdicts, draft.isLogical]).toEqual([6, [], true]);
  });

  it('keeps the errors of parseHistory', () => {
    const text = write({ model: 'register' });
    const result = unwrap(open(text, 'lightcone')).convert({}, () => {});
    expect(result.ok).toBe(false);
    expect(result).toEqual(parseHistory(text));
  });

  it.each([
    [[10, 260], 250, 1],
    [[1714644000000, 1714644000002], 2000, 0],
    [['2024-05-02T10:00:00Z', '2024-05-02T10:00:01Z'], 1e6, 0],
  ])('reads the times %j', (times, duration, notices) => {
    const timed = events.slice(3).map((event, i) => ({ ...event, time: times[i] }));
    const draft = draw(JSON.stringify(timed), {}, 'lightcone');
    expect(draft.events[1]!.at - draft.events[0]!.at).toBe(duration);
    expect(draft.notices).toHaveLength(notices);
  });
});

/** Returns the log lines of an invocation and its completion. */
function call(
  process: number,
  f: string,
  ...[input, output = input, type = 'ok']: string[]
): string {
  return `${process}\t:invoke\t:${f}\t${input}\n${process}\t:${type}\t:${f}\t${output}\n`;
}

function open(text: string, syntax: HistorySyntax = 'lines'): Result<Source> {
  return readHistory({ name: 'history', text }, syntax, () => {});
}

function convert(text: string, options: ImportOptions = {}, syntax?: HistorySyntax): Conversion {
  return unwrap(unwrap(open(text, syntax)).convert(options, () => {}));
}

function draw(text: string, options: ImportOptions = {}, syntax?: HistorySyntax): Draft {
  return convert(text, options, syntax).draft;
}

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
