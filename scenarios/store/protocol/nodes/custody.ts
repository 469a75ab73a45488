/**
 * Custody of ranges, for a hive without replicas whose nodes reject calls until they have their
 * entries. The ring gives a node the range of a silent neighbour, but not that neighbour's entries.
 * A node therefore serves only the range that was handed to it, which it records on disk.
 *
 *     newcomer N                        S, with custody of ]P; S]
 *        | migrate  ----------------->  |  gives up ]P; N] for good
 *        |  <-------- all its entries   |
 *        |  <--------- migrated ]P; N]  |
 *
 * At most one node has custody of an id, so no delay, partition or restart gives a wrong reply.
 */
import { isBetween } from '../../../shared/circle.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Migrated } from './hive-messages.ts';
import { without } from './rules.ts';
import { isInCustody, toStore, type Custody, type Shard } from './shard.ts';

/** Gives up the ids up to a new node's id, if that id is in this node's custody. */
export function splitCustody(custody: Custody, node: NodeId, id: number): Custody {
  const { range, given } = custody;
  if (range === null || !isBetween(id, range.after, range.upto)) return custody;
  return { range: { ...range, after: id }, given: { ...given, [node]: { ...range, upto: id } } };
}

export function isHandover({ custody }: Shard, { range }: Migrated): boolean {
  return custody?.range === null && range !== undefined;
}

/** Takes custody of the range, and discards any early copies from outside it. */
export function takeCustody(shard: Shard, migrated: Migrated): Partial<Shard> {
  if (!isHandover(shard, migrated)) return {};
  const { entries, versions } = shard;
  const custody = { range: migrated.range ?? null, given: {} };
  const others = Object.keys(versions).filter((alias) => !isInCustody({ custody }, alias));
  return { custody, entries: without(entries, others), versions: without(versions, others) };
}

/** A node that still has no range asks again after each neighbour check. */
export function askForRange({ custody, owns, successors }: Shard): readonly Outgoing[] {
  if (custody?.range !== null || owns === null) return [];
  const request = { range: owns, joined: true, known: {} };
  return successors.map(({ node }) => toStore(node, 'migrate', request));
}
