/** History entries: the invocations, completions and nemesis actions that every syntax has. */
import { coerceKeyword, isObject, type Fields } from '../../../base/fields.ts';
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/quoted.ts';
import { err, ok, withLine, type Result } from '../../../base/result.ts';
import { parseTimestamp, TICKS_PER_UNIT } from '../../exchange/timestamp.ts';
import { toText } from '../edn/atoms.ts';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

export interface Entry {
  readonly line: number;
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
  /** The other fields, such as the process, the index and the logged time. */
  readonly details: Fields;
}

export interface Entries {
  readonly entries: readonly Entry[];
  readonly notices: readonly string[];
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
  for (const { value: fields, line } of values) {
    const refuse = (problem: string) => err(withLine(line, problem));
    if (!isObject(fields)) return refuse(`an entry must be a map, not ${quoted(fields)}.`);
    const { type: written, f, key = null, value = null, error = null, ...others } = fields;
    const keyword = coerceKeyword(toName(written ?? null), TYPES);
    const type = TYPES.find((one) => one === keyword);
    if (!type) return refuse(`“type” must be invoke, ok, fail or info, not ${quoted(written)}.`);
    if ((others['process'] ?? '') === '') return refuse(NO_PROCESS);
    const process = toName(others['process'] ?? null);
    entries.push({
      line,
      process,
      type,
      name: toName(f ?? 'txn'),
      key: key === null ? null : toText(key),
      value,
      error,
      at: toMicros(others['time'] ?? null, perSecond),
      isNemesis: /^nemesis(?![a-z])/i.test(process),
      details: others,
    });
  }
  return ok(entries);
}

export function describeCut(lastLine: number): string {
  return `The file is cut off. It was read up to the last whole entry, on line ${lastLine}.`;
}

const NO_PROCESS =
  'this entry has no “process”, so its invocation cannot be matched with its completion. ' +
  'Give every entry the number of its client, as in “:process 0”.';

/** Some programs keep a keyword's colon when they write JSON. */
function toName(value: Json): string {
  const text = toText(value);
  return text.startsWith(':') ? text.slice(1) : text;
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
