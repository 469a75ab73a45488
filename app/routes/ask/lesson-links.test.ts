/** Which links in a list of lessons open “How it works”. */
import { expect, it } from 'vitest';
import { linkToCourseStep, linkToLesson } from '../../session/next-lesson.ts';

const INTRO = 'story.stage=intro&story.step=1';

it('introduces a system before its first lesson only', () => {
  expect(linkToLesson('raft/election')).toBe(`#/raft/election?${INTRO}`);
  expect(linkToLesson('classics/paxos')).toBe(`#/classics/paxos?${INTRO}`);
  expect(linkToLesson('raft/figure-8')).toBe('#/raft/figure-8?variant=paper&ask');
  expect(linkToLesson('locks/lease')).toBe('#/locks/lease');
  expect(linkToLesson('raft/figure-8', ['locks/lease', 'raft/figure-8'])).toContain(INTRO);
});

it('keeps the run of a course’s step, and leaves a step without a question alone', () => {
  const steps = ['#/raft/figure-8?seed=3&ask', '#/raft/election', '#/ring/resize?seed=2'];
  expect(steps.map((href) => linkToCourseStep(href, steps))).toEqual([
    `#/raft/figure-8?seed=3&${INTRO}`,
    '#/raft/election',
    '#/ring/resize?seed=2',
  ]);
});
