/** Measures of the cost of distributing work. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getHandlerCall } from '../nodes/batches.ts';
import { PACKINGS, UNTIL_IT_IS_HANDLED, UNTIL_THE_LAST_REPLY } from './measure-words.ts';
import {
  describeUnfinished,
  NOTHING_TO_MEASURE,
  timeUntil,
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

/** Time from the first sending call until the calls have returned one reply for each worker. */
export function untilTheLastReply(sender: NodeId, tag: string, workers: number): Measure {
  return timeUntil(UNTIL_THE_LAST_REPLY, matchSerialization(sender, tag), () => {
    let replies = 0;
    return ({ kind, node, why, data }) => {
      if (node !== sender) return false;
      if (kind === 'crash') replies = 0;
      const returned = kind === 'end' && why === 'ok' ? getFields(data)['value'] : null;
      if (Array.isArray(returned)) replies += returned.length;
      return replies >= workers;
    };
  });
}

/**
 * Longest time from a request's arrival to its handler call. The loop handles requests in order. A
 * request that is lost, on its way or in a crash, is never handled.
 */
export function untilItIsHandled(sender: NodeId, node: NodeId, tag: string): Measure {
  const isRequest = matchSerialization(sender, tag);
  return {
    ...UNTIL_IT_IS_HANDLED,
    gauge() {
      let arrivals: number[] = [];
      let sent = 0;
      let handled = 0;
      let longest = 0;
      return {
        see(event) {
          if (isRequest(event)) sent++;
          if (event.node !== node) return;
          if (event.kind === 'crash') arrivals = [];
          if (event.kind === 'deliver' && event.type === tag) arrivals.push(event.at);
          if (getHandlerCall(event) === null) return;
          longest = Math.max(longest, event.at - (arrivals.shift() ?? event.at));
          handled++;
        },
        value(end) {
          if (sent === 0) return NOTHING_TO_MEASURE;
          if (handled >= sent) return longest;
          return describeUnfinished(Math.max(longest, end.at - (arrivals[0] ?? end.at)), end);
        },
      };
    },
  };
}
