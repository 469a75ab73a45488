/** Command-line argument parsing. */
import { parseArgs } from 'node:util';
import { suggest } from '../../sim-core/base/text/nearest.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { ok, err, type Result } from '../../sim-core/base/result.ts';

/** The options that a command accepts, without their dashes. */
export interface OptionSpec {
  /** Options without a value: `--json`. */
  readonly switches: readonly string[];
  /** Options with one value: `--seed 7`. */
  readonly values: readonly string[];
  /** Repeatable options: `--param a=1 --param b=2`. */
  readonly lists?: readonly string[];
  /** One-letter names, by option: `-w echo`. */
  readonly letters?: Readonly<Record<string, string>>;
  /** Ends the error for an unknown option. */
  readonly advice?: string;
}

export interface Arguments {
  /** Positional arguments. */
  readonly names: readonly string[];
  readonly switches: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
}

export function readArguments(args: readonly string[], options: OptionSpec): Result<Arguments> {
  const switches = new Set<string>();
  const values = new Map<string, string>();
  const lists = new Map<string, readonly string[]>();
  const names: string[] = [];
  for (const token of tokenise(args, options)) {
    if (token.kind === 'option-terminator') continue;
    if (token.kind === 'positional') {
      names.push(token.value);
      continue;
    }
    const problem = validateOption(token, options);
    if (problem !== null) return err(problem);
    if (options.lists?.includes(token.name)) {
      lists.set(token.name, [...(lists.get(token.name) ?? []), token.value ?? '']);
      continue;
    }
    if (values.has(token.name)) return err(`${token.rawName} is given twice.`);
    if (token.value === undefined) switches.add(token.name);
    else values.set(token.name, token.value);
  }
  return ok({ names, switches, values, lists });
}

/** Parses an integer. Returns other text unchanged, so that an error message can quote it. */
export function parseNumber(text: string | undefined): string | number | undefined {
  return text !== undefined && /^-?\d{1,16}$/.test(text) ? Number(text) : text;
}

/** Reads an option's value as an integer from 1 to `max`, or returns the default. */
export function readCount(
  { values }: Arguments,
  option: string,
  max: number,
  fallback: number,
): Result<number> {
  const count = values.has(option) ? parseNumber(values.get(option)) : fallback;
  return typeof count === 'number' && count >= 1 && count <= max
    ? ok(count)
    : err(`--${option} should be a whole number from 1 to ${max}, not ${quoted(count)}.`);
}

const MAX_STATES = 100_000_000;

/** Reads `--states`, where 0 skips the search. */
export function readStateLimit(read: Arguments, fallback: number): Result<number> {
  const isNone = read.values.get('states') === '0';
  return isNone ? ok(0) : readCount(read, 'states', MAX_STATES, fallback);
}

interface OptionToken {
  readonly name: string;
  readonly rawName: string;
  readonly value?: string | undefined;
}

function tokenise(args: readonly string[], spec: OptionSpec) {
  const { switches, values, lists = [], letters = {} } = spec;
  const types = [
    ...switches.map((name) => [name, { type: 'boolean' as const }] as const),
    ...[...values, ...lists].map((name) => {
      const short = letters[name];
      return [name, { type: 'string' as const, ...(short && { short }) }] as const;
    }),
  ];
  const options = Object.fromEntries(types);
  // Strict mode would throw errors with Node's own wording.
  return parseArgs({ args: [...args], options, strict: false, tokens: true }).tokens;
}

function validateOption({ name, rawName, value }: OptionToken, options: OptionSpec): string | null {
  const withValue = [...options.values, ...(options.lists ?? [])];
  if (options.switches.includes(name)) {
    return value === undefined ? null : `${rawName} takes no value.`;
  }
  if (withValue.includes(name)) {
    return value === undefined ? `${rawName} needs a value.` : null;
  }
  const known = [...options.switches, ...withValue].map((option) => `--${option}`);
  const sentences = [`Unknown option ${rawName}.`, suggest(rawName, known), options.advice];
  return sentences.filter(Boolean).join(' ');
}
