/**
 * The join of a journal with a history. Both use one clock with different origins, and neither
 * says which client (`c7`) belongs to which worker (`p2`). In most workloads an operation sends
 * exactly one request, which determines both the offset and the workers.
 */
import type { History, Operation } from '../history/history.ts';
import { isClientRequest, isSetUp, type Journal, type Message } from './journal.ts';

export interface Join {
  /** Journal time minus history time, in microseconds. */
  readonly offset: number;
  /** Each client's lane in the history, and each request's operation. Empty if the join fails. */
  readonly lanes: ReadonlyMap<string, string>;
  readonly operations: ReadonlyMap<Message, Operation>;
  readonly notices: readonly string[];
}

interface Call {
  readonly operation: Operation;
  readonly from: number;
  readonly until: number;
}

interface Request {
  readonly message: Message;
  readonly at: number;
}

/**
 * The k-th request cannot precede the k-th invocation, which bounds the offset. The bound is too
 * high if requests overtake each other, so these microseconds are subtracted in turn.
 */
const CORRECTIONS = [0, 100, 1000];
const UNJOINED: Pick<Join, 'lanes' | 'operations'> = { lanes: new Map(), operations: new Map() };

export function joinJournal(journal: Journal, history: History | null): Join {
  const requests = journal.events.filter(
    ({ isSend, message }) => isSend && isClientRequest(message) && !isSetUp(message),
  );
  const calls = (history?.operations ?? []).map((operation) => ({
    operation,
    from: operation.begunAt ?? 0,
    until: operation.endedAt ?? Infinity,
  }));
  if (calls.length > 0 && requests.length === calls.length) {
    const bound = calls.reduce(
      (least, { from }, k) => Math.min(least, requests[k]!.at - from),
      Infinity,
    );
    for (const correction of CORRECTIONS) {
      const joined = joinRequests(requests, calls, bound - correction);
      if (joined) return joined;
    }
  }
  if (!history) return { offset: journal.events[0]?.at ?? 0, ...UNJOINED, notices: [] };
  // Without requests, the last event of the set-up is the nearest to the history's start.
  const first = requests[0] ?? journal.events.at(-1);
  const offset = (first?.at ?? 0) - (calls[0]?.from ?? 0);
  const notice =
    `The journal's client requests (${requests.length}) do not match the history's operations ` +
    `(${calls.length}) one to one. Clients therefore have lanes of their own, and the two ` +
    'clocks are aligned only approximately, at the start.';
  return { offset, ...UNJOINED, notices: [notice] };
}

/** Returns null unless every request lies within its own operation of its client's worker. */
function joinRequests(
  requests: readonly Request[],
  calls: readonly Call[],
  estimate: number,
): Join | null {
  const lanes = findWorkers(requests, calls, estimate);
  const waiting = new Map<string, Call[]>();
  for (const call of calls.toReversed()) {
    const { lane } = call.operation;
    if (!waiting.get(lane)?.push(call)) waiting.set(lane, [call]);
  }
  const operations = new Map<Message, Operation>();
  let earliest = -Infinity;
  let latest = Infinity;
  for (const { message, at } of requests) {
    const call = waiting.get(lanes.get(message.src) ?? '')?.pop();
    if (!call) return null;
    operations.set(message, call.operation);
    earliest = Math.max(earliest, at - call.until);
    latest = Math.min(latest, at - call.from);
  }
  return earliest <= latest ? { offset: latest, lanes, operations, notices: [] } : null;
}

/**
 * Gives each client the worker with the most calls that contain one of its requests. A tie goes to
 * the worker whose calls began most shortly before the requests.
 */
function findWorkers(
  requests: readonly Request[],
  calls: readonly Call[],
  offset: number,
): Map<string, string> {
  const scores = new Map<
    string,
    Map<string, { calls: number; delay: number; last: Call | null }>
  >();
  const active = new Map<string, Call>();
  let next = 0;
  for (const { message, at } of requests) {
    const now = at - offset;
    for (; next < calls.length && calls[next]!.from <= now; next++) {
      active.set(calls[next]!.operation.lane, calls[next]!);
    }
    if (!scores.has(message.src)) scores.set(message.src, new Map());
    const byLane = scores.get(message.src)!;
    for (const [lane, call] of active) {
      const score = byLane.get(lane) ?? { calls: 0, delay: 0, last: null };
      if (call.until < now) active.delete(lane);
      else if (score.last !== call) {
        const delay = score.delay + now - call.from;
        byLane.set(lane, { calls: score.calls + 1, delay, last: call });
      }
    }
  }
  return new Map(
    [...scores].map(([client, byLane]) => {
      const [best] = [...byLane].sort(([, a], [, b]) => b.calls - a.calls || a.delay - b.delay);
      return [client, best?.[0] ?? ''];
    }),
  );
}
