/** Folded waits. A node that acts on a folded reply would seem to act for no reason. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { listEarlierVotes, type Message } from './exchanges.ts';

export interface FoldedWait {
  /** The event that sends the first folded request, and the one that delivers the last reply. */
  readonly from: number;
  readonly until: number;
  /** From longest to shortest. */
  readonly texts: readonly string[];
}

/** Returns a wait for each folded reply that causes one of these messages. */
export function listFoldedWaits(
  trace: Trace,
  drawn: readonly Message[],
  isFolded: (message: Message) => boolean,
): FoldedWait[] {
  const causes = new Set(drawn.flatMap(({ cause }) => cause ?? []));
  return [...causes].flatMap((last) => {
    const replies: Message[] = [];
    let from = -1;
    // One request may follow another, and the wait then covers them all.
    for (let reply: Message | undefined = last; reply?.request && isFolded(reply);) {
      replies.push(reply, ...listEarlierVotes(trace, reply));
      from = reply.request.span.sent;
      reply = reply.request.cause;
      if (reply && causes.has(reply)) break;
    }
    if (from < 0) return [];
    const lanes = new Set(replies.map(({ span }) => trace.lane(span.sent)));
    const names = trace.nodes.filter((_, lane) => lanes.has(lane)).map(({ name }) => name);
    return { from, until: last.span.until, texts: [`waits for ${formatList(names)}`, 'waits'] };
  });
}
