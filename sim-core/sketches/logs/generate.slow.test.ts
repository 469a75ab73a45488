import { expect, test } from 'vitest';
import { byDepth } from '../../testing/depth.ts';
import { createDice, LEVELS, type Level } from '../notation/dice.ts';
import { generateLogs } from './generate.ts';
import { getAnswers, getCells, toLogs } from './testing/examples.ts';

const SEEDS = [...Array(byDepth(8, 150)).keys()];

function listTexts(level: Level, turn: number): string[] {
  return SEEDS.map((seed) => generateLogs(createDice(seed, `${level} ${turn}`), level, turn));
}

test.each(LEVELS)(
  'each turn of level %i gives its kind of answer',
  { timeout: 120_000 },
  (level) => {
    const turns = [0, 1, 2, 3, 4, 5].map((turn) => listTexts(level, turn));
    const [longestLoses, unsafeMajority, possible, , crashed, impossible] = turns;
    for (const text of longestLoses) {
      const [longest] = toLogs(text).servers.toSorted((a, b) => b.log.length - a.log.length);
      expect(getAnswers(text)[`wins ${longest.name}`], text).toBe('no');
    }
    for (const text of unsafeMajority)
      expect(getCells(text)['safe'].reason).toMatch(/on a majority/);
    for (const text of possible) expect(getAnswers(text), text).toEqual({ possible: 'yes' });
    for (const text of impossible) expect(getAnswers(text), text).toEqual({ possible: 'no' });
    for (const text of crashed) expect(text).toMatch(/^down: S\d$/m);
    const all = turns.flat();
    expect(new Set(all).size / all.length).toBeGreaterThan(0.8);
    const answers = all.flatMap((text) => Object.values(getAnswers(text)));
    const [yes, no] = ['yes', 'no'].map((word) => answers.filter((one) => one === word).length);
    expect(Math.abs(yes - no) / (yes + no)).toBeLessThan(0.3);
  },
);
