/** Doubts that make a verdict unknown: what settles them, and that no export loses one. */
import { describe, expect, it } from 'vitest';
import { ASSUMPTIONS } from '../../../checkers/assumptions.ts';
import {
  add,
  call,
  convert,
  entry,
  fail,
  final,
  judge,
  own,
} from '../../../testing/history-texts.ts';
import { pay, read, send, stamp, toLines, txn, write } from '../../../testing/history-texts.ts';
import { exportRecording } from '../../exports/export.ts';

const POLL = call('poll', '[[:poll]]', '[[:poll {"k" [[0 5]]}]]');
const failed = (error) => ({ type: 'fail', error });
const GOOD = write(1) + read(1);
const LATE_WRITE = GOOD + write(2);
const SEEN = txn('[[:w :z 1]]') + txn('[[:r :z 1]]');
const MISSED = txn('[[:append :x 1]]') + txn('[[:r :x []]]') + txn('[[:r :x [1]]]', 1);
const LAGGING = txn('[[:append :x 1]]') + txn('[[:r :x []]]', 2) + txn('[[:r :x [1]]]', 1);
const CUT = '{:process 1, :type :inv';
const LINES = toLines(GOOD);
const LOG = LINES.replace(/^(?=.)/gm, 'INFO jepsen.util - ');
const QUEUED = [
  ['enqueue', { value: 1 }],
  ['dequeue', {}, { value: 1 }],
];
const HARMLESS = { 'harmless-gaps': 'holds' };
const EXCUSED = { 'harmless-gaps': 'violated' };
const ORDERS = { 'file-order': 'holds', 'time-order': 'violated' };
const ERRORS = { 'other-errors': 'holds', 'state-errors': 'violated' };
const TIMEOUTS = { 'failed-timeouts': 'violated', 'open-timeouts': 'holds' };
const INITIAL = { initial: [0, 'holds'] };

/** A name, the files, a part of the reason, the outcome of each remedy, and any options. */
const DOUBTS = [
  ['times that show a stale read', stamp(LATE_WRITE, ':time', '1 2 5 6 3 4'), 'line 5', ORDERS],
  ['fractions of a time', stamp(LATE_WRITE, ':time', '0.1 0.2 0.5 0.6 0.3 0.4'), ':time', ORDERS],
  ['timestamps', stamp(LATE_WRITE, ':timestamp', '1 2 5 6 3 4'), ':time', ORDERS],
  ['times in CSV', toCsv(LATE_WRITE, '10 20 50 60 30 40'), 'line 6', ORDERS],
  ['times of day', toCsv(LATE_WRITE, '9:01 9:02 10:05 10:06 9:03 9:04'), 'line 6', ORDERS],
  [
    'times that explain a read',
    stamp(read(1) + write(1), ':time', '5 6 1 2'),
    'line 3',
    { 'file-order': 'violated', 'time-order': 'holds' },
  ],
  [
    'indexes',
    stamp(LATE_WRITE, ':index', '1 2 5 6 3 4'),
    ':index',
    { 'file-order': 'holds', 'index-order': 'violated' },
  ],
  [
    'a changed value',
    write(1, 2) + read(1),
    'line 2',
    { 'invoked-values': 'holds', 'completed-values': 'violated' },
  ],
  [
    'an add with a result',
    call('add', 1, 5) + read(1),
    'line 2',
    { 'invoked-values': 'holds', 'completed-values': 'violated' },
  ],
  [
    'pairs',
    write('[:x 1]') + write('[:y 2]') + read('[:x 1]'),
    ':key',
    { 'keyed-pairs': 'holds', 'plain-pairs': 'violated' },
  ],
  [
    'named locks',
    call('acquire', ':a') + call('acquire', ':b', ':b', 1),
    ':key',
    { 'separate-locks': 'holds', 'one-lock': 'violated' },
  ],
  [
    'named owners',
    call('acquire', 0) + call('acquire', 1, 1, 1),
    ':key',
    { 'separate-locks': 'holds', 'one-lock': 'violated' },
  ],
  ['an initial 0', read(0) + GOOD, '--initial nil', { ...INITIAL }],
  ['an initial 0 in a transaction', SEEN + txn('[[:r :x 0]]'), '--initial nil', INITIAL],
  ['a first value that nobody wrote', read(8) + GOOD, 'observes 8', { initial: [8, 'holds'] }],
  ['a failed timeout', GOOD + fail('write', 2, ':timeout') + read(2), 'Line 6', TIMEOUTS],
  [
    'a timeout in our format',
    own('register', ['write', { value: 1 }, failed('ETIMEDOUT')], ['read', {}, { value: 1 }]),
    'Event 1',
    TIMEOUTS,
  ],
  [
    'an unknown error',
    own('queue', QUEUED[0], ['dequeue', {}, failed('E_EMPTY')], QUEUED[1]),
    'mean “empty”',
    ERRORS,
  ],
  [
    'an error code',
    own('queue', QUEUED[0], ['dequeue', {}, failed(404)], QUEUED[1]),
    'write “empty”',
    ERRORS,
  ],
  [
    'an error in Jepsen’s format',
    call('enqueue', 2) + fail('dequeue', 'nil', ':empty') + call('dequeue', 'nil', 2),
    'line 4',
    ERRORS,
  ],
  ['a failed read of a missing key', GOOD + fail('read', 'nil', ':not-found'), 'line 6', ERRORS],
  [
    'a missing key in our format',
    own(
      'register',
      ['write', { value: 1 }],
      ['read', {}, failed('NoSuchKey')],
      ['read', {}, { value: 1 }],
    ),
    'Event 3',
    ERRORS,
  ],
  [
    'rows that nobody wrote',
    txn('[[:r :x 10]]') + SEEN,
    '{"x":10}',
    { initialByKey: [{ x: 10 }, 'holds'], initial: [null, 'violated'] },
  ],
  [
    'local dates',
    toCsv(GOOD, '1/2/24 1/2/24 2/1/24 2/1/24'),
    'ISO 8601',
    { 'file-order': 'holds' },
  ],
  [
    'a completion that fits two calls',
    (SEEN + entry(1, 'invoke', 'txn', '[[:r :z 1]]') + txn('[[:r :z 1]]')).replace(
      /:process \d, /g,
      '',
    ),
    'fits several',
    HARMLESS,
  ],
  [
    'a poll without its result',
    send() + POLL + call('poll', '[[:poll]]'),
    'lacks the result',
    HARMLESS,
  ],
  ['a cut', GOOD + CUT, 'cut off', HARMLESS],
  [
    'a cut in JSON',
    '[{"process":0,"type":"invoke","f":"acquire"},{"process":0,"type":"ok"},{"pro',
    'cut off',
    HARMLESS,
  ],
  [
    'a cut before a write that a read may see',
    write(1) + read(2) + CUT,
    'cut off',
    EXCUSED,
    { consistency: 'sequential' },
  ],
  ['a cut before the final reads', add(1) + read('[]') + CUT, 'cut off', EXCUSED],
  ['a number that may be cut', toLines(write(12) + read(1)).trim(), 'no line break', EXCUSED],
  ['a skipped read', `${LINES}1 :invoke :read nil\n1 :okk :read 7\n`, 'Line 6', HARMLESS],
  [
    'a skipped write before a violation',
    `${LINES}c1 :invoke :write 2\n${toLines(read(2))}`,
    'Line 5',
    EXCUSED,
  ],
  ['a line without the logger', `${LOG}1 :invoke :read nil\n`, 'Line 5', HARMLESS],
  ['a map among lines', `${LINES}{:process 1, :type :ok}\n`, 'Line 5', HARMLESS],
  ['two entries in a line', LINES.replace(':read 1', ':read 1 3 :ok :read 7'), 'Line 4', HARMLESS],
  ['text after a value', LOG.replace(':read 1', ':read 1,5'), 'has text after', HARMLESS],
  ['a second test', `${LOG}INFO jepsen.core - Running test\n${LOG}`, 'second test', HARMLESS],
  ['a missing key', GOOD + write('2, :key 7'), 'line 1 has no :key', HARMLESS],
  [
    'a renamed completion',
    GOOD + read(1).replace(':ok, :f :read', ':ok, :f :cas'),
    'does not match',
    HARMLESS,
  ],
  [
    'a write without an invocation',
    GOOD + entry(2, 'info', 'write', 3) + read(3),
    'line 5 has no',
    EXCUSED,
  ],
  [
    'a write without a value',
    write('nil', 1) + entry(2, 'invoke', 'write', 'nil') + read(3),
    'line 3 has no value',
    EXCUSED,
  ],
  ['an operation without a value', call('init', 'nil') + SEEN, '“init” on line 1', HARMLESS],
  [
    'unreadable results',
    { 'history.edn': GOOD, 'results.edn': '{:valid? fal' },
    'cannot be read',
    HARMLESS,
  ],
  ['only writes', write(1), 'only writes', {}],
  ['no completion', entry(0, 'invoke', 'write', 1), 'unfinished', {}],
  ['only ignored reads', write(1) + read('nil'), 'only writes', {}, { nilMeansEmpty: false }],
  ['one id', call('generate', 'nil', 1), 'Nothing was checked', {}],
  ['no reply', fail('echo', 1, ':busy'), 'Nothing was checked', {}],
  ['a counter without a final read', add(1) + read(1) + add(1), 'No final read', HARMLESS],
  [
    'a counter that nobody reads',
    add('[:a 1]') + add('[:b 1]') + call('read', '[:a nil]', '[:a 1]'),
    'Key b',
    HARMLESS,
  ],
  [
    'a failed final read',
    add(1) + final(1) + entry(2, 'invoke', 'final-read', 'nil'),
    'did not succeed',
    HARMLESS,
  ],
  [
    'a stale counter',
    add(1) + read(0) + read(1),
    'bounded-counter',
    { 'stale-reads': 'holds', model: ['bounded-counter', 'violated'] },
  ],
  [
    'a counter that lags on one client',
    add(1) + read(0) + read(1, 2),
    ':final?',
    { 'final-reads': 'violated' },
  ],
  [
    'a set that lags on one client',
    add(1) + read('[]') + read('[1]', 2),
    ':final?',
    { 'final-reads': 'violated' },
  ],
  ['a value that no read follows', add(1) + read('[1]') + add(2), 'no read began later', HARMLESS],
  ['equal balances', read('[60 40]') + pay(5) + read('[60 40]'), 'no read saw', {}],
  [
    'balances that equal the stated ones',
    pay(5) + read('[60 40]'),
    'no read saw',
    {},
    { initial: [60, 40] },
  ],
  ['reads before all transfers', read('[60 40]') + read('[60 40]') + pay(5), 'no read saw', {}],
  [
    'a guessed total',
    pay(1) + read('[5 2]') + pay(1) + read('[4 3]'),
    '--initial',
    { initial: [7, 'holds'] },
  ],
  [
    'an overdraft',
    read('[1 9]') + pay(2) + read('[-1 11]'),
    'negative',
    { overdrafts: 'holds', 'no-overdrafts': 'violated' },
  ],
  [
    'a store that forgets',
    txn('[[:w :x 1]]') + txn('[[:r :x nil]]'),
    'another transaction',
    { 'stored-writes': 'holds' },
    { consistency: 'read-committed' },
  ],
  [
    'nodes that share nothing',
    txn('[[:w :x 1]], :node "a"') + txn('[[:r :x 1]], :node "a"') + txn('[[:r :y nil]], :node "b"'),
    'another node',
    { 'stored-writes': 'holds' },
  ],
  [
    'no invocations',
    SEEN.replace(/.*:invoke.*\n/g, ''),
    'Real time',
    { consistency: ['serializable', 'holds'] },
  ],
  [
    'changed steps',
    call('txn', '[[:w :x 1] [:w :y 1]]', '[[:w :x 1]]') + txn('[[:r :x 1]]'),
    'T1 does not',
    { 'completed-values': 'holds' },
  ],
  [
    'a model between two checks',
    MISSED,
    'read-your-writes',
    { consistency: ['read-uncommitted', 'holds'] },
    { consistency: 'read-your-writes' },
  ],
  [
    'a model with real time',
    LAGGING,
    'strong-snapshot',
    {},
    { consistency: 'strong-snapshot-isolation' },
  ],
  [
    'a model in the log',
    { 'history.edn': MISSED, 'jepsen.log': '--consistency-models prefix' },
    'prefix',
    {},
  ],
  [
    'sessions without processes',
    LAGGING.replace(/:process \d, /g, ''),
    'strong-session',
    {},
    { consistency: 'strong-session-serializable' },
  ],
  [
    'an ignored initial value',
    add(1) + read(6),
    'Correct --initial',
    { initial: [5, 'holds'] },
    { initial: [5] },
  ],
  ['a changed send', send('[0 6]') + POLL, 'another key', { 'invoked-values': 'holds' }],
  [
    'a message that nobody polls',
    send() + POLL + call('send', '[[:send "k" 6]]', '[[:send "k" [1 6]]]'),
    'a loss or a delay',
    HARMLESS,
  ],
  [
    'a consumer that may rewind',
    toLines(send() + (call('assign', '["k"]') + POLL).repeat(2)),
    'rewinds',
    HARMLESS,
  ],
];

describe.each(DOUBTS)('%s', (_, files, part, remedies, options = {}) => {
  it('makes the verdict unknown, in judge and in the diagram alike', () => {
    const { verdict, sentence, failures = [], witness, orders } = judge(files, options);
    expect([verdict, failures, witness, orders]).toEqual(['unknown', [], [], undefined]);
    expect(sentence).toContain(part);
    const { verdicts } = convert(files, options).recording;
    expect(verdicts).toMatchObject([{ outcome: 'unknown', sentence }]);
  });

  it('is settled by each remedy that it names', () => {
    const { sentence } = judge(files, options);
    const named = [...sentence.matchAll(/--assume ([\w-]+)/g)].map(([, name]) => name);
    const assumptions = Object.keys(remedies).filter((name) => name in ASSUMPTIONS);
    expect(named.sort()).toEqual(assumptions.sort());
    for (const [name, result] of Object.entries(remedies)) {
      const [value, outcome] = name in ASSUMPTIONS ? [[name], result] : result;
      const settled = { ...options, [name in ASSUMPTIONS ? 'assume' : name]: value };
      expect(judge(files, settled).outcome, name).toBe(outcome);
      expect(convert(files, settled).recording.verdicts[0].outcome, name).toBe(outcome);
    }
  });

  it('is in every export, or the export is refused', () => {
    const { sentence } = judge(files, options);
    const imported = convert(files, options);
    expect(exportRecording(imported, 'mermaid').value.text).toContain('unknown');
    const recorded = convert(exportRecording(imported, 'recording').value.text);
    expect(recorded.recording.verdicts).toMatchObject([{ outcome: 'unknown', sentence }]);
    expect(exportRecording(recorded, 'edn').error).toContain(sentence);
    const edn = exportRecording(imported, 'edn');
    if (!edn.ok) return expect(edn.error).toContain(part);
    const consistency = /--consistency ([\w-]+)\./.exec(edn.value.notes.join())?.[1];
    const flags = { ...options, ...(consistency && { consistency }) };
    expect(judge(edn.value.text, flags).verdict).toBe('unknown');
  });
});

function toCsv(text, times) {
  const left = times.split(' ');
  const rows = toLines(text)
    .replaceAll(' ', ',')
    .replaceAll('\n', () => `,${left.shift()}\n`);
  return `process,type,f,value,time\n${rows}`;
}
