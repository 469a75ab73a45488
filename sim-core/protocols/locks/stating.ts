/** Lock facts, which report the holders and waiters of a lock. */
import type { Fact } from '../../kernel/facts.ts';
import { askedIn, wokenIn } from './changing.ts';
import { holderOf, type Asked, type Lock, type LockRules } from './lock.ts';
import { modeOf, type AcquireCall, type ReleaseCall, type TimeOut } from './messages.ts';

/** @param resource the lock's name */
export function stating(rules: LockRules, resource: string) {
  const share = ({ thread, call }: Asked) => ({ resource, by: thread, mode: modeOf(call) });
  /** Acquiring a lock that the thread already holds reports no new fact. */
  const holds = (lock: Lock, asked: Asked): readonly Fact[] => {
    const mine = holderOf(lock, asked.thread);
    const isNew = mine === undefined || (mine.mode === 'shared' && modeOf(asked.call) !== 'shared');
    return isNew ? [{ fact: 'holds', ...share(asked) }] : [];
  };
  return {
    holds: (lock: Lock, call: AcquireCall) => holds(lock, askedIn(call)),
    wokenHolds: (lock: Lock) => holds(lock, wokenIn(lock)),
    wants: (lock: Lock, call: AcquireCall): readonly Fact[] => {
      const wanted = share(askedIn(call));
      const mine = holderOf(lock, call.from);
      const isPromoted = call.type === 'promote';
      const left = (mine?.times ?? 0) - (isPromoted ? 1 : 0);
      const givesUp = mine && isPromoted && left === 0 && !rules.promotesOne;
      const behind = rules.yields?.[wanted.mode];
      return [
        ...(givesUp ? [{ fact: 'releases', ...wanted, mode: mine.mode } as const] : []),
        {
          fact: 'wants',
          ...wanted,
          ...(left > 0 ? { again: true } : {}),
          ...(behind ? { behind } : {}),
        },
      ];
    },
    releases: (lock: Lock, { from }: ReleaseCall): readonly Fact[] => {
      const mine = holderOf(lock, from);
      if (mine?.times !== 1) return [];
      return [{ fact: 'releases', resource, by: from, mode: mine.mode }];
    },
    demotes: (lock: Lock, { from }: ReleaseCall): readonly Fact[] => {
      if (holderOf(lock, from)?.mode !== 'exclusive') return [];
      return [{ fact: 'holds', resource, by: from, mode: 'shared' }];
    },
    givesUp: ({ waiting }: Lock, { key }: TimeOut): readonly Fact[] =>
      waiting
        .filter(({ thread }) => thread === key)
        .map((waiter) => ({ fact: 'releases', ...share(waiter), again: true })),
  };
}
