/** Doubts that make the verdict on a workload unknown. */
import { describeDoubts } from '../../../testing/describe-doubts.ts';
import { add, call, entry, fail, final } from '../../../testing/histories/history-texts.ts';
import { pay, read, send, toLines, txn } from '../../../testing/histories/history-texts.ts';

const POLL = call('poll', '[[:poll]]', '[[:poll {"k" [[0 5]]}]]');
const SEEN = txn('[[:w :z 1]]') + txn('[[:r :z 1]]');
const MISSED = txn('[[:append :x 1]]') + txn('[[:r :x []]]') + txn('[[:r :x [1]]]', 1);
const LAGGING = txn('[[:append :x 1]]') + txn('[[:r :x []]]', 2) + txn('[[:r :x [1]]]', 1);
const CUT = '{:process 1, :type :inv';
const HARMLESS = { 'harmless-gaps': 'holds' };
const EXCUSED = { 'harmless-gaps': 'violated' };
const INITIAL = { initial: [0, 'holds'] };

describeDoubts([
  ['an initial 0 in a transaction', SEEN + txn('[[:r :x 0]]'), '--initial nil', INITIAL],
  ['a preloaded counter', read(10) + add(1) + read(11), 'observes 10', { initial: [10, 'holds'] }],
  ['a preloaded set', read('[7]') + add(1) + read('[1 7]'), 'Line 2', { initial: [[7], 'holds'] }],
  ['only failed adds', fail('add', 1, ':busy') + read(0), 'Nothing was checked', {}],
  ['a read before all adds', read(0) + add(1), 'Nothing was', {}, { model: 'bounded-counter' }],
  [
    'only unfinished transfers',
    read('[60 40]') +
      entry(2, 'invoke', 'transfer', '{:from 0, :to 1, :amount 5}') +
      read('[60 40]'),
    'no read saw',
    {},
  ],
  [
    'a counter with too many sums',
    Array.from({ length: 10 }, (_, index) => add(3 ** (index + 1))).join('') + read(88_572),
    'only compared with bounds',
    HARMLESS,
  ],
  [
    'a consumer that starts late',
    (send() + call('send', '[[:send "k" 6]]', '[[:send "k" [1 6]]]')).replaceAll('"k"', 1) +
      call('poll', '[[:poll]]', '[[:poll {1 [[1 6]]}]]', 1) +
      call('poll', '[[:poll]]', '[[:poll {1 [[0 5] [1 6]]}]]', 2),
    'a new consumer',
    { 'latest-offset': 'holds' },
  ],
  [
    'rows that nobody wrote',
    txn('[[:r :x 10]]') + SEEN,
    '{"x":10}',
    { initialByKey: [{ x: 10 }, 'holds'], initial: [null, 'violated'] },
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
  ['a cut before the final reads', add(1) + read('[]') + CUT, 'cut off', EXCUSED],
  ['an operation without a value', call('init', 'nil') + SEEN, '“init” on line 1', HARMLESS],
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
]);
