import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { getFields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import {
  anyCall,
  check,
  compareVerdicts,
  FAILED,
  listSubsets,
  listTypes,
  select,
  UNKNOWN,
  type Call,
} from '../testing/histories.ts';
import type { WorkloadOperation } from '../workload.ts';
import { kafka } from './check.ts';
import { listBatches, listSends, type Message } from './steps.ts';

function send(offset: number | null, value: Json, more = {}, key: Json = 'k'): Call {
  return {
    name: 'send',
    input: [['send', key, value]],
    value: [['send', key, [offset, value]]],
    ...more,
  };
}

function poll(messages: readonly Message[], more = {}, key = 'k'): Call {
  return {
    name: 'poll',
    lane: 'p1',
    input: [['poll']],
    value: [['poll', { [key]: messages }]],
    ...more,
  };
}

const assign = (keys: Json, more = {}): Call => ({
  name: 'assign',
  lane: 'p1',
  input: keys,
  ...more,
});
const commit = (offset: number, more = {}): Call => ({
  name: 'commit_offsets',
  input: { k: offset },
  ...more,
});
const list = (value: Json): Call => ({ name: 'list-committed-offsets', input: ['k'], value });

const A: Message = [0, 'a'];
const B: Message = [2, 'b'];
const C: Message = [5, 'c'];
const SENDS = [send(...A), send(...B), send(...C)];
const ALL = poll([A, B, C], { lane: 'p2' });
const REWIND = { details: { 'seek-to-beginning?': true } };
const SUBSCRIBE: Call = { name: 'subscribe', input: ['k'] };
const BLIND = poll([], FAILED);

it.each<[string, Call[], string[]]>([
  ['sparse offsets', [poll([A]), poll([]), poll([B, C])], []],
  ['a rewind', [poll([A, B, C]), assign(['k'], REWIND), poll([A])], []],
  ['a key that is assigned again', [poll([A, B, C]), assign([]), assign(['k']), poll([B])], []],
  ['a crash', [poll([A, B, C]), { name: 'crash', lane: 'p1', ...UNKNOWN }, poll([B])], []],
  ['a start after a commit', [commit(2), poll([C]), ALL], []],
  ['a return to a commit', [poll([A, B, C]), commit(0), assign(['k']), poll([B])], []],
  ['a value that is sent twice', [send(6, 'a'), poll([A, B, C, [6, 'a']])], []],
  ['a send without an offset', [send(null, 'd'), poll([A, B, C, [6, 'd']])], []],
  [
    'an unknown send',
    [send(6, 'd', UNKNOWN), send(7, 'e', UNKNOWN), poll([A, B, C, [9, 'd']])],
    [],
  ],
  ['two messages at one offset', [ALL, send(2, 'd', { lane: 'p3' })], ['offset-conflict']],
  ['a message at two offsets', [poll([A, B, C, [6, 'c']])], ['duplicate']],
  ['a message that nobody sent', [poll([A, B, C, [6, 'd']])], ['unexpected-message']],
  ['a failed send', [send(6, 'd', FAILED), poll([A, B, C, [6, 'd']])], ['failed-send']],
  ['a lost write', [poll([A, C])], ['lost-write', 'poll-skip']],
  ['a skip between polls', [ALL, poll([A]), poll([C])], ['poll-skip']],
  ['a skip despite a subscription', [SUBSCRIBE, ALL, poll([A, C])], ['poll-skip']],
  ['a repeat within a poll', [poll([A, B, B, C])], ['nonmonotonic-poll']],
  ['a repeat while assigned', [poll([A, B, C]), assign(['k']), poll([C])], ['nonmonotonic-poll']],
  ['a failed assign', [poll([A, B, C]), assign([], FAILED), poll([C])], ['nonmonotonic-poll']],
  ['a send that goes backwards', [send(1, 'd'), poll([A, [1, 'd'], B, C])], ['nonmonotonic-send']],
  ['a late start', [assign(['k']), poll([B, C]), ALL], ['skip-after-assign']],
  ['a loss before a rewind', [BLIND, assign(['k'], REWIND), poll([B, C])], ['lost-write']],
  ['an empty final poll', [assign(['k']), poll([A, B]), poll([])], ['unseen-message']],
  ['an offset that a poll commits', [ALL, list({ k: 5 }), list({})], []],
  ['an offset that nobody committed', [ALL, commit(2), list({ k: 5 })], ['uncommitted-offset']],
  ['a forgotten commit', [ALL, commit(2), list({})], ['stale-offset']],
  ['either of two commits', [ALL, commit(5), commit(2), list({ k: 2 }), list({ k: 5 })], []],
])('judges %s', (_, calls, types) => {
  const result = check(kafka, [...SENDS, ...calls]);
  expect([listTypes(result), result.warnings]).toEqual([types, []]);
});

it('rejects a transaction that polls its own message', () => {
  const input = [['send', 1, 'a'], ['poll']];
  const value = [
    ['send', 1, A],
    ['poll', { 1: [A] }],
  ];
  expect(listTypes(check(kafka, [{ name: 'txn', input, value }]))).toEqual(['uncommitted-read']);
});

it('counts each new consumer that starts beyond an unpolled message', () => {
  const { figures } = check(kafka, [...SENDS, poll([B]), poll([C], { lane: 'p3' }), ALL]);
  expect(figures['violations']).toEqual({ 'skip-after-assign': 2 });
});

it('explains a lost write', () => {
  expect(check(kafka, [...SENDS, poll([A]), poll([C])]).findings).toMatchObject([
    {
      sentence:
        'p0\'s send of "b" to offset 2 of key k was acknowledged, but nobody polled it, ' +
        'although p1 polled offset 5.',
      lost: 'b',
    },
    {
      sentence:
        'p1 polled offset 0 of key k and then, in a later poll, offset 5. ' +
        'It skipped "b", which p0 saw at offset 2.',
    },
  ]);
});

const TWO_POLLS = {
  name: 'txn',
  input: [['poll'], ['poll']],
  value: [
    ['poll', { k: [A] }],
    ['poll', { k: [C] }],
  ],
};
const NUMBERED = [
  send(...A, {}, 1),
  send(...B, {}, 1),
  poll([B], {}, '1'),
  poll([A, B], { lane: 'p2' }, '1'),
];

it.each<[Call[], RegExp]>([
  [[assign(['k']), ...SENDS, poll([])], /No recorded poll returned 3 acknowledged messages/],
  [[...SENDS, assign(['k'], REWIND), poll([A])], /No recorded poll returned 2/],
  [[...SENDS, BLIND, poll([C])], /No recorded poll returned 2/],
  [[...SENDS, assign(['k'], REWIND), poll([], { value: [['poll']] })], /lacks the result of 1/],
  [[...SENDS, ALL, poll([A]), BLIND, poll([C])], /1 skip after a poll without a result/],
  [[...SENDS, ALL, SUBSCRIBE, TWO_POLLS], /a rebalance may explain/],
  [[...SENDS, SUBSCRIBE, poll([C]), poll([A, B])], /a rebalance may explain/],
  [NUMBERED, /start at the latest offset/],
])('holds with a warning in case %#', (calls, warning) => {
  const { outcome, warnings } = check(kafka, calls);
  expect([outcome, warnings[0].sentence]).toEqual(['holds', expect.stringMatching(warning)]);
});

/** The value of offset `n` is `n`, apart from occasional errors. */
const anyMessage = fc.oneof(
  { weight: 12, arbitrary: fc.nat(2).map((offset): Message => [offset, offset]) },
  { weight: 1, arbitrary: fc.tuple(fc.nat(2), fc.nat(2)) },
);
const anyBatch = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.subarray<Message>([
      [0, 0],
      [1, 1],
      [2, 2],
    ]),
  },
  { weight: 1, arbitrary: fc.array(anyMessage, { maxLength: 2 }) },
);
const anyTraffic = fc
  .tuple(
    fc.tuple(
      ...[0, 1, 2].map((n) =>
        anyCall(
          fc.oneof(
            fc.constant(send(n, n)),
            fc.constant(send(n, n)),
            anyMessage.map(([offset]) => send(offset, n)),
          ),
        ),
      ),
    ),
    fc.array(
      anyCall(
        anyBatch.map((batch) => ({
          name: 'poll',
          input: [['poll']],
          value: [['poll', { k: batch }]],
        })),
      ),
      { maxLength: 3 },
    ),
    fc.nat(3),
  )
  .map(([sends, polls, late]) => [...sends.slice(0, late + 1), ...polls, ...sends.slice(late + 1)]);

function listPolled(operation: WorkloadOperation): readonly Message[] {
  return listBatches(operation)[0]?.messages ?? [];
}

/** Tries every log of three offsets. Each process reads one stretch of it after another. */
function hasLog(history: readonly WorkloadOperation[]): boolean {
  const sends = history.flatMap(listSends);
  const contents = [null, 0, 1, 2];
  const logs = contents.flatMap((a) => contents.flatMap((b) => contents.map((c) => [a, b, c])));
  const isOrdered = sends.every((a, index) =>
    sends
      .slice(index + 1)
      .every(
        (b) =>
          a.operation.lane !== b.operation.lane ||
          a.offset === null ||
          b.offset === null ||
          a.offset < b.offset,
      ),
  );
  return (
    isOrdered &&
    logs.some(
      (log) =>
        sends.every(({ operation, value, offset }) => {
          const copies = log.filter((one) => one === value).length;
          if (operation.outcome === 'fail') return copies === 0;
          return copies <= 1 && (offset === null || log[offset] === value);
        }) && canPoll(history, log),
    )
  );
}

function canPoll(history: readonly WorkloadOperation[], log: readonly (number | null)[]): boolean {
  const polls = history.filter(({ name }) => name === 'poll');
  const sends = history.flatMap(listSends);
  const positions = new Map<string, { next: number; isBlind: boolean }>();
  const isConsumed = (offset: number, by: number): boolean =>
    polls.some(
      (one) =>
        one.begun < by && (one.outcome !== 'ok' || listPolled(one).some(([at]) => at === offset)),
    );
  return polls.every((one) => {
    const blind = positions.get(one.lane);
    if (one.outcome !== 'ok' && blind !== undefined) blind.isBlind = true;
    return listPolled(one).every(([offset, value]) => {
      const position = positions.get(one.lane);
      positions.set(one.lane, { next: offset + 1, isBlind: false });
      const passed = [0, 1, 2].filter(
        (at) => at >= (position?.next ?? 0) && at < offset && log[at] !== null,
      );
      return (
        log[offset] === value &&
        sends.some((sent) => sent.value === value && sent.operation.begun < one.ended) &&
        (position === undefined
          ? passed.every((at) => isConsumed(at, one.ended))
          : offset >= position.next && (position.isBlind || passed.length === 0))
      );
    });
  });
}

it('agrees with trying every log', async () => {
  await compareVerdicts(kafka, anyTraffic, hasLog);
});

/** Returns every order of the operations that respects real time. Unknown outcomes never end. */
function listOrders(operations: readonly WorkloadOperation[]): WorkloadOperation[][] {
  if (operations.length === 0) return [[]];
  return operations
    .filter(
      ({ begun }) => !operations.some(({ outcome, ended }) => outcome === 'ok' && ended < begun),
    )
    .flatMap((first) =>
      listOrders(operations.filter((one) => one !== first)).map((rest) => [first, ...rest]),
    );
}

it('accepts a listed offset if its commit may precede the list, and no higher one', async () => {
  const commits = fc.array(anyCall(fc.integer({ min: 1, max: 3 }).map(commit)), {
    minLength: 1,
    maxLength: 4,
  });
  const lists = anyCall(fc.nat(3).map((k) => list(k === 0 ? {} : { k })));
  const calls = fc
    .tuple(commits, lists, fc.nat(6))
    .map(([all, one, at]) => all.toSpliced(at, 0, one));
  const getOffset = (offsets: Json): number => Number(getFields(offsets)['k'] ?? 0);
  await compareVerdicts(kafka, calls, (history) =>
    select(history, 'list-committed-offsets', 'ok').every((listing) =>
      listSubsets(select(history, 'commit_offsets', 'info'))
        .flatMap((applied) =>
          listOrders([listing, ...applied, ...select(history, 'commit_offsets', 'ok')]),
        )
        .some((order) => {
          const offsets = [
            0,
            ...order.slice(0, order.indexOf(listing)).map(({ input }) => getOffset(input)),
          ];
          return offsets.some(
            (_, from) =>
              offsets[from] === getOffset(listing.value) &&
              Math.max(...offsets.slice(from)) === offsets[from],
          );
        }),
    ),
  );
});
