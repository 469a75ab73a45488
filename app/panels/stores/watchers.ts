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
import { canonical, type Json } from '../../../sim-core/base/json.ts';
import type { WatchBreach } from '../../../sim-core/checkers/watches/breach.ts';
import type { StoreChange } from '../../../sim-core/checkers/watches/changes.ts';
import { judgeWatches } from '../../../sim-core/checkers/watches/judge.ts';
import {
  gatherWatches,
  type ObservedEvent,
  type Watch,
} from '../../../sim-core/checkers/watches/record.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { fieldsOf } from '../../words/words.ts';
import { commitsUpTo, storeFacts, type CommitFact } from '../../survey/store-facts.ts';
import { openingsOf, type Opening } from './openings.ts';

export interface WatcherRow extends Opening {
  readonly marks: readonly WatchedCommit[];
  /** Number of changes that the watcher has not been notified of yet. */
  readonly behind: number;
  readonly isOver: boolean;
  readonly broken: readonly WatchBreach[];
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
export function watchersAt(trace: Trace, event: number): readonly WatcherRow[] {
  const { record, see } = gatherWatches();
  for (const fact of storeFacts(trace)) if (fact.index <= event) see(fact);
  const written = commitsUpTo(trace, event);
  return openingsOf(trace).flatMap((opening): WatcherRow[] => {
    if (opening.opened > event) return [];
    const watch = record.watches.find(({ opened }) => opened?.event === opening.begun);
    const commits = commitsTo(opening, written);
    return [rowOf(opening, { event, commits, watch: watch ?? null })];
  });
}

/** A commit's effect on one key. */
interface Touch extends StoreChange {
  /** True if the commit named the key itself, not a parent directory. */
  readonly isNamed: boolean;
}

interface Seen {
  /** The event at the playhead. */
  readonly event: number;
  readonly commits: readonly Touch[];
  /** Null until the first notification. */
  readonly watch: Watch | null;
}

function rowOf(opening: Opening, { event, commits, watch }: Seen): WatcherRow {
  const isOver = opening.ended >= 0 && opening.ended <= event;
  const told = (watch?.received ?? []).filter((one) => one.kind === 'observed');
  const story = { opening, isOver, told, commits, start: told[0]?.version ?? null };
  const marks = commits.map((commit, place): WatchedCommit => {
    const { version } = commit;
    const tellings = tellingsOf(story, commit);
    return {
      version,
      value: commit.value,
      outcome: becameOf(story, place, tellings),
      event: tellings[0]?.event ?? commit.event,
    };
  });
  const owed = commits.filter((_, place) => !NOT_OWED.has(marks[place]?.outcome ?? 'told'));
  return {
    ...opening,
    marks,
    behind: marks.filter(({ outcome }) => outcome === 'not yet').length,
    isOver,
    broken: watch ? breachesOf(watch, owed) : [],
  };
}

const NOT_OWED: ReadonlySet<WatchOutcome> = new Set<WatchOutcome>(['same', 'not named']);

/** A watcher with its commits and notifications. */
interface Story {
  readonly opening: Opening;
  readonly isOver: boolean;
  readonly commits: readonly Touch[];
  readonly told: readonly ObservedEvent[];
  /** The version of the first response, or null if there is none yet. */
  readonly start: number | null;
}

function becameOf(story: Story, place: number, tellings: readonly ObservedEvent[]): WatchOutcome {
  const { opening, isOver, commits, told, start } = story;
  const commit = commits[place];
  if (!commit) return 'not yet';
  const { version, isNamed } = commit;
  const has = (flag: string) => opening.flags.includes(flag);
  if (isOverwritten(commit, commits[place + 1])) return 'merged';
  const [first, again] = tellings;
  if (first && again && !isInPieces(story)) return 'told twice';
  if (first) return told.some((one) => isOvertaking(one, first)) ? 'told late' : 'told';
  if (start === null ? commit.event < opening.opened : version < start) return 'before';
  if (!isNamed && !has('WATCH_FULL')) return 'not named';
  const compares = has('WATCH_FULL') || has('WATCH_UNIQ');
  const isSame = canonical(commit.value) === canonical(commits[place - 1]?.value);
  if (compares && isSame) return 'same';
  if (told.some((one) => one.version > version)) return 'left out';
  return isOver ? 'over' : 'not yet';
}

/** An append in the same version does not count as an overwrite. */
function isOverwritten({ version, value }: Touch, next: Touch | undefined): boolean {
  return next?.version === version && !String(next.value).startsWith(String(value));
}

function isOvertaking(one: ObservedEvent, late: ObservedEvent): boolean {
  return one.event < late.event && one.version > late.version;
}

/** The first response carries the current value, so it also reports the last change before it. */
function tellingsOf(story: Story, { version }: Touch): readonly ObservedEvent[] {
  const { told, commits, start } = story;
  const isBefore = start !== null && version <= start;
  const isThere = isBefore && !commits.some((one) => version < one.version && one.version <= start);
  // For an appended value, the first response includes all earlier pieces.
  const isTold = isThere || (isBefore && isInPieces(story));
  return told.filter((one) => one.version === (isTold ? start : version));
}

function isInPieces({ opening: { flags } }: Story): boolean {
  return flags.includes('WATCH_APPEND') || flags.includes('STREAM');
}

/**
 * Checks only that every change was delivered, once and in order. Values are not compared with
 * commits, because the first response is not a change and appended pieces arrive separately.
 */
function breachesOf(watch: Watch, owed: readonly StoreChange[]): readonly WatchBreach[] {
  const store = watch.opened?.store ?? '';
  const record = { stores: new Map([[store, owed]]), watches: [watch] };
  const isTold = (version: number) =>
    watch.received.some((one) => one.kind === 'observed' && one.version === version);
  return judgeWatches(record, ['ordered', 'unique', 'reliable']).filter(
    ({ guarantee, version }) =>
      (guarantee !== 'reliable' || !isTold(version)) &&
      (guarantee !== 'unique' || watch.opened?.pieces === undefined),
  );
}

/** Returns the commits to the key or to a parent directory, each with the key's resulting value. */
function commitsTo({ key }: Opening, written: readonly CommitFact[]): readonly Touch[] {
  return written
    .filter((commit) => `${key}.`.startsWith(`${commit.key}.`))
    .map((commit): Touch => {
      const { version, event } = commit;
      const isNamed = commit.key === key;
      const path = key.slice(commit.key.length).split('.').slice(1);
      const value = isNamed ? commit.value : valueIn(commit.value, path);
      return { key, version, value, event, isNamed };
    });
}

/** Returns a key's value after a parent directory was replaced. */
function valueIn(replaced: Json, path: readonly string[]): Json {
  const entry = path.reduce<Json>((directory, name) => {
    return fieldsOf(fieldsOf(directory)['data'] ?? null)[name] ?? null;
  }, replaced);
  const { type, data = null } = fieldsOf(entry);
  return type === 'val' ? data : entry;
}
