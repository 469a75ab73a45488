/** Options of the original ring, each tested in one run. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { playNodes } from '../../shared/zeromq/testing/puppet.ts';
import { isBelief } from './claims/beliefs.ts';
import { submitJobs, ring, ringClient, type RingOptions } from './index.ts';
import { RING_STOPPED } from './nodes/messages.ts';
import { createFault } from './testing/faults.ts';
import {
  CHANGES,
  exactly,
  summarizeOutcome,
  runResize,
  DEFAULT_OPTIONS,
} from './testing/outcome.ts';

describe('a Master that times out and then receives an old reply from A', () => {
  const givesUp = { after: ms(1000), again: ms(203) };

  it.each([
    ['counts it', {}, 'normal, ABCD work, twice 14, early 2, low cut'],
    ['ignores it if rounds are numbered', { numbersRounds: true }, 'normal, ABCD work'],
  ])('%s', (_name, numbers, ends) => {
    expect(runWithLateReply({ ...numbers, givesUp })).toBe(ends);
  });

  it('ignores A’s later reply while it still waits for B', () => {
    const ends = runWithLateReply({ givesUp, work: { ...DEFAULT_OPTIONS.work, B: exactly(400) } });
    expect(ends).toBe('normal, ABCD work, twice 14, low cut');
  });

  function runWithLateReply(options: Partial<RingOptions>): string {
    const { events } = runResize('3 to 4', options);
    const late = createFault("A's reply 1 comes 1.1 s late", events);
    return summarizeOutcome(runResize('3 to 4', options, late), '3 to 4');
  }
});

it('a Master that waits for subscriptions starts when D subscribes', () => {
  const run = runResize('3 to 4', { gathers: true, listens: { D: exactly(805) } });
  expect(summarizeOutcome(run, '3 to 4')).toBe('normal, ABCD work');
});

it('stops only A and D if only affected members are stopped', () => {
  const { events } = runResize('3 to 4', { stops: 'those concerned' });
  const stops = events.filter((event) => isBelief(event, 'the ring', RING_STOPPED));
  expect(stops.map(({ node }) => node).toSorted()).toEqual(['A', 'D']);
});

describe('a ring that is resized to no members', () => {
  const jobsRun = (repairs?: object) => {
    const alone = { jobs: 3, members: ['A'], work: { A: exactly(100) } };
    const empties = { to: [], resize: exactly(150), ...(repairs ? { repairs } : {}) };
    const events = playNodes(ring({ ...alone, ...empties }), [], 2000);
    return events.filter((event) => readFact(event, 'executed')).length;
  };

  it('as written, lets the last member finish its jobs up to the cut and no more', () => {
    expect(jobsRun()).toBe(2);
  });

  it('keeps its last member when repaired', () => {
    expect(jobsRun({})).toBe(3);
  });
});

it('a simple standby resizes the ring if the Master has crashed', () => {
  const script = [at(ms(510), crash('Master'))];
  const run = runResize('3 to 4', { standby: 'Deputy' }, { script });
  expect(summarizeOutcome(run, '3 to 4')).toBe('normal, ABCD work');
});

/** The round outlasts the client's timeout, so the client submits its job again. */
describe('a job submitted while a single-threaded Master resizes the ring', () => {
  it.each([
    ['is one job', true, 1],
    ['becomes two jobs without a key', false, 2],
  ])('%s', (_name, keys, times) => {
    const program = submitJobs({ jobs: 1, think: exactly(550), pause: exactly(500) });
    const slow = { A: exactly(500), B: exactly(750), C: exactly(600), D: exactly(500) };
    const options = {
      ...DEFAULT_OPTIONS,
      ...CHANGES['4 to 3'],
      work: slow,
      hasOneThread: true,
      keys,
    };
    const events = playNodes([ringClient('Client', { program }), ...ring(options)], [], 9000);
    const jobs = events.filter((event) => readFact(event, 'committed')?.store === 'jobs');
    expect(jobs).toHaveLength(times);
  });
});
