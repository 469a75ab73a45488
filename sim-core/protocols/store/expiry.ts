/**
 * Entry expiry. Since version 1.1 a write can give its entry a lifetime. A later change makes the
 * entry permanent unless it sets a lifetime again. This model accepts a lifetime only on `put`.
 *
 * An expired entry is treated as removed, and no client is notified.
 */
import { clearTimer, fact, persist, setTimer, update, when } from '../../kernel/chart.ts';
import type { KeyedTimer } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';
import type { TimerRange } from '../../kernel/part.ts';
import type { Answerable, StoreRequest } from './messages.ts';
import { changes, versionOf, type Server } from './rules.ts';

/** The daemon has one timer per alias. The current put sets its duration. */
export const EXPIRY: TimerRange = ({ lasts }) => ({ low: Number(lasts), high: Number(lasts) });

type Expired = { readonly type: 'expiry'; readonly key: string };

/** Splits the last transition, which writes, into three: expiring, permanent and no change. */
export function expiring<Way extends { readonly actions: readonly unknown[] }>(
  calls: readonly Way[],
) {
  return calls.flatMap((way, place) => {
    if (place + 1 < calls.length) return [way];
    const keep = { guard: when(changes), actions: [...way.actions, clearTimer(ofEntry)] };
    const lasts = { ...keep, actions: [...way.actions, update(takesTime), setTimer(ofEntry)] };
    return [{ ...lasts, guard: when(isToExpire) }, keep, way];
  });
}

/** Transition for an entry's expiry timer. */
export const expires = { expiry: { actions: [fact(gone), update(forget), persist()] } };

function isToExpire(server: Server, request: Answerable<StoreRequest>): boolean {
  return request.type === 'put' && request.expires !== undefined && changes(server, request);
}

function takesTime(_server: Server, request: Answerable<StoreRequest>): Partial<Server> {
  return request.type === 'put' && request.expires !== undefined ? { lasts: request.expires } : {};
}

function ofEntry(_server: Server, { alias }: Answerable<StoreRequest>): KeyedTimer {
  return { name: 'expiry', key: alias };
}

function gone({ self, versions }: Server, { key }: Expired): Fact {
  return {
    fact: 'committed',
    store: self,
    key,
    version: versionOf(versions, key) + 1,
    value: null,
  };
}

function forget({ entries, versions }: Server, { key }: Expired): Partial<Server> {
  const { [key]: _expired, ...others } = entries;
  return { entries: others, versions: { ...versions, [key]: versionOf(versions, key) + 1 } };
}
