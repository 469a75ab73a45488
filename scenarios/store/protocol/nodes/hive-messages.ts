/**
 * Messages between the nodes of a hive (a wrpme cluster). The `ring` parts maintain the ring, using
 * Chord's names. The `store` parts migrate and replicate entries.
 */
import type { Arc, Peer } from '../../../shared/circle.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { StoreRequest } from './messages.ts';

// Messages between `ring` parts.

/** Asks for the successor of an id. Clients send it too. */
export type FindSuccessor = { readonly type: 'find_successor'; readonly id: number };

/** The requested node and its successors. */
export type Successor = { readonly type: 'successor'; readonly successors: readonly Peer[] };

/** "You are my successor." Sent by a node that considers itself the predecessor. */
export type Notify = { readonly type: 'notify'; readonly id: number };

/** "You are my predecessor. Are you there?" */
export type CheckPredecessor = { readonly type: 'check_predecessor'; readonly id: number };

/** The reply to `notify` and `check_predecessor`, with the sender's neighbours. */
export type Neighbours = {
  readonly type: 'neighbours';
  readonly predecessor: Peer | null;
  readonly successors: readonly Peer[];
};

// Additional calls that a program can make on a hive. They span entries and are not atomic.

/** Removes every entry from every reachable node. */
export type RemoveAll = { readonly type: 'remove_all' };

/** Runs the operations one at a time, each independently. */
export type RunBatch = { readonly type: 'run_batch'; readonly operations: readonly StoreRequest[] };

// Calls between the two parts of a node.

/** The node's position in the ring. Sent again whenever a neighbour changes. */
export type Placed = {
  readonly type: 'placed';
  /** The range of ids that the node owns. Null while it joins or looks for a neighbour. */
  readonly owns: Arc | null;
  readonly predecessor: Peer | null;
  readonly successors: readonly Peer[];
};

/** Fetches a range from its holders. The reply is `migrated`, once all entries have arrived. */
export type Pull = {
  readonly type: 'pull';
  readonly range: Arc;
  readonly holders: readonly NodeId[];
  /** True if the node is already in the ring. Otherwise it only wants copies. */
  readonly joined: boolean;
};

// Messages between `store` parts: `remove_all`.

/**
 * `done` lists the nodes to skip, because they have executed the call or are unreachable. It is
 * empty when a client sends the call. The reply is `removed`, once all other nodes are done.
 */
export type RemoveAllFrom = { readonly type: 'remove_all'; readonly done: readonly NodeId[] };

// Messages between `store` parts: migration.

/** Requests the entries in a range. `known` has the versions that the new node already holds. */
export type Migrate = {
  readonly type: 'migrate';
  readonly range: Arc;
  readonly known: Versions;
  readonly joined: boolean;
};

/** A migrating entry. Its content is null if it was removed. */
export type Migrant = {
  readonly type: 'migrant';
  readonly alias: string;
  readonly content: string | null;
  readonly version: number;
};

/** Acknowledges that an entry is on disk. Only then may the previous owner delete it. */
export type Stored = {
  readonly type: 'stored';
  readonly alias: string;
  /** The version that arrived, if the hive tracks custody. */
  readonly version?: number;
};

/** Marks the end of a migration. With `range`, the sender hands over custody of that range. */
export type Migrated = { readonly type: 'migrated'; readonly range?: Arc };

// Messages between `store` parts: replication.

/** Replicas of the sender's entries, either the changed ones or all. */
export type Replicate = {
  readonly type: 'replicate';
  readonly entries: { readonly [alias: string]: Replica };
  readonly all: boolean;
  readonly range: Arc | null;
};

export type Replica = { readonly content: string | null; readonly version: number };

export type Replicated = {
  readonly type: 'replicated';
  readonly versions: Versions;
  readonly all: boolean;
};

/** Versions by alias. */
export type Versions = { readonly [alias: string]: number };

/** Network notification that a connection broke or was restored. */
export type LinkChange = { readonly type: 'link.down' | 'link.up'; readonly peer: NodeId };
