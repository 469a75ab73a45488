/** A step copies the fields that it reads, so a run with a growing log takes quadratic time. */
import { isOwnKey } from '../../conventions/packed.ts';
import { viewNode } from '../../kernel/world/view-world.ts';
import type { World } from '../../kernel/world/world.ts';

/** The limit on the events times the characters that the states have gained: a few seconds. */
const MAX_LOAD = 200_000_000;

export class Load {
  private first: number | null = null;

  /** Returns the share of the limit that the run has used. */
  measure({ events, nodes }: World): number {
    const fields = nodes.flatMap((node) => Object.entries(viewNode(node).fields));
    const { length } = JSON.stringify(fields.filter(([key]) => isOwnKey(key)));
    return (events * (length - (this.first ??= length))) / MAX_LOAD;
  }
}
