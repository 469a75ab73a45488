/** Tiles: helpers that turn the player's sequence of tiles into program steps. */
import { gradeUnsolved } from '../../../sim-core/teaching/grade.ts';

export const noSteps = gradeUnsolved(
  'There are no steps yet, so nothing happens.',
  'Add one step and see what is still missing.',
);

/** Maps tiles to their steps. The attempt has been validated, so every tile is known. */
export function tilesToSteps<Step>(
  steps: Readonly<Record<string, Step>>,
  tiles: readonly string[],
): readonly Step[] {
  return tiles.flatMap((tile) => steps[tile] ?? []);
}

export function comesBefore(one: string, other: string) {
  return (tiles: readonly string[]): boolean =>
    tiles.includes(one) && tiles.includes(other) && tiles.indexOf(one) < tiles.indexOf(other);
}
