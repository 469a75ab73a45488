/**
 * Random node order. Names are sorted by one keyed draw each. The input order therefore does not
 * matter, and adding or removing a name does not reorder the others.
 */
import type { Choices } from '../base/random/choices.ts';
import { compareNames, type NodeId } from '../base/names.ts';

/** The RNG domain, key and counter of a draw. */
export interface DrawKey {
  readonly domain: string;
  readonly key: string;
  readonly n: number;
}

export function shuffleNodes(
  names: readonly NodeId[],
  choices: Choices,
  drawKey: DrawKey,
): NodeId[] {
  const drawn = [...new Set(names)].sort(compareNames).map((name) => ({
    name,
    draw: choices.u32(drawKey.domain, `${drawKey.key} ${name}`, drawKey.n),
  }));
  drawn.sort((a, b) => a.draw - b.draw || compareNames(a.name, b.name));
  return drawn.map(({ name }) => name);
}
