/**
 * The code and the constants that the functions of an imported protocol reach. No compiler has seen
 * its module, so they come from the functions' closures, if the host can read those.
 */
import { findClosing, findOpening, tokenize, type Tokens } from '../../program/tokens.ts';
import { API_OBJECTS } from '../memory/snapshot.ts';
import { isKey } from './text-constants.ts';

/** Returns the variables of the function's closure that have these names, or null if it cannot. */
export type ClosureReader = (
  code: object,
  names: ReadonlySet<string>,
) => ReadonlyMap<string, unknown> | null;

/** These limits keep the walk out of the depths of a package. */
const MAX_FUNCTIONS = 40;
const MAX_OBJECTS = 1000;

export class Closures {
  /** One assignment for each helper and each table that the functions reach. */
  readonly definitions: string[] = [];
  /** False if the definitions leave out a value that the functions reach. */
  isComplete = true;
  private readonly read: ClosureReader;
  private readonly helpers = new Map<unknown, string>();
  private readonly objects = new Set<unknown>();

  constructor(read: ClosureReader) {
    this.read = read;
  }

  /** Returns the function's text, with each constant's value and each helper's unique name. */
  expand(code: object): Tokens {
    const tokens = tokenize(Function.prototype.toString.call(code));
    const variables = this.read(code, new Set(tokens));
    this.isComplete &&= variables !== null && !tokens.includes('native');
    const isUse = (at: number): boolean => !!variables?.has(tokens[at] ?? '') && !isKey(tokens, at);
    const shadowed = tokens.filter((_, at) => isUse(at) && mayDeclare(tokens, at));
    const isMethod = tokens[1] === '(' && tokens[0] !== 'function';
    const expanded = isMethod ? ['function'] : [];
    for (let index = 0; index < tokens.length; index++) {
      const token = tokens[index] ?? '';
      if (!isUse(index)) {
        expanded.push(token);
        continue;
      }
      const [value, end] = readPath(variables?.get(token), tokens, index);
      const printed = this.print(value);
      const isInlined = typeof value === 'function' || [value].flat().every(isText);
      if (isInlined && !shadowed.includes(token)) {
        const before = expanded.slice(-3).join('');
        // A compiler calls an imported function as `(0, module.helper)(…)`.
        const isWrapped = before === '(0,' && tokens[end + 1] === ')';
        if (isWrapped || before === '...') expanded.length -= 3;
        expanded.push(...printed);
        index = isWrapped ? end + 1 : end;
      } else {
        expanded.push(token);
        if (printed.length > 0) this.define(tokens[end] ?? '', printed);
      }
    }
    return expanded;
  }

  private define(name: string, value: Tokens): void {
    for (const token of [name, '=', ...value, ';']) this.definitions.push(token);
  }

  private print(value: unknown): Tokens {
    if (isText(value)) return [JSON.stringify(value)];
    if (!isData(value)) return [];
    if (typeof value === 'function') return [this.nameHelper(value)];
    const isList = Array.isArray(value) || value instanceof Set || value instanceof Map;
    if (Array.isArray(value) && value.every(isText)) return this.printList(value);
    if (this.objects.has(value)) return [];
    const isPlain = [Object.prototype, null].includes(Object.getPrototypeOf(value));
    if (this.objects.add(value).size > MAX_OBJECTS || !(isList || isPlain)) {
      this.isComplete = false;
      return [];
    }
    if (isList) return this.printList([...value]);
    return this.printList(Object.keys(value).map((key) => [key, readField(value, key)]));
  }

  private printList(items: readonly unknown[]): Tokens {
    return ['[', ...items.flatMap((item) => [...this.print(item), ',']), ']'];
  }

  private nameHelper(code: object): string {
    const known = this.helpers.get(code);
    if (known) return known;
    const name = `$helper${this.helpers.size}`;
    if (this.helpers.set(code, name).size > MAX_FUNCTIONS) this.isComplete = false;
    else this.define(name, this.expand(code));
    return name;
  }
}

function isText(value: unknown): value is string {
  return typeof value === 'string';
}

function isData(value: unknown): value is object {
  return Object(value) === value && !API_OBJECTS.has(Object(value));
}

/** Follows fields, as in `Kind.Put`. Returns the last value and the position of its name. */
function readPath(value: unknown, tokens: Tokens, index: number): [unknown, number] {
  const key = tokens[index + 2] ?? '';
  if (tokens[index + 1] !== '.' || !isData(value) || !Object.hasOwn(value, key))
    return [value, index];
  return readPath(readField(value, key), tokens, index + 2);
}

/** A module's exports are getters, which throw if their variable has no value yet. */
export function readField(object: object, key: string): unknown {
  try {
    return Reflect.get(object, key);
  } catch {
    return undefined;
  }
}

/** True if the name or the pattern that starts here may be declared or assigned. */
function mayDeclare(tokens: Tokens, start: number, end = start): boolean {
  const before = tokens[start - 1] ?? '';
  const after = tokens.slice(end + 1, end + 3).join(' ');
  if (/^(?:const|let|var|function|class)$/.test(before) || /^=(?! =)/.test(after)) return true;
  if (before === ',' && after.startsWith(';')) return true;
  if (!'([{,:.'.includes(before) || /^[.([]/.test(after)) return false;
  const opening = findOpening(tokens, start);
  if (opening < 0) return false;
  const closing = findClosing(tokens, opening);
  if (tokens[opening] !== '(') return mayDeclare(tokens, opening, closing);
  const isCondition = /^(?:if|while|switch)$/.test(tokens[opening - 1] ?? '');
  return !isCondition && ['=>', '{'].includes(tokens[closing + 1] ?? '');
}
