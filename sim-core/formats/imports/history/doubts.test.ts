/** Doubts that make the verdict on objects unknown. */
import { describeDoubts } from '../../../testing/describe-doubts.ts';
import { call, entry, fail, own } from '../../../testing/histories/history-texts.ts';
import { read, stamp, toLines, write } from '../../../testing/histories/history-texts.ts';

const failed = (error) => ({ type: 'fail', error });
const GOOD = write(1) + read(1);
const LATE_WRITE = GOOD + write(2);
const OPEN_WRITE = entry(0, 'invoke', 'write', 1);
const WRITE = ['write', { value: 1 }];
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
const STORED = { 'stored-writes': 'holds' };
const INITIAL = { initial: [0, 'holds'] };

describeDoubts([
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
    call('acquire', ':a') + call('acquire', ':b', ':b', 1) + call('release', ':a'),
    ':key',
    { 'separate-locks': 'holds', 'one-lock': 'violated' },
  ],
  [
    'named owners',
    call('acquire', 0) + call('acquire', 1, 1, 1) + call('release', 0),
    ':key',
    { 'separate-locks': 'holds', 'one-lock': 'violated' },
  ],
  ['an initial 0', read(0) + GOOD, '--initial nil', { ...INITIAL }],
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
  [
    'an exhausted queue',
    call('enqueue', 2) + fail('dequeue', 'nil', ':exhausted') + call('dequeue', 'nil', 2),
    'exhausted',
    ERRORS,
  ],
  ['a cas of a missing key', GOOD + fail('cas', '[1 2]', ':not-found'), 'line 6', ERRORS],
  ['a refused cas', GOOD + fail('cas', '[1 2]', '[:precondition-failed]'), 'line 6', ERRORS],
  ['a miss in an error’s details', GOOD + fail('read', 'nil', '[:http 404]'), '404', ERRORS],
  [
    'a timeout in an error’s details',
    GOOD + fail('write', 2, '[:error "request timed out"]') + read(2),
    'Line 6',
    TIMEOUTS,
  ],
  [
    'a clock that steps back',
    stamp(GOOD, ':time', '5 1 6 7'),
    'pair up',
    { 'file-order': 'holds' },
  ],
  [
    'a column of times with a short name',
    toCsv(LATE_WRITE, '10 20 50 60 30 40').replace('time', 'ts'),
    'line 6',
    ORDERS,
  ],
  ...['1:ok :read 7', ':ok :read 7', '1 okay read 7', '１ ：ok ：read 7'].map((line) => [
    `the line “${line}”`,
    `${LINES}1 :invoke :read nil\n${line}\n`,
    'Line 6',
    HARMLESS,
  ]),
  ...[
    ['a failed write', fail('write', 1, ':busy') + read('nil')],
    ['a write that timed out', OPEN_WRITE + entry(0, 'info', 'write', 1) + read('nil')],
    ['a write after the only read', read('nil') + write(1)],
    [
      'two writes during the only read',
      entry(3, 'invoke', 'read', 'nil') + write(1) + write(2) + entry(3, 'ok', 'read', 'nil'),
    ],
    ['a read of another key', stamp(write(1) + read('nil'), ':key', '1 1 2 2')],
    [
      'a batch of lost writes',
      [1, 2, 3].map((one) => entry(one, 'invoke', 'write', one)).join('') +
        [1, 2, 3].map((one) => entry(one, 'ok', 'write', one)).join('') +
        read('nil', 4),
      { consistency: 'sequential' },
    ],
    ['a write that never shows', write(1) + read('nil').repeat(6), { consistency: 'sequential' }],
    ['a write of the empty value', write('nil') + read('nil'), { model: 'register' }],
    ['one acquire', call('acquire', 'nil')],
    ['one cas', call('cas', '[nil 1]')],
    ['an enqueue after the only dequeue', call('dequeue', 'nil') + call('enqueue', 1)],
    ['reads of an empty register', read('nil'), { model: 'register' }],
    ['unread writes after a stated 0', read(0) + write(1) + write(2), { initial: 0 }],
    ['a failed write after a stated 0', read(0) + fail('write', 1, ':busy'), { initial: 0 }],
    [
      'stale reads of a stated 0',
      (write(1) + read(0)).repeat(2),
      { initial: 0, consistency: 'sequential' },
    ],
    ['a stated 0 of another key', stamp(write(1) + read(0), ':key', '1 1 2 2'), { initial: 0 }],
    ['an unread write in our format', own('register', ['read', {}, { value: null }], WRITE)],
  ].map(([name, text, options]) => [name, text, 'no result shows an update', STORED, options]),
  [
    'a register that forgets',
    [1, 2, 3, 4, 5].map((value) => write(value) + read('nil')).join(''),
    'shows an update',
    STORED,
    { consistency: 'causal' },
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
    'local dates',
    toCsv(GOOD, '1/2/24 1/2/24 2/1/24 2/1/24'),
    'ISO 8601',
    { 'file-order': 'holds' },
  ],
  ['a cut', GOOD + CUT, 'cut off', HARMLESS],
  ['a cut in JSON', `[${['acquire', 'release'].map(toJsonCall)},{"pro`, 'cut off', HARMLESS],
  [
    'a cut before a write that a read may see',
    write(1) + read(2) + CUT,
    'cut off',
    EXCUSED,
    { consistency: 'sequential' },
  ],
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
  [
    'unreadable results',
    { 'history.edn': GOOD, 'results.edn': '{:valid? fal' },
    'cannot be read',
    HARMLESS,
  ],
  ['only writes', write(1), 'only writes', {}],
  ['no completion', entry(0, 'invoke', 'write', 1), 'unfinished', {}],
  ['only ignored reads', write(1) + read('nil'), 'only writes', {}, { nilMeansEmpty: false }],
]);

function toJsonCall(f) {
  return `{"process":0,"type":"invoke","f":"${f}"},{"process":0,"type":"ok"}`;
}

function toCsv(text, times) {
  const left = times.split(' ');
  const rows = toLines(text)
    .replaceAll(' ', ',')
    .replaceAll('\n', () => `,${left.shift()}\n`);
  return `process,type,f,value,time\n${rows}`;
}
