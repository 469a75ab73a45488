/**
 * `remove_all` travels round the ring. Each node removes its entries, forwards the call, and
 * replies once all later nodes have. "The function returns when the command has been dispatched and
 * executed on the whole cluster" (manual, C API).
 *
 *     A            N1               N2               N3
 *     | remove_all |                |                |
 *     |----------->| remove_all     |                |
 *     |            |--------------->| remove_all     |
 *     |            |                |--------------->|  all others have done it
 *     |            |                |<-------removed |
 *     |            |<-------removed |                |
 *     |<---- reply |                |                |
 *
 * It is not atomic, and ok does not mean that no entry is left: "if the command cannot be
 * dispatched on the whole cluster, it will be dispatched on as many nodes as possible". A node
 * without a connection is skipped.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { LinkChange, RemoveAllFrom } from './hive-messages.ts';
import type { Received } from './messages.ts';
import { getVersion } from './rules.ts';
import { toStore, type Removal, type Shard } from './shard.ts';

export function removalFacts({ self, entries, versions }: Shard): readonly Fact[] {
  return Object.keys(entries).map((key): Fact => {
    const version = getVersion(versions, key) + 1;
    return { fact: 'committed', store: self, key, version, value: null };
  });
}

export function removeAll({ entries, versions }: Shard): Partial<Shard> {
  const removed = Object.keys(entries).map(
    (alias) => [alias, getVersion(versions, alias) + 1] as const,
  );
  return { entries: {}, versions: { ...versions, ...Object.fromEntries(removed) } };
}

/** True if a client's call reaches a node that is not in the ring and so cannot forward it. */
export function isTooEarly({ owns }: Shard, { done }: RemoveAllFrom): boolean {
  return done.length === 0 && owns === null;
}

export function forward(shard: Shard, call: Received<RemoveAllFrom>): Outgoing {
  return nextStep(createRemoval(shard, call));
}

export function awaitOthers(shard: Shard, call: Received<RemoveAllFrom>): Partial<Shard> {
  return { removals: [...shard.removals, createRemoval(shard, call)].filter(isWaiting) };
}

/** Replies once all later nodes have executed the call. */
export function replyToCaller(
  { removals }: Shard,
  { request }: RemovedMessage,
): readonly Outgoing[] {
  return removals.filter((removal) => removal.request === request).map(createReply);
}

export function isAwaited({ removals }: Shard, { from, request }: RemovedMessage): boolean {
  return removals.some((removal) => removal.at === from && removal.request === request);
}

export function finish({ removals }: Shard, { request }: RemovedMessage): Partial<Shard> {
  return { removals: removals.filter((removal) => removal.request !== request) };
}

type RemovedMessage = Received<{ readonly type: 'removed' }>;

// True if a removal is waiting for this unreachable peer, which is then skipped.

export function isLost({ removals }: Shard, { peer }: LinkChange): boolean {
  return removals.some(({ at }) => at === peer);
}

export function forwardPastPeer(shard: Shard, { peer }: LinkChange): readonly Outgoing[] {
  const lost = shard.removals.filter(({ at }) => at === peer);
  return lost.map((removal) => nextStep(without(shard, removal, peer)));
}

export function skipPeer(shard: Shard, { peer }: LinkChange): Partial<Shard> {
  const removals = shard.removals.map((removal) =>
    removal.at === peer ? without(shard, removal, peer) : removal,
  );
  return { removals: removals.filter(isWaiting), unreachable: [...shard.unreachable, peer] };
}

export function markReachable({ unreachable }: Shard, { peer }: LinkChange): Partial<Shard> {
  return { unreachable: unreachable.filter((node) => node !== peer) };
}

// Helpers for forwarding.

function createRemoval(shard: Shard, { done, request, replyTo }: Received<RemoveAllFrom>): Removal {
  const doneWithSelf = [...done, shard.self];
  return {
    done: doneWithSelf,
    at: findNextNode(shard, doneWithSelf),
    request,
    replyTo,
    isFirst: done.length === 0,
  };
}

function without(shard: Shard, removal: Removal, peer: NodeId): Removal {
  const done = [...removal.done, peer];
  return { ...removal, done, at: findNextNode(shard, done) };
}

/**
 * Returns the next reachable node that has not executed the call. The call does not go back to the
 * first node, which may have crashed.
 */
function findNextNode({ successors, unreachable }: Shard, done: readonly NodeId[]): NodeId | null {
  const next = successors.find(({ node }) => !done.includes(node) && !unreachable.includes(node));
  return next?.node ?? null;
}

function isWaiting({ at }: Removal): boolean {
  return at !== null;
}

/** Forwards the call to the next node, or replies if there is none. */
function nextStep(removal: Removal): Outgoing {
  const { at, done, request } = removal;
  return at === null ? createReply(removal) : { ...toStore(at, 'remove_all', { done }), request };
}

function createReply({ isFirst, replyTo: to, request }: Removal): Outgoing {
  const ok = { error: null, content: null };
  return isFirst ? { to, request, type: 'reply', payload: ok } : { to, request, type: 'removed' };
}
