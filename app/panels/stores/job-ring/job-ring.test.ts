/** The clock of a ring: who owns what, what stands where, and what its title says. */
import { describe, expect, it } from 'vitest';
import { ownerOf, TWELVE_HOURS } from '../../../../sim-core/protocols/ring/clock.ts';
import type { OpenRun } from '../../../run/open-run.ts';
import { handlingOf } from '../../../survey/changes.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { layOutDial, stateOf } from './dial.ts';
import { jobRingAt, type Job, type JobRing } from './job-ring.ts';
import { findingOf, jobSentence } from './ring-words.ts';

const PARTS = { master: 'master', member: 'member' };
const TWO_LISTS = sampleRun({ scenario: 'ring/resize', variant: 'first-only-lossy', seed: 2 });

it('shares out the jobs as the ring itself does, by both lists', () => {
  const ring = ringAt(TWO_LISTS, TWO_LISTS.trace.length - 1);
  expect(ring.lists.map(({ members }) => members.join(' '))).toEqual(['A B C', 'A B C D']);
  for (const { members, owners } of ring.lists) {
    for (const { number, hour } of ring.jobs) {
      expect([number, owners[hour]]).toEqual([number, ownerOf(number, members, TWELVE_HOURS)]);
    }
  }
});

it('tells in its titles how a ring is resized, and what a lost message does to it', () => {
  const { trace } = TWO_LISTS;
  const titles = Array.from({ length: trace.length }, (_, event) => {
    return findingOf(ringAt(TWO_LISTS, handlingOf(trace, event).last));
  });
  const told = titles.filter((title) => !title.includes(' jobs are done'));
  expect(told.filter((title, place) => title !== told[place - 1])).toMatchInlineSnapshot(`
    [
      "Phase 1, members stop: no answer yet",
      "Phase 1, members stop: D answered",
      "Phase 1, members stop: D and A answered",
      "Phase 1, members stop: D, A and C answered",
      "Phase 2, the old list holds up to job 7: no answer yet",
      "Phase 2, the old list holds up to job 7: B answered",
      "Phase 2, the old list holds up to job 7: B and D answered",
      "B, C and D stand still for A, which has not answered",
      "A works by the old list",
      "Two lists are at work, so job 9 runs twice",
      "Two lists are at work, so 2 jobs run twice",
      "Two lists are at work, so 3 jobs run twice",
    ]
  `);
});

it('knows a job that is run again while it is, and who has run it', () => {
  const { trace } = TWO_LISTS;
  const again = Array.from({ length: trace.length }, (_, event) => ringAt(TWO_LISTS, event))
    .flatMap(({ jobs }) => jobs)
    .find((job) => stateOf(job) === 'twice');
  expect(again && jobSentence(again)).toBe('Job 9: run by A, D runs it now');
});

it('has the jobs that clients have handed in, from then on', () => {
  const run = sampleRun({ scenario: 'ring/jobs', variant: 'handed-in-twice', seed: 4 });
  expect(ringAt(run, 0).jobs).toHaveLength(24);
  expect(ringAt(run, run.trace.length - 1).jobs).toHaveLength(26);
});

it('has no empty list beside the one in force while a dropped member comes back', () => {
  const run = sampleRun({ scenario: 'ring/false-suspicion', variant: 'drop', seed: 4 });
  const lists = Array.from({ length: run.trace.length }, (_, event) => ringAt(run, event).lists);
  const two = lists.filter((held) => held.length === 2);
  expect(two.length).toBeGreaterThan(0);
  expect(two.flat().filter(({ members }) => members.length === 0)).toEqual([]);
});

it('says who stands still for whom', () => {
  const run = sampleRun({ scenario: 'ring/member-dies', variant: 'nothing', seed: 4 });
  const last = ringAt(run, run.trace.length - 1);
  expect(findingOf(last)).toBe('B, C and D stand still for A, which is down');
});

describe('the drawn clock', () => {
  it('has colour only where the lists disagree', () => {
    const { sectors } = layOutDial(ringAt(TWO_LISTS, TWO_LISTS.trace.length - 1));
    const disputed = sectors.filter(({ isDisputed }) => isDisputed);
    expect(disputed.map(({ list, owner }) => `${list} ${owner}`)).toEqual(['0 A', '1 D']);
  });

  it('begins at the top, and goes clockwise', () => {
    const { members } = layOutDial(ringAt(TWO_LISTS, 30));
    const at = new Map(members.map(({ member, x, y }) => [member.name, { x, y }]));
    expect(at.get('A')!.y).toBeLessThan(at.get('D')!.y);
    expect(at.get('D')!.x).toBeLessThan(at.get('B')!.x);
    expect(at.get('B')!.y).toBeGreaterThan(at.get('A')!.y);
  });

  it('has bars instead of jobs where there are thousands, and forgets none', () => {
    const jobs = Array.from({ length: 3000 }, (_, place): Job => {
      const done = place % 3 === 0 ? ['A'] : [];
      return { number: place + 1, hour: ((7 * place) % 360) + 1, runs: '', done, event: -1 };
    });
    const ring: JobRing = { hours: 360, lists: [], master: null, members: [], jobs };
    const { bars, jobs: single } = layOutDial(ring);
    expect(single).toEqual([]);
    expect(bars.length).toBeLessThanOrEqual(60);
    expect(bars.flatMap((bar) => bar.jobs)).toHaveLength(3000);
    expect(bars.every(({ parts }) => parts.map(({ state }) => state).join() === 'done,waits')).toBe(
      true,
    );
  });
});

function ringAt({ trace, momentAt }: OpenRun, event: number): JobRing {
  const ring = jobRingAt(trace, momentAt(event), PARTS);
  if (ring === null) throw new Error('no ring');
  return ring;
}
