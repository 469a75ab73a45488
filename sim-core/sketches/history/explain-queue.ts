/** Short reasons why a history of a queue has no valid order. */
import { getItem } from '../../base/checked.ts';
import { describePath, getValue, type Explanation, type Wording } from './explain-anomaly.ts';
import type { Operation } from '../notation/history.ts';
import { EMPTY } from './terms.ts';

/** Returns null if no single dequeue is to blame. */
export function explainQueue(wording: Wording): Explanation | null {
  for (const [call, { operation, end }] of wording.known.history.calls.entries()) {
    const found = operation === 'dequeue' && end !== null && explainDequeue(call, wording);
    if (found) return found;
  }
  return null;
}

function explainDequeue(dequeue: number, wording: Wording): Explanation | null {
  const { known, names } = wording;
  if (known.values[dequeue] === EMPTY) return explainOvertaking(dequeue, dequeue, wording);
  const [source, second] = listCalls('enqueue', dequeue, wording).filter((call) => {
    return known.values[call] === known.values[dequeue];
  });
  if (source === undefined) {
    const { key } = getItem(known.history.calls, dequeue);
    const problem = `returns a value that no call enqueues${key === '' ? '' : ` in ${key}`}`;
    return blame(dequeue, [dequeue], `${names[dequeue]} ${problem}.`);
  }
  if (second !== undefined) return null;
  if (!known.isInOrder(dequeue, source)) return explainOvertaking(dequeue, source, wording);
  const chain = [dequeue, source];
  const problem = `returns the value of ${names[source]}, but must precede that call`;
  return blame(dequeue, chain, `${names[dequeue]} ${problem}: ${describePath(chain, wording)}.`);
}

/**
 * Looks for an earlier value that is still in the queue.
 * @param later the enqueue of the dequeue's value, or the dequeue itself if it finds no value
 */
function explainOvertaking(dequeue: number, later: number, wording: Wording): Explanation | null {
  const { known, names } = wording;
  // A dequeue that never returns has no value, and may have removed any.
  const removed = listCalls('dequeue', dequeue, wording)
    .filter((call) => call !== dequeue && !known.isInOrder(dequeue, call))
    .map((call) => known.values[call]);
  const ahead = listCalls('enqueue', dequeue, wording).find((call) => {
    return known.isInOrder(call, later) && !removed.includes(known.values[call]);
  });
  if (ahead === undefined || removed.includes(null)) return null;
  const value = getValue(ahead, wording);
  const problem =
    later === dequeue
      ? `cannot find the queue empty, because it holds ${value}`
      : `cannot return ${getValue(dequeue, wording)}, because ${value} is ahead of it in the queue`;
  const facts = `${describePath([ahead, later], wording)}, and no call dequeues ${value} in time`;
  const chain = [...new Set([ahead, later, dequeue])];
  return blame(dequeue, chain, `${names[dequeue]} ${problem}: ${facts}.`);
}

/** Returns the calls of this operation on the dequeue's queue. */
function listCalls(operation: Operation, dequeue: number, { known }: Wording): number[] {
  const { calls } = known.history;
  const { key } = getItem(calls, dequeue);
  return calls.flatMap((one, call) => (one.operation === operation && one.key === key ? call : []));
}

function blame(stuck: number, chain: readonly number[], reason: string): Explanation {
  return { reason, evidence: { on: 'violation', chain, stuck } };
}
