/**
 * The entries of one node of a hive: which are its own, by its place on the ring. How entries move
 * between nodes is in `migration.ts`, how they are copied in `replicas.ts`.
 */
import { clockwise, idOf, isOn, type Arc, type Peer } from '../../base/circle.ts';
import { address, type NodeId } from '../../base/names.ts';
import type { Outgoing, Payload, ReplyEffect } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import type { Migrate, Placed, Pull, Replica, Versions } from './hive-messages.ts';
import type { Answerable, StoreError, StoreRequest } from './messages.ts';
import { rowOf, versionOf, without, type Server } from './rules.ts';

export type Shard = Server & {
  /** How many nodes have an entry, its own included: 1 to 4. */
  readonly replication: number;
  /** The ids whose entries are its own. Null while its node joins, or looks for a neighbour. */
  readonly owns: Arc | null;
  readonly predecessor: Peer | null;
  /** The nearest first. */
  readonly successors: readonly Peer[];
  /** What it has asked for: neighbours that may still have entries of this range. */
  readonly pulls: Pulling | null;
  /** Newcomers that asked for theirs too early: it has yet to get its own. */
  readonly putOff: readonly Answerable<Migrate>[];
  /** By node: aliases that are on their way there, one by one; the first has been sent. */
  readonly leaving: { readonly [node: NodeId]: Leaving };
  /** Replicas that it keeps for others, by alias; without content, of one that was removed. */
  readonly copies: Copies;
  /** By node: the versions of its own entries that are there as replicas. */
  readonly replicated: { readonly [node: NodeId]: Versions };
  /** Its range is another one than its followers know of. */
  readonly moved: boolean;
  /** Answers that go out once every follower has the entry. */
  readonly held: readonly Held[];
  /** Where writes are by majority; null where they are not. */
  readonly voting: Voting | null;
  /** Calls of `remove_all` that other nodes have yet to carry out. */
  readonly removals: readonly Removal[];
  /** Nodes to which its connection is broken. */
  readonly unreachable: readonly NodeId[];
};

export type Pulling = Omit<Pull, 'type'>;

/** What is given is forgotten once it has arrived; a node that has not joined yet gets copies. */
export type Leaving = { readonly aliases: readonly string[]; readonly given: boolean };

/** `old`: it has not been confirmed since the node came back or gave the entry away. */
export type Copy = Replica & { readonly of: NodeId; readonly old?: true };

type Copies = { readonly [alias: string]: Copy };

export type Held = {
  readonly to: string;
  readonly request: string;
  readonly alias: string;
  readonly version: number;
  readonly answer: NonNullable<Server['answer']>;
};

export type Removal = {
  /** Nodes that have done it, and those that cannot be reached. */
  readonly done: readonly NodeId[];
  /** Where it is now; null: no node is left. */
  readonly at: NodeId | null;
  /** Who waits for the answer: the node before it, or the client. */
  readonly replyTo: string;
  readonly request: string;
  readonly isFirst: boolean;
};

export type Voting = {
  /** Its own writes that have yet to be chosen: one for an entry at a time. */
  readonly proposed: readonly Proposal[];
  /** By alias: the last version that it has accepted, and its proposer. */
  readonly accepted: {
    readonly [alias: string]: { readonly version: number; readonly of: NodeId };
  };
};

export type Proposal = {
  readonly call: Answerable<StoreRequest>;
  readonly version: number;
  /** Nodes that have accepted it, besides its own. */
  readonly by: readonly NodeId[];
};

export const NO_VOTES: Voting = { proposed: [], accepted: {} };

export interface ShardOptions {
  readonly replication: number;
  /** Writes need more than half of the hive. */
  readonly byMajority: boolean;
  /** The nodes that are a ring when the run begins. Entries and replicas are in place by then. */
  readonly founders: readonly Peer[];
}

/**
 * After a crash it has what its disk has, and has yet to hear where it belongs.
 * @param contents what all entries of the hive hold when the run begins, by alias
 */
export function initialShard(
  { replication, founders, byMajority }: ShardOptions,
  contents: Readonly<Record<string, string>>,
  input: PartInput,
): Shard {
  const { node: self } = input.self;
  const holders = (alias: string) => clockwise(founders, idOf(alias)).slice(0, replication);
  const all = Object.entries(contents).map(([alias, content]) => {
    return { alias, content, nodes: holders(alias).map(({ node }) => node) };
  });
  const own = all.filter(({ nodes: [of] }) => of === self);
  const others = all.filter(({ nodes }) => nodes.slice(1).includes(self));
  const versions = Object.fromEntries(own.map(({ alias }) => [alias, 1]));
  const place = founders.find(({ node }) => node === self)?.id;
  const after = place === undefined ? [] : clockwise(founders, place).slice(1, replication);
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
    removals: [],
    unreachable: [],
  };
  return input.restored === null ? initial : { ...initial, ...afterCrash(initial, input.restored) };
}

/**
 * What has never been written since the run began is as it was then. What its followers have by now
 * it cannot know, nor how the entries have changed that it has replicas of.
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
  return owns !== null && isOn(owns, idOf(alias));
}

/** Whether this node does not carry a call out. */
export function isRefused(shard: Shard, request: StoreRequest): boolean {
  return refusal(shard, request) !== null;
}

/** It takes calls, but some of its entries are still with others. */
export function isIncomplete({ pulls }: Shard): boolean {
  return pulls !== null;
}

export function refuse(shard: Shard, request: StoreRequest): ReplyEffect {
  return refusing(refusal(shard, request));
}

export function sayTryAgain(): ReplyEffect {
  return refusing('try_again');
}

export function sayUnstable(): ReplyEffect {
  return refusing('unstable_hive');
}

function refusal(shard: Shard, { alias }: StoreRequest): StoreError | null {
  if (shard.owns === null) return 'unstable_hive';
  return isOwn(shard, alias) ? null : 'wrong_peer';
}

function refusing(error: StoreError | null): ReplyEffect {
  return { type: 'reply', payload: { error, content: null } };
}

/** The neighbours are others now. Replicas of what has become its own are now the originals. */
export function place(shard: Shard, placed: Placed): Partial<Shard> {
  const { owns, predecessor, successors } = placed;
  const hadAnother = shard.predecessor !== null && shard.predecessor.node !== predecessor?.node;
  const mine = Object.keys(shard.copies).filter((alias) => isOwn(placed, alias));
  return {
    owns,
    predecessor,
    successors,
    ...takeOver(shard, mine),
    moved: shard.moved || hadAnother,
    pulls: pullsAmong(shard, placed),
  };
}

function takeOver(shard: Shard, aliases: readonly string[]) {
  const replicas = aliases.flatMap((alias) => {
    const copy = rowOf(shard.copies, alias);
    return copy && versionOf(shard.versions, alias) < copy.version ? [{ alias, ...copy }] : [];
  });
  const { entries, versions } = replicas.reduce(write, shard);
  return { entries, versions, copies: without(shard.copies, aliases) };
}

/** The entry becomes this; without content it is removed, and its version goes on counting. */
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

/** What another node is to get. */
export function replicaOf(shard: Shard, alias: string): Replica {
  return {
    content: rowOf(shard.entries, alias)?.content ?? null,
    version: versionOf(shard.versions, alias),
  };
}

/** Perhaps all is there now that nothing more comes from some. */
export function endsPull(shard: Shard, placed: Placed): boolean {
  return shard.pulls !== null && pullsAmong(shard, placed) === null;
}

/** A node that is no neighbour any more is taken for dead. */
function pullsAmong(shard: Shard, { predecessor, successors }: Placed): Pulling | null {
  const around = [predecessor, ...successors].map((peer) => peer?.node);
  const gone = (shard.pulls?.holders ?? []).filter((node) => !around.includes(node));
  return pullsWithout(shard, gone);
}

export function pullsWithout({ pulls }: Shard, gone: readonly NodeId[]): Pulling | null {
  const holders = (pulls?.holders ?? []).filter((node) => !gone.includes(node));
  return pulls === null || holders.length === 0 ? null : { ...pulls, holders };
}

/** What was proposed for an entry is over: another write was chosen. */
export function proposalsWithout({ voting }: Shard, alias: string): Voting | null {
  return (
    voting && { ...voting, proposed: voting.proposed.filter(({ call }) => call.alias !== alias) }
  );
}

export function toStore(node: NodeId, type: string, payload: Payload): Outgoing {
  return { to: address(node, 'store'), type, payload };
}
