/** Job ring panel: ownership, layout and the title. */
import { describe, expect, it } from 'vitest';
import { findOwner, TWELVE_HOURS } from '../../../../scenarios/ring/protocol/nodes/clock.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { layOutDial, getJobState } from './dial.ts';
import { computeJobRing, type Job, type JobRing } from './job-ring.ts';
import { summarizeRing, describeJob } from './ring-text.ts';

const PARTS = { master: 'master', member: 'member' };
const TWO_LISTS = sampleRun({ scenario: 'ring/resize', variant: 'first-only-lossy', seed: 2 });

it('assigns jobs as the protocol does, under both lists', () => {
  const ring = ringAt(TWO_LISTS, TWO_LISTS.trace.length - 1);
  expect(ring.lists.map(({ members }) => members.join(' '))).toEqual(['A B C', 'A B C D']);
  for (const { members, owners } of ring.lists) {
    for (const { number, hour } of ring.jobs) {
      expect([number, owners[hour]]).toEqual([number, findOwner(number, members, TWELVE_HOURS)]);
    }
  }
});

it('narrates a resize and the effect of a lost message in its titles', () => {
  const { trace } = TWO_LISTS;
  const titles = Array.from({ length: trace.length }, (_, event) => {
    return summarizeRing(ringAt(TWO_LISTS, findInputRange(trace, event).last));
  });
  const findings = titles.filter((title) => !title.includes(' jobs are done'));
  expect(findings.filter((title, place) => title !== findings[place - 1])).toMatchInlineSnapshot(`
    [
      "Phase 1, members stop: no reply yet",
      "Phase 1, members stop: D replied",
      "Phase 1, members stop: D and A replied",
      "Phase 1, members stop: D, A and C replied",
      "Phase 2, the old list applies up to job 7: no reply yet",
      "Phase 2, the old list applies up to job 7: B replied",
      "Phase 2, the old list applies up to job 7: B and D replied",
      "B, C and D are blocked by A, which has not replied",
      "A uses the old list",
      "Two lists are in use, so job 9 runs twice",
      "Two lists are in use, so 2 jobs run twice",
      "Two lists are in use, so 3 jobs run twice",
    ]
  `);
});

it('reports a job while it is running a second time, and who ran it', () => {
  const { trace } = TWO_LISTS;
  const again = Array.from({ length: trace.length }, (_, event) => ringAt(TWO_LISTS, event))
    .flatMap(({ jobs }) => jobs)
    .find((job) => getJobState(job) === 'twice');
  expect(again && describeJob(again)).toBe('Job 9: run by A, running on D');
});

it('includes jobs once clients have submitted them', () => {
  const run = sampleRun({ scenario: 'ring/jobs', variant: 'handed-in-twice', seed: 4 });
  expect(ringAt(run, 0).jobs).toHaveLength(24);
  expect(ringAt(run, run.trace.length - 1).jobs).toHaveLength(26);
});

it('shows no empty list while a dropped member rejoins', () => {
  const run = sampleRun({ scenario: 'ring/false-suspicion', variant: 'drop', seed: 4 });
  const lists = Array.from({ length: run.trace.length }, (_, event) => ringAt(run, event).lists);
  const two = lists.filter((held) => held.length === 2);
  expect(two.length).toBeGreaterThan(0);
  expect(two.flat().filter(({ members }) => members.length === 0)).toEqual([]);
});

it('reports which members are blocked, and by whom', () => {
  const run = sampleRun({ scenario: 'ring/member-dies', variant: 'nothing', seed: 4 });
  const last = ringAt(run, run.trace.length - 1);
  expect(summarizeRing(last)).toBe('B, C and D are blocked by A, which is down');
});

describe('the clock face', () => {
  it('uses colour only where the lists disagree', () => {
    const { sectors } = layOutDial(ringAt(TWO_LISTS, TWO_LISTS.trace.length - 1));
    const disputed = sectors.filter(({ isDisputed }) => isDisputed);
    expect(disputed.map(({ list, owner }) => `${list} ${owner}`)).toEqual(['0 A', '1 D']);
  });

  it('starts at the top and runs clockwise', () => {
    const { members } = layOutDial(ringAt(TWO_LISTS, 30));
    const at = new Map(members.map(({ member, x, y }) => [member.name, { x, y }]));
    expect(at.get('A')!.y).toBeLessThan(at.get('D')!.y);
    expect(at.get('D')!.x).toBeLessThan(at.get('B')!.x);
    expect(at.get('B')!.y).toBeGreaterThan(at.get('A')!.y);
  });

  it('draws thousands of jobs as bars and omits none', () => {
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
  const ring = computeJobRing(trace, momentAt(event), PARTS);
  if (ring === null) throw new Error('no ring');
  return ring;
}
