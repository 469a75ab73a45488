/**
 * How entries come to the node that they belong to: one by one, each deleted only when the other
 * has it on its disk ("Distribution", Data migration).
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

// The newcomer.

export function expect(_shard: Shard, { range, holders, joined }: Pull): Partial<Shard> {
  return { pulls: { range, holders, joined } };
}

export function hasNoHolders(_shard: Shard, { holders }: Pull): boolean {
  return holders.length === 0;
}

export function askForAll({ pulls }: Shard): readonly Outgoing[] {
  return pulls === null ? [] : asking(pulls, {});
}

/** It has copied the range before it joined: only what has changed need come. */
export function askForTheRest(shard: Shard): readonly Outgoing[] {
  return shard.pulls === null ? [] : asking(shard.pulls, versionsOn(shard, shard.pulls.range));
}

function asking({ holders, ...what }: Pulling, known: Versions): readonly Outgoing[] {
  return holders.map((node) => toStore(node, 'migrate', { ...what, known }));
}

/**
 * A connection that broke has lost what was on it. A node that still waits for something asks anew.
 */
export function isExpected({ pulls }: Shard, { peer }: LinkChange): boolean {
  return pulls?.holders.includes(peer) ?? false;
}

/** The two no longer know what the other one has, either. */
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
 * What comes is the original, and takes the place of what is here. The manual does not say what
 * happens to an entry that two nodes took for their own; here the one with more writes stays, and
 * of two with as many the one that comes.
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

// The neighbour.

/** Begins to send: what is in the range, but for what the newcomer has in the same version. */
export function pack(shard: Shard, { from, ...asked }: Answerable<Migrate>): Partial<Shard> {
  const there = versionsOn(shard, asked.range);
  const isKnown = (alias: string) => versionOf(asked.known, alias) === there[alias];
  const aliases = Object.keys(there).sort(compareNames);
  const due = aliases.filter((alias) => !isKnown(alias));
  const leaving = leavingFor(shard, from, { aliases: due, given: asked.joined });
  return { ...(asked.joined ? forget(shard, aliases.filter(isKnown), from) : {}), ...leaving };
}

/** A node that has yet to get some of a range itself cannot say that what it has of it was all. */
export function isStillToCome({ pulls }: Shard, { range }: Migrate): boolean {
  return pulls !== null && overlap(pulls.range, range);
}

export function postpone(shard: Shard, asked: Answerable<Migrate>): Partial<Shard> {
  return { putOff: [...shard.putOff, asked] };
}

/** Now it can. */
export function packForAll(shard: Shard): Partial<Shard> {
  return shard.putOff.reduce((so, asked) => ({ ...so, ...pack(so, asked) }), shard);
}

export function nextForAll(shard: Shard): readonly ReplyEffect[] {
  return shard.putOff.map((asked) => ({ ...next(shard, asked), to: asked.replyTo, request: '' }));
}

export function nonePostponed(): Partial<Shard> {
  return { putOff: [] };
}

/** The mistake: whatever the newcomer has ever copied counts as given, changed since or not. */
export function packWithoutChanges(shard: Shard, asked: Answerable<Migrate>): Partial<Shard> {
  const there = versionsOn(shard, asked.range);
  const given = Object.keys(asked.known).map((alias) => [alias, versionOf(there, alias)]);
  return pack(shard, { ...asked, known: Object.fromEntries(given) });
}

/** The next one, or that there is none. */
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
  // What has gone to another node in the meantime is not here any more.
  const due = aliases.filter((one) => one !== alias && Object.hasOwn(left.versions, one));
  return { ...left, ...leavingFor(shard, from, { aliases: due, given }) };
}

function leavingFor({ leaving }: Shard, node: NodeId, what: Leaving): Partial<Shard> {
  const others = without(leaving, [node]);
  return { leaving: what.aliases.length === 0 ? others : { ...others, [node]: what } };
}

/**
 * Unless it has become its own again. Where there are replicas, it keeps what it had as one until
 * the new owner says who is to have them: should the other die now, this is all there is.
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

/** Than the replica that it may have got already. */
function isNewer({ copies, versions }: Shard, alias: string): boolean {
  return (rowOf(copies, alias)?.version ?? 0) < versionOf(versions, alias);
}

// "At the end of each stabilization cycle, a node will check if it holds entries that its
// successor, or its predecessor should have. If yes, it will migrate those entries."

/** By neighbour: aliases that do not belong here, and are not on their way yet. */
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

/** The neighbour to which it belongs, or which is nearer to that one. */
function nearer({ owns, predecessor, successors: [next] }: Shard, id: number): NodeId | undefined {
  const isNext = owns !== null && next && isOn({ after: owns.upto, upto: next.id }, id);
  return isNext ? next.node : predecessor?.node;
}

function versionsOn({ versions }: Shard, range: Arc): Versions {
  const own = Object.entries(versions).filter(([alias]) => isOn(range, idOf(alias)));
  return Object.fromEntries(own);
}
