/** `role.command`: declares a command, and converts the words that a user gives it. */
import { type ArgumentSpec, MAX_ARGUMENTS } from '../../../kernel/parts/command-spec.ts';
import { findLine, UsageError } from '../../program/errors.ts';
import { toFunction, toName } from '../arguments.ts';
import { show } from '../environment/show.ts';
import { requireDescribing, type Definition, type RoleDefinition } from '../definition.ts';
import { describeLine } from '../../../base/source-line.ts';

const USAGE = "role.command('put', { key: 'x', value: 1 }, (me, { key, value }) => …)";

export function declareCommand(
  definition: Definition,
  role: RoleDefinition,
  [given, ...rest]: readonly unknown[],
): void {
  requireDescribing(definition, 'role.command');
  const name = toWord(given, 'A command’s name');
  const earlier = role.commands.get(name);
  if (earlier) {
    throw new UsageError(
      `“${role.name}” already has a command “${name}”, in ${describeLine(earlier.line)}.`,
    );
  }
  const [examples, code] = rest.length === 1 ? [{}, ...rest] : rest;
  const handler = toFunction(code, 'A command’s handler');
  const isObject = typeof examples === 'object' && examples !== null && !Array.isArray(examples);
  if (!isObject || handler.length > rest.length) {
    throw new UsageError(`Declare a command’s arguments before its handler, as in ${USAGE}.`);
  }
  const args = Object.entries(examples).map(toArgument);
  if (args.length > MAX_ARGUMENTS) {
    throw new UsageError(`A command can have at most ${MAX_ARGUMENTS} arguments.`);
  }
  const call = (me: unknown, words: unknown) => handler(me, readArguments(args, words));
  role.commands.set(name, { name, args, call, handler, line: findLine(definition.file) });
}

/** The console splits a line at spaces. */
function toWord(value: unknown, what: string): string {
  const name = toName(value, what);
  if (!name.includes(' ')) return name;
  throw new UsageError(`${what} should be one word, not ${show(name)}.`);
}

function toArgument([given, example]: [string, unknown]): ArgumentSpec {
  const name = toWord(given, 'An argument’s name');
  const argument = findArgument(name, example);
  if (argument) return argument;
  const expected = 'an integer, a string of 1 to 64 characters, or a list of such strings';
  throw new UsageError(`The example of “${name}” should be ${expected}, not ${show(example)}.`);
}

/** Returns null if no command can take such a value. */
export function findArgument(name: string, example: unknown): ArgumentSpec | null {
  if (typeof example === 'number' && Number.isInteger(example) && Math.abs(example) < 1e9)
    return { name, isInteger: true, example: String(example) };
  if (isValue(example)) return { name, example };
  const choices: unknown[] = Array.isArray(example) ? [...example] : [];
  if (isValue(choices[0]) && choices.every(isValue)) return { name, choices, example: choices[0] };
  return null;
}

function isValue(value: unknown): value is string {
  return typeof value === 'string' && value.length <= 64 && /^[^\p{Cc}\p{Cs}]+$/u.test(value);
}

/** The engine has checked the words against the declaration. */
export function readArguments(args: readonly ArgumentSpec[], words: unknown): object {
  const entries = args.map(({ name, isInteger }, index) => {
    const word = String(Reflect.get(Object(words), index));
    return [name, isInteger ? Number(word) + 0 : word];
  });
  return Object.fromEntries(entries);
}
