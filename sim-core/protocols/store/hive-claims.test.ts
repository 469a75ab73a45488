/** Tests each hive claim, holding and violated, on handwritten histories. */
import { describe, expect, it } from 'vitest';
import { at, ms, type Instant } from '../../base/time.ts';
import type { Claim } from '../../checkers/claim.ts';
import { event, judged, type Said } from '../../testing/told.ts';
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
  threeStrikes,
  writesDoNotWait,
} from './hive-claims.ts';
import { calls, ends } from './testing/told.ts';

const contents = { car: 'roadster', bike: 'tandem' };

/** A call followed immediately by its end. */
function does(request: string, call: string, result: string | null = null): Said[] {
  const [type = '', key = '', content] = call.split(' ');
  return [calls(request, type, key, content ? { content } : {}), ends(request, result)];
}

const updatesSedan = does('A#1', 'update car sedan');
const results = [{ error: null }, { error: 'timeout' }];
const putsLock = does('A#1', 'put lock A');

type Row = [name: string, claim: Claim, story: readonly Said[], witness?: readonly number[]];

describe('a violation is found for the claim that', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      does('A#1', 'get car', '!alias_not_found'),
    ],
    [
      'no client is rejected three times',
      threeStrikes(contents),
      does('A#1', 'get car', '!wrong_peer'),
      [1],
    ],
    [
      'an initial entry is found',
      presentEntryNotFound(contents),
      does('A#1', 'get car', '!alias_not_found'),
      [1],
    ],
    [
      'a written entry is found',
      presentEntryNotFound({}),
      [...putsLock, ...does('B#1', 'get lock', '!alias_not_found')],
      [1, 3],
    ],
    [
      'an acknowledged update is read',
      acknowledgedUpdateLost(contents),
      [...updatesSedan, ...does('B#1', 'get car', 'roadster')],
      [1, 3],
    ],
    [
      'no put of an existing entry succeeds',
      neverTwoSuccessfulPuts(contents),
      does('A#1', 'put car coupe'),
      [1],
    ],
    [
      'a value that was put stays',
      acknowledgedPutOverwritten(),
      [...putsLock, ...does('B#1', 'put lock B'), ...does('A#2', 'get lock', 'B')],
      [1, 5],
    ],
    [
      'a multi-entry write is atomic',
      halfDone(contents),
      [...does('B#1', 'get car', 'blue'), ...does('B#2', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'a multi-entry removal is atomic',
      halfDone(contents),
      [...does('B#1', 'get car', '!alias_not_found'), ...does('B#2', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'a call that returned ok is complete',
      okAndNotDone(contents, 'remove_all'),
      [...does('A#1', 'remove_all'), ...does('B#1', 'get bike', 'tandem')],
      [1, 3],
    ],
    ['a client reads the entry', found(['A']), does('A#1', 'get car', '!alias_not_found'), [1]],
    ['a put succeeds', aPutSucceeds(), does('A#1', 'put lock A', '!alias_already_exists'), [1]],
    ['every call gets a reply', everyoneIsAnswered({ A: 2 }), updatesSedan, [1]],
  ])('%s', (_, claim, story, witness) => {
    const { outcome, witness: shown } = judged(claim, story);
    expect(outcome).toBe('violated');
    if (witness) expect(shown).toEqual(witness);
  });
});

describe('a claim holds when', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      [...does('A#1', 'get car', '!wrong_peer'), ...does('A#2', 'get car', 'roadster')],
    ],
    [
      'a ring error is for an entry that never existed',
      threeStrikes(contents),
      does('A#1', 'get boat', '!wrong_peer'),
    ],
    [
      'a removed entry is not found',
      presentEntryNotFound(contents),
      [...does('B#1', 'remove car'), ...does('A#1', 'get car', '!alias_not_found')],
    ],
    [
      'an entry is not found after remove_all',
      presentEntryNotFound(contents),
      [...does('B#1', 'remove_all'), ...does('A#1', 'get car', '!alias_not_found')],
    ],
    [
      'a put succeeds after a possible removal',
      neverTwoSuccessfulPuts(contents),
      [...does('B#1', 'remove_all'), ...does('A#1', 'put car coupe')],
    ],
    [
      'an entry is removed and put again',
      acknowledgedPutOverwritten(),
      [
        ...putsLock,
        ...does('A#2', 'remove lock'),
        ...does('B#1', 'put lock B'),
        ...does('A#3', 'get lock', 'B'),
      ],
    ],
    [
      'a read misses a pending update',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...does('B#1', 'get car', 'roadster'),
        ends('A#1'),
      ],
    ],
    [
      'a read returns either of two concurrent updates',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...does('B#1', 'update car coupe'),
        ends('A#1'),
        ...does('B#2', 'get car', 'sedan'),
      ],
    ],
    [
      'a read returns a value that a restarted client wrote again',
      acknowledgedUpdateLost(contents),
      [
        ...updatesSedan,
        ...does('B#1', 'update car coupe'),
        ...does('A#2', 'update car sedan'),
        ...does('A#3', 'get car', 'sedan'),
      ],
    ],
    [
      'a put of an existing entry is rejected',
      neverTwoSuccessfulPuts(contents),
      does('A#1', 'put car coupe', '!alias_already_exists'),
    ],
    [
      'a value that was put stays',
      acknowledgedPutOverwritten(),
      [...putsLock, ...does('A#2', 'get lock', 'A')],
    ],
    [
      'an old value is read before a changed one',
      halfDone(contents),
      [...does('B#1', 'get car', 'roadster'), ...does('B#2', 'get bike', 'blue')],
    ],
    [
      'an old value is read before the call returns',
      okAndNotDone(contents, 'remove_all'),
      [...does('B#1', 'get bike', 'tandem'), ...does('A#1', 'remove_all')],
    ],
    [
      'an old value is read after a partly failed batch',
      okAndNotDone(contents, 'run_batch'),
      [
        calls('A#1', 'run_batch', ''),
        event('end', { node: 'A', request: 'A#1', why: 'ok', data: { value: results } }),
        ...does('B#1', 'get bike', 'tandem'),
      ],
    ],
    ['a client reads the entry', found(['A']), does('A#1', 'get car', 'roadster')],
    ['a put succeeds', aPutSucceeds(), putsLock],
    [
      'every call gets a reply, even an error',
      everyoneIsAnswered({ A: 2 }),
      [...updatesSedan, ...does('A#2', 'get car', '!alias_not_found')],
    ],
  ])('%s', (_, claim, story) => {
    expect(judged(claim, story).outcome).toBe('holds');
  });
});

it('does not count a timeout as a reply', () => {
  const story = [...updatesSedan, ...does('A#2', 'get car', '?')];
  expect(judged(everyoneIsAnswered({ A: 2, B: 1 }), story)).toMatchObject({
    outcome: 'violated',
    sentence: 'Not every call of A and B got a reply.',
  });
});

it.each([
  threeStrikes({}),
  presentEntryNotFound({}),
  neverTwoSuccessfulPuts({}),
  acknowledgedUpdateLost(contents),
  acknowledgedPutOverwritten(),
  halfDone({}),
  okAndNotDone(contents, 'remove_all'),
])('has no premises when no call is relevant: $name', (claim) => {
  const story = [...does('A#1', 'get car', '!alias_not_found'), ...does('A#2', 'put car coupe')];
  expect(judged(claim, story)).toMatchObject({ outcome: 'holds', premises: 0 });
});

it('makes right-node-or-error unknown after a multi-entry call', () => {
  const story = [...does('B#1', 'remove_all'), ...does('A#1', 'get car', '!alias_not_found')];
  expect(judged(rightNodeOrError(contents), story).outcome).toBe('unknown');
});

describe('a write does not wait', () => {
  it.each([
    ['100 ms', ms(100), 'holds'],
    ['more', ms(100) + 1, 'violated'],
  ])('%s', (_, micros, outcome) => {
    const monitor = writesDoNotWait().monitor();
    const moments = [at(0), at(micros)] as readonly Instant[];
    does('A#1', 'update car sedan').forEach((said, index) => {
      monitor.see({ ...said(index), at: moments[index]! });
    });
    expect(monitor.verdict({ events: 2, cut: false }).outcome).toBe(outcome);
  });

  it('ignores gets', () => {
    expect(judged(writesDoNotWait(), does('A#1', 'get car')).premises).toBe(0);
  });
});
