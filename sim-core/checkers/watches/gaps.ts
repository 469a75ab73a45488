/** Watch guarantees about missing events: reliable, resumable and bookmarkable. */
import { assert } from '../../base/assert.ts';
import { canonical } from '../../base/json.ts';
import { createViolation, formatVersion, type WatchViolation } from './violation.ts';
import type { StoreChange } from './changes.ts';
import { firstAfter, type AlignedWatch, type ReceivedChange } from './align.ts';
import type { BookmarkEvent } from './record.ts';

/**
 * Reliable: a watch receives, in any order, every matching change from its start (`opened.after`,
 * exclusive) up to the highest version that it has received in a change or a bookmark. Newer
 * changes may still be in flight when the run ends, so they are not required. A gap at the start
 * also violates *resumable*, a gap before a bookmark violates *bookmarkable*, and half a
 * transaction violates *atomic*.
 *
 * A change that never happened, or that has the wrong value, also violates this guarantee. etcd has
 * no separate name for that, because its robustness tests compare the whole stream with the
 * expected one. A commit counts wherever in the run it is reported.
 */
export function checkReliable(watch: AlignedWatch): WatchViolation[] {
  return [...findWrongValues(watch), ...findGaps(watch)];
}

function findWrongValues({ seen, opened }: AlignedWatch): WatchViolation[] {
  return seen.flatMap((one) => {
    const { change, watcher, value } = one;
    if (change && canonical(change.value) === canonical(value)) return [];
    const received = `${watcher} was notified that ${formatVersion(one)}`;
    const held = change && describeChange(change.value);
    const truth = held ? `in ${opened.store} it ${held}` : `${opened.store} has no such version`;
    const text = `${received} ${describeChange(value)}, but ${truth}`;
    return [createViolation('reliable', { about: one, by: one, with: [change?.event] }, text)];
  });
}

/** Describes a change: "holds sedan", "is a removal". */
function describeChange(value: ReceivedChange['value']): string {
  if (value === null) return 'is a removal';
  return `holds ${typeof value === 'string' ? value : canonical(value)}`;
}

function findGaps(watch: AlignedWatch): WatchViolation[] {
  const { from, seen } = watch;
  const required = seen.filter(({ index }) => index >= from).sort((a, b) => a.index - b.index);
  const found: WatchViolation[] = [];
  let next = from;
  for (const one of required) {
    if (next < one.index) found.push(reportGap(watch, { from: next, end: one.index }, one));
    next = one.index + 1;
  }
  // The rest of the last change's transaction may be missing, even if no bookmark reveals it.
  const reach = findProgress(watch, required.at(-1));
  if (!reach || reach.end <= next) return found;
  return [...found, reportGap(watch, { from: next, end: reach.end }, reach.by)];
}

/** Returns the watch's progress: its highest received change, or a bookmark beyond that. */
function findProgress(
  watch: AlignedWatch,
  highest: ReceivedChange | undefined,
): WatchProgress | null {
  const bookmarks = watch.received.filter((one) => one.kind === 'bookmarked');
  const received = highest ? [highest, ...bookmarks] : bookmarks;
  return received.reduce<WatchProgress | null>((furthest, by) => {
    const end = firstAfter(watch, by.version);
    return furthest && furthest.end >= end ? furthest : { by, end };
  }, null);
}

interface WatchProgress {
  readonly by: ReceivedChange | BookmarkEvent;
  /** Index of the first matching change with a higher version than `by`. */
  readonly end: number;
}

/** A range of consecutive matching changes that were never received. */
interface Gap {
  readonly from: number;
  readonly end: number;
}

function reportGap(
  { matching }: AlignedWatch,
  { from, end }: Gap,
  by: ReceivedChange | BookmarkEvent,
): WatchViolation {
  const first = matching[from];
  assert(first !== undefined, 'a gap must contain a change');
  const more = end - from - 1;
  const missing = more === 0 ? formatVersion(first) : `${formatVersion(first)} and ${more} more`;
  const text = `${by.watcher} never received ${missing}, although ${describeProgress(by)}`;
  return createViolation('reliable', { about: first, by, with: [first.event] }, text);
}

/** Describes the event that reveals a gap: "it received version 5 of car". */
function describeProgress(by: ReceivedChange | BookmarkEvent): string {
  if (by.kind === 'observed') return `it received ${formatVersion(by)}`;
  return `it received a bookmark for version ${by.version}`;
}

/**
 * Resumable: a watch's first change has exactly the version of the first matching change after
 * `opened.after`. This applies to every watch, whether or not it resumes another.
 */
export function checkResumable({ seen, opened, matching, from }: AlignedWatch): WatchViolation[] {
  const first = seen.find(({ index }) => index >= 0);
  const due = matching[from];
  if (!first || first.version === due?.version) return [];
  const start = `${first.watcher} watched for changes after version ${opened.after}`;
  const stale = first.version <= opened.after;
  const missed = stale || !due ? first : due;
  const also = stale ? '' : ` instead of ${formatVersion(missed)}`;
  const text = `${start}, but first received ${formatVersion(first)}${also}`;
  const site = { about: missed, by: first, with: [opened.event, first.change?.event] };
  return [createViolation('resumable', { ...site, with: [...site.with, missed.event] }, text)];
}

/**
 * Bookmarkable: before a bookmark, a watch has received every matching change after `after` and up
 * to the bookmark's version. After the bookmark, it receives only newer changes. A bookmark applies
 * only to its own watch, so a watch that resumes from an earlier version receives changes again.
 */
export function checkBookmarkable(watch: AlignedWatch): WatchViolation[] {
  const { matching, from, received } = watch;
  const found: WatchViolation[] = [];
  const known = new Set<number>();
  let best: BookmarkEvent | undefined;
  /** All required changes before `next` have been received. */
  let next = from;
  let blamed = -1;
  for (const one of received) {
    if (one.kind === 'observed') {
      if (best && one.index >= 0 && one.version <= best.version)
        found.push(reportLateChange(one, best));
      known.add(one.index);
      while (known.has(next)) next++;
      continue;
    }
    if (!best || best.version < one.version) best = one;
    const missing = next < firstAfter(watch, one.version) ? matching[next] : undefined;
    if (missing && blamed !== next) found.push(reportEarlyBookmark(one, missing));
    if (missing) blamed = next;
  }
  return found;
}

function reportLateChange(one: ReceivedChange, bookmark: BookmarkEvent): WatchViolation {
  const after = `after a bookmark for version ${bookmark.version}`;
  const text = `${one.watcher} received ${formatVersion(one)} ${after}`;
  return createViolation('bookmarkable', { about: one, by: one, with: [bookmark.event] }, text);
}

function reportEarlyBookmark(bookmark: BookmarkEvent, missing: StoreChange): WatchViolation {
  const prefix = `${bookmark.watcher} received a bookmark for version`;
  const text = `${prefix} ${bookmark.version} without having received ${formatVersion(missing)}`;
  return createViolation(
    'bookmarkable',
    { about: missing, by: bookmark, with: [missing.event] },
    text,
  );
}
