/**
 * Replication. An entry is stored on up to four nodes: its owner and the owner's successors, called
 * followers. "The call will not successfully return until the data has been stored and fully
 * replicated". The owner executes a call immediately. It holds back the reply until every follower
 * has the version that the reply reveals.
 */
import { hashToId, isOnArc } from '../../../shared/circle.ts';
import { compareNames, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Migrant, Replicate, Replicated, Versions } from './hive-messages.ts';
import type { Received, StoreRequest } from './messages.ts';
import { changes, getRow, getVersion, without } from './rules.ts';
import { isOwn, toReplica, toStore, type Copy, type HeldReply, type Shard } from './shard.ts';

// Rules of the owner.

export function getFollowers({ successors, replication }: Shard): NodeId[] {
  return successors.slice(0, replication - 1).map(({ node }) => node);
}

/** True if the reply must wait: the call changes the entry, or sees an unreplicated change. */
export function mustWait(shard: Shard, request: StoreRequest): boolean {
  if (getFollowers(shard).length === 0) return false;
  const isChanging = shard.held.some(({ alias }) => alias === request.alias);
  return isChanging || changes(shard, request);
}

/** Sends the entry's current state, or its removal, to the followers that lack it. */
export function replicate(shard: Shard, { alias }: StoreRequest): readonly Outgoing[] {
  const due = getFollowers(shard).filter((node) => !hasVersion(shard, node, alias));
  const change = { entries: getReplicas(shard, [alias]), all: false, range: null };
  return due.map((node) => toStore(node, 'replicate', change));
}

/**
 * Runs at the end of a neighbour check. Sends all entries to each follower that lacks an entry or
 * has an outdated view of this node's range. Tells former followers to drop their replicas.
 */
export function replicateAll(shard: Shard): readonly Outgoing[] {
  const ownedAliases = Object.keys(shard.versions).filter((alias) => isOwn(shard, alias));
  const due = getFollowers(shard).filter((node) => {
    const isNew = shard.moved || !shard.replicated[node];
    return isNew || ownedAliases.some((alias) => !hasVersion(shard, node, alias));
  });
  const everything = { entries: getReplicas(shard, ownedAliases), all: true, range: shard.owns };
  const nothing = { entries: {}, all: true, range: null };
  return [
    ...due.map((node) => toStore(node, 'replicate', everything)),
    ...formerFollowers(shard).map((node) => toStore(node, 'replicate', nothing)),
  ];
}

export function markReplicated(shard: Shard): Partial<Shard> {
  return { moved: false, replicated: without(shard.replicated, formerFollowers(shard)) };
}

function formerFollowers(shard: Shard): NodeId[] {
  const followers = getFollowers(shard);
  const received = Object.keys(shard.replicated).sort(compareNames);
  return received.filter((node) => !followers.includes(node));
}

/** Records what a follower has. A former follower with no replicas left is forgotten. */
export function confirm(
  shard: Shard,
  { from, versions, all }: Received<Replicated>,
): Partial<Shard> {
  const remote = { ...(all ? {} : shard.replicated[from]), ...versions };
  const others = without(shard.replicated, [from]);
  const isDone = Object.keys(remote).length === 0 && !getFollowers(shard).includes(from);
  return { replicated: isDone ? others : { ...others, [from]: remote } };
}

/**
 * Forgets which version of a migrated entry the followers have, because their content may differ
 * even if the version is equal. The node that sent the entry still has a replica.
 */
export function forgetVersions(shard: Shard, { from, alias }: Received<Migrant>): Partial<Shard> {
  if (shard.replication === 1) return {};
  const rows = Object.entries({ [from]: {}, ...shard.replicated });
  const others = rows.map(([node, remote]): [NodeId, Versions] => [node, without(remote, [alias])]);
  return { replicated: Object.fromEntries(others) };
}

function hasVersion({ replicated, versions }: Shard, node: NodeId, alias: string): boolean {
  return getVersion(versions, alias) <= getVersion(replicated[node] ?? {}, alias);
}

function getReplicas(shard: Shard, aliases: readonly string[]): Replicate['entries'] {
  return Object.fromEntries(aliases.map((alias) => [alias, toReplica(shard, alias)]));
}

// Holds back the current reply.

export function hold(
  shard: Shard,
  { alias, request, replyTo }: Received<StoreRequest>,
): Partial<Shard> {
  const { held, answer } = shard;
  if (answer === null) return {};
  return {
    held: [
      ...held,
      { to: replyTo, request, alias, version: getVersion(shard.versions, alias), answer },
    ],
  };
}

/** Returns the held replies whose version every follower has. */
export function dueReplies(shard: Shard): readonly Outgoing[] {
  return shard.held
    .filter((held) => isDue(shard, held))
    .map(({ to, request, answer }) => ({ to, request, type: 'reply', payload: answer }));
}

/**
 * Drops the held replies that were sent. Also drops those for entries that another node now owns,
 * which leaves the outcome of these calls unknown.
 */
export function dropReplies(shard: Shard): Partial<Shard> {
  const isMine = (alias: string) => shard.owns === null || isOwn(shard, alias);
  return { held: shard.held.filter((held) => isMine(held.alias) && !isDue(shard, held)) };
}

function isDue(shard: Shard, { alias, version }: HeldReply): boolean {
  const remote = getFollowers(shard).map((node) => shard.replicated[node] ?? {});
  return isOwn(shard, alias) && remote.every((versions) => version <= getVersion(versions, alias));
}

// Rules of a follower.

/** "Replicas are always overwritten in favour of the original", unless the message is outdated. */
export function storeReplicas(
  shard: Shard,
  { from, entries, all }: Received<Replicate>,
): Partial<Shard> {
  const others = Object.entries(shard.copies).filter(([, { of }]) => !(all && of === from));
  const retained = Object.fromEntries(others);
  const received = Object.entries(entries).filter(([alias, { version }]) => {
    return !isOwn(shard, alias) && (getRow(retained, alias)?.version ?? 0) <= version;
  });
  const copies = received.map(([alias, replica]): [string, Copy] => [
    alias,
    { ...replica, of: from },
  ]);
  return { copies: { ...retained, ...Object.fromEntries(copies) } };
}

/**
 * Sends newer entries back to an owner that lacks them. This happens if the owner took over from a
 * crashed node before it had received a replica.
 */
export function returnNewer(
  { copies }: Shard,
  { from, entries, range }: Received<Replicate>,
): readonly Outgoing[] {
  const isNews = (alias: string, { version }: Copy) =>
    range !== null &&
    isOnArc(range, hashToId(alias)) &&
    (getRow(entries, alias)?.version ?? 0) < version;
  return Object.entries(copies)
    .sort(([one], [other]) => compareNames(one, other))
    .filter(([alias, copy]) => isNews(alias, copy))
    .map(([alias, { content, version }]) => toStore(from, 'migrant', { alias, content, version }));
}

/**
 * Acknowledges the replicas, except for entries that this node owns. The sender does not yet know
 * about that change of owner.
 */
export function confirmStored(shard: Shard, { entries, all }: Replicate): ReplyEffect {
  const retained = Object.entries(entries).filter(([alias]) => !isOwn(shard, alias));
  const versions: Versions = Object.fromEntries(
    retained.map(([alias, { version }]) => [alias, version]),
  );
  return { type: 'replicated', payload: { versions, all } };
}

// Reads from replicas. Since 1.2 "read queries are automatically load-balanced".

/** "Replicas become readable after restabilisation", that is, once the owner has resent them. */
export function hasReplica(shard: Shard, request: StoreRequest): boolean {
  return hasAnyReplica(shard, request) && getRow(shard.copies, request.alias)?.old !== true;
}

/** The deliberate bug: a replica restored from disk after a restart counts as current. */
export function hasAnyReplica(shard: Shard, { alias }: StoreRequest): boolean {
  return !isOwn(shard, alias) && replicaFor(shard, alias) !== null;
}

function replicaFor({ copies }: Shard, alias: string): string | null {
  return getRow(copies, alias)?.content ?? null;
}

export function replicaRead(
  shard: Shard,
  { alias, request }: Received<StoreRequest>,
): readonly Fact[] {
  const version = getRow(shard.copies, alias)?.version ?? 0;
  return [
    { fact: 'executed', request },
    { fact: 'read', key: alias, version },
  ];
}

export function replyFromReplica(shard: Shard, { alias }: StoreRequest): ReplyEffect {
  return { type: 'reply', payload: { error: null, content: replicaFor(shard, alias) } };
}
