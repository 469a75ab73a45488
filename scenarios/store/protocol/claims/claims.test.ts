/** Tests each claim's outcome and exact witness on handwritten histories. */
import { describe, expect, it } from 'vitest';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  bothClientsReadBack,
  conflictRefused,
  oneSuccessfulPutPerAlias,
  overwritesOnlyWhatItSaw,
  readsTheNewest,
  silentConflict,
  storeIsLinearizable,
} from './claims.ts';
import {
  judgeEvents,
  measureEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import { believes, calls, commits, ends, notices, reads } from '../testing/history-builders.ts';
import {
  attempts,
  casLoopEnds,
  everybodyCounts,
  everyLossIsNoticed,
  lostSilently,
  updateLost,
} from './update-claims.ts';

const clients = ['A', 'B'];
const putsRoadster = [calls('A#1', 'put', 'car', { content: 'roadster' }), ends('A#1')];
const updatesSedan = [calls('B#1', 'update', 'car', { content: 'sedan' }), ends('B#1')];

/** Both clients read 10. A writes 11, and then B also writes 11. */
const lostUpdate = [
  reads('A#1', 'counter', 1), // 0
  reads('B#1', 'counter', 1), // 1
  commits('A#2', 'counter=11', 2), // 2
  commits('B#2', 'counter=11', 3), // 3
];

const counted = ['A', 'B'].flatMap((client) => [
  calls(`${client}#1`, 'update', 'counter', { content: '11' }),
  ends(`${client}#1`),
]);

/** An acknowledged update followed by a get. */
function writesAndReads(client: string): readonly EventBuilder[] {
  return [
    calls(`${client}#1`, 'update', 'car', { content: client }),
    ends(`${client}#1`),
    calls(`${client}#2`, 'get', 'car'),
    ends(`${client}#2`, client),
  ];
}

type Row = [
  name: string,
  claim: Claim,
  story: readonly EventBuilder[],
  premises: number,
  witness?: number[],
];

describe('a claim holds when', () => {
  it.each<Row>([
    ['the store is linearizable', linearizable(), [...putsRoadster, ...updatesSedan], 2, [1, 3]],
    [
      'a failed call changed nothing',
      linearizable(),
      [
        ...updatesSedan,
        calls('A#1', 'put', 'car', { content: 'roadster' }),
        ends('A#1', '!alias_already_exists'),
        calls('A#2', 'get', 'car'),
        ends('A#2', 'sedan'),
      ],
      3,
      [1, 3, 5],
    ],
    [
      'a call with an unknown outcome may have taken effect',
      linearizable(),
      [
        calls('A#1', 'put', 'car', { content: 'roadster' }),
        ends('A#1', '?'),
        calls('B#1', 'get', 'car'),
        ends('B#1', '!alias_not_found'),
        calls('B#2', 'get', 'car'),
        ends('B#2', 'roadster'),
      ],
      3,
      [0, 3, 5],
    ],
    [
      'only one put succeeded',
      oneSuccessfulPutPerAlias(),
      [...putsRoadster, calls('B#1', 'put', 'car'), ends('B#1', '!alias_already_exists')],
      2,
    ],
    [
      'two puts succeeded with a removal in between',
      oneSuccessfulPutPerAlias(),
      [
        calls('A#1', 'put', 'car', { content: 'roadster' }),
        commits('A#1', 'car=roadster', 1),
        commits('B#0', 'car=', 2),
        ends('A#1'), // The reply arrives after the entry is removed, so no belief is wrong.
        calls('B#1', 'put', 'car'),
        commits('B#1', 'car=sedan', 3),
        ends('B#1'),
      ],
      2,
    ],
    [
      'a client was notified of the overwrite',
      silentConflict(),
      [
        believes('A', 'car', 'roadster'),
        notices('A', 'car', 'sedan'),
        calls('A#1', 'get', 'car'),
        ends('A#1', 'sedan'),
      ],
      0,
    ],
    [
      'a client reads its own value',
      silentConflict(),
      [believes('A', 'car', 'roadster'), calls('A#1', 'get', 'car'), ends('A#1', 'roadster')],
      1,
    ],
    [
      'a call was rejected',
      conflictRefused(),
      [...updatesSedan, calls('A#1', 'put', 'car'), ends('A#1', '!alias_already_exists')],
      1,
      [3],
    ],
    [
      'a swap replaced what it saw',
      overwritesOnlyWhatItSaw(),
      [
        calls('A#1', 'compare_and_swap', 'car', { comparand: 'free', content: 'coupe' }),
        ends('A#1', 'free'),
      ],
      1,
    ],
    [
      'a get misses a concurrent write',
      readsTheNewest(),
      [
        calls('A#1', 'get', 'car'),
        commits('B#1', 'car=sedan', 2),
        ...updatesSedan,
        reads('A#1', 'car', 1),
        ends('A#1', 'roadster'),
      ],
      1,
    ],
    [
      'both read back',
      bothClientsReadBack(clients),
      [...writesAndReads('A'), ...writesAndReads('B')],
      2,
      [3, 7],
    ],
    [
      'nothing was lost',
      updateLost(),
      [
        reads('A#1', 'counter', 1),
        commits('A#2', 'counter=11', 2),
        reads('B#1', 'counter', 2),
        commits('B#2', 'counter=12', 3),
      ],
      2,
    ],
    [
      'a blind write overwrites a value',
      updateLost(),
      [commits('A#1', 'car=a', 1), commits('B#1', 'car=b', 2)],
      2,
    ],
    [
      'a lost update was noticed',
      lostSilently(),
      [...lostUpdate, notices('B', 'counter', '11')],
      2,
    ],
    [
      'every loss was noticed',
      everyLossIsNoticed(),
      [...lostUpdate, notices('B', 'counter', '11')],
      1,
      [4],
    ],
    ['every client increments', everybodyCounts(clients), counted, 2, [1, 3]],
    ['every loop ends', casLoopEnds(clients), counted, 2, [1, 3]],
  ])('%s', (...row) => {
    const [, claim, story, premises, witness = []] = row;
    expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises, witness });
  });
});

it('counts an attempt whatever its reply', () => {
  const rejected = [calls('A#2', 'compare_and_swap', 'counter'), ends('A#2', '!unmatched_content')];
  expect(measureEvents(attempts(), [...counted, ...rejected, calls('B#2', 'get', 'counter')])).toBe(
    3,
  );
});

describe('a violation is found for the claim that', () => {
  it.each<Row>([
    [
      'the store is linearizable',
      linearizable(),
      [...putsRoadster, calls('B#1', 'get', 'car'), ends('B#1', '!alias_not_found')],
      2,
      [1, 3],
    ],
    [
      'a call is atomic',
      linearizable(),
      [
        ...putsRoadster,
        calls('A#2', 'compare_and_swap', 'car', { content: 'coupe', comparand: 'free' }),
        ends('A#2', 'roadster'),
      ],
      2,
      [3],
    ],
    [
      'only one put succeeds',
      oneSuccessfulPutPerAlias(),
      [...putsRoadster, calls('B#1', 'put', 'car'), ends('B#1')],
      2,
      [1, 3],
    ],
    [
      'no put is overwritten',
      silentConflict(),
      [
        believes('A', 'car', 'roadster'),
        commits('B#1', 'car=sedan', 2),
        calls('A#2', 'get', 'car'),
        ends('A#2', 'sedan'),
      ],
      1,
      [0, 1, 3],
    ],
    ['a call is rejected', conflictRefused(), [...putsRoadster, ...updatesSedan], 0, []],
    [
      'a swap replaces what it saw',
      overwritesOnlyWhatItSaw(),
      [calls('A#1', 'compare_and_swap', 'car', { comparand: 'free' }), ends('A#1', 'sedan')],
      1,
      [1],
    ],
    [
      'a get returns the newest',
      readsTheNewest(),
      [
        calls('B#1', 'update', 'car'),
        commits('B#1', 'car=sedan', 2),
        ends('B#1'),
        calls('A#1', 'get', 'car'),
        reads('A#1', 'car', 1),
        ends('A#1', 'roadster'),
      ],
      1,
      [5],
    ],
    [
      'both read back',
      bothClientsReadBack(clients),
      [...writesAndReads('A'), calls('B#1', 'get', 'car'), ends('B#1', 'a'), ...updatesSedan],
      1,
      [3],
    ],
    ['no update is lost', updateLost(), lostUpdate, 2, [1, 2, 3]],
    [
      'no update is lost silently',
      lostSilently(),
      [...lostUpdate, notices('A', 'counter', '11')],
      2,
      [1, 2, 3],
    ],
    ['every loss is noticed', everyLossIsNoticed(), lostUpdate, 1, [1, 2, 3]],
    [
      'a loss is noticed, if the notice is about another entry',
      everyLossIsNoticed(),
      [...lostUpdate, notices('B', 'stock3', '11')],
      1,
      [1, 2, 3],
    ],
    ['every client increments', everybodyCounts(clients), counted.slice(0, 2), 1, [1]],
    [
      'every loop ends',
      casLoopEnds(clients),
      [counted[0]!, ends('A#1', '!unmatched_content')],
      1,
      [],
    ],
  ])('%s', (...row) => {
    const [, claim, story, premises, witness = []] = row;
    // If something never happened, the witness is the last event.
    const seen = witness.length > 0 ? witness : [story.length - 1];
    expect(judgeEvents(claim, story)).toMatchObject({
      outcome: 'violated',
      premises: Math.max(1, premises),
      witness: seen,
    });
  });
});

describe('the outcome is unknown', () => {
  it.each([
    conflictRefused(),
    bothClientsReadBack(clients),
    everybodyCounts(clients),
    casLoopEnds(clients),
  ])('for $name when the run was cut off', (claim) => {
    expect(judgeEvents(claim, [], true).outcome).toBe('unknown');
    expect(judgeEvents(claim, [], false).outcome).toBe('violated');
  });
});

describe('a claim', () => {
  it.each([
    oneSuccessfulPutPerAlias(),
    silentConflict(),
    overwritesOnlyWhatItSaw(),
    readsTheNewest(),
    updateLost(),
    lostSilently(),
  ])('reports that it holds vacuously: $name', (claim) => {
    expect(judgeEvents(claim, [])).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('reports that it holds because no call got a reply', () => {
    const unanswered = [calls('A#1', 'get', 'car'), ends('A#1', '?')];
    expect(judgeEvents(linearizable(), unanswered)).toMatchObject({
      outcome: 'holds',
      sentence: 'No call got a response, so there is nothing to check.',
    });
  });

  it('keeps no state between runs', () => {
    const claim = silentConflict();
    judgeEvents(claim, [believes('A', 'car', 'roadster')]);
    const story = [calls('A#1', 'get', 'car'), ends('A#1', 'sedan')];
    expect(judgeEvents(claim, story).outcome).toBe('holds');
  });
});

function linearizable(): Claim {
  return storeIsLinearizable({});
}
