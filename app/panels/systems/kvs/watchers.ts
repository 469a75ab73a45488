/**
 * Watcher rows for Flux's KVS. Compares the commits to a key with the notifications that its
 * watcher received.
 *
 *     committed   2 reserved   3 starting   4 running   5 complete
 *     JSC.2       before       notified     skipped     notified          violated: reliable
 *
 * A watch's first response is the current value, not a change. The watch checkers decide whether a
 * guarantee is violated.
 */
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { WatchViolation } from '../../../../sim-core/checkers/watches/violation.ts';
import type { StoreChange } from '../../../../sim-core/checkers/watches/changes.ts';
import { checkWatches } from '../../../../sim-core/checkers/watches/check.ts';
import {
  createWatchRecorder,
  type ObservedEvent,
  type Watch,
} from '../../../../sim-core/checkers/watches/record.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import {
  commitsUpTo,
  storeFacts,
  type CommitFact,
} from '../../../model/trace-index/store-facts.ts';
import { read } from '../../../model/shapes/shape.ts';
import { findWatchLifetimes, type WatchLifetime } from './watch-lifetimes.ts';
import { TREE_OBJECT, DIRECTORY } from './kvs-state.ts';

export interface WatcherRow extends WatchLifetime {
  readonly marks: readonly WatchedCommit[];
  /** Number of changes that the watcher has not been notified of yet. */
  readonly behind: number;
  readonly isOver: boolean;
  readonly broken: readonly WatchViolation[];
}

/** A commit that changed the watched key. */
export interface WatchedCommit {
  readonly version: number;
  readonly value: Json;
  /** The link target: the notification, or the commit if there is none. */
  readonly event: number;
  readonly outcome: WatchOutcome;
}

export type WatchOutcome =
  | 'told'
  | 'told twice'
  | 'told late'
  | 'left out'
  | 'not yet'
  /** Overwritten within the same version, so no client can have seen this value. */
  | 'merged'
  /** The value is unchanged, and the watcher asked only for changes. */
  | 'same'
  /** The commit named a parent directory, but the watcher matches only the key's own name. */
  | 'not named'
  | 'before'
  | 'over';

/** Returns the watchers that are open or already closed at an event. */
export function computeWatchers(trace: Trace, event: number): readonly WatcherRow[] {
  const { record, see } = createWatchRecorder();
  for (const fact of storeFacts(trace)) if (fact.index <= event) see(fact);
  const written = commitsUpTo(trace, event);
  return findWatchLifetimes(trace).flatMap((lifetime): WatcherRow[] => {
    if (lifetime.opened > event) return [];
    const watch = record.watches.find(({ opened }) => opened?.event === lifetime.begun);
    const commits = findCommits(lifetime, written);
    return [buildRow(lifetime, { event, commits, watch: watch ?? null })];
  });
}

/** A commit's effect on one key. */
interface KeyCommit extends StoreChange {
  /** True if the commit named the key itself, not a parent directory. */
  readonly isNamed: boolean;
}

interface WatchInput {
  /** The event at the playhead. */
  readonly event: number;
  readonly commits: readonly KeyCommit[];
  /** Null until the first notification. */
  readonly watch: Watch | null;
}

function buildRow(lifetime: WatchLifetime, { event, commits, watch }: WatchInput): WatcherRow {
  const isOver = lifetime.ended >= 0 && lifetime.ended <= event;
  const notified = (watch?.received ?? []).filter((one) => one.kind === 'observed');
  const history = {
    opening: lifetime,
    isOver,
    told: notified,
    commits,
    start: notified[0]?.version ?? null,
  };
  const marks = commits.map((commit, place): WatchedCommit => {
    const { version } = commit;
    const notifications = findNotifications(history, commit);
    return {
      version,
      value: commit.value,
      outcome: classifyCommit(history, place, notifications),
      event: notifications[0]?.event ?? commit.event,
    };
  });
  const owed = commits.filter((_, place) => !NOT_OWED.has(marks[place]?.outcome ?? 'told'));
  return {
    ...lifetime,
    marks,
    behind: marks.filter(({ outcome }) => outcome === 'not yet').length,
    isOver,
    broken: watch ? findBreaches(watch, owed) : [],
  };
}

const NOT_OWED: ReadonlySet<WatchOutcome> = new Set<WatchOutcome>(['same', 'not named']);

/** A watcher with its commits and notifications. */
interface WatchHistory {
  readonly opening: WatchLifetime;
  readonly isOver: boolean;
  readonly commits: readonly KeyCommit[];
  readonly told: readonly ObservedEvent[];
  /** The version of the first response, or null if there is none yet. */
  readonly start: number | null;
}

function classifyCommit(
  history: WatchHistory,
  place: number,
  notifications: readonly ObservedEvent[],
): WatchOutcome {
  const { opening, isOver, commits, told: notified, start } = history;
  const commit = commits[place];
  if (!commit) return 'not yet';
  const { version, isNamed } = commit;
  const has = (flag: string) => opening.flags.includes(flag);
  if (isOverwritten(commit, commits[place + 1])) return 'merged';
  const [first, again] = notifications;
  if (first && again && !isInPieces(history)) return 'told twice';
  if (first) return notified.some((one) => isOvertaking(one, first)) ? 'told late' : 'told';
  if (start === null ? commit.event < opening.opened : version < start) return 'before';
  if (!isNamed && !has('WATCH_FULL')) return 'not named';
  const compares = has('WATCH_FULL') || has('WATCH_UNIQ');
  const isSame = canonical(commit.value) === canonical(commits[place - 1]?.value);
  if (compares && isSame) return 'same';
  if (notified.some((one) => one.version > version)) return 'left out';
  return isOver ? 'over' : 'not yet';
}

/**
 * True if the next commit overwrites this one within the same version. An append does not count as
 * an overwrite.
 */
function isOverwritten({ version, value }: KeyCommit, next: KeyCommit | undefined): boolean {
  return next?.version === version && !String(next.value).startsWith(String(value));
}

function isOvertaking(one: ObservedEvent, late: ObservedEvent): boolean {
  return one.event < late.event && one.version > late.version;
}

/**
 * Returns the notifications that report a commit. The first response carries the current value, so
 * it also reports the last change before the watch started.
 */
function findNotifications(
  history: WatchHistory,
  { version }: KeyCommit,
): readonly ObservedEvent[] {
  const { told: notified, commits, start } = history;
  const isBefore = start !== null && version <= start;
  const isInitialValue =
    isBefore && !commits.some((one) => version < one.version && one.version <= start);
  // For an appended value, the first response includes all earlier pieces.
  const isNotified = isInitialValue || (isBefore && isInPieces(history));
  return notified.filter((one) => one.version === (isNotified ? start : version));
}

function isInPieces({ opening: { flags } }: WatchHistory): boolean {
  return flags.includes('WATCH_APPEND') || flags.includes('STREAM');
}

/**
 * Returns violations of three guarantees: every change is delivered, once, and in order. Values are
 * not compared with commits, because the first response is not a change and appended pieces arrive
 * separately.
 */
function findBreaches(watch: Watch, owed: readonly StoreChange[]): readonly WatchViolation[] {
  const store = watch.opened?.store ?? '';
  const record = { stores: new Map([[store, owed]]), watches: [watch] };
  const isNotified = (version: number) =>
    watch.received.some((one) => one.kind === 'observed' && one.version === version);
  return checkWatches(record, ['ordered', 'unique', 'reliable']).filter(
    ({ guarantee, version }) =>
      (guarantee !== 'reliable' || !isNotified(version)) &&
      (guarantee !== 'unique' || watch.opened?.pieces === undefined),
  );
}

/** Returns the commits to the key or to a parent directory, each with the key's resulting value. */
function findCommits({ key }: WatchLifetime, written: readonly CommitFact[]): readonly KeyCommit[] {
  return written
    .filter((commit) => `${key}.`.startsWith(`${commit.key}.`))
    .map((commit): KeyCommit => {
      const { version, event } = commit;
      const isNamed = commit.key === key;
      const path = key.slice(commit.key.length).split('.').slice(1);
      const value = isNamed ? commit.value : readValue(commit.value, path);
      return { key, version, value, event, isNamed };
    });
}

/** Returns a key's value after a parent directory was replaced. */
function readValue(replaced: Json, path: readonly string[]): Json {
  const entry = path.reduce<Json>(
    (directory, name) => read(DIRECTORY, directory).data[name] ?? null,
    replaced,
  );
  const { type, data } = read(TREE_OBJECT, entry);
  return type === 'val' ? data : entry;
}
