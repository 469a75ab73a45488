/** Job ring panel on the window of a live run, which lacks the earlier events. */
import { expect, it } from 'vitest';
import { ring as system } from '../../../../scenarios/ring/live/system.ts';
import { toScenario } from '../../../../scenarios/shared/live/system.ts';
import { startLive, unwrap } from '../../../../scenarios/shared/live/testing/play.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { readLastMoment } from '../../../../sim-core/run/live/status.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { layOutDial } from './dial.ts';
import { computeJobRing } from './job-ring.ts';
import { describeJob, formatSilence, formatStatus, summarizeRing } from './ring-text.ts';

/** A number waits for that many milliseconds. */
function play(...steps) {
  const player = startLive(toScenario(system));
  for (const step of steps)
    unwrap(typeof step === 'number' ? player.advance(ms(step)) : player.act(step));
  const trace = openTrace(player.view.trace);
  return computeJobRing(trace, readLastMoment(trace), { master: 'master', member: 'member' });
}

function listStatuses(ring) {
  return ring.members.map((one) => `${formatStatus(one, ring)} ${formatSilence(one, ring)}`.trim());
}

it('knows who ran a job long ago, although that member is down', () => {
  const ring = play('submit', 240, 'isolate C', 2500, 'crash C; heal', 3000);
  expect(ring.jobs.map(describeJob)).toEqual(['Job 1: run by A and C']);
  expect(summarizeRing(ring)).toBe('Job 1 has run twice');
  expect(listStatuses(ring)).toEqual(['idle', 'idle', 'down dropped', 'spare']);
});

it('counts all jobs, and shows one job at each hour', () => {
  const ring = play('batch 24', 2500, 'batch 24', 2500, 'batch 24', 60);
  expect(summarizeRing(ring)).toBe('48 of 72 jobs recorded; 3 members are active');
  const { jobs, queues } = layOutDial(ring);
  const shown = jobs.map(({ job }, place) => `${job.number}+${queues[place].length}`);
  expect(shown.sort()).toEqual(Array.from({ length: 12 }, (_, n) => `${49 + n}+1`));
});

it('shows a resize that waits for a crashed member', () => {
  const ring = play('add D; crash B', 500);
  expect(summarizeRing(ring)).toBe('A, C and D are blocked by B, which is down');
  expect(listStatuses(ring)).toEqual(['stopped', 'down missed 3 checks', 'stopped', 'stopped']);
});

it('shows the standby once it has taken over', () => {
  expect(summarizeRing(play('crash Master', 100))).toBe('No Master is acting');
  expect(play('crash Master', 1200, 'restart Master', 100).master.name).toBe('Deputy');
});

it('shows no old list for a dropped member whose lease has expired', () => {
  const ring = play('isolate A', 2000);
  expect(ring.lists.map(({ members }) => members)).toEqual([['B', 'C']]);
  expect(summarizeRing(ring)).toBe('No jobs yet; 2 members are active');
});
