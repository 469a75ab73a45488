/**
 * Cluster configurations and quorums. A server uses the latest configuration in its log, committed
 * or not (Ongaro's thesis, section 4.1). This is the only code that counts a majority. Elections,
 * pre-votes, commitment, reads and stepping down all use it.
 *
 *     voters              outgoing            to decide
 *     S1 S2 S3            -                   2 of 3
 *     S1 S3 S4            S1 S2 S3            2 of 3 and 2 of 3: joint consensus (section 4.3)
 *
 * Learners receive entries but count towards no majority. The changes follow etcd's `confchange`
 * package.
 */
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import { sortDescending } from '../../../../sim-core/base/lists.ts';
import { ok, type Result } from '../../../../sim-core/base/result.ts';
import { compareNames, type NodeId } from '../../../../sim-core/base/names.ts';

export type Configuration = {
  readonly voters: readonly NodeId[];
  /** The voters from before the change in progress. Empty outside joint consensus. */
  readonly outgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /**
   * Servers that become learners when the change completes. Until then they vote as outgoing
   * voters.
   */
  readonly learnersNext: readonly NodeId[];
};

export function createConfiguration(voters: readonly NodeId[]): Configuration {
  return { voters, outgoing: [], learners: [], learnersNext: [] };
}

/** Configuration of a server that has not received one yet. */
export const NO_CONFIGURATION: Configuration = createConfiguration([]);

// Majorities.

/**
 * Returns the highest index that a majority of the voters has reached. During a joint change, a
 * majority of the outgoing voters must have reached it too. Other servers do not count.
 *
 * @param getProgress returns the index that a server has reached, or 0 if it has not started
 */
export function quorumIndex(
  { voters, outgoing }: Configuration,
  getProgress: (server: NodeId) => number,
): number {
  const reached = majorityIndex(voters, getProgress);
  return outgoing.length === 0 ? reached : Math.min(reached, majorityIndex(outgoing, getProgress));
}

function majorityIndex(
  servers: readonly NodeId[],
  getProgress: (server: NodeId) => number,
): number {
  const indexes = sortDescending(servers.map(getProgress));
  return indexes[majoritySize(servers.length) - 1] ?? 0;
}

/** True if these servers form a quorum. */
export function isQuorum(configuration: Configuration, servers: readonly NodeId[]): boolean {
  return quorumIndex(configuration, (server) => (servers.includes(server) ? 1 : 0)) === 1;
}

// Membership.

export function isVoter({ voters, outgoing }: Configuration, server: NodeId): boolean {
  return voters.includes(server) || outgoing.includes(server);
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

/** Returns all servers that a candidate asks for votes. */
export function getVoters({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing.length === 0 ? voters : union(voters, outgoing);
}

/** Returns all servers that receive entries. */
export function getMembers(configuration: Configuration): readonly NodeId[] {
  const { learners } = configuration;
  return learners.length === 0
    ? getVoters(configuration)
    : union(getVoters(configuration), learners);
}

// Changes.

export type Change = { readonly do: 'voter' | 'learner' | 'remove'; readonly server: NodeId };

export type ChangeError = 'already-joint' | 'more-than-one-voter' | 'no-voters' | 'not-joint';

/** Adds or removes at most one voter, so that any old majority overlaps any new one. */
export function changeOne(
  before: Configuration,
  changes: readonly Change[],
): Result<Configuration, ChangeError> {
  if (isJoint(before)) return reject('already-joint');
  const after = changes.reduce(applyChange, before);
  if (after.voters.length === 0) return reject('no-voters');
  const differing = union(
    without(after.voters, before.voters),
    without(before.voters, after.voters),
  );
  return differing.length > 1 ? reject('more-than-one-voter') : ok(after);
}

/** Starts a joint change of any size. Both majorities are needed until `leaveJoint`. */
export function enterJoint(
  before: Configuration,
  changes: readonly Change[],
): Result<Configuration, ChangeError> {
  if (isJoint(before)) return reject('already-joint');
  if (before.voters.length === 0) return reject('no-voters');
  const after = changes.reduce(applyChange, { ...before, outgoing: before.voters });
  return after.voters.length === 0 ? reject('no-voters') : ok(after);
}

export function leaveJoint(before: Configuration): Result<Configuration, ChangeError> {
  if (!isJoint(before)) return reject('not-joint');
  const { voters, learners, learnersNext } = before;
  return ok({ ...createConfiguration(voters), learners: union(learners, learnersNext) });
}

export function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  return FIELDS.every((field) => {
    return a[field].length === b[field].length && without(a[field], b[field]).length === 0;
  });
}

function reject(error: ChangeError): Result<Configuration, ChangeError> {
  return { ok: false, error };
}

const FIELDS = ['voters', 'outgoing', 'learners', 'learnersNext'] as const;

function applyChange(before: Configuration, { do: kind, server }: Change): Configuration {
  const { outgoing, learners, learnersNext } = before;
  if (kind === 'learner' && learners.includes(server)) return before;
  const others: Configuration = {
    outgoing,
    voters: without(before.voters, [server]),
    learners: without(learners, [server]),
    learnersNext: without(learnersNext, [server]),
  };
  if (kind === 'remove') return others;
  if (kind === 'voter') return { ...others, voters: union(others.voters, [server]) };
  const field = outgoing.includes(server) ? 'learnersNext' : 'learners';
  return { ...others, [field]: union(others[field], [server]) };
}

function without(servers: readonly NodeId[], subset: readonly NodeId[]): readonly NodeId[] {
  return servers.filter((server) => !subset.includes(server));
}

/** Returns the union, sorted by name. */
function union(subset: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return [...subset, ...without(others, subset)].sort(compareNames);
}
