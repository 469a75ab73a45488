/** Watch guarantees about the order of events: ordered, unique and atomic. */
import { createViolation, formatVersion, type WatchViolation } from './violation.ts';
import { firstAfter, type AlignedWatch, type ReceivedChange } from './align.ts';
import { lowerBound, type StoreChange } from './changes.ts';

/**
 * Ordered: after a watch receives a version, it never receives a lower one. The guarantee does not
 * cover keys within a version, or bookmarks. A bookmark with a lower version is late but correct,
 * and etcd's robustness tests also allow it. A resumed watch is checked as a new watch.
 */
export function checkOrdered({ seen }: AlignedWatch): WatchViolation[] {
  let highest: ReceivedChange | undefined;
  return seen.flatMap((one) => {
    if (!highest || highest.version <= one.version) {
      highest = one;
      return [];
    }
    const text = `${one.watcher} received ${formatVersion(one)} after ${formatVersion(highest)}`;
    return [createViolation('ordered', { about: one, by: one, with: [highest.event] }, text)];
  });
}

/** Unique: a watch receives each change at most once. A resumed watch may receive it again. */
export function checkUnique({ seen }: AlignedWatch): WatchViolation[] {
  const first = new Map<string, ReceivedChange>();
  return seen.flatMap((one) => {
    const id = `${one.version} ${one.key}`;
    const before = first.get(id);
    if (!before) {
      first.set(id, one);
      return [];
    }
    const text = `${one.watcher} received ${formatVersion(one)} twice`;
    return [createViolation('unique', { about: one, by: one, with: [before.event] }, text)];
  });
}

/**
 * Atomic: a response that contains a version contains all of that version's matching changes. A
 * version is therefore neither split across responses nor incomplete. A change that is repeated
 * later violates only *unique*.
 */
export function checkAtomic(watch: AlignedWatch): WatchViolation[] {
  const versions = new Map<number, ReceivedChange[]>();
  const known = new Set<number>();
  for (const one of watch.seen) {
    if (one.index < 0 || known.has(one.index)) continue;
    known.add(one.index);
    const parts = versions.get(one.version);
    if (parts) parts.push(one);
    else versions.set(one.version, [one]);
  }
  return [...versions.values()].flatMap(
    (parts) => findSplit(parts) ?? findPartial(watch, parts) ?? [],
  );
}

function findSplit([first, ...others]: readonly ReceivedChange[]): WatchViolation | null {
  const later = others.find(({ response }) => response !== first?.response);
  if (!first || !later) return null;
  const parts = `${first.key} in one and ${later.key} in another`;
  const text = `${later.watcher} received version ${later.version} in two responses, ${parts}`;
  return createViolation('atomic', { about: later, by: later, with: [first.event] }, text);
}

function findPartial(watch: AlignedWatch, parts: readonly ReceivedChange[]): WatchViolation | null {
  const last = parts.at(-1);
  if (!last) return null;
  const missing = firstMissing(watch, parts, last.version);
  if (!missing) return null;
  const half = `${formatVersion(last)} without ${missing.key}, which changed with it`;
  return createViolation(
    'atomic',
    { about: missing, by: last, with: [missing.event] },
    `${last.watcher} received ${half}`,
  );
}

function firstMissing(
  watch: AlignedWatch,
  parts: readonly ReceivedChange[],
  version: number,
): StoreChange | undefined {
  const { matching } = watch;
  const from = lowerBound(matching, version);
  const end = firstAfter(watch, version);
  if (end - from === parts.length) return undefined;
  const indexes = new Set(parts.map(({ index }) => index));
  return matching.slice(from, end).find((_, index) => !indexes.has(from + index));
}
