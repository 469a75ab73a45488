/** Lock facts, which report the holders and waiters of a lock. */
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import { toRequest, findWokenWaiter } from './transitions.ts';
import { findHolder, type LockRequest, type Lock, type LockRules } from './lock.ts';
import { getMode, type AcquireCall, type ReleaseCall, type TimeoutEvent } from './messages.ts';

/** @param resource the lock's name */
export function createLockFacts(rules: LockRules, resource: string) {
  const describeRequest = ({ thread, call }: LockRequest) => ({
    resource,
    by: thread,
    mode: getMode(call),
  });
  /**
   * Returns the `holds` fact for an acquisition, or nothing if the thread already holds the lock in
   * a sufficient mode.
   */
  const holds = (lock: Lock, request: LockRequest): readonly Fact[] => {
    const holder = findHolder(lock, request.thread);
    const isNew =
      holder === undefined || (holder.mode === 'shared' && getMode(request.call) !== 'shared');
    return isNew ? [{ fact: 'holds', ...describeRequest(request) }] : [];
  };
  return {
    holds: (lock: Lock, call: AcquireCall) => holds(lock, toRequest(call)),
    wokenHolds: (lock: Lock) => holds(lock, findWokenWaiter(lock)),
    wants: (lock: Lock, call: AcquireCall): readonly Fact[] => {
      const wanted = describeRequest(toRequest(call));
      const holder = findHolder(lock, call.from);
      const isPromoted = call.type === 'promote';
      const remaining = (holder?.times ?? 0) - (isPromoted ? 1 : 0);
      const releasesReadLock = holder && isPromoted && remaining === 0 && !rules.promotesOne;
      const behind = rules.yields?.[wanted.mode];
      return [
        ...(releasesReadLock ? [{ fact: 'releases', ...wanted, mode: holder.mode } as const] : []),
        {
          fact: 'wants',
          ...wanted,
          ...(remaining > 0 ? { again: true } : {}),
          ...(behind ? { behind } : {}),
        },
      ];
    },
    releases: (lock: Lock, { from }: ReleaseCall): readonly Fact[] => {
      const holder = findHolder(lock, from);
      if (holder?.times !== 1) return [];
      return [{ fact: 'releases', resource, by: from, mode: holder.mode }];
    },
    demotes: (lock: Lock, { from }: ReleaseCall): readonly Fact[] => {
      if (findHolder(lock, from)?.mode !== 'exclusive') return [];
      return [{ fact: 'holds', resource, by: from, mode: 'shared' }];
    },
    reportsTimeout: ({ waiting }: Lock, { key }: TimeoutEvent): readonly Fact[] =>
      waiting
        .filter(({ thread }) => thread === key)
        .map((waiter) => ({ fact: 'releases', ...describeRequest(waiter), again: true })),
  };
}
