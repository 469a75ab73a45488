/** The twins of the doubts: histories that keep their verdicts, with or without a warning. */
import { expect, it } from 'vitest';
import {
  add,
  call,
  convert,
  entry,
  fail,
  final,
  judge,
  own,
} from '../../../testing/histories/history-texts.ts';
import {
  pay,
  read,
  send,
  stamp,
  toLines,
  txn,
  write,
} from '../../../testing/histories/history-texts.ts';
import { exportRecording } from '../../export.ts';

const POLL = call('poll', '[[:poll]]', '[[:poll {"k" [[0 5]]}]]');
const failed = (error) => ({ type: 'fail', error });
const GOOD = write(1) + read(1);
const STALE = write(1) + write(2) + read(1);
const MISSED = txn('[[:append :x 1]]') + txn('[[:r :x []]]') + txn('[[:r :x [1]]]', 1);
const LAGGING = txn('[[:append :x 1]]') + txn('[[:r :x []]]', 2) + txn('[[:r :x [1]]]', 1);
const SKEW = txn('[[:r :x nil] [:w :y 1]]') + txn('[[:r :y nil] [:w :x 2]]');
const CUT = '{:process 1, :type :inv';
const LINES = toLines(GOOD);
const TAKEN = call('enqueue', 1) + call('dequeue', 'nil', 1);
const QUEUED = [
  ['enqueue', { value: 1 }],
  ['dequeue', {}, { value: 1 }],
];

it.each([
  ['a read of nil after a write', GOOD + read('nil'), 'violated'],
  ['a read of nil before it', read('nil') + GOOD, 'holds'],
  ['a read of nil that says nothing', GOOD + read('nil'), 'holds', { nilMeansEmpty: false }],
  ['a stated 0', read(0) + write(1), 'holds', { initial: 0 }],
  ['a stated nil', read(8) + GOOD, 'violated', { initial: null }],
  ['a read of a failed write', fail('write', 8, ':busy') + read(8), 'violated'],
  ['a garbage read after a write', txn('[[:w :x 1]]') + txn('[[:r :x 7]]'), 'violated'],
  ['a miss before the first write', fail('read', 'nil', ':not-found') + GOOD, 'holds'],
  ['a read of a later write', read(8) + write(8), 'violated'],
  ['times that change nothing', stamp(GOOD, ':time', '1 4 3 6'), 'holds'],
  [
    'a violation in either order',
    stamp(STALE + read(2, 2), ':time', '1 2 3 4 5 8 6 7'),
    'violated',
  ],
  ['a timeout that explains nothing', STALE + fail('write', 7, ':timeout'), 'violated'],
  [
    'an unknown error that fits',
    own('queue', ...QUEUED, ['dequeue', {}, failed('E_EMPTY')]),
    'holds',
  ],
  ['Jepsen’s error that fits', TAKEN + fail('dequeue', 'nil', ':empty'), 'holds'],
  ['a refused cas that fits', GOOD + fail('cas', '[3 2]', ':precondition-failed'), 'holds'],
  ['a cas that conflicts', GOOD + fail('cas', '[1 2]', ':conflict'), 'holds'],
  ['a missing leader', GOOD + fail('read', 'nil', ':leader-not-found'), 'holds'],
  ['an empty reply', GOOD + fail('read', 'nil', '"Empty reply from server"'), 'holds'],
  ['a refused cas', GOOD + fail('cas', '[1 2]', ':mismatch'), 'holds', { consistency: 'causal' }],
  [
    'a refused cas in our format',
    own(
      'cas-register',
      ['cas', { from: 1, to: 2 }, failed('E_MISMATCH')],
      ['write', { value: 3 }],
      ['read', {}, { value: 3 }],
    ),
    'holds',
    { consistency: 'causal' },
  ],
  ['a failed write that nobody sees', fail('write', 2, ':busy') + read('nil') + GOOD, 'holds'],
  ['one key whose write is read', stamp(GOOD + read('nil'), ':key', '1 1 1 1 2 2'), 'holds'],
  ['a timeout that took effect', entry(0, 'invoke', 'write', 1) + read(1), 'holds'],
  ['a released lock', call('acquire', 'nil') + call('release', 'nil'), 'holds'],
  ['a cas that needs a write', write(1) + call('cas', '[1 2]'), 'holds'],
  ['reads of preloaded content', read(5), 'holds', { model: 'register', initial: 5 }],
  [
    'a stale read of a stated 0',
    write(1) + read(0),
    'holds',
    { initial: 0, consistency: 'causal' },
  ],
  [
    'a read of nil during a write',
    entry(0, 'invoke', 'write', 1) + read('nil') + entry(0, 'ok', 'write', 1),
    'holds',
  ],
  [
    'a read of nil during two writes',
    entry(3, 'invoke', 'write', 1) + write(2) + entry(3, 'ok', 'write', 1) + read('nil'),
    'holds',
    { consistency: 'sequential' },
  ],
  ['a write that no read sees', write(1) + read('nil'), 'violated'],
  ['one write among failed ones', fail('write', 2, ':busy').repeat(5) + GOOD, 'holds'],
  ['a counter that starts as stated', read(10) + add(1) + read(11), 'violated', { initial: null }],
  ['a value that appears after an add', add(1) + read('[1 7]'), 'violated'],
  ['full-width digits', toLines(write(12) + read('１２')), 'holds'],
  ['a comment', `# ok so far\n${LINES}`, 'holds'],
  [
    'a log with other messages',
    `[main] info ready\n${LINES.replace(/^(?=.)/gm, 'INFO jepsen.util - ')}`,
    'holds',
  ],
  ['a last line without a break', LINES.trim(), 'holds'],
  ['a final read that lacks a value', add(1) + final('[]') + final('[1]', 2), 'violated'],
  ['complete final reads', add(1) + read('[]') + final('[1]') + final('[1]', 2), 'holds'],
  ['the last read of a set', add(1) + read('[]'), 'violated'],
  ['the last read of a counter', add(1) + add(1) + read(1), 'violated'],
  ['a counter with a final read', add(1) + read(1) + add(1) + read(2), 'holds'],
  ['a transfer that is seen', read('[60 40]') + pay(5) + read('[55 45]'), 'holds'],
  [
    'a missed append of one’s own',
    MISSED,
    'violated',
    { consistency: 'strong-session-serializable' },
  ],
  ['a missed append of another', LAGGING, 'holds', { consistency: 'strong-session-serializable' }],
  ['a model that a stronger one proves', LAGGING, 'holds', { consistency: 'read-atomic' }],
  [
    'a violation of the weaker level',
    SKEW,
    'violated',
    { consistency: 'strong-session-serializable' },
  ],
])('%s is decided', (_, text, outcome, options = {}) => {
  expect(judge(text, options)).toMatchObject({ outcome, warnings: [] });
  expect(convert(text, options).recording.verdicts[0].outcome).toBe(outcome);
});

it.each([
  ['a cut after a stale read', STALE + CUT, 'violated', 'cut off'],
  ['a cut after a cycle', SKEW + CUT, 'violated', 'cut off'],
  ['a cut after a final read', add(1) + final('[]') + CUT, 'violated', 'cut off'],
  [
    'a skipped write after a stale read',
    `${toLines(STALE)}c1 :ok :write 1\n`,
    'violated',
    'Line 7',
  ],
  ['a skipped read before it', `c1 :ok :read 1\n${toLines(STALE)}`, 'violated', 'Line 1'],
  ['a write without an invocation', GOOD + entry(2, 'info', 'write', 3), 'holds', 'line 5'],
  ['a request without a reply', call('echo', 1) + fail('echo', 2, ':busy'), 'holds', 'no reply'],
  ['a rebalance', send() + (call('subscribe', '["k"]') + POLL).repeat(2), 'holds', 'rebalance'],
])('%s cannot change the verdict, and is a warning', (_, text, outcome, part) => {
  const warning = expect.stringContaining(part);
  expect(judge(text)).toMatchObject({ outcome, warnings: [warning] });
  const { verdicts, notices } = convert(text).recording;
  expect([verdicts[0].outcome, notices]).toEqual([outcome, [warning]]);
});

it.each(['read-atomic', 'strong-session-serializable'])('a pass of %s has that name', (model) => {
  const options = { consistency: model };
  const summary = expect.stringContaining(`transactions (${model})`);
  expect(judge(LAGGING, options)).toMatchObject({ verdict: model, summary });
  const [{ title }] = convert(LAGGING, options).recording.verdicts;
  expect(title.toLowerCase()).toBe(`${model.replaceAll('-', ' ')}: valid`);
});

it('weighs guesses that change the verdict only together', () => {
  const text = write(1) + read(2) + fail('write', 2, ':timeout');
  const files = stamp(text, ':time', '1 2 5 6 3 4');
  expect(judge(files, { assume: ['file-order'] }).outcome).toBe('violated');
  expect(judge(files, { assume: ['failed-timeouts'] }).outcome).toBe('violated');
  expect(judge(files).outcome).toBe('unknown');
});

it('a cut file in another order than its times may lack an earlier write', () => {
  expect(judge(stamp(STALE, ':time', '1 4 3 6 7 8') + CUT).outcome).toBe('unknown');
});

it('a gap survives a conversion without a model, unless it is assumed to be harmless', () => {
  const imported = convert(GOOD + CUT, { model: 'none' });
  const recorded = convert(exportRecording(imported, 'recording').value.text);
  for (const one of [imported, recorded])
    expect(exportRecording(one, 'edn').error).toContain('cut off');
  const settled = convert(GOOD + CUT, { assume: ['harmless-gaps'] });
  expect(judge(exportRecording(settled, 'edn').value.text).outcome).toBe('holds');
});

it('an export keeps a rejection that only the run’s results or the final marks show', () => {
  const run = { 'history.edn': GOOD, 'results.edn': '{:valid? false}' };
  expect(exportRecording(convert(run), 'edn').error).toContain('Jepsen reports');
  const marked = convert(add(1) + final('[]') + final('[1]', 2));
  const recorded = convert(exportRecording(marked, 'recording').value.text);
  expect(exportRecording(recorded, 'edn').error).toContain('another verdict');
});

it('a history that was converted without a verdict is not exported with another order', () => {
  const drawn = convert(stamp(GOOD + write(2), ':time', '1 2 5 6 3 4'), { model: 'none' });
  expect(judge(exportRecording(drawn, 'edn').value.text).outcome).toBe('unknown');
  const recorded = convert(exportRecording(drawn, 'recording').value.text);
  expect(exportRecording(recorded, 'edn').error).toContain('has no verdict');
});

it('decides causal memory in a long history', () => {
  const start = Array.from({ length: 600 }, (_, index) => write(index) + read(index)).join('');
  const writes = call('write', -1, -1, 2) + call('write', -2, -2, 3);
  const check = (text) => judge(text, { consistency: 'causal' }).outcome;
  expect(check(start)).toBe('holds');
  expect(check(start + writes + read(-2) + read(-1))).toBe('holds');
  expect(check(start + writes + read(-2) + read(-1) + read(-2))).toBe('violated');
});

it.each([
  [2, false, 'unknown'],
  [1, true, 'holds'],
])('an add of 1 and a search for %i that gives %s is “%s”', (element, value, outcome) => {
  const text = own('set', ['add', { element: 1 }], ['contains', { element }, { value }]);
  expect(judge(text).outcome).toBe(outcome);
});
