import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toInputFile } from '../../imports/given.ts';
import { openFiles } from '../../open/open.ts';
import { buildRecordingFile, openRecording } from '../../../testing/histories/recording-file.ts';
import { EVENT_KINDS } from '../../../trace/event.ts';
import { writeEdn } from './write.ts';

const convert = (text, options = {}) =>
  openFiles([toInputFile('file', Buffer.from(text))]).value.convert(options).value;
const isViolated = ({ recording }) => recording.verdicts.some((one) => one.outcome === 'violated');

/** Imports calls in Lightcone's format, which run one after another, and exports them. */
function exportCalls(model, calls, initial = {}) {
  const events = calls.flatMap(([operation, args, end, key]) => [
    { process: 'A', type: 'invoke', operation, args, key },
    { process: 'A', type: 'ok', ...end },
  ]);
  const { recording, choices } = convert(JSON.stringify([{ model, initial }, ...events]));
  return writeEdn(recording, choices);
}

test('keys are pairs, a process continues as p + c, and faults are the nemesis’s', () => {
  const call = (at, node, key, outcome) => [
    { at, kind: 'begin', node, type: 'write', key, args: { value: 'a"\n;' } },
    { at: at + 1, kind: 'end', node, outcome, error: outcome === 'ok' ? null : 'timed out' },
  ];
  const events = [
    ...call(0, 'A', 'x', 'info'),
    { at: 2, kind: 'partition', data: { type: 'oneWay', from: ['n1'], to: ['n2'] } },
    { at: 3, kind: 'crash', node: 'n1' },
    { at: 4, kind: 'heal' },
    ...call(5, 'B', '7', 'ok'),
    ...call(7, 'A', 'x', 'ok'),
  ];
  const file = buildRecordingFile(events, { nodes: ['A', 'B', 'n1', 'n2'] });
  const { text } = writeEdn(openRecording(file), {}).value;
  const lines = text.split('\n').filter((line) => !/^;|:nemesis.* nil\}$/.test(line));
  expect(lines.map((line) => line.replace(/^\{:index \d+, /, ''))).toEqual([
    ':time 0, :type :invoke, :process 0, :f :write, :value ["x" "a\\"\\n;"]}',
    ':time 1000, :type :info, :process 0, :f :write, :value ["x" "a\\"\\n;"], :error "timed out"}',
    ':time 2000, :type :info, :process :nemesis, :f :start-partition, ' +
      ':value [:isolated {"n1" #{}, "n2" #{"n1"}}]}',
    ':time 3000, :type :info, :process :nemesis, :f :kill, :value {"n1" :killed}}',
    ':time 4000, :type :info, :process :nemesis, :f :stop-partition, :value :network-healed}',
    ':time 5000, :type :invoke, :process 1, :f :write, :value [7 "a\\"\\n;"]}',
    ':time 6000, :type :ok, :process 1, :f :write, :value [7 "a\\"\\n;"]}',
    ':time 7000, :type :invoke, :process 2, :f :write, :value ["x" "a\\"\\n;"]}',
    ':time 8000, :type :ok, :process 2, :f :write, :value ["x" "a\\"\\n;"]}',
  ]);
  const { trace } = convert(text).recording;
  const kinds = [...trace.kind].map((kind) => EVENT_KINDS[kind]);
  expect(kinds).toEqual(events.map(({ kind }) => kind));
});

const write = (value) => ['write', { value }];
const read = (value) => ['read', {}, { value }];

test.each([
  ['an initial value', 'register', [read(5), write(1)], { '': 5 }, false],
  ['a stale read of nil', 'register', [write('empty'), read(null)], {}, true],
  ['a read of 0 that nobody wrote', 'register', [read(0), write(1)], {}, true],
  ['values that are pairs', 'register', [write([1, 2]), write([3, 4]), read([3, 4])], {}, false],
  ['an initial queue', 'queue', [['dequeue', {}, { value: 2 }]], { '': [1, 2] }, true],
  ['a lock that is held', 'mutex', [['acquire', {}]], { '': { owner: null } }, true],
])('%s keeps its verdict without a setting', (_, model, calls, initial, expected) => {
  const back = convert(exportCalls(model, calls, initial).value.text);
  expect(back.recording.verdicts).toMatchObject([{ outcome: expected ? 'violated' : 'holds' }]);
});

test('a verdict that depends on the reason for a failure is refused', () => {
  const failed = (from) => ['cas', { from, to: 2 }, { type: 'fail', error: 'mismatch' }];
  expect(exportCalls('cas-register', [write(1), failed(1)]).error).toContain('another verdict');
  expect(exportCalls('cas-register', [write(1), failed(3), read(1)]).value.notes).toEqual([
    expect.stringContaining('ignores a failed call'),
  ]);
});

test('a counter says which setting it needs', () => {
  const { text } = exportCalls('counter', [['add', { by: 2 }], read(2)], { '': 1 }).value;
  expect(text).toMatch(/^; .*--model counter/m);
  expect(isViolated(convert(text, { model: 'counter' }))).toBe(true);
  expect(
    isViolated(convert(text.replace(/:read, :value 2/, ':read, :value 3'), { model: 'counter' })),
  ).toBe(false);
});

test('random concurrent histories read back to as many failing keys', async () => {
  const value = fc.constantFrom(null, 0, 1, 'empty', [1, 2]);
  const step = fc.record({
    process: fc.nat(2),
    operation: fc.constantFrom('read', 'write', 'write', 'cas'),
    key: fc.constantFrom('x', '3'),
    type: fc.constantFrom('ok', 'ok', 'ok', 'fail', 'info'),
    values: fc.tuple(value, value),
  });
  const countFailures = ({ recording }) =>
    recording.verdicts.filter(({ outcome }) => outcome === 'violated').length;
  const seen = new Set();
  const property = fc.property(
    fc.array(step, { minLength: 8, maxLength: 24 }),
    value,
    (steps, x) => {
      const open = new Map();
      const events = steps.map(({ process, operation, key, type, values: [from, to] }) => {
        const pending = open.get(process);
        open.set(process, pending ? null : operation);
        if (pending) return { process, type, ...(pending + type === 'readok' && { value: from }) };
        const args = { read: {}, write: { value: to }, cas: { from, to } }[operation];
        return { process, type: 'invoke', operation, key, args };
      });
      const original = convert(
        JSON.stringify([{ model: 'cas-register', initial: { x } }, ...events]),
        { assume: ['stored-writes'] },
      );
      const { text, notes } = writeEdn(original.recording, original.choices).value;
      const model = /--model ([\w-]+)/.exec(notes.join())?.[1];
      const back = convert(text, model ? { model } : {});
      expect(countFailures(back)).toBe(countFailures(original));
      seen.add(countFailures(original));
    },
  );
  await fc.assert(property, { numRuns: 80 });
  expect([...seen].sort()).toEqual([0, 1, 2]);
});
