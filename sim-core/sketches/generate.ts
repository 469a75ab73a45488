/**
 * Generated sketches. A random instance mostly has one kind of answer, such as an inconsistent cut.
 * Each generator therefore chooses the kind first, and samples until an instance has it.
 */
import { generateDiagram } from './diagram/generate.ts';
import { createDice, type Level } from './notation/dice.ts';
import { generateHistory } from './history/generate.ts';
import { generateLogs } from './logs/generate.ts';
import type { SketchKind } from './notation/sketch.ts';

export interface Draw {
  readonly kind: SketchKind;
  readonly level: Level;
  readonly seed: number;
}

const GENERATORS = { diagram: generateDiagram, history: generateHistory, logs: generateLogs };

/** Divisible by each generator's number of kinds of answer, which is 2, 3, 4 or 6. */
export const ROUND = 12;

/** Returns the text of a sketch. */
export function generateSketch({ kind, level, seed }: Draw): string {
  return GENERATORS[kind](createDice(seed, `${kind} ${level}`), level, chooseTurn(seed));
}

/**
 * Returns a number below `ROUND`, whose remainder selects the kind of answer. The seeds of a round
 * get each number once, in a random order, so a set is balanced and yet has no pattern.
 */
function chooseTurn(seed: number): number {
  const dice = createDice(Math.floor(seed / ROUND), 'round');
  const turns = Array.from({ length: ROUND }, (_, turn) => turn);
  for (let place = 0; place < seed % ROUND; place += 1) turns.splice(dice.below(turns.length), 1);
  return dice.pick(turns);
}
