/** Every claim about a hive, held and violated, on histories made by hand. */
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

/** A call and its end, one after the other. */
function does(request: string, call: string, result: string | null = null): Said[] {
  const [type = '', key = '', content] = call.split(' ');
  return [calls(request, type, key, content ? { content } : {}), ends(request, result)];
}

const updatesSedan = does('A#1', 'update car sedan');
const results = [{ error: null }, { error: 'timeout' }];
const putsLock = does('A#1', 'put lock A');

type Row = [name: string, claim: Claim, story: readonly Said[], witness?: readonly number[]];

describe('it is violated that', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      does('A#1', 'get car', '!alias_not_found'),
    ],
    [
      'no client is sent away three times',
      threeStrikes(contents),
      does('A#1', 'get car', '!wrong_peer'),
      [1],
    ],
    [
      'what is there is found',
      presentEntryNotFound(contents),
      does('A#1', 'get car', '!alias_not_found'),
      [1],
    ],
    [
      'what was written is found',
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
      'no put of an entry that is there succeeds',
      neverTwoSuccessfulPuts(contents),
      does('A#1', 'put car coupe'),
      [1],
    ],
    [
      'what was put stays',
      acknowledgedPutOverwritten(),
      [...putsLock, ...does('B#1', 'put lock B'), ...does('A#2', 'get lock', 'B')],
      [1, 5],
    ],
    [
      'a call is done as a whole',
      halfDone(contents),
      [...does('B#1', 'get car', 'blue'), ...does('B#2', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'what is gone is gone as a whole',
      halfDone(contents),
      [...does('B#1', 'get car', '!alias_not_found'), ...does('B#2', 'get bike', 'tandem')],
      [1, 3],
    ],
    [
      'ok means done',
      okAndNotDone(contents, 'remove_all'),
      [...does('A#1', 'remove_all'), ...does('B#1', 'get bike', 'tandem')],
      [1, 3],
    ],
    ['a client reads it', found(['A']), does('A#1', 'get car', '!alias_not_found'), [1]],
    ['a put succeeds', aPutSucceeds(), does('A#1', 'put lock A', '!alias_already_exists'), [1]],
    ['everyone is answered', everyoneIsAnswered({ A: 2 }), updatesSedan, [1]],
  ])('%s', (_, claim, story, witness) => {
    const { outcome, witness: shown } = judged(claim, story);
    expect(outcome).toBe('violated');
    if (witness) expect(shown).toEqual(witness);
  });
});

describe('it holds that', () => {
  it.each<Row>([
    [
      'a call finds the right node or fails',
      rightNodeOrError(contents),
      [...does('A#1', 'get car', '!wrong_peer'), ...does('A#2', 'get car', 'roadster')],
    ],
    [
      'no client is sent away from an entry that was never there',
      threeStrikes(contents),
      does('A#1', 'get boat', '!wrong_peer'),
    ],
    [
      'what was removed need not be found',
      presentEntryNotFound(contents),
      [...does('B#1', 'remove car'), ...does('A#1', 'get car', '!alias_not_found')],
    ],
    [
      '... nor what was removed with all others',
      presentEntryNotFound(contents),
      [...does('B#1', 'remove_all'), ...does('A#1', 'get car', '!alias_not_found')],
    ],
    [
      'what may have been removed can be put',
      neverTwoSuccessfulPuts(contents),
      [...does('B#1', 'remove_all'), ...does('A#1', 'put car coupe')],
    ],
    [
      'what was removed and put again is another one',
      acknowledgedPutOverwritten(),
      [
        ...putsLock,
        ...does('A#2', 'remove lock'),
        ...does('B#1', 'put lock B'),
        ...does('A#3', 'get lock', 'B'),
      ],
    ],
    [
      'an update that is still open need not be read',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...does('B#1', 'get car', 'roadster'),
        ends('A#1'),
      ],
    ],
    [
      'of two updates at one time either may be read',
      acknowledgedUpdateLost(contents),
      [
        calls('A#1', 'update', 'car', { content: 'sedan' }),
        ...does('B#1', 'update car coupe'),
        ends('A#1'),
        ...does('B#2', 'get car', 'sedan'),
      ],
    ],
    [
      'what a client writes again when it restarts is read',
      acknowledgedUpdateLost(contents),
      [
        ...updatesSedan,
        ...does('B#1', 'update car coupe'),
        ...does('A#2', 'update car sedan'),
        ...does('A#3', 'get car', 'sedan'),
      ],
    ],
    [
      'an entry that is there cannot be put',
      neverTwoSuccessfulPuts(contents),
      does('A#1', 'put car coupe', '!alias_already_exists'),
    ],
    [
      'what was put stays',
      acknowledgedPutOverwritten(),
      [...putsLock, ...does('A#2', 'get lock', 'A')],
    ],
    [
      'who looks too early sees all of it as before',
      halfDone(contents),
      [...does('B#1', 'get car', 'roadster'), ...does('B#2', 'get bike', 'blue')],
    ],
    [
      'before the answer nothing need be done',
      okAndNotDone(contents, 'remove_all'),
      [...does('B#1', 'get bike', 'tandem'), ...does('A#1', 'remove_all')],
    ],
    [
      'a batch of which an operation failed was not answered ok as a whole',
      okAndNotDone(contents, 'run_batch'),
      [
        calls('A#1', 'run_batch', ''),
        event('end', { node: 'A', request: 'A#1', why: 'ok', data: { value: results } }),
        ...does('B#1', 'get bike', 'tandem'),
      ],
    ],
    ['a client reads it', found(['A']), does('A#1', 'get car', 'roadster')],
    ['a put succeeds', aPutSucceeds(), putsLock],
    [
      'everyone is answered, whatever the answer is',
      everyoneIsAnswered({ A: 2 }),
      [...updatesSedan, ...does('A#2', 'get car', '!alias_not_found')],
    ],
  ])('%s', (_, claim, story) => {
    expect(judged(claim, story).outcome).toBe('holds');
  });
});

it('a call that has timed out is not said to wait', () => {
  const story = [...updatesSedan, ...does('A#2', 'get car', '?')];
  expect(judged(everyoneIsAnswered({ A: 2, B: 1 }), story)).toMatchObject({
    outcome: 'violated',
    sentence: 'Not every call of A and B was answered.',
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
])('has no premise where there was nothing to judge: $name', (claim) => {
  const story = [...does('A#1', 'get car', '!alias_not_found'), ...does('A#2', 'put car coupe')];
  expect(judged(claim, story)).toMatchObject({ outcome: 'holds', premises: 0 });
});

it('is not known whether calls about several entries find the right nodes', () => {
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

  it('a get may', () => {
    expect(judged(writesDoNotWait(), does('A#1', 'get car')).premises).toBe(0);
  });
});
