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
import { hashToId, isOnArc, arcsOverlap, type Arc } from '../../../shared/circle.ts';
import { compareNames, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, PartCall, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import { splitCustody } from './custody.ts';
import type {
  LinkChange,
  Migrant,
  Migrate,
  Migrated,
  Pull,
  Stored,
  Versions,
} from './hive-messages.ts';
import type { Received } from './messages.ts';
import { getRow, getVersion, without } from './rules.ts';
import {
  isInCustody,
  isOwn,
  proposalsWithout,
  pullsWithout,
  toReplica,
  toStore,
  write,
  type Copy,
  type OutgoingMigration,
  type PendingPull,
  type Shard,
} from './shard.ts';

// Rules of the new node.

export function startPull(_shard: Shard, { range, holders, joined }: Pull): Partial<Shard> {
  return { pulls: { range, holders, joined } };
}

export function hasNoHolders(_shard: Shard, { holders }: Pull): boolean {
  return holders.length === 0;
}

export function askForAll({ pulls }: Shard): readonly Outgoing[] {
  return pulls === null ? [] : migrateRequests(pulls, {});
}

/** Requests only the changes since the node copied the range before joining. */
export function askForTheRest(shard: Shard): readonly Outgoing[] {
  return shard.pulls === null
    ? []
    : migrateRequests(shard.pulls, versionsOn(shard, shard.pulls.range));
}

function migrateRequests(
  { holders, ...fields }: PendingPull,
  known: Versions,
): readonly Outgoing[] {
  return holders.map((node) => toStore(node, 'migrate', { ...fields, known }));
}

/**
 * True if the node is still pulling from this peer. A connection reset loses messages, so the node
 * then repeats its request.
 */
export function isExpected({ pulls }: Shard, { peer }: LinkChange): boolean {
  return pulls?.holders.includes(peer) ?? false;
}

/**
 * Discards what this node knows about a peer's entries, which is unreliable after a connection
 * reset.
 */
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
 * Stores a migrated entry. It is the original, so it replaces the local entry. The manual does not
 * say what happens if two nodes both considered an entry their own. Here the entry with more writes
 * wins, and the arriving entry wins a tie.
 */
export function storeMigrant(shard: Shard, migrant: Migrant): Partial<Shard> {
  // A node that has custody of its range lacks nothing.
  if (shard.custody?.range) return {};
  if (isOutdated(shard, migrant)) return {};
  return {
    ...write(shard, migrant),
    held: shard.held.filter(({ alias }) => alias !== migrant.alias),
    voting: proposalsWithout(shard, migrant.alias),
  };
}

export function isOutdated(shard: Shard, { alias, version }: Migrant): boolean {
  return version < getVersion(shard.versions, alias);
}

export function acknowledge({ custody }: Shard, { alias, version }: Migrant): ReplyEffect {
  return { type: 'stored', payload: custody ? { alias, version } : { alias } };
}

export function isLast(shard: Shard, { from }: Received<Migrated>): boolean {
  return shard.pulls !== null && pullsWithout(shard, [from]) === null;
}

export function finishPull(shard: Shard, { from }: Received<Migrated>): Partial<Shard> {
  return { pulls: pullsWithout(shard, [from]) };
}

export function notifyRing(): PartCall {
  return { part: 'ring', type: 'migrated' };
}

// Rules of the neighbour.

/** Starts a migration. With custody, a node that has joined gets the range given up for it. */
export function pack(shard: Shard, request: Received<Migrate>): Partial<Shard> {
  if (shard.custody === null || !request.joined) return queueEntries(shard, request);
  const custody = splitCustody(shard.custody, request.from, request.range.upto);
  const range = custody.given[request.from];
  return range ? { custody, ...queueEntries({ ...shard, custody }, { ...request, range }) } : {};
}

/** Queues the entries in the range, except those that the new node has in the same version. */
function queueEntries(shard: Shard, { from, ...request }: Received<Migrate>): Partial<Shard> {
  const local = versionsOn(shard, request.range);
  const isKnown = (alias: string) => getVersion(request.known, alias) === local[alias];
  const aliases = Object.keys(local).sort(compareNames);
  const due = aliases.filter((alias) => !isKnown(alias));
  const leaving = leavingFor(shard, from, { aliases: due, given: request.joined });
  return { ...(request.joined ? forget(shard, aliases.filter(isKnown), from) : {}), ...leaving };
}

/** True if this node is still fetching part of the range, so its own entries may be incomplete. */
export function isStillPulling({ pulls, custody }: Shard, { range }: Migrate): boolean {
  if (custody?.range) return false;
  return pulls !== null && arcsOverlap(pulls.range, range);
}

export function postpone(shard: Shard, request: Received<Migrate>): Partial<Shard> {
  return { putOff: [...shard.putOff, request] };
}

/** Starts the postponed migrations. */
export function packPostponed(shard: Shard): Partial<Shard> {
  return shard.putOff.reduce((state, request) => ({ ...state, ...pack(state, request) }), shard);
}

export function nextForPostponed(shard: Shard): readonly ReplyEffect[] {
  return shard.putOff.map((request) => ({
    ...next(shard, request),
    to: request.replyTo,
    request: '',
  }));
}

export function clearPostponed(): Partial<Shard> {
  return { putOff: [] };
}

/**
 * The deliberate bug: every entry that the new node has copied is skipped, even if it has changed.
 */
export function packWithoutChanges(shard: Shard, request: Received<Migrate>): Partial<Shard> {
  const local = versionsOn(shard, request.range);
  const given = Object.keys(request.known).map((alias) => [alias, getVersion(local, alias)]);
  return pack(shard, { ...request, known: Object.fromEntries(given) });
}

/** Replies with the next entry, or with `migrated` if none is left. */
export function next(shard: Shard, { from }: { readonly from: NodeId }): ReplyEffect {
  const [alias] = shard.leaving[from]?.aliases ?? [];
  return alias === undefined
    ? finishMigration(shard, from)
    : { type: 'migrant', payload: { alias, ...toReplica(shard, alias) } };
}

/** Hands over a range only once the new node has acknowledged every entry in it. */
function finishMigration(shard: Shard, node: NodeId): ReplyEffect {
  const range = shard.custody?.given[node];
  const isDone = range && Object.keys(versionsOn(shard, range)).length === 0;
  return isDone ? { type: 'migrated', payload: { range } } : { type: 'migrated' };
}

/** "A node will not remove an entry until the peer has fully acknowledged the migration." */
export function release(shard: Shard, { from, alias, version }: Received<Stored>): Partial<Shard> {
  const { aliases, given } = shard.leaving[from] ?? { aliases: [], given: false };
  // The acknowledgement of an early copy says nothing about a later write.
  if (given && version !== undefined && version < getVersion(shard.versions, alias)) return {};
  const isQueued = shard.custody === null || aliases.includes(alias);
  const afterRelease = given && isQueued ? { ...shard, ...forget(shard, [alias], from) } : shard;
  // Skip entries that have since moved to another node.
  const due = aliases.filter(
    (name) => name !== alias && Object.hasOwn(afterRelease.versions, name),
  );
  return { ...afterRelease, ...leavingFor(shard, from, { aliases: due, given }) };
}

function leavingFor({ leaving }: Shard, node: NodeId, fields: OutgoingMigration): Partial<Shard> {
  const others = without(leaving, [node]);
  return { leaving: fields.aliases.length === 0 ? others : { ...others, [node]: fields } };
}

/**
 * Deletes handed-over entries, unless this node owns them again. With replication this node keeps
 * them as replicas until the new owner assigns its own replicas. Otherwise a crash of the new owner
 * would lose the only copy.
 */
function forget(shard: Shard, aliases: readonly string[], owner: NodeId): Partial<Shard> {
  const isKept = shard.custody ? isInCustody : isOwn;
  const foreign = aliases.filter((alias) => !isKept(shard, alias));
  const replicaAliases =
    shard.replication === 1 ? [] : foreign.filter((alias) => isNewer(shard, alias));
  const copies = replicaAliases.map((alias): [string, Copy] => {
    return [alias, { ...toReplica(shard, alias), of: owner, old: true }];
  });
  return {
    entries: without(shard.entries, foreign),
    versions: without(shard.versions, foreign),
    copies: { ...shard.copies, ...Object.fromEntries(copies) },
  };
}

/** True if the entry is newer than any replica of it that this node already has. */
function isNewer({ copies, versions }: Shard, alias: string): boolean {
  return (getRow(copies, alias)?.version ?? 0) < getVersion(versions, alias);
}

// "At the end of each stabilization cycle, a node will check if it holds entries that its
// successor, or its predecessor should have. If yes, it will migrate those entries."

/** Returns, by neighbour, the aliases that this node does not own and is not yet sending. */
function findMisplaced(shard: Shard): { readonly [node: NodeId]: readonly string[] } {
  if (shard.owns === null || shard.custody !== null) return {};
  const found: Record<NodeId, string[]> = {};
  for (const alias of Object.keys(shard.versions).sort(compareNames)) {
    const node = isOwn(shard, alias) ? undefined : closerNeighbour(shard, hashToId(alias));
    if (node !== undefined && !shard.leaving[node]) (found[node] ??= []).push(alias);
  }
  return found;
}

export function markLeaving(shard: Shard): Partial<Shard> {
  const leaving = Object.entries(findMisplaced(shard)).map(
    ([node, aliases]): [NodeId, OutgoingMigration] => {
      return [node, { aliases, given: true }];
    },
  );
  return { leaving: { ...shard.leaving, ...Object.fromEntries(leaving) } };
}

export function sendMisplaced(shard: Shard): readonly Outgoing[] {
  return Object.entries(findMisplaced(shard)).map(([node, [alias = '']]) =>
    toStore(node, 'migrant', { alias, ...toReplica(shard, alias) }),
  );
}

/** Returns the neighbour that owns the id, or that is closer to its owner. */
function closerNeighbour(
  { owns, predecessor, successors: [next] }: Shard,
  id: number,
): NodeId | undefined {
  const isNext = owns !== null && next && isOnArc({ after: owns.upto, upto: next.id }, id);
  return isNext ? next.node : predecessor?.node;
}

function versionsOn({ versions }: Shard, range: Arc): Versions {
  const inRange = Object.entries(versions).filter(([alias]) => isOnArc(range, hashToId(alias)));
  return Object.fromEntries(inRange);
}
