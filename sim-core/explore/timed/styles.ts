/**
 * Styles of timed runs. A bug of timing usually needs several delays at the same end of their
 * ranges, which uniform draws almost never give. A style treats all draws of one kind alike.
 */
import { nameDraw } from '../../kernel/schedule/chosen-draws.ts';
import { MAX_DRAW, type DrawChooser } from '../../run/timed/play.ts';
import type { Dice } from '../states/dice.ts';

type Bias = 'uniform' | 'low' | 'high' | 'ends' | 'sometimes low';

const OF_RANGES: readonly Bias[] = ['uniform', 'uniform', 'low', 'high', 'ends', 'ends'];

/** The lowest draw hits a chance. */
const OF_CHANCES: readonly Bias[] = ['uniform', 'high', 'high', 'sometimes low'];

const BIASES: Readonly<Record<string, readonly Bias[]>> = {
  latency: ['uniform', 'low', 'low', 'high', 'ends', 'ends'],
  timer: ['uniform', 'uniform', 'uniform', 'ends'],
  loss: OF_CHANCES,
  duplication: OF_CHANCES,
  tail: OF_CHANCES,
  'crash point': OF_CHANCES,
  choice: ['uniform', 'ends'],
  random: ['uniform'],
  at: ['uniform', 'uniform', 'uniform', 'ends'],
  occurs: ['uniform', 'low', 'low', 'ends'],
  picks: ['uniform'],
  skew: ['uniform', 'ends', 'ends', 'ends'],
  drift: ['uniform', 'ends', 'ends', 'ends'],
};

export function drawStyle(dice: Dice): DrawChooser {
  const biases = new Map<string, Bias>();
  return (domain, key) => {
    const kind = getDrawKind(domain, key);
    const bias = biases.get(kind) ?? dice.pick(BIASES[kind] ?? OF_RANGES);
    biases.set(kind, bias);
    if (bias === 'low' || (bias === 'sometimes low' && dice.isOneIn(4))) return 0;
    if (bias === 'high') return MAX_DRAW;
    return bias === 'ends' ? dice.pick([0, MAX_DRAW]) : drawUniformly(dice);
  };
}

/** Returns a chooser that gives each draw the same value in every run. */
export function repeatDraws(choose: DrawChooser): DrawChooser {
  const made = new Map<string, number | undefined>();
  return (...draw) => {
    const name = nameDraw(...draw);
    if (!made.has(name)) made.set(name, choose(...draw));
    return made.get(name);
  };
}

export function drawUniformly(dice: Dice): number {
  return dice.below(0x1_0000) * 0x1_0000 + dice.below(0x1_0000);
}

/** The kind of a fault's draw is the first word of its purpose, such as `at` or `skew`. */
export function getDrawKind(domain: string, key: string): string {
  return domain === 'fault' ? (key.replace(/^round \d+: /, '').split(' ')[0] ?? '') : domain;
}
