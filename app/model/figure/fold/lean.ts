/** A lean overview: the few messages without which its key messages would mislead. */
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { BUDGETS, type Draft, type Round } from './draft.ts';
import { isBroadcast, isTransport, type Message } from './exchanges.ts';
import { NEWS } from './news.ts';
import type { Folding } from './rule.ts';

/**
 * Adds the replies that end a drawn request's call, the rest of each drawn broadcast, the causes
 * that fit, and the rivals in an election. It adds no reply to a broadcast.
 */
export function completeStory(
  traceIndex: TraceIndex,
  draft: Draft,
  folding: Folding,
  rounds: readonly Round[],
): void {
  const { trace } = traceIndex;
  const inside = rounds.flat();
  const drawn = [...draft.front].filter((one) => !isTransport(trace, one));
  for (const one of inside) {
    const isAwaited = one.request && drawn.includes(one.request) && !isBroadcast(one.request);
    if (isAwaited && folding.hasNews(one.span.until, NEWS.result)) draft.complete([one]);
  }
  for (const { broadcast } of drawn) draft.complete(broadcast, BUDGETS.lean);
  for (const { cause } of draft.front) {
    const isMissing = cause && !cause.request && !isTransport(trace, cause) && !draft.has(cause);
    if (isMissing && inside.includes(cause)) draft.add(cause.broadcast, BUDGETS.lean);
  }
  for (const { broadcast } of listRivals(traceIndex, folding, rounds, draft)) {
    draft.complete(broadcast, BUDGETS.lean);
  }
}

/** Returns the first request of each other candidate in the term of the first drawn candidate. */
function listRivals(
  { states }: TraceIndex,
  { handlings }: Folding,
  rounds: readonly Round[],
  draft: Draft,
): Message[] {
  const standing = states.filter(({ stance }) => stance === 'stands');
  const terms = new Map(standing.map(({ step, term }) => [handlings[step], term]));
  const getTerm = ([first]: Round) => terms.get(handlings[first!.span.sent]);
  const tries = rounds.filter((round) => getTerm(round) !== undefined);
  const drawn = tries.find((round) => round.some(draft.has));
  return tries.flatMap((round) => (drawn && getTerm(round) === getTerm(drawn) ? round[0]! : []));
}
