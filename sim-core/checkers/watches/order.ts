/** Watch guarantees about the order of events: ordered, unique and atomic. */
import { breach, named, type WatchBreach } from './breach.ts';
import { firstAfter, type FollowedWatch, type SeenChange } from './follow.ts';
import { firstFrom, type StoreChange } from './changes.ts';

/**
 * Ordered: after a watch receives a version, it never receives a lower one. The guarantee does not
 * cover keys within a version, or bookmarks. A low bookmark is late but true, and etcd's robustness
 * tests also allow it. A resumed watch starts again.
 */
export function ordered({ seen }: FollowedWatch): WatchBreach[] {
  let highest: SeenChange | undefined;
  return seen.flatMap((one) => {
    if (!highest || highest.version <= one.version) {
      highest = one;
      return [];
    }
    const words = `${one.watcher} received ${named(one)} after ${named(highest)}`;
    return [breach('ordered', { about: one, by: one, with: [highest.event] }, words)];
  });
}

/** Unique: a watch receives each change at most once. A resumed watch may receive it again. */
export function unique({ seen }: FollowedWatch): WatchBreach[] {
  const first = new Map<string, SeenChange>();
  return seen.flatMap((one) => {
    const id = `${one.version} ${one.key}`;
    const before = first.get(id);
    if (!before) {
      first.set(id, one);
      return [];
    }
    const words = `${one.watcher} received ${named(one)} twice`;
    return [breach('unique', { about: one, by: one, with: [before.event] }, words)];
  });
}

/**
 * Atomic: a response that contains a version contains all of that version's matching changes. A
 * version is therefore neither split across responses nor incomplete. A change that is repeated
 * later violates only *unique*.
 */
export function atomic(followed: FollowedWatch): WatchBreach[] {
  const versions = new Map<number, SeenChange[]>();
  const known = new Set<number>();
  for (const one of followed.seen) {
    if (one.index < 0 || known.has(one.index)) continue;
    known.add(one.index);
    const parts = versions.get(one.version);
    if (parts) parts.push(one);
    else versions.set(one.version, [one]);
  }
  return [...versions.values()].flatMap((parts) => split(parts) ?? partial(followed, parts) ?? []);
}

function split([first, ...others]: readonly SeenChange[]): WatchBreach | null {
  const later = others.find(({ response }) => response !== first?.response);
  if (!first || !later) return null;
  const parts = `${first.key} in one and ${later.key} in another`;
  const words = `${later.watcher} received version ${later.version} in two responses, ${parts}`;
  return breach('atomic', { about: later, by: later, with: [first.event] }, words);
}

function partial(followed: FollowedWatch, parts: readonly SeenChange[]): WatchBreach | null {
  const last = parts.at(-1);
  if (!last) return null;
  const missing = firstMissing(followed, parts, last.version);
  if (!missing) return null;
  const half = `${named(last)} without ${missing.key}, which changed with it`;
  return breach(
    'atomic',
    { about: missing, by: last, with: [missing.event] },
    `${last.watcher} received ${half}`,
  );
}

function firstMissing(
  followed: FollowedWatch,
  parts: readonly SeenChange[],
  version: number,
): StoreChange | undefined {
  const { matching } = followed;
  const [from, end] = [firstFrom(matching, version), firstAfter(followed, version)];
  if (end - from === parts.length) return undefined;
  const places = new Set(parts.map(({ index }) => index));
  return matching.slice(from, end).find((_, index) => !places.has(from + index));
}
