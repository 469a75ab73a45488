/**
 * Lenient JSON input. Repairs quoted numbers and booleans, and `null` in place of an omitted field.
 * The schema decides where to repair, so a node named "1" stays a string.
 */
import type * as z from 'zod/mini';

type Issue = z.core.$ZodIssue;
type Container = Record<PropertyKey, unknown>;

const NUMBER = /^\s*[-+]?\d+(?:\.\d+)?(?:e[-+]?\d+)?\s*$/i;
const BOOLEAN = /^\s*(?:true|false)\s*$/i;

/** Returns a repaired copy. Other mistakes stay in it, for the schema to report. */
export function repairFor(schema: z.ZodMiniType, input: unknown): unknown {
  if (input === undefined) return input;
  const copy: unknown = JSON.parse(JSON.stringify(input));
  // A repair can uncover further issues. Each repair removes a null or a string, so the loop ends.
  for (;;) {
    const issues = schema.safeParse(copy).error?.issues ?? [];
    if (!issues.map((issue) => repair(copy, issue)).includes(true)) return copy;
  }
}

/** Returns true if it changed something. */
function repair(root: unknown, issue: Issue): boolean {
  if (issue.code === 'unrecognized_keys') {
    const record = findContainer(root, issue.path);
    return issue.keys.map((key) => removeNull(record, key)).includes(true);
  }
  const key = issue.path.at(-1);
  const parent = findContainer(root, issue.path.slice(0, -1));
  if (key === undefined || parent === null) return false;
  const value = parent[key];
  if (typeof value !== 'string') return removeNull(parent, key);
  const unquoted = unquote(value, issue);
  if (unquoted !== null) parent[key] = unquoted;
  return unquoted !== null;
}

function unquote(text: string, issue: Issue): number | boolean | null {
  const expected = issue.code === 'invalid_type' ? issue.expected : null;
  if (expected === 'number' && NUMBER.test(text)) {
    return Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER ? Number(text) : null;
  }
  const isBoolean =
    expected === 'boolean' || (issue.code === 'invalid_value' && issue.values.includes(true));
  return isBoolean && BOOLEAN.test(text) ? /true/i.test(text) : null;
}

/** A null in a list is not an omitted field, so it stays. */
function removeNull(record: Container | null, key: PropertyKey): boolean {
  if (record === null || Array.isArray(record) || record[key] !== null) return false;
  return Reflect.deleteProperty(record, key);
}

function findContainer(value: unknown, [key, ...rest]: readonly PropertyKey[]): Container | null {
  if (typeof value !== 'object' || value === null) return null;
  const container = value as Container; // Any object can be indexed.
  return key === undefined ? container : findContainer(container[key], rest);
}
