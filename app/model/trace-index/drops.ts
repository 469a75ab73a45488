/**
 * Local drops: messages that a program sent, but that never left the node or were evicted from a
 * queue.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { FactFields } from '../../../sim-core/checkers/claims/stated.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { read, type Shape } from '../shapes/shape.ts';

export interface Drop {
  /** Index of the fact event. */
  readonly event: number;
  /** Location of the drop: `node/part`. */
  readonly by: string;
  /** The sender's name for the receiver, or '' if there was no receiver. */
  readonly to: string;
  /** `full`, `no peer`, `no subscriber`, `peer left`, `no condition`. */
  readonly why: string;
}

const DROP = { to: 'string', why: 'string' } satisfies Shape<FactFields<'dropped'>>;

const cache = new WeakMap<Trace, readonly Drop[]>();

/** Returns the drops in event order. Computed once per run. */
export function getDrops(trace: Trace): readonly Drop[] {
  return memoize(cache, trace, () => {
    const drops: Drop[] = [];
    if (!trace.data.types.includes('dropped')) return drops;
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) !== 'fact' || trace.type(event) !== 'dropped') continue;
      const { node, part, data } = trace.event(event);
      const { to, why } = read(DROP, data);
      drops.push({ event, by: `${node}/${part}`, to, why });
    }
    return drops;
  });
}
