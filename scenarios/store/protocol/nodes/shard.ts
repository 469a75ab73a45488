/**
 * A shard: the entries that one hive node owns, according to its ring position. Migration is in
 * `migration.ts`, and replication is in `replicas.ts`.
 */
import { sortClockwise, hashToId, isOnArc, type Arc, type Peer } from '../../../shared/circle.ts';
import { address, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing, Payload, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { PartInput } from '../../../../sim-core/kernel/parts/part.ts';
import type { Migrate, Placed, Pull, Replica, Versions } from './hive-messages.ts';
import type { Received, StoreError, StoreRequest } from './messages.ts';
import { getRow, getVersion, without, type Server } from './rules.ts';

export type Shard = Server & {
  /** Number of copies of each entry, including the owner's: 1 to 4. */
  readonly replication: number;
  /** The range of ids that the node owns. Null while it joins or looks for a neighbour. */
  readonly owns: Arc | null;
  readonly predecessor: Peer | null;
  /** Nearest first. */
  readonly successors: readonly Peer[];
  /** The pending pull: a range, and the neighbours that may still have entries in it. */
  readonly pulls: PendingPull | null;
  /** Migration requests that are postponed until this node has its own entries. */
  readonly putOff: readonly Received<Migrate>[];
  /** Aliases being sent to each node, one by one. The first is in flight. */
  readonly leaving: { readonly [node: NodeId]: OutgoingMigration };
  /** Replicas held for other nodes, by alias. A removed entry has null content. */
  readonly copies: Copies;
  /** The versions of this node's entries that each other node has as replicas. */
  readonly replicated: { readonly [node: NodeId]: Versions };
  /** True if the node's range has changed since its followers were last updated. */
  readonly moved: boolean;
  /** Replies that are held back until every follower has the entry. */
  readonly held: readonly HeldReply[];
  /** State of majority writes, or null if they are off. */
  readonly voting: VoteState | null;
  /** Null unless ranges change hands only by a handover. */
  readonly custody: Custody | null;
  /** `remove_all` calls that other nodes have yet to execute. */
  readonly removals: readonly Removal[];
  /** Nodes whose connection to this node is broken. */
  readonly unreachable: readonly NodeId[];
};

/** See `custody.ts`. */
export type Custody = {
  /** The range for which this node has every entry. Null until a new node is handed one. */
  readonly range: Arc | null;
  /** The ranges that this node has given up, by the node that gets them. */
  readonly given: { readonly [node: NodeId]: Arc };
};

export type PendingPull = Omit<Pull, 'type'>;

/**
 * If `given`, entries are deleted once they arrive. A node that has not joined only gets copies.
 */
export type OutgoingMigration = { readonly aliases: readonly string[]; readonly given: boolean };

/** `old` marks a replica not confirmed since the node restarted or handed the entry over. */
export type Copy = Replica & { readonly of: NodeId; readonly old?: true };

type Copies = { readonly [alias: string]: Copy };

export type HeldReply = {
  readonly to: string;
  readonly request: string;
  readonly alias: string;
  readonly version: number;
  readonly answer: NonNullable<Server['answer']>;
};

export type Removal = {
  /** Nodes that have executed the call or are unreachable. */
  readonly done: readonly NodeId[];
  /** The node that the call was forwarded to, or null if none is left. */
  readonly at: NodeId | null;
  /** The previous node or the client, which waits for the reply. */
  readonly replyTo: string;
  readonly request: string;
  readonly isFirst: boolean;
};

export type VoteState = {
  /** This node's writes that are not chosen yet, at most one per entry. */
  readonly proposed: readonly Proposal[];
  /** The last accepted version of each alias, and its proposer. */
  readonly accepted: {
    readonly [alias: string]: { readonly version: number; readonly of: NodeId };
  };
};

export type Proposal = {
  readonly call: Received<StoreRequest>;
  readonly version: number;
  /** The other nodes that have accepted the proposal. */
  readonly by: readonly NodeId[];
};

export const NO_VOTES: VoteState = { proposed: [], accepted: {} };

export interface ShardOptions {
  readonly replication: number;
  /** True if writes need a majority of the hive. */
  readonly byMajority: boolean;
  /** True if a node serves only the range that was handed to it. */
  readonly tracksCustody: boolean;
  /**
   * The nodes that form the initial ring. Their entries and replicas are in place from the start.
   */
  readonly founders: readonly Peer[];
}

/**
 * After a crash the shard has the contents of its disk and does not know its range yet.
 * @param contents initial values of all entries in the hive, by alias
 */
export function initialShard(
  { replication, founders, byMajority, tracksCustody }: ShardOptions,
  contents: Readonly<Record<string, string>>,
  input: PartInput,
): Shard {
  const { node: self } = input.self;
  const holders = (alias: string) => sortClockwise(founders, hashToId(alias)).slice(0, replication);
  const all = Object.entries(contents).map(([alias, content]) => {
    return { alias, content, nodes: holders(alias).map(({ node }) => node) };
  });
  const own = all.filter(({ nodes: [of] }) => of === self);
  const others = all.filter(({ nodes }) => nodes.slice(1).includes(self));
  const versions = Object.fromEntries(own.map(({ alias }) => [alias, 1]));
  const position = founders.find(({ node }) => node === self)?.id;
  const after =
    position === undefined ? [] : sortClockwise(founders, position).slice(1, replication);
  const initial: Shard = {
    self,
    replication,
    entries: Object.fromEntries(own.map(({ alias, content }) => [alias, { content, version: 1 }])),
    versions,
    copies: Object.fromEntries(
      others.map(({ alias, content, nodes: [of = ''] }) => [alias, { content, version: 1, of }]),
    ),
    replicated: Object.fromEntries(after.map(({ node }) => [node, versions])),
    answer: null,
    owns: null,
    moved: false,
    predecessor: null,
    successors: [],
    pulls: null,
    putOff: [],
    leaving: {},
    held: [],
    voting: byMajority ? NO_VOTES : null,
    custody: tracksCustody ? { range: findFirstRange(founders, position), given: {} } : null,
    removals: [],
    unreachable: [],
  };
  return input.restored === null ? initial : { ...initial, ...afterCrash(initial, input.restored) };
}

/** @param id the node's position, if it is a founder */
function findFirstRange(founders: readonly Peer[], id: number | undefined): Arc | null {
  if (id === undefined) return null;
  return { after: sortClockwise(founders, id).at(-1)?.id ?? id, upto: id };
}

/**
 * Data that was never written keeps its initial value. The node cannot know what its followers have
 * now, or whether its replicas are still current.
 */
function afterCrash(initial: Shard, disk: Partial<Shard>): Partial<Shard> {
  const copies = Object.entries(disk.copies ?? initial.copies).map(
    ([alias, copy]): [string, Copy] => {
      return [alias, { ...copy, old: true }];
    },
  );
  return { ...disk, copies: Object.fromEntries(copies), replicated: {} };
}

export function isOwn({ owns }: Pick<Shard, 'owns'>, alias: string): boolean {
  return owns !== null && isOnArc(owns, hashToId(alias));
}

/** True if this node does not execute the call. */
export function isRejected(shard: Shard, request: StoreRequest): boolean {
  return getRejection(shard, request) !== null;
}

/** True if some of the node's entries are still on other nodes. */
export function isIncomplete(shard: Shard, { alias }: StoreRequest): boolean {
  return shard.pulls !== null || (shard.custody !== null && !isInCustody(shard, alias));
}

export function isInCustody({ custody }: Pick<Shard, 'custody'>, alias: string): boolean {
  return isOwn({ owns: custody?.range ?? null }, alias);
}

export function reject(shard: Shard, request: StoreRequest): ReplyEffect {
  return errorReply(getRejection(shard, request));
}

export function replyTryAgain(): ReplyEffect {
  return errorReply('try_again');
}

export function replyUnstable(): ReplyEffect {
  return errorReply('unstable_hive');
}

function getRejection(shard: Shard, { alias }: StoreRequest): StoreError | null {
  if (shard.owns === null) return 'unstable_hive';
  return isOwn(shard, alias) ? null : 'wrong_peer';
}

function errorReply(error: StoreError | null): ReplyEffect {
  return { type: 'reply', payload: { error, content: null } };
}

/** Applies a change of neighbours. Replicas in the node's new range become the originals. */
export function setPosition(shard: Shard, placed: Placed): Partial<Shard> {
  const { owns, predecessor, successors } = placed;
  const hadAnother = shard.predecessor !== null && shard.predecessor.node !== predecessor?.node;

  return {
    owns,
    predecessor,
    successors,
    ...takeOver({ ...shard, owns }),
    moved: shard.moved || hadAnother,
    pulls: pullsAmong(shard, placed),
  };
}

/** Makes the replicas in the node's own range the originals. */
export function takeOver(shard: Shard): Partial<Shard> {
  const aliases = Object.keys(shard.copies).filter((alias) => isOwn(shard, alias));
  const replicas = aliases.flatMap((alias) => {
    const copy = getRow(shard.copies, alias);
    return copy && getVersion(shard.versions, alias) < copy.version ? [{ alias, ...copy }] : [];
  });
  const { entries, versions } = replicas.reduce(write, shard);
  return { entries, versions, copies: without(shard.copies, aliases) };
}

/** Sets an entry. Null content removes it, but keeps its version. */
export function write(
  { entries, versions }: Pick<Shard, 'entries' | 'versions'>,
  { alias, content, version }: Replica & { readonly alias: string },
): Pick<Shard, 'entries' | 'versions'> {
  const others = without(entries, [alias]);
  return {
    entries: content === null ? others : { ...others, [alias]: { content, version } },
    versions: { ...versions, [alias]: version },
  };
}

/** Returns an entry in the form that is sent to other nodes. */
export function toReplica(shard: Shard, alias: string): Replica {
  return {
    content: getRow(shard.entries, alias)?.content ?? null,
    version: getVersion(shard.versions, alias),
  };
}

/** True if the change of neighbours leaves no node to pull from. */
export function endsPull(shard: Shard, placed: Placed): boolean {
  return shard.pulls !== null && pullsAmong(shard, placed) === null;
}

/** Drops holders that are no longer neighbours, treating them as crashed. */
function pullsAmong(shard: Shard, { predecessor, successors }: Placed): PendingPull | null {
  const around = [predecessor, ...successors].map((peer) => peer?.node);
  const gone = (shard.pulls?.holders ?? []).filter((node) => !around.includes(node));
  return pullsWithout(shard, gone);
}

export function pullsWithout({ pulls }: Shard, gone: readonly NodeId[]): PendingPull | null {
  const holders = (pulls?.holders ?? []).filter((node) => !gone.includes(node));
  return pulls === null || holders.length === 0 ? null : { ...pulls, holders };
}

/** Drops the proposals for an entry, because another write was chosen. */
export function proposalsWithout({ voting }: Shard, alias: string): VoteState | null {
  return (
    voting && { ...voting, proposed: voting.proposed.filter(({ call }) => call.alias !== alias) }
  );
}

export function toStore(node: NodeId, type: string, payload: Payload): Outgoing {
  return { to: address(node, 'store'), type, payload };
}
