/** The reading of a Jepsen history that the user's assumptions select: its order and its keys. */
import { ok, type Result } from '../../../base/result.ts';
import type { Assumption } from '../../../checkers/claims/assumptions.ts';
import type { Entry } from '../entries.ts';
import { buildHistory, type History, type Operation } from './history.ts';
import type { KeySource } from './keys.ts';
import { READS } from './operations.ts';
import { isTimeout } from '../../exchange/history-warnings.ts';

export interface Ordering {
  readonly assumption: Assumption;
  readonly field: string;
  /** Returns null for an entry without the field. */
  getRank(entry: Entry): number | null;
}

export const ORDERINGS: readonly Ordering[] = [
  { assumption: 'time-order', field: ':time', getRank: getTime },
  {
    assumption: 'index-order',
    field: ':index',
    getRank: ({ fields: { index } }) => toNumber(index),
  },
];

/** `at` is in whole microseconds, which may be too coarse if the file's unit is not nanoseconds. */
function getTime({ at, fields }: Entry): number | null {
  const time = fields['time'] ?? fields['timestamp'];
  const written = toNumber(time);
  // jepsen.history writes -1 for a missing time.
  if (written !== null) return written === -1 ? null : written;
  return at ?? (typeof time === 'string' ? readClock(time) : null);
}

function toNumber(value: unknown): number | null {
  const number = typeof value === 'string' && value !== '' ? Number(value) : value;
  return typeof number === 'number' && !Number.isNaN(number) ? number : null;
}

/** Returns the seconds of a time of day, as a spreadsheet writes it. */
function readClock(text: string): number | null {
  const match = /(\d+):(\d\d)(?::(\d\d))?(?:[.,](\d+))?\s*([ap]m)?/i.exec(text);
  if (!match) return null;
  const [, hours, minutes, seconds = 0, fraction = 0, half] = match;
  const hour = half ? (Number(hours) % 12) + (/^p/i.test(half) ? 12 : 0) : Number(hours);
  return 3600 * hour + 60 * Number(minutes) + Number(`${seconds}.${fraction}`);
}

/** Returns the first entry that ranks before an earlier one. */
export function findEarlyEntry(
  entries: readonly Entry[],
  { getRank }: Ordering,
): Entry | undefined {
  let latest = -Infinity;
  return entries.find((entry) => {
    const rank = entry.isNemesis ? null : getRank(entry);
    if (rank === null) return false;
    latest = Math.max(latest, rank);
    return rank < latest;
  });
}

function sortEntries(entries: readonly Entry[], { getRank }: Ordering): Entry[] {
  let last = -Infinity;
  // An entry without the field stays behind the one before it.
  const ranked = entries.map((entry) => ({ entry, rank: (last = getRank(entry) ?? last) }));
  return ranked.sort((a, b) => a.rank - b.rank || 0).map(({ entry }) => entry);
}

/** For each guessed source of keys: the assumption that confirms it, and the other reading. */
export const KEY_READINGS: {
  readonly [Guessed in KeySource]?: {
    readonly taken: Assumption;
    readonly other: Assumption;
    readonly source: KeySource;
  };
} = {
  results: { taken: 'keyed-pairs', other: 'plain-pairs', source: 'field' },
  locks: { taken: 'separate-locks', other: 'one-lock', source: 'owners' },
  owners: { taken: 'one-lock', other: 'separate-locks', source: 'locks' },
};

/** Applying the same assumptions again changes nothing. */
export function applyAssumptions(
  history: History,
  assume: readonly Assumption[] = [],
): Result<History> {
  const { source, keySource, title } = history;
  const ordering = ORDERINGS.find((one) => {
    return assume.includes(one.assumption) && findEarlyEntry(source.entries, one);
  });
  const reading = KEY_READINGS[keySource];
  const isPlain = keySource === 'pairs' && assume.includes('plain-pairs');
  const other = reading && assume.includes(reading.other) ? reading.source : keySource;
  const keys = isPlain ? 'field' : other;
  if (!ordering && keys === keySource) return ok(history);
  const entries = ordering ? sortEntries(source.entries, ordering) : source.entries;
  const built = buildHistory({ ...source, entries }, 'jepsen', keys);
  return built.ok ? ok({ ...built.value, title }) : built;
}

/** True for a call that may have had an effect, although the history says `:fail`. */
export function isFailedTimeout({ outcome, name, wholeError }: Operation): boolean {
  return outcome === 'fail' && !READS.has(name) && isTimeout(wholeError);
}

export function openTimeouts(history: History): History {
  const open = (one: Operation): Operation =>
    isFailedTimeout(one) ? { ...one, outcome: 'info' } : one;
  return { ...history, operations: history.operations.map(open) };
}
