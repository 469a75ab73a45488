/** The helpers of an imported machine, from its functions' closures, as a file's text. */
import { tokenize } from '../../program/tokens.ts';
import { readField, type ClosureReader } from '../../runtime/texts/closures.ts';
import type { Definition } from '../../runtime/definition.ts';
import { listCode } from './code.ts';
import type { MachineSource } from './definition.ts';
import { listNested } from './nested-fields.ts';
import { API_OBJECTS } from '../../runtime/memory/snapshot.ts';

/** For each function. These limits keep the walk out of the depths of a package. */
const MAX_LENGTH = 8000;
const MAX_VALUES = 500;

/** A function without a call has no helper. */
const CALL = /[\w$)\].]\s*\(/;

interface Reached {
  readonly name: string;
  readonly value: unknown;
  /** Those of the function that has named it. */
  readonly words: ReadonlySet<string>;
  /** The object of a method. */
  readonly owner?: object;
}

interface Found {
  readonly definitions: readonly string[];
  readonly isComplete: boolean;
}

const FOUND = new WeakMap<object, Found>();

/** Sets the source's text for the functions that it has so far. */
export function readHelpers({ texts, readClosure }: Definition, source: MachineSource): void {
  if (texts !== null || readClosure === null) return;
  const contexts = source.charts.map(({ machine }): unknown => machine.config.context);
  const given = [...source.inputs.values()].flatMap((one) => [...listNested(Object(one)).fixed]);
  const classes = given.map((one): unknown => one.constructor).filter(isClass);
  const own = [...contexts, ...classes].filter((one) => typeof one === 'function');
  const found = [...own, ...source.functions.flatMap(listCode)].map((code) => {
    const one = FOUND.get(code) ?? findHelpers(code, readClosure);
    FOUND.set(code, one);
    return one;
  });
  source.text = [...new Set(found.flatMap((one) => one.definitions))].join(';');
  source.isTextComplete = found.every((one) => one.isComplete);
}

function findHelpers(code: object, read: ClosureReader): Found {
  const definitions: string[] = [];
  const queue: Reached[] = [{ name: isClass(code) ? 'class' : '', value: code, words: new Set() }];
  const seen = new Set<unknown>();
  let length = 0;
  let isComplete = true;
  // The loop also reaches the values that it adds.
  for (const [index, reached] of queue.entries()) {
    const { name, value, owner } = reached;
    if (index > MAX_VALUES || length > MAX_LENGTH) return { definitions, isComplete: false };
    queue.push(...listMembers(reached));
    if (typeof value !== 'function') continue;
    const text = Function.prototype.toString.call(value);
    if (name !== '' && /["']xstate\./.test(text)) continue;
    if (name !== '') definitions.push(isClass(value) ? text : define(name, text));
    if (seen.has(value)) continue;
    seen.add(value);
    length += name === '' ? 0 : text.length;
    if (!CALL.test(text)) continue;
    const words = new Set(tokenize(text));
    const variables = text.includes('[native code]') ? null : read(value, words);
    isComplete &&= variables !== null;
    for (const [key, one] of variables ?? []) queue.push({ name: key, value: one, words });
    if (owner && words.has('this')) queue.push({ name, value: owner, words });
  }
  return { definitions, isComplete };
}

/** Returns the members that the code names, or else all the functions of a table. */
function listMembers({ name, value, words }: Reached): Reached[] {
  const owner: object = Object(value);
  if (owner !== value || API_OBJECTS.has(owner) || ArrayBuffer.isView(owner)) return [];
  const isCollection = owner instanceof Map || owner instanceof Set;
  const isBuiltIn = isCollection || Array.isArray(owner);
  const isMember = (key: string): boolean => key in owner && !(key in Function.prototype);
  const named = isBuiltIn ? [] : [...words].filter(isMember);
  if (named.length > 0 || typeof value === 'function')
    return named.map((key) => ({ name: key, value: readField(owner, key), words, owner }));
  const items = isCollection
    ? [...owner.values()]
    : Object.keys(owner).map((key) => readField(owner, key));
  return items
    .filter((one) => Object(one) === one)
    .slice(0, MAX_VALUES)
    .map((one) => ({ name, value: one, words }));
}

function isClass(value: unknown): boolean {
  return typeof value === 'function' && /^class\b/.test(Function.prototype.toString.call(value));
}

function define(name: string, text: string): string {
  const isArrow = /^(?:\(|[\w$]+\s*=>)/.test(text);
  return `const ${name}=${isArrow ? text : `function${text.slice(text.indexOf('('))}`}`;
}
