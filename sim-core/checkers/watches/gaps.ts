/** Watch guarantees about missing events: reliable, resumable and bookmarkable. */
import { assert } from '../../base/assert.ts';
import { canonical } from '../../base/json.ts';
import { breach, named, type WatchBreach } from './breach.ts';
import type { StoreChange } from './changes.ts';
import { firstAfter, type FollowedWatch, type SeenChange } from './follow.ts';
import type { BookmarkEvent } from './record.ts';

/**
 * Reliable: a watch receives, in any order, every matching change after `after` and up to the
 * highest version that it has received in a change or a bookmark. Newer changes may still be in
 * flight when the run ends, so they are not required. A gap at the start also violates *resumable*,
 * a gap before a bookmark violates *bookmarkable*, and half a transaction violates *atomic*.
 *
 * A change that never happened, or that has the wrong value, also violates this guarantee. etcd has
 * no separate name for that, because its robustness tests compare the whole stream with the
 * expected one. A commit counts wherever in the run it is reported.
 */
export function reliable(followed: FollowedWatch): WatchBreach[] {
  return [...untrue(followed), ...gaps(followed)];
}

function untrue({ seen, opened }: FollowedWatch): WatchBreach[] {
  return seen.flatMap((one) => {
    const { change, watcher, value } = one;
    if (change && canonical(change.value) === canonical(value)) return [];
    const [told, held] = [
      `${watcher} was notified that ${named(one)}`,
      change && state(change.value),
    ];
    const truth = held ? `in ${opened.store} it ${held}` : `${opened.store} has no such version`;
    const words = `${told} ${state(value)}, but ${truth}`;
    return [breach('reliable', { about: one, by: one, with: [change?.event] }, words)];
  });
}

/** Describes a change: "holds sedan", "is a removal". */
function state(value: SeenChange['value']): string {
  if (value === null) return 'is a removal';
  return `holds ${typeof value === 'string' ? value : canonical(value)}`;
}

function gaps(followed: FollowedWatch): WatchBreach[] {
  const { from, seen } = followed;
  const owed = seen.filter(({ index }) => index >= from).sort((a, b) => a.index - b.index);
  const found: WatchBreach[] = [];
  let next = from;
  for (const one of owed) {
    if (next < one.index) found.push(gap(followed, { from: next, end: one.index }, one));
    next = one.index + 1;
  }
  // The rest of the last change's transaction may be missing, even if no bookmark reveals it.
  const reach = reachOf(followed, owed.at(-1));
  if (!reach || reach.end <= next) return found;
  return [...found, gap(followed, { from: next, end: reach.end }, reach.by)];
}

/** Returns the watch's progress: its highest received change, or a bookmark beyond that. */
function reachOf(followed: FollowedWatch, highest: SeenChange | undefined): Reach | null {
  const bookmarks = followed.received.filter((one) => one.kind === 'bookmarked');
  const told = highest ? [highest, ...bookmarks] : bookmarks;
  return told.reduce<Reach | null>((furthest, by) => {
    const end = firstAfter(followed, by.version);
    return furthest && furthest.end >= end ? furthest : { by, end };
  }, null);
}

interface Reach {
  readonly by: SeenChange | BookmarkEvent;
  /** Index of the first change beyond it. */
  readonly end: number;
}

/** A range of consecutive matching changes that were never received. */
interface Hole {
  readonly from: number;
  readonly end: number;
}

function gap(
  { matching }: FollowedWatch,
  { from, end }: Hole,
  by: SeenChange | BookmarkEvent,
): WatchBreach {
  const first = matching[from];
  assert(first !== undefined, 'a gap must contain a change');
  const more = end - from - 1;
  const what = more === 0 ? named(first) : `${named(first)} and ${more} more`;
  const words = `${by.watcher} never received ${what}, although ${reached(by)}`;
  return breach('reliable', { about: first, by, with: [first.event] }, words);
}

/** Describes the event that reveals a gap: "it received version 5 of car". */
function reached(by: SeenChange | BookmarkEvent): string {
  if (by.kind === 'observed') return `it received ${named(by)}`;
  return `it received a bookmark for version ${by.version}`;
}

/**
 * Resumable: a watch's first change belongs to the first version after `after` that has a matching
 * change, and to no earlier or later version. This applies to every watch, whether or not it
 * resumes another.
 */
export function resumable({ seen, opened, matching, from }: FollowedWatch): WatchBreach[] {
  const first = seen.find(({ index }) => index >= 0);
  const due = matching[from];
  if (!first || first.version === due?.version) return [];
  const start = `${first.watcher} watched for changes after version ${opened.after}`;
  const stale = first.version <= opened.after;
  const missed = stale || !due ? first : due;
  const also = stale ? '' : ` instead of ${named(missed)}`;
  const words = `${start}, but first received ${named(first)}${also}`;
  const shown = { about: missed, by: first, with: [opened.event, first.change?.event] };
  return [breach('resumable', { ...shown, with: [...shown.with, missed.event] }, words)];
}

/**
 * Bookmarkable: before a bookmark, a watch has received every matching change after `after` and up
 * to the bookmark's version. After the bookmark, it receives only newer changes. A bookmark applies
 * only to its own watch, so a watch that resumes from an earlier version receives changes again.
 */
export function bookmarkable(followed: FollowedWatch): WatchBreach[] {
  const { matching, from, received } = followed;
  const found: WatchBreach[] = [];
  const known = new Set<number>();
  let best: BookmarkEvent | undefined;
  /** All required changes before `next` have been received. */
  let [next, blamed] = [from, -1];
  for (const one of received) {
    if (one.kind === 'observed') {
      if (best && one.index >= 0 && one.version <= best.version) found.push(late(one, best));
      known.add(one.index);
      while (known.has(next)) next++;
      continue;
    }
    if (!best || best.version < one.version) best = one;
    const missing = next < firstAfter(followed, one.version) ? matching[next] : undefined;
    if (missing && blamed !== next) found.push(early(one, missing));
    if (missing) blamed = next;
  }
  return found;
}

function late(one: SeenChange, bookmark: BookmarkEvent): WatchBreach {
  const after = `after a bookmark for version ${bookmark.version}`;
  const words = `${one.watcher} received ${named(one)} ${after}`;
  return breach('bookmarkable', { about: one, by: one, with: [bookmark.event] }, words);
}

function early(bookmark: BookmarkEvent, missing: StoreChange): WatchBreach {
  const said = `${bookmark.watcher} received a bookmark for version`;
  const words = `${said} ${bookmark.version} without having received ${named(missing)}`;
  return breach('bookmarkable', { about: missing, by: bookmark, with: [missing.event] }, words);
}
