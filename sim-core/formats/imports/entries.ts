/** History entries: the invocations, completions and nemesis actions that every syntax has. */
import { coerceKeyword, isObject, type Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { quoted } from '../../base/text/quoted.ts';
import { err, ok, withLine, type Result } from '../../base/result.ts';
import { parseTimestamp, TICKS_PER_UNIT } from '../exchange/timestamp.ts';
import type { Gap } from './checkable.ts';
import { toText } from './edn/atoms.ts';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

export interface Entry {
  readonly line: number;
  /** Empty if the entry has none. */
  readonly process: string;
  readonly type: (typeof TYPES)[number];
  /** Jepsen's `:f`. */
  readonly name: string;
  readonly key: string | null;
  readonly value: Json;
  readonly error: Json;
  /** Whole microseconds, or null if the entry has no time. */
  readonly at: number | null;
  /** True if the nemesis made this entry. */
  readonly isNemesis: boolean;
  /** The file's fields. Those of an EDN entry may lack `type`, `key`, `value` and `error`. */
  readonly fields: Fields;
}

export interface Entries {
  readonly entries: readonly Entry[];
  readonly notices: readonly string[];
  readonly gaps: readonly Gap[];
  /** True if the file names no processes, so that they are made up. */
  readonly lacksProcesses?: boolean;
  /** True if the file has only completions, so that the invocations are made up. */
  readonly lacksInvocations?: boolean;
  /** True if the file has characters with which a text can have two spellings. */
  readonly mayVary?: boolean;
}

/** A value of the file, with the line on which it starts. */
export interface Located {
  readonly value: Json;
  readonly line: number;
}

export const NANOSECONDS = 1_000_000_000n;

/** @param perSecond the number of the file's time units in a second */
export function readEntries(values: readonly Located[], perSecond: bigint): Result<Entry[]> {
  const entries: Entry[] = [];
  for (const { value, line } of values) {
    const entry = readEntry(value, line, perSecond);
    if (typeof entry === 'string') return err(withLine(line, entry));
    entries.push(entry);
  }
  return ok(entries);
}

/**
 * Returns the entry, or what is wrong with it.
 * @param kept the fields that the entry keeps, if not all
 */
export function readEntry(
  fields: Json,
  line: number,
  perSecond: bigint,
  kept?: Fields,
): Entry | string {
  if (!isObject(fields)) return `an entry must be a map, not ${quoted(fields)}.`;
  const { type: written = null, f, key = null, value = null, error = null, time = null } = fields;
  const type = isType(written) ? written : coerceKeyword(toName(written), TYPES);
  if (!isType(type)) {
    return `“type” must be invoke, ok, fail or info, not ${quoted(fields['type'])}.`;
  }
  const client = fields['process'] ?? '';
  const process = typeof client === 'number' ? `${client}` : toName(client);
  return {
    line,
    process,
    type,
    name: toName(f ?? 'txn'),
    key: key === null ? null : toText(key),
    value,
    error,
    at: time === null ? null : toMicros(time, perSecond),
    isNemesis: typeof client !== 'number' && /^nemesis(?![a-z])/i.test(process),
    fields: kept ?? fields,
  };
}

function isType(value: Json): value is Entry['type'] {
  return value === 'invoke' || value === 'ok' || value === 'fail' || value === 'info';
}

export function describeCut(lastLine: number): Gap {
  return toCut(`The file is cut off. It was read up to the last whole entry, on line ${lastLine}.`);
}

export function toCut(sentence: string): Gap {
  return { sentence, undermines: 'both', line: Infinity };
}

export function refuseUnnamed({ line }: Entry): Result<never> {
  const problem =
    'this entry has no “process”, so its invocation cannot be matched with its completion. ' +
    'Give every entry the number of its client, as in “:process 0”.';
  return err(withLine(line, problem));
}

/** Returns the fields that an operation does not show, such as the index and the logged time. */
export function getDetails({ fields }: Entry): Fields {
  const { type: _, f: _f, key: _key, value: _value, error: _error, ...others } = fields;
  return others;
}

/** Some programs keep a keyword's colon when they write JSON. */
function toName(value: Json): string {
  const text = toText(value);
  return text[0] === ':' ? text.slice(1) : text;
}

function toMicros(time: Json, perSecond: bigint): number | null {
  if (typeof time === 'number' && time <= Number.MAX_SAFE_INTEGER && perSecond === NANOSECONDS) {
    // jepsen.history writes -1 for a missing time.
    return time < 0 ? null : Math.floor(time / 1000);
  }
  const stamp = parseTimestamp(time);
  if (!stamp) return null;
  const divisor = TICKS_PER_UNIT * (stamp.isDate ? 1n : perSecond);
  const micros = Number((stamp.ticks * 1_000_000n) / divisor);
  return Number.isSafeInteger(micros) ? micros : null;
}
