/**
 * Entry migration. Entries move to their new owner one by one, and each is deleted only once the
 * new owner has it on disk ("Distribution", Data migration).
 *
 *     newcomer N                       neighbour S
 *        | migrate ]P; N]  ---------->  |
 *        |  <-------------  migrant car |
 *        | stored car  -------------->  |  forgets car
 *        |  <----------------- migrated |
 */
import { idOf, isOn, overlap, type Arc } from '../../base/circle.ts';
import { compareNames, type NodeId } from '../../base/names.ts';
import type { Outgoing, PartCall, ReplyEffect } from '../../kernel/effects.ts';
import type {
  LinkChange,
  Migrant,
  Migrate,
  Migrated,
  Pull,
  Stored,
  Versions,
} from './hive-messages.ts';
import type { Answerable } from './messages.ts';
import { rowOf, versionOf, without } from './rules.ts';
import {
  isOwn,
  proposalsWithout,
  pullsWithout,
  replicaOf,
  toStore,
  write,
  type Copy,
  type Leaving,
  type Pulling,
  type Shard,
} from './shard.ts';

// Rules of the new node.

export function expect(_shard: Shard, { range, holders, joined }: Pull): Partial<Shard> {
  return { pulls: { range, holders, joined } };
}

export function hasNoHolders(_shard: Shard, { holders }: Pull): boolean {
  return holders.length === 0;
}

export function askForAll({ pulls }: Shard): readonly Outgoing[] {
  return pulls === null ? [] : asking(pulls, {});
}

/** Requests only the changes since the node copied the range before joining. */
export function askForTheRest(shard: Shard): readonly Outgoing[] {
  return shard.pulls === null ? [] : asking(shard.pulls, versionsOn(shard, shard.pulls.range));
}

function asking({ holders, ...what }: Pulling, known: Versions): readonly Outgoing[] {
  return holders.map((node) => toStore(node, 'migrate', { ...what, known }));
}

/** True if the node is still pulling from this peer. A reset loses messages, so it asks again. */
export function isExpected({ pulls }: Shard, { peer }: LinkChange): boolean {
  return pulls?.holders.includes(peer) ?? false;
}

/** After a reset, neither node knows any longer what the other has. */
export function forgetPeer(shard: Shard, { peer }: LinkChange): Partial<Shard> {
  const copies = Object.entries(shard.copies).map(([alias, copy]): [string, Copy] => {
    return [alias, copy.of === peer ? { ...copy, old: true } : copy];
  });
  return {
    leaving: without(shard.leaving, [peer]),
    replicated: without(shard.replicated, [peer]),
    copies: Object.fromEntries(copies),
  };
}

/**
 * Stores a migrated entry. It is the original, so it replaces the local one. The manual does not
 * say what happens when two nodes both considered an entry their own. Here the one with more writes
 * wins, and the arriving one wins a tie.
 */
export function storeMigrant(shard: Shard, migrant: Migrant): Partial<Shard> {
  if (isOutdated(shard, migrant)) return {};
  return {
    ...write(shard, migrant),
    held: shard.held.filter(({ alias }) => alias !== migrant.alias),
    voting: proposalsWithout(shard, migrant.alias),
  };
}

export function isOutdated(shard: Shard, { alias, version }: Migrant): boolean {
  return version < versionOf(shard.versions, alias);
}

export function acknowledge(_shard: Shard, { alias }: Migrant): ReplyEffect {
  return { type: 'stored', payload: { alias } };
}

export function isLast(shard: Shard, { from }: Answerable<Migrated>): boolean {
  return shard.pulls !== null && pullsWithout(shard, [from]) === null;
}

export function finishPull(shard: Shard, { from }: Answerable<Migrated>): Partial<Shard> {
  return { pulls: pullsWithout(shard, [from]) };
}

export function tellRing(): PartCall {
  return { part: 'ring', type: 'migrated' };
}

// Rules of the neighbour.

/** Queues the entries in the range, except those that the new node has in the same version. */
export function pack(shard: Shard, { from, ...asked }: Answerable<Migrate>): Partial<Shard> {
  const there = versionsOn(shard, asked.range);
  const isKnown = (alias: string) => versionOf(asked.known, alias) === there[alias];
  const aliases = Object.keys(there).sort(compareNames);
  const due = aliases.filter((alias) => !isKnown(alias));
  const leaving = leavingFor(shard, from, { aliases: due, given: asked.joined });
  return { ...(asked.joined ? forget(shard, aliases.filter(isKnown), from) : {}), ...leaving };
}

/** True if this node is still fetching part of the range, so its own entries may be incomplete. */
export function isStillToCome({ pulls }: Shard, { range }: Migrate): boolean {
  return pulls !== null && overlap(pulls.range, range);
}

export function postpone(shard: Shard, asked: Answerable<Migrate>): Partial<Shard> {
  return { putOff: [...shard.putOff, asked] };
}

/** Starts the postponed migrations. */
export function packForAll(shard: Shard): Partial<Shard> {
  return shard.putOff.reduce((so, asked) => ({ ...so, ...pack(so, asked) }), shard);
}

export function nextForAll(shard: Shard): readonly ReplyEffect[] {
  return shard.putOff.map((asked) => ({ ...next(shard, asked), to: asked.replyTo, request: '' }));
}

export function nonePostponed(): Partial<Shard> {
  return { putOff: [] };
}

/**
 * The deliberate bug: every entry that the new node has copied is skipped, even if it has changed.
 */
export function packWithoutChanges(shard: Shard, asked: Answerable<Migrate>): Partial<Shard> {
  const there = versionsOn(shard, asked.range);
  const given = Object.keys(asked.known).map((alias) => [alias, versionOf(there, alias)]);
  return pack(shard, { ...asked, known: Object.fromEntries(given) });
}

/** Replies with the next entry, or with `migrated` if none is left. */
export function next(shard: Shard, { from }: { readonly from: NodeId }): ReplyEffect {
  const [alias] = shard.leaving[from]?.aliases ?? [];
  return alias === undefined
    ? { type: 'migrated' }
    : { type: 'migrant', payload: { alias, ...replicaOf(shard, alias) } };
}

/** "A node will not remove an entry until the peer has fully acknowledged the migration." */
export function release(shard: Shard, { from, alias }: Answerable<Stored>): Partial<Shard> {
  const { aliases, given } = shard.leaving[from] ?? { aliases: [], given: false };
  const left = given ? { ...shard, ...forget(shard, [alias], from) } : shard;
  // Skip entries that have since moved to another node.
  const due = aliases.filter((one) => one !== alias && Object.hasOwn(left.versions, one));
  return { ...left, ...leavingFor(shard, from, { aliases: due, given }) };
}

function leavingFor({ leaving }: Shard, node: NodeId, what: Leaving): Partial<Shard> {
  const others = without(leaving, [node]);
  return { leaving: what.aliases.length === 0 ? others : { ...others, [node]: what } };
}

/**
 * Deletes handed-over entries, unless this node owns them again. With replication it keeps them as
 * replicas until the new owner assigns replicas, because they are the only other copy if the new
 * owner crashes now.
 */
function forget(shard: Shard, aliases: readonly string[], owner: NodeId): Partial<Shard> {
  const foreign = aliases.filter((alias) => !isOwn(shard, alias));
  const kept = shard.replication === 1 ? [] : foreign.filter((alias) => isNewer(shard, alias));
  const copies = kept.map((alias): [string, Copy] => {
    return [alias, { ...replicaOf(shard, alias), of: owner, old: true }];
  });
  return {
    entries: without(shard.entries, foreign),
    versions: without(shard.versions, foreign),
    copies: { ...shard.copies, ...Object.fromEntries(copies) },
  };
}

/** True if the entry is newer than any replica of it that this node already has. */
function isNewer({ copies, versions }: Shard, alias: string): boolean {
  return (rowOf(copies, alias)?.version ?? 0) < versionOf(versions, alias);
}

// "At the end of each stabilization cycle, a node will check if it holds entries that its
// successor, or its predecessor should have. If yes, it will migrate those entries."

/** Returns, by neighbour, the aliases that this node does not own and is not yet sending. */
function misplaced(shard: Shard): { readonly [node: NodeId]: readonly string[] } {
  if (shard.owns === null) return {};
  const found: Record<NodeId, string[]> = {};
  for (const alias of Object.keys(shard.versions).sort(compareNames)) {
    const node = isOwn(shard, alias) ? undefined : nearer(shard, idOf(alias));
    if (node !== undefined && !shard.leaving[node]) (found[node] ??= []).push(alias);
  }
  return found;
}

export function markLeaving(shard: Shard): Partial<Shard> {
  const leaving = Object.entries(misplaced(shard)).map(([node, aliases]): [NodeId, Leaving] => {
    return [node, { aliases, given: true }];
  });
  return { leaving: { ...shard.leaving, ...Object.fromEntries(leaving) } };
}

export function sendMisplaced(shard: Shard): readonly Outgoing[] {
  return Object.entries(misplaced(shard)).map(([node, [alias = '']]) =>
    toStore(node, 'migrant', { alias, ...replicaOf(shard, alias) }),
  );
}

/** Returns the neighbour that owns the id, or that is closer to its owner. */
function nearer({ owns, predecessor, successors: [next] }: Shard, id: number): NodeId | undefined {
  const isNext = owns !== null && next && isOn({ after: owns.upto, upto: next.id }, id);
  return isNext ? next.node : predecessor?.node;
}

function versionsOn({ versions }: Shard, range: Arc): Versions {
  const own = Object.entries(versions).filter(([alias]) => isOn(range, idOf(alias)));
  return Object.fromEntries(own);
}
