/**
 * The nine watch guarantees and their violations. The names are etcd's. Six come from its API
 * guarantees (etcd.io, Learning, "etcd API guarantees", Watch APIs), and three from its robustness
 * tests (tests/robustness/validate/watch.go). Versions are store-wide, like etcd's revisions and
 * Flux's root numbers.
 */
import { toWitness } from '../claims/stated.ts';
import type { BookmarkEvent, ObservedEvent } from './record.ts';
import type { AlignedWatch } from './align.ts';

export const WATCH_GUARANTEES = [
  'ordered',
  'unique',
  'reliable',
  'atomic',
  'resumable',
  'bookmarkable',
  'filter',
  'previous value',
  'is create',
] as const;

export type WatchGuarantee = (typeof WATCH_GUARANTEES)[number];

export interface WatchViolation {
  readonly guarantee: WatchGuarantee;
  readonly watcher: string;
  /** The change that was repeated, missing or wrong. */
  readonly version: number;
  readonly key: string;
  /** Index of the watch event that reveals the violation. */
  readonly event: number;
  /** Describes the violation to the user. */
  readonly sentence: string;
  /** Indexes of the events that show the result, in ascending order. */
  readonly witness: readonly number[];
}

/** Checks one watch against one guarantee. */
export type WatchCheck = (watch: AlignedWatch) => readonly WatchViolation[];

/** The change that a violation concerns, the event that reveals it, and other witness events. */
interface ViolationSite {
  readonly about: { readonly version: number; readonly key: string };
  readonly by: ObservedEvent | BookmarkEvent;
  readonly with?: readonly (number | undefined)[];
}

/** @param text the sentence without its full stop */
export function createViolation(
  guarantee: WatchGuarantee,
  { about, by, with: others = [] }: ViolationSite,
  text: string,
): WatchViolation {
  const { watcher, event } = by;
  const numbers = [event, ...others].filter((number) => number !== undefined);
  const witness = toWitness(numbers);
  const { version, key } = about;
  return { guarantee, watcher, version, key, event, sentence: `${text}.`, witness };
}

/** Formats a version: "version 4 of car". */
export function formatVersion({
  version,
  key,
}: {
  readonly version: number;
  readonly key: string;
}): string {
  return `version ${version} of ${key}`;
}
