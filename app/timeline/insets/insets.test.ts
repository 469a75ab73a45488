/** Insets of real runs: the logs of Figure 8, and the cycles of the deadlock lessons. */
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import type { InsetScene } from './inset-scene.ts';
import { getInset, getInsetHeight } from './inset.ts';
import { layOutInset } from './layout.ts';

describe('the logs at each step', () => {
  const run = openLesson('raft/figure-8');

  it('tell the story of Figure 8', async () => {
    await expect(`${describeInset(run).join('\n')}\n`).toMatchFileSnapshot('testdata/figure-8.txt');
  });

  it.each(['paper', 'paper-d', 'paper-e'])('are the paper’s five panels in %s', (variant) => {
    const panels = describeInset(sampleRun({ ...run.spec, variant, seed: variant.length }));
    const readTerms = (text: string) =>
      text
        .split(/S\d(?:, \w+)*: /)
        .slice(1)
        .map((log) => log.match(/(?<=#\d term )\d/g).join(''))
        .join(' ');
    expect(panels.map(readTerms)).toEqual([
      '12 12 1 1 1',
      '12 12 1 1 13',
      '124 12 12 1 13',
      '13 13 13 13 13',
      '124 124 124 1 13',
    ]);
    expect(panels[2].includes('"a", committed')).toBe(variant === 'paper');
    expect(panels[4]).toContain('"c", committed');
    const elsewhere = panels.findIndex((text) => text.startsWith('Another run'));
    expect(elsewhere).toBe(variant === 'paper-e' ? 3 : 4);
  });

  it('show no other ending once the run is edited', () => {
    const fault = { type: 'partition', wall: { type: 'groups', groups: [['S2'], ['S5']] } };
    const interventions = [{ do: 'fault', at: 1_280_000, fault }];
    const panels = describeInset(sampleRun({ ...run.spec, variant: 'paper-e', interventions }));
    expect(panels.join()).not.toContain('Another run');
  });

  it('commit no old entry in the fixed variant', () => {
    const [, , copied, overwritten] = describeInset(openLesson('raft/figure-8', 1));
    expect(copied).toContain('S4, leader: #1 term 1 "a". S5: #1 term 1 "a"');
    expect(overwritten).toContain('overwrites term 1');
    expect(`${copied}${overwritten}`).not.toContain(', committed');
  });

  it('omit a step that does not occur, and number the others in order', () => {
    const steps = describeInset(sampleRun({ ...run.spec, seed: 1 }));
    expect(steps.join()).not.toContain('(d)');
    expect(steps.map((text) => text.slice(0, 6))).toEqual(steps.map((_, n) => `Step ${n + 1}`));
  });

  it('omit (c) if the old entry was committed in its own term', () => {
    expect(describeInset(sampleRun({ ...run.spec, seed: 7 })).join()).not.toContain('(c)');
  });

  it.each([320, 360, 700, 1280])('stay within the reserved space at %i px', (width) => {
    const boxes = layOut(run, width).regions.map(({ box }) => box);
    const height = getInsetHeight(getInset(run)!, width);
    expect(boxes.filter((box) => box.left < 0 || box.right > width || box.bottom > height)).toEqual(
      [],
    );
    expect(new Set(boxes.map(({ top }) => top)).size === 1).toBe(width >= 700);
  });
});

describe('the cycle of a deadlock', () => {
  it.each([
    [
      'locks/lock-order',
      'A waits for lock2; lock2 is held by B; B waits for lock1; lock1 is held by A',
    ],
    ['locks/reentrant', 'A waits for lock; lock is held by A'],
    [
      'queries/connections-run-out',
      'Q1, Q2, Q3 wait for a connection of A; a connection of A is held by Q1, Q2, Q3',
    ],
    ['rpc/call-cycle', 'A waits for B; B waits for A'],
    [
      'queries/pool-deadlock',
      'D waits for a thread of A; a thread of A is held by Q1, Q2; Q1, Q2 wait for D',
    ],
  ])('is one loop in %s, and fits a phone', (id, expected) => {
    const run = openLesson(id);
    expect(describeInset(run).join('; ')).toBe(expected);
    expect(layOut(run, 360).width).toBe(360);
  });

  it('names the waits that are not on the loop', () => {
    const { title } = layOut(openLesson('queries/connections-run-out', 1), 1280);
    expect(title).toContain('a connection of A is held by colleague; colleague waits for Q1');
  });

  it('is absent without a deadlock, and without verdicts', () => {
    expect(getInset(openLesson('locks/lock-order', 1))).toBeNull();
    expect(getInset({ ...openLesson('locks/lock-order'), verdicts: [] })).toBeNull();
  });
});

function openLesson(id: string, variant = 0): OpenRun {
  const { variants, seed } = SCENARIOS.find(({ lesson }) => lesson.id === id)!.lesson;
  return sampleRun({ scenario: id, variant: variants[variant]!.id, seed });
}

function layOut(run: OpenRun, width: number): InsetScene {
  return layOutInset(run.trace, getInset(run)!, width);
}

function describeInset(run: OpenRun): readonly string[] {
  return layOut(run, 1280).regions.map(({ text }) => text);
}
