/** Convergence check. Lists everything that is wrong with a hive at the end of a run. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Replica } from '../nodes/hive-messages.ts';
import type { Ring } from '../nodes/ring-rules.ts';
import { isOwn, type Shard } from '../nodes/shard.ts';

export function findInconsistencies(trace: Trace): string[] {
  const inOrder = survivors(trace).toSorted((a, b) => a.ring.id - b.ring.id);
  return inOrder.flatMap((node, index) => {
    const others = [...inOrder.slice(index + 1), ...inOrder.slice(0, index)];
    return [...checkPosition(node, others), ...checkEntries(node), ...checkReplicas(node, others)];
  });
}

interface Survivor {
  readonly name: string;
  readonly state: string;
  readonly ring: Ring;
  readonly store: Shard;
}

function survivors(trace: Trace): Survivor[] {
  const end = trace.length - 1;
  return trace.nodes.flatMap(({ group, name }, lane) => {
    const parts = group === 'servers' ? (trace.stateAt(lane, end)?.parts ?? []) : [];
    const [ring, store] = ['ring', 'store'].map((part) => parts.find((one) => one.name === part));
    if (!ring || !store || ring.value === 'parted') return [];
    const contexts = {
      ring: ring.context as unknown as Ring,
      store: store.context as unknown as Shard,
    };
    return [{ name, state: String(ring.value), ...contexts }];
  });
}

/** @param others the other nodes, in ring order starting after this one */
function checkPosition({ name, state, ring }: Survivor, others: readonly Survivor[]): string[] {
  const before = others.at(-1)?.name;
  const after = others[0]?.name;
  const isPlaced = ring.predecessor?.node === before && ring.successors[0]?.node === after;
  return [
    ...(state === 'stable' ? [] : [`${name} is ${state}`]),
    ...(isPlaced ? [] : [`${name} is not between ${before} and ${after}`]),
  ];
}

function checkEntries({ name, store }: Survivor): string[] {
  const strays = Object.keys(store.versions).filter((alias) => !isOwn(store, alias));
  return [
    ...strays.map((alias) => `${name} has ${alias}, which it does not own`),
    ...(store.held.length === 0 ? [] : [`${name} still holds back a reply`]),
  ];
}

/**
 * A node must have current replicas of its predecessors' entries. It may have others only if their
 * owner is no longer there to withdraw them.
 */
function checkReplicas({ name, store }: Survivor, others: readonly Survivor[]): string[] {
  const before = others.toReversed().slice(0, store.replication - 1);
  const originals = before.flatMap(({ store: { entries } }) =>
    Object.entries(entries).map(formatEntry),
  );
  const copies = Object.entries(store.copies).filter(([, { content }]) => content !== null);
  const kept = copies.map(formatEntry);
  const current = copies.filter(
    ([, { of, old }]) => !old && others.some((node) => node.name === of),
  );
  return [
    ...originals.filter((one) => !kept.includes(one)).map((one) => `${name} lacks ${one}`),
    ...current
      .map(formatEntry)
      .flatMap((one) => (originals.includes(one) ? [] : `${name} keeps ${one}`)),
  ];
}

function formatEntry([alias, { content, version }]: readonly [string, Replica]): string {
  return `${alias}=${content} in version ${version}`;
}
