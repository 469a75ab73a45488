/** Tests each hive claim, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { at, ms, type Instant } from '../../../../sim-core/base/time.ts';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  event,
  judgeEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  acknowledgedPutOverwritten,
  acknowledgedUpdateLost,
  aPutSucceeds,
  everyoneIsAnswered,
  found,
  halfDone,
  neverTwoSuccessfulPuts,
  okAndNotDone,
  presentEntryNotFound,
  rightNodeOrError,
  getGivesUp,
  writesDoNotWait,
} from './hive-claims.ts';
import { calls, ends } from '../testing/history-builders.ts';

const contents = { car: 'roadster', bike: 'tandem' };

/** A call followed immediately by its end. */
function completedCall(
  request: string,
  call: string,
  result: string | null = null,
): EventBuilder[] {
  const [type = '', key = '', content] = call.split(' ');
  return [calls(request, type, key, content ? { content } : {}), ends(request, result)];
}

const updatesSedan = completedCall('A#1', 'update car sedan');
const results = [{ error: null }, { error: 'timeout' }];
const putsLock = completedCall('A#1', 'put lock A');

type Row = [
  name: string,
  claim: Claim,
  story: readonly EventBuilder[],
  witness?: readonly number[],
];

describe('a violation is found for the claim that', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      completedCall('A#1', 'get car', '!alias_not_found'),
    ],
    [
      'no client is rejected three times',
      getGivesUp(contents),
      completedCall('A#1', 'get car', '!wrong_peer'),
      [1],
    ],
    [
      'an initial entry is found',
      presentEntryNotFound(contents),
      completedCall('A#1', 'get car', '!alias_not_found'),
      [1],
    ],
    [
      'a written entry is found',
      presentEntryNotFound({}),
      [...putsLock, ...completedCall('B#1', 'get lock', '!alias_not_found')],
      [1, 3],
    ],
    [
      'an acknowledged update is read',
      acknowledgedUpdateLost(contents),
      [...updatesSedan, ...completedCall('B#1', 'get car', 'roadster')],
      [1, 3],
    ],
    [
      'no put of an existing entry succeeds',
      neverTwoSuccessfulPuts(contents),
      completedCall('A#1', 'put car coupe'),
      [1],
    ],
    [
      'a value that was put stays',
      acknowledgedPutOverwritten(),
      [
        ...putsLock,
        ...completedCall('B#1', 'put lock B'),
        ...completedCall('A#2', 'get lock', 'B'),
      ],
      [1, 5],
    ],
    [
      'a multi-entry write is atomic',
      halfDone(contents),
      [...completedCall('B#1', 'get car', 'blue'), ...completedCall('B#2', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'a multi-entry removal is atomic',
      halfDone(contents),
      [
        ...completedCall('B#1', 'get car', '!alias_not_found'),
        ...completedCall('B#2', 'get bike', 'tandem'),
      ],
      [1, 3],
    ],
    [
      'a call that returned ok is complete',
      okAndNotDone(contents, 'remove_all'),
      [...completedCall('A#1', 'remove_all'), ...completedCall('B#1', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'a client reads the entry',
      found(['A']),
      completedCall('A#1', 'get car', '!alias_not_found'),
      [1],
    ],
    [
      'a put succeeds',
      aPutSucceeds(),
      completedCall('A#1', 'put lock A', '!alias_already_exists'),
      [1],
    ],
    ['every call gets a reply', everyoneIsAnswered({ A: 2 }), updatesSedan, [1]],
  ])('%s', (_, claim, story, witness) => {
    const { outcome, witness: shown } = judgeEvents(claim, story);
    expect(outcome).toBe('violated');
    if (witness) expect(shown).toEqual(witness);
  });
});

describe('a claim holds when', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      [
        ...completedCall('A#1', 'get car', '!wrong_peer'),
        ...completedCall('A#2', 'get car', 'roadster'),
      ],
    ],
    [
      'a ring error is for an entry that never existed',
      getGivesUp(contents),
      completedCall('A#1', 'get boat', '!wrong_peer'),
    ],
    [
      'a removed entry is not found',
      presentEntryNotFound(contents),
      [
        ...completedCall('B#1', 'remove car'),
        ...completedCall('A#1', 'get car', '!alias_not_found'),
      ],
    ],
    [
      'an entry is not found after remove_all',
      presentEntryNotFound(contents),
      [
        ...completedCall('B#1', 'remove_all'),
        ...completedCall('A#1', 'get car', '!alias_not_found'),
      ],
    ],
    [
      'a put succeeds after a possible removal',
      neverTwoSuccessfulPuts(contents),
      [...completedCall('B#1', 'remove_all'), ...completedCall('A#1', 'put car coupe')],
    ],
    [
      'an entry is removed and put again',
      acknowledgedPutOverwritten(),
      [
        ...putsLock,
        ...completedCall('A#2', 'remove lock'),
        ...completedCall('B#1', 'put lock B'),
        ...completedCall('A#3', 'get lock', 'B'),
      ],
    ],
    [
      'a read misses a pending update',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...completedCall('B#1', 'get car', 'roadster'),
        ends('A#1'),
      ],
    ],
    [
      'a read returns either of two concurrent updates',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...completedCall('B#1', 'update car coupe'),
        ends('A#1'),
        ...completedCall('B#2', 'get car', 'sedan'),
      ],
    ],
    [
      'a read returns a value that a restarted client wrote again',
      acknowledgedUpdateLost(contents),
      [
        ...updatesSedan,
        ...completedCall('B#1', 'update car coupe'),
        ...completedCall('A#2', 'update car sedan'),
        ...completedCall('A#3', 'get car', 'sedan'),
      ],
    ],
    [
      'a put of an existing entry is rejected',
      neverTwoSuccessfulPuts(contents),
      completedCall('A#1', 'put car coupe', '!alias_already_exists'),
    ],
    [
      'a value that was put stays',
      acknowledgedPutOverwritten(),
      [...putsLock, ...completedCall('A#2', 'get lock', 'A')],
    ],
    [
      'an old value is read before a changed one',
      halfDone(contents),
      [...completedCall('B#1', 'get car', 'roadster'), ...completedCall('B#2', 'get bike', 'blue')],
    ],
    [
      'an old value is read before the call returns',
      okAndNotDone(contents, 'remove_all'),
      [...completedCall('B#1', 'get bike', 'tandem'), ...completedCall('A#1', 'remove_all')],
    ],
    [
      'an old value is read after a partly failed batch',
      okAndNotDone(contents, 'run_batch'),
      [
        calls('A#1', 'run_batch', ''),
        event('end', { node: 'A', request: 'A#1', why: 'ok', data: { value: results } }),
        ...completedCall('B#1', 'get bike', 'tandem'),
      ],
    ],
    ['a client reads the entry', found(['A']), completedCall('A#1', 'get car', 'roadster')],
    ['a put succeeds', aPutSucceeds(), putsLock],
    [
      'every call gets a reply, even an error',
      everyoneIsAnswered({ A: 2 }),
      [...updatesSedan, ...completedCall('A#2', 'get car', '!alias_not_found')],
    ],
  ])('%s', (_, claim, story) => {
    expect(judgeEvents(claim, story).outcome).toBe('holds');
  });
});

it('does not count a timeout as a reply', () => {
  const story = [...updatesSedan, ...completedCall('A#2', 'get car', '?')];
  expect(judgeEvents(everyoneIsAnswered({ A: 2, B: 1 }), story)).toMatchObject({
    outcome: 'violated',
    sentence: 'Not every planned call of A and B got a reply in time.',
  });
});

it.each([
  getGivesUp({}),
  presentEntryNotFound({}),
  neverTwoSuccessfulPuts({}),
  acknowledgedUpdateLost(contents),
  acknowledgedPutOverwritten(),
  halfDone({}),
  okAndNotDone(contents, 'remove_all'),
])('has no premises when no call is relevant: $name', (claim) => {
  const story = [
    ...completedCall('A#1', 'get car', '!alias_not_found'),
    ...completedCall('A#2', 'put car coupe'),
  ];
  expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises: 0 });
});

it('makes right-node-or-error unknown after a multi-entry call', () => {
  const story = [
    ...completedCall('B#1', 'remove_all'),
    ...completedCall('A#1', 'get car', '!alias_not_found'),
  ];
  expect(judgeEvents(rightNodeOrError(contents), story).outcome).toBe('unknown');
});

describe('a write does not wait', () => {
  it.each([
    ['100 ms', ms(100), 'holds'],
    ['more', ms(100) + 1, 'violated'],
  ])('%s', (_, micros, outcome) => {
    const monitor = writesDoNotWait().monitor();
    const moments = [at(0), at(micros)] as readonly Instant[];
    completedCall('A#1', 'update car sedan').forEach((step, index) => {
      monitor.see({ ...step(index), at: moments[index]! });
    });
    expect(monitor.verdict({ events: 2, cut: false }).outcome).toBe(outcome);
  });

  it('ignores gets', () => {
    expect(judgeEvents(writesDoNotWait(), completedCall('A#1', 'get car')).premises).toBe(0);
  });
});
