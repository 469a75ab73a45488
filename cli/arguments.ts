/** Command-line argument parsing. */
import { parseArgs } from 'node:util';
import { suggest } from '../sim-core/base/nearest.ts';
import { quoted } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';

/** The options that a command accepts, without their dashes. */
export interface Options {
  /** Options without a value: `--json`. */
  readonly switches: readonly string[];
  /** Options with one value: `--seed 7`. */
  readonly values: readonly string[];
  /** Repeatable options: `--param a=1 --param b=2`. */
  readonly lists?: readonly string[];
}

export interface Arguments {
  /** Positional arguments. */
  readonly names: readonly string[];
  readonly switches: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
}

export function readArguments(args: readonly string[], options: Options): Result<Arguments> {
  const switches = new Set<string>();
  const values = new Map<string, string>();
  const lists = new Map<string, readonly string[]>();
  const names: string[] = [];
  for (const token of tokensOf(args, options)) {
    if (token.kind === 'option-terminator') continue;
    if (token.kind === 'positional') {
      names.push(token.value);
      continue;
    }
    const problem = problemWith(token, options);
    if (problem !== null) return wrong(problem);
    if (options.lists?.includes(token.name)) {
      lists.set(token.name, [...(lists.get(token.name) ?? []), token.value ?? '']);
      continue;
    }
    if (values.has(token.name)) return wrong(`${token.rawName} is given twice.`);
    if (token.value === undefined) switches.add(token.name);
    else values.set(token.name, token.value);
  }
  return ok({ names, switches, values, lists });
}

/** Parses an integer. Returns other text unchanged, so that an error message can quote it. */
export function asNumber(text: string | undefined): string | number | undefined {
  return text !== undefined && /^-?\d{1,16}$/.test(text) ? Number(text) : text;
}

/** Reads an option's value as an integer from 1 to `max`, or returns the default. */
export function countOf(
  { values }: Arguments,
  option: string,
  most: number,
  usual: number,
): Result<number> {
  const count = values.has(option) ? asNumber(values.get(option)) : usual;
  return typeof count === 'number' && count >= 1 && count <= most
    ? ok(count)
    : wrong(`--${option} should be a whole number from 1 to ${most}, not ${quoted(count)}.`);
}

interface OptionToken {
  readonly name: string;
  readonly rawName: string;
  readonly value?: string | undefined;
}

function tokensOf(args: readonly string[], { switches, values, lists = [] }: Options) {
  const types = [
    ...switches.map((name) => [name, { type: 'boolean' as const }] as const),
    ...[...values, ...lists].map((name) => [name, { type: 'string' as const }] as const),
  ];
  const options = Object.fromEntries(types);
  // Strict mode would throw errors with Node's own wording.
  return parseArgs({ args: [...args], options, strict: false, tokens: true }).tokens;
}

function problemWith({ name, rawName, value }: OptionToken, options: Options): string | null {
  const followed = [...options.values, ...(options.lists ?? [])];
  if (options.switches.includes(name)) {
    return value === undefined ? null : `${rawName} takes no value.`;
  }
  if (followed.includes(name)) {
    return value === undefined ? `${rawName} needs a value.` : null;
  }
  const known = [...options.switches, ...followed].map((option) => `--${option}`);
  return `Unknown option ${rawName}. ${suggest(rawName, known)}`;
}
