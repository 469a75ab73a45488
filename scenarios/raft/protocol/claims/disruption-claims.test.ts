/** Claims about leaders that some servers cannot hear, on hand-written traces. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import {
  judgeEvents,
  measureEvents,
  type EventBuilder,
} from '../../../../sim-core/testing/events/event-builder.ts';
import {
  commitsWithBrokenConnections,
  healthyLeaderDeposed,
  leadsForeverWithoutAMajority,
  newLeaders,
  noLeaderLasts,
} from './disruption-claims.ts';
import {
  appends,
  applies,
  calls,
  crashes,
  executes,
  leads,
  stepsDown,
  campaigns,
  partitionHeals,
  partitionStarts,
} from '../testing/trace-events.ts';

type Row = [
  name: string,
  claim: Claim,
  story: readonly EventBuilder[],
  premises: number,
  witness?: number[],
];

/** Sets an event's time in milliseconds, instead of deriving it from the event's index. */
function later(time: number, step: EventBuilder): EventBuilder {
  return (index) => ({ ...step(index), at: ms(time) });
}

const deposed = healthyLeaderDeposed('S3');
const lasts = noLeaderLasts(ms(1000));
const stuck = leadsForeverWithoutAMajority(ms(1000));
const commits = commitsWithBrokenConnections();

describe('it holds that', () => {
  it.each<Row>([
    ['nothing happened', deposed, [], 0],
    ['a candidate loses', deposed, [leads('S1', 1), campaigns('S3', 2)], 1],
    ['a leader steps down by itself', deposed, [leads('S1', 1), stepsDown('S1', 1)], 1],
    [
      'another server is a candidate too',
      deposed,
      [leads('S1', 1), campaigns('S3', 2), campaigns('S2', 3), stepsDown('S1', 1)],
      1,
    ],
    [
      'a crashed leader cannot be deposed',
      deposed,
      [leads('S1', 1), crashes('S1'), campaigns('S3', 2), stepsDown('S1', 1)],
      1,
    ],
    ['no link broke', lasts, [leads('S1', 1), stepsDown('S1', 1)], 0],
    [
      'the old leader stays',
      lasts,
      [leads('S1', 1), partitionStarts(), later(1200, partitionHeals())],
      1,
    ],
    [
      'a later leader lasts',
      lasts,
      [
        partitionStarts(),
        leads('S1', 1),
        stepsDown('S1', 1),
        leads('S2', 2),
        later(1200, partitionHeals()),
      ],
      1,
    ],
    [
      'a leader commits what it accepts',
      stuck,
      [
        leads('S1', 1),
        appends('S1', '1/1 x'),
        applies('S1', '1/1 x'),
        later(2000, partitionHeals()),
      ],
      1,
    ],
    [
      'a leader eventually steps down',
      stuck,
      [leads('S1', 1), appends('S1', '1/1 x'), later(2000, stepsDown('S1', 1))],
      1,
    ],
    [
      'an entry is too recent to count as stuck',
      stuck,
      [leads('S1', 1), later(1500, appends('S1', '1/1 x')), later(2000, partitionHeals())],
      1,
    ],
    ['no command was sent', commits, [calls('A#1', 'write'), partitionStarts()], 0],
    [
      'a command is executed',
      commits,
      [partitionStarts(), calls('A#1', 'write'), executes('S1', 'A#1')],
      1,
      [1, 2],
    ],
  ])('%s', (_, claim, story, premises, witness = []) => {
    expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'holds', premises, witness });
  });
});

describe('it is violated when', () => {
  it.each<Row>([
    [
      'one server deposes a leader that all others follow',
      deposed,
      [leads('S1', 1), campaigns('S3', 2), campaigns('S3', 3), stepsDown('S1', 1)],
      1,
      [0, 2, 3],
    ],
    [
      'the disruptive server started its higher term long before',
      deposed,
      [campaigns('S3', 2), leads('S1', 1), stepsDown('S1', 1)],
      1,
      [0, 1, 2],
    ],
    [
      'a leader was stable only before the links broke',
      lasts,
      [leads('S1', 1), later(2000, partitionStarts()), later(2100, stepsDown('S1', 1))],
      1,
      [1],
    ],
    [
      'none of several leaders lasts',
      lasts,
      [
        partitionStarts(),
        leads('S1', 1),
        stepsDown('S1', 1),
        leads('S2', 2),
        later(900, partitionHeals()),
      ],
      1,
      [0, 1, 3],
    ],
    [
      'a leader waits forever',
      stuck,
      [leads('S1', 1), appends('S1', '1/1 x'), later(2000, partitionHeals())],
      1,
      [0, 1],
    ],
    [
      'only a command sent before the break is executed',
      commits,
      [calls('A#1', 'write'), partitionStarts(), calls('A#2', 'write'), executes('S1', 'A#1')],
      1,
      [2],
    ],
  ])('%s', (_, claim, story, premises, witness = []) => {
    expect(judgeEvents(claim, story)).toMatchObject({ outcome: 'violated', premises, witness });
  });
});

it('new leaders are counted from the moment when the links broke', () => {
  expect(measureEvents(newLeaders(1), [leads('S1', 1)])).toBe(null);
  const story = [leads('S1', 1), partitionStarts(), leads('S2', 2), partitionStarts()];
  expect(measureEvents(newLeaders(1), story)).toBe(1);
});
