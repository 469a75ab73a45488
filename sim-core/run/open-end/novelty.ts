/** Tells values that keep changing into new ones from those that only cycle. */
import { viewNode } from '../../kernel/view-world.ts';
import type { World } from '../../kernel/world.ts';

export class Novelty {
  private readonly seen = new Set<string>();

  isNew(text: string): boolean {
    const { size } = this.seen;
    return this.seen.add(text).size > size;
  }

  /** True if the nodes' states are new in more than their numbers, which `growth/` follows. */
  hasNewShape({ nodes }: World): boolean {
    const states = nodes
      .map(viewNode)
      .map(({ value, fields }) => [value, { ...fields, $ghost: 0 }]);
    return this.isNew(JSON.stringify(states).replace(/-?[\d.]+/g, '0'));
  }
}
