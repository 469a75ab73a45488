/**
 * Local drops: messages that a program sent but that never left the node or were evicted from a
 * queue.
 */
import type { Trace } from '../../sim-core/trace/trace.ts';
import { once } from '../page/once.ts';
import { fieldsOf } from '../words/words.ts';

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

const known = new WeakMap<Trace, readonly Drop[]>();

/** Returns the drops in event order. Computed once per run. */
export function dropsOf(trace: Trace): readonly Drop[] {
  return once(known, trace, () => {
    const drops: Drop[] = [];
    if (!trace.data.types.includes('dropped')) return drops;
    for (let event = 0; event < trace.length; event++) {
      if (trace.kind(event) !== 'fact' || trace.type(event) !== 'dropped') continue;
      const { node, part, data } = trace.event(event);
      const { to, why } = fieldsOf(data);
      drops.push({ event, by: `${node}/${part}`, to: String(to), why: String(why) });
    }
    return drops;
  });
}
