/** Queue history. Finds the steps that changed the queues between sockets. */
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { ZmqSocket } from '../../../scenarios/shared/zeromq/shown-data.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { read, type Shape } from '../shapes/shape.ts';
import { getFieldChanges } from './field-steps.ts';
import type { Queue } from './sockets.ts';
import type { Socket } from './socket-list.ts';

/** Returns the last event that changed the queue at either end or dropped one of its messages. */
export function findLastQueueChange(trace: Trace, queue: Queue, until: number): number | null {
  const { from, to, dropped } = queue;
  const steps = [...stepsBetween(trace, from, to), ...stepsBetween(trace, to, from)];
  const last = steps.filter((step) => step <= until);
  const latest = Math.max(-1, ...last, ...dropped.map(({ event }) => event));
  return latest < 0 ? null : latest;
}

const pairs = new WeakMap<Trace, Map<string, readonly number[]>>();

/** Returns the steps that changed socket `one`'s end of its connections to socket `other`. */
function stepsBetween(trace: Trace, one: Socket, other: Socket): readonly number[] {
  const cache = memoize(pairs, trace, () => new Map<string, readonly number[]>());
  return memoize(cache, `${one.address} ${other.address}`, () => {
    let before = pipesKey(other, []);
    return getFieldChanges(trace, one, 'pipes').flatMap(({ value, step }) => {
      const now = pipesKey(other, value);
      const isSame = now === before;
      before = now;
      return isSame ? [] : step;
    });
  });
}

function pipesKey({ address }: Socket, pipes: Json): string {
  const all = read([{ peer: 'string' }] satisfies Shape<ZmqSocket['pipes']>, pipes);
  return canonical(all.filter(({ peer }) => peer === address));
}
