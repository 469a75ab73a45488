/** Job ownership and the cost of a resize. */
import { describe, expect, it } from 'vitest';
import { findOwner, TWELVE_HOURS, type Dial } from './clock.ts';
import { RING_STOPPED, jobNumber } from './messages.ts';
import {
  CHANGES,
  runResize,
  countJobRuns,
  type Change,
  type ResizeRun,
} from '../testing/outcome.ts';

const JOBS = Array.from({ length: 24 }, (_, index) => index + 1);
const THREE = ['A', 'B', 'C'];
const FOUR = ['A', 'B', 'C', 'D'];

describe('a job belongs to the first member at or after its hour', () => {
  it.each([
    ['A', THREE, [2, 7, 9, 12, 14, 19, 21, 24]],
    ['B', THREE, [3, 5, 8, 10, 15, 17, 20, 22]],
    ['C', THREE, [1, 4, 6, 11, 13, 16, 18, 23]],
    ['A', FOUR, [7, 12, 19, 24]],
    ['B', FOUR, [3, 5, 8, 10, 15, 17, 20, 22]],
    ['C', FOUR, [1, 4, 6, 11, 13, 16, 18, 23]],
    ['D', FOUR, [2, 9, 14, 21]],
  ])('%s in %s', (member, members, jobs) => {
    expect(JOBS.filter((job) => findOwner(job, members, TWELVE_HOURS) === member)).toEqual(jobs);
  });

  it('few jobs change owner, whereas modulo assignment would move most', () => {
    const moved = JOBS.filter(
      (job) => findOwner(job, THREE, TWELVE_HOURS) !== findOwner(job, FOUR, TWELVE_HOURS),
    );
    expect(moved).toEqual([2, 9, 14, 21]);
    const stay = [1, 2, 12, 13, 14, 24];
    expect(JOBS.filter((job) => THREE[job % 3] === FOUR[job % 4])).toEqual(stay);
  });

  it('also on a large clock, and a sole member owns all jobs', () => {
    const members = Array.from({ length: 50 }, (_, index) => `M${index + 1}`);
    const places = Object.fromEntries(members.map((name, index) => [name, 12 * (index + 1)]));
    const large: Dial = { hours: 601, step: 5, places };
    expect([1, 120, 121].map((job) => findOwner(job, members, large))).toEqual(['M1', 'M50', 'M1']);
    expect(JOBS.every((job) => findOwner(job, ['M7'], large) === 'M7')).toBe(true);
    expect(findOwner(1, [], large)).toBe(null);
  });
});

describe.each([
  ['3 to 4', 'most', 9, [], 1260],
  ['3 to 4', 'least', 5, [9], 360],
  ['4 to 3', 'most', 19, [], 3960],
  ['4 to 3', 'least', 5, [9, 14], 360],
] as const)('%s, cut at the %s', (change, cut, syncTo, twice, stoppedTime) => {
  const resize = runResize(change, { cut });

  it('assigns jobs by the old list up to the cut, and later jobs by the new', () => {
    const cuts = resize.events.filter(
      ({ node, type, text }) =>
        node === 'Master' && type === 'believes' && text.includes('sync_to'),
    );
    expect(cuts.map(({ data }) => data)).toMatchObject([{ value: syncTo }]);
    expect(groupJobsByMember(resize)).toEqual(EXPECTED_JOBS[`${change} ${cut}`]);
  });

  it('either runs some jobs twice or stays stopped for longer', () => {
    const times = countJobRuns(resize.events, 24);
    expect(JOBS.filter((job) => times[job - 1] !== 1)).toEqual(twice);
    expect(sumStoppedTime(resize, change) / 1000).toBe(stoppedTime);
  });
});

const SAME = { B: [3, 5, 8, 10, 15, 17, 20, 22], C: [1, 4, 6, 11, 13, 16, 18, 23] };

const EXPECTED_JOBS: Readonly<Record<string, object>> = {
  '3 to 4 most': { ...SAME, A: [2, 7, 9, 12, 19, 24], D: [14, 21] },
  '3 to 4 least': { ...SAME, A: [2, 7, 9, 12, 19, 24], D: [9, 14, 21] },
  '4 to 3 most': { ...SAME, A: [7, 12, 19, 21, 24], D: [2, 9, 14] },
  '4 to 3 least': { ...SAME, A: [7, 9, 12, 14, 19, 21, 24], D: [2, 9, 14] },
};

function groupJobsByMember({ events }: ResizeRun): Record<string, number[]> {
  const ran: Record<string, number[]> = {};
  for (const { node, type, data } of events) {
    if (type !== 'executed') continue;
    (ran[node] ??= []).push(jobNumber((data as { request: string }).request));
  }
  for (const jobs of Object.values(ran)) jobs.sort((a, b) => a - b);
  return ran;
}

/** Returns the total time from stop to resume of the members that are in both lists. */
function sumStoppedTime({ events }: ResizeRun, change: Change): number {
  const { members, to } = CHANGES[change];
  const stay = members.filter((member) => (to as readonly string[]).includes(member));
  const findTime = (member: string, value: string) =>
    events.find(({ node, text }) => node === member && text.includes(`"value":"${value}"`))?.at ??
    0;
  return stay.reduce(
    (sum, member) => sum + findTime(member, 'is at work') - findTime(member, RING_STOPPED),
    0,
  );
}
