/**
 * Majority writes, which wrpme does not have. They stop two halves of a partitioned hive from
 * granting the same lock. A write is proposed to all other nodes under the entry's next version. A
 * node votes once per version, for itself or for the first proposer, and keeps its votes on disk.
 * The write is executed and acknowledged when a majority of the hive has accepted it. Any two
 * majorities share a node, so at most one write is chosen per version.
 *
 * Every node must hold every entry, which limits the hive to four nodes. This is not consensus: no
 * node takes over a crashed node's proposal, and reads do not consult other nodes. A new owner
 * serves the write that it accepted, which is sure to be chosen only among up to three nodes.
 */
import { parseAddress } from '../../../../sim-core/base/names.ts';
import type { Outgoing, ReplyEffect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact, OnBehalf } from '../../../../sim-core/kernel/parts/facts.ts';
import type { Migrant, Replicate, Replicated } from './hive-messages.ts';
import type { Received, StoreRequest } from './messages.ts';
import { isOutdated } from './migration.ts';
import { getFollowers } from './replicas.ts';
import { apply, outcome, getRow, callFacts, getVersion } from './rules.ts';
import { NO_VOTES, toStore, type Copy, type Proposal, type Shard } from './shard.ts';

// Rules of the entry's owner.

/** True if too few nodes are reachable to form a majority. */
export function isMinority(shard: Shard): boolean {
  return !isMajority(shard, getFollowers(shard).length);
}

/** True if this node has already voted on the entry's next version. */
export function isProposed(shard: Shard, request: StoreRequest): boolean {
  const last = getRow(shard.voting?.accepted ?? {}, request.alias);
  return nextVersion(shard, request) <= (last?.version ?? 0);
}

export function propose(shard: Shard, call: Received<StoreRequest>): Partial<Shard> {
  const { proposed, accepted } = shard.voting ?? NO_VOTES;
  const proposal = { call, version: nextVersion(shard, call), by: [] };
  const own = { [call.alias]: { version: proposal.version, of: shard.self } };
  return { voting: { proposed: [...proposed, proposal], accepted: { ...accepted, ...own } } };
}

export function askForVotes(shard: Shard, request: StoreRequest): readonly Outgoing[] {
  const content = outcome(shard, request).becomes ?? null;
  const entries = { [request.alias]: { content, version: nextVersion(shard, request) } };
  const proposal = { entries, all: false, range: null };
  return getFollowers(shard).map((node) => toStore(node, 'replicate', proposal));
}

function nextVersion({ versions }: Shard, { alias }: StoreRequest): number {
  return getVersion(versions, alias) + 1;
}

/** True if this vote gives a write its majority. */
export function isChosen(shard: Shard, vote: Received<Replicated>): boolean {
  const proposal = findProposal(shard, vote);
  if (!proposal || !listOpen(shard).includes(proposal)) return false;
  return isMajority(shard, new Set([...proposal.by, vote.from]).size);
}

export function countVote(shard: Shard, vote: Received<Replicated>): Partial<Shard> {
  const { proposed, accepted } = shard.voting ?? NO_VOTES;
  const chosen = findProposal(shard, vote);
  const counted = proposed.map((proposal) => {
    return proposal === chosen ? { ...proposal, by: [...proposal.by, vote.from] } : proposal;
  });
  return { voting: { proposed: counted, accepted } };
}

// Returns the facts of a chosen write, which is executed like any other call.

export function chosenFacts(
  shard: Shard,
  vote: Received<Replicated>,
): readonly (Fact & OnBehalf)[] {
  const call = findProposal(shard, vote)?.call;
  return call ? callFacts(shard, call).map((fact) => ({ ...fact, for: call.request })) : [];
}

export function choose(shard: Shard, vote: Received<Replicated>): Partial<Shard> {
  const call = findProposal(shard, vote)?.call;
  return call ? apply(shard, call) : {};
}

export function replyChosen(shard: Shard, vote: Received<Replicated>): readonly ReplyEffect[] {
  const call = findProposal(shard, vote)?.call;
  if (!call || shard.answer === null) return [];
  return [{ type: 'reply', payload: shard.answer, to: call.replyTo, request: call.request }];
}

export function closeVote(shard: Shard, vote: Received<Replicated>): Partial<Shard> {
  const { proposed, accepted } = shard.voting ?? NO_VOTES;
  const chosen = findProposal(shard, vote);
  return { voting: { proposed: proposed.filter((proposal) => proposal !== chosen), accepted } };
}

/**
 * Runs when the followers change or a connection is restored. Resends each proposal to the
 * followers that have not accepted it.
 */
export function askAgain(shard: Shard): readonly Outgoing[] {
  return listOpen(shard).flatMap(({ call, by }) => {
    return askForVotes(shard, call).filter(({ to }) => !by.includes(parseAddress(to).node));
  });
}

/** Drops proposals for entries that have changed since. Their outcome is unknown. */
export function dropProposals(shard: Shard): Partial<Shard> {
  return { voting: { ...(shard.voting ?? NO_VOTES), proposed: listOpen(shard) } };
}

function listOpen(shard: Shard): readonly Proposal[] {
  const { proposed } = shard.voting ?? NO_VOTES;
  return proposed.filter(({ call, version }) => version === nextVersion(shard, call));
}

/**
 * Replies `try_again` to this node's proposals if another node chose a different write for the same
 * version.
 */
export function rejectOthers(shard: Shard, migrant: Migrant): readonly ReplyEffect[] {
  if (isOutdated(shard, migrant)) return [];
  const others = (shard.voting?.proposed ?? []).filter(({ call }) => {
    return call.alias === migrant.alias && outcome(shard, call).becomes !== migrant.content;
  });
  const payload = { error: 'try_again', content: null };
  return others.map(({ call }) => {
    return { type: 'reply', payload, to: call.replyTo, request: call.request };
  });
}

function findProposal({ voting }: Shard, { versions }: Replicated): Proposal | undefined {
  return voting?.proposed.find(({ call, version }) => versions[call.alias] === version);
}

function isMajority({ replication }: Shard, others: number): boolean {
  return replication < 2 * (others + 1);
}

// Rules of the other nodes.

export function accept(shard: Shard, { from, entries }: Received<Replicate>): Partial<Shard> {
  const { proposed, accepted } = shard.voting ?? NO_VOTES;
  const newerEntries = Object.entries(entries).filter(([alias, { version }]) => {
    const known = getRow(accepted, alias)?.version ?? 0;
    return Math.max(known, getVersion(shard.versions, alias)) < version;
  });
  const copies = newerEntries.map(([alias, replica]): [string, Copy] => [
    alias,
    { ...replica, of: from },
  ]);
  const votes = newerEntries.map(([alias, { version }]) => [alias, { version, of: from }] as const);
  return {
    copies: { ...shard.copies, ...Object.fromEntries(copies) },
    voting: { proposed, accepted: { ...accepted, ...Object.fromEntries(votes) } },
  };
}

export function vote({ voting }: Shard, { from, entries }: Received<Replicate>): ReplyEffect {
  const acceptedEntries = Object.entries(entries).filter(([alias, { version }]) => {
    const accepted = getRow(voting?.accepted ?? {}, alias);
    return accepted?.version === version && accepted.of === from;
  });
  const versions = Object.fromEntries(
    acceptedEntries.map(([alias, { version }]) => [alias, version]),
  );
  return { type: 'replicated', payload: { versions } };
}
