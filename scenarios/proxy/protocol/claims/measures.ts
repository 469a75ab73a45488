/** Measures of the cost of distributing work. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getHandlerCall } from '../nodes/batches.ts';
import { PACKINGS, UNTIL_IT_IS_HANDLED, UNTIL_THE_LAST_REPLY } from './measure-words.ts';
import {
  timeBetween,
  eventCount,
  type Measure,
} from '../../../../sim-core/checkers/claims/measure.ts';

/**
 * Matches a socket `send` with this tag. Each `send` serializes its message once, however many
 * recipients it has.
 */
function matchSerialization(sender: NodeId, tag: string): (event: TraceEvent) => boolean {
  return ({ kind, node, type, data }) => {
    const isSent = kind === 'call' && node === sender && type === 'send';
    return isSent && (data as { readonly as?: string }).as === tag;
  };
}

export function packings(sender: NodeId, tag: string): Measure {
  return eventCount(PACKINGS, matchSerialization(sender, tag));
}

/** Time from the first sending call until the last call has all its replies. */
export function untilTheLastReply(sender: NodeId, tag: string): Measure {
  const { unit: _, ...words } = UNTIL_THE_LAST_REPLY;
  const isReturn = ({ kind, node, type, why }: TraceEvent) =>
    kind === 'end' && node === sender && type !== 'work' && why === 'ok';
  return timeBetween(words, matchSerialization(sender, tag), isReturn);
}

/**
 * Longest time from a request's arrival to its handler call. The loop handles requests in order.
 */
export function untilItIsHandled(node: NodeId, tag: string): Measure {
  return {
    ...UNTIL_IT_IS_HANDLED,
    gauge() {
      const arrived: number[] = [];
      let longest = 0;
      let handled = 0;
      return {
        see(event) {
          if (event.node !== node) return;
          if (event.kind === 'deliver' && event.type === tag) arrived.push(event.at);
          if (getHandlerCall(event) === null) return;
          longest = Math.max(longest, event.at - (arrived[handled] ?? event.at));
          handled++;
        },
        value: () => (handled === 0 || handled < arrived.length ? null : longest),
      };
    },
  };
}
