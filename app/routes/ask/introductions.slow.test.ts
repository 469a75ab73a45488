/** Every “How it works” is a fault-free run that tells all of its own steps, and no others. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { FAMILIES } from '../../../scenarios/families.ts';
import { findIntroduction } from '../../../sim-core/lesson/introduction.ts';
import { runIntroduction } from '../../../sim-core/run/display/introduction-run.ts';
import { getFrames } from '../../model/figure/frames/frames.ts';
import { listSteps } from '../../model/figure/steps.ts';
import { openRun } from '../../model/run/open-run.ts';

const INTRODUCTIONS = FAMILIES.flatMap(({ introductions = [] }) => introductions);
const FAULTS = ['lose', 'duplicate', 'delay', 'crash', 'pause', 'partition', 'clog', 'linkDown'];

describe.each(INTRODUCTIONS)('$title', ({ run: { scenario }, story }) => {
  const run = openRun(runIntroduction(SCENARIOS, scenario).value!);

  it('has no fault and no violation', () => {
    const kinds = Array.from({ length: run.trace.length }, (_, event) => run.trace.kind(event));
    expect(kinds.filter((kind) => FAULTS.includes(kind))).toEqual([]);
    expect(run.verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
  });

  it('tells five to eight steps in order, each in its own frame and with its messages', () => {
    const steps = listSteps(run);
    expect(steps.map(({ text }) => text)).toEqual(story.map(({ text }) => text));
    expect(steps.map(({ messages }) => messages?.length)).toEqual(
      story.map(({ messages }) => messages?.length),
    );
    expect(new Set(getFrames(run).map(({ last }) => last)).size).toBe(story.length);
    expect(story.length).toBeGreaterThanOrEqual(5);
    expect(story.length).toBeLessThanOrEqual(8);
  });
});

it('introduces a whole family, or one classic', () => {
  const getTitle = (lesson: string) => findIntroduction(lesson, INTRODUCTIONS)?.title;
  expect(getTitle('raft/figure-8')).toBe('Raft');
  expect(getTitle('classics/paxos')).toBe('Paxos');
  expect(getTitle('classics/gossip')).toBeUndefined();
  expect(runIntroduction(SCENARIOS, 'classics/gossip').ok).toBe(false);
});
