/**
 * Summaries of the fields of nodes and messages. A summary leaves out which node a name refers to,
 * and lists the numbers apart, so that `features.ts` can replace them with their ranks.
 */
import { dropExact } from '../../conventions/exact.ts';
import { getFields, isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { MAP, SET } from '../../conventions/packed.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';
import { describeProgress } from '../../trace/words/user-script.ts';
import { hash64 } from '../states/values.ts';

export interface Summary {
  /** A hash of the value without its numbers. */
  readonly shape: number;
  readonly numbers: readonly number[];
  /** For each number, the name of the field that holds it. */
  readonly keys: readonly string[];
}

/** A field's path, such as `['raft', 'log']`, and its value. */
export type Field = readonly [path: readonly string[], value: Json];

/** The role of each node, by name. */
export type Roles = ReadonlyMap<string, string>;

/** Lists a node's fields. The names with a `$` are those by which a claim reads the rest. */
export function listFields({ status, value, fields }: NodeView, roles: Roles): Field[] {
  const { $runtime = null, $ghost = null, ...own } = dropExact(fields);
  return [
    [['$up'], status],
    // A role that is no machine has the value `{}`, and must not repeat `$up` while it is down.
    [['$value'], value ?? {}],
    [['$traitor'], getFields($ghost)['isTraitor'] ?? null],
    [['$script'], describeProgress($runtime)],
    ...Object.entries(own).flatMap(([key, one]) => splitField([[key], one], roles)),
  ];
}

const MAX_PATH = 3;
const MIN_PARTS = 3;

/** Splits a large record, such as an instance of a class that holds the whole protocol. */
function splitField(field: Field, roles: Roles): Field[] {
  const [path, value] = field;
  if (!isObject(value) || path.length === MAX_PATH) return [field];
  const parts = Object.entries(value);
  const isRecord = parts.every(([key]) => !roles.has(key) && !/\d/.test(key));
  if (!isRecord || parts.length < MIN_PARTS) return [field];
  return parts.flatMap(([key, one]) => splitField([[...path, key], one], roles));
}

/** @param self the node that has or receives the value */
export function summarise([path, value]: Field, self: string, roles: Roles): Summary {
  const numbers: number[] = [];
  const keys: string[] = [];
  const addNumber = (number: number, key: string): string => {
    numbers.push(number);
    keys.push(key);
    return '#';
  };
  const describe = (one: Json, key: string): string => {
    if (typeof one === 'number') return addNumber(one, key);
    if (typeof one === 'string') {
      if (one === self) return '$self';
      return roles.get(one) ?? one.replace(/\d{1,15}/g, (digits) => addNumber(Number(digits), key));
    }
    if (Array.isArray(one)) return `[${one.map((item) => describe(item, key)).join()}]`;
    if (!isObject(one)) return String(one);
    const items = Object.entries(one).map(([name, item]) => {
      const isCollection = name === SET || name === MAP || roles.has(name);
      return `${describe(name, key)}:${describe(item, isCollection ? key : name)}`;
    });
    return `{${items.join()}}`;
  };
  const [shape] = hash64(`${path.join('.')}=${describe(value, path.at(-1) ?? '')}`);
  return { shape, numbers, keys };
}
