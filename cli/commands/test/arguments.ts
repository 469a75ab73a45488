/** The command line of `lightcone test`, which takes Maelstrom's too. */
import {
  readSettings,
  SETTING_NAMES,
  toFlagName,
  type Settings,
} from '../../../programs/settings.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { quoteArgument } from '../../../sim-core/base/shell.ts';
import { readArguments, type Arguments } from '../../arguments.ts';
import { SHARD_OPTIONS } from '../../shard-file.ts';

/** Maelstrom prints what these ask for. Here, the figure has every message and log line. */
export const LOG_FLAGS = ['log-stderr', 'log-net-send', 'log-net-recv'];

const FLAGS = {
  switches: ['json', 'open', 'real-time', 'no-shrink', ...LOG_FLAGS],
  values: ['workload', 'bin', 'cores', ...SHARD_OPTIONS, ...SETTING_NAMES.map(toFlagName)],
  letters: { workload: 'w' },
};

/** These flags do not change a run. */
const NOT_REPEATED = [
  'cores',
  ...SHARD_OPTIONS,
  'seed',
  'test-count',
  'json',
  'open',
  ...LOG_FLAGS,
];

export interface TestArguments extends Arguments {
  readonly bin: string;
  readonly settings: Settings;
}

export function readTestArguments(args: readonly string[]): Result<TestArguments> {
  const read = readArguments(args, FLAGS);
  if (!read.ok) return read;
  const { values } = read.value;
  const bin = values.get('bin');
  if (bin === undefined)
    return err('Name the program with --bin, as in: lightcone test -w echo --bin ./echo.js');
  const given = Object.fromEntries(
    SETTING_NAMES.map((name) => [name, values.get(toFlagName(name))]),
  );
  const settings = readSettings(given, (name) => `--${toFlagName(name)}`);
  return settings.ok ? ok({ ...read.value, bin, settings: settings.value }) : settings;
}

/** The flags that decide the runs, and the program's arguments. */
export interface TypedCommand {
  readonly flags: readonly string[];
  readonly args: readonly string[];
}

export function toTypedCommand({ values, switches, names }: Arguments): TypedCommand {
  const isKept = (name: string) => !NOT_REPEATED.includes(name);
  const pairs = [...values].filter(([name]) => isKept(name));
  return {
    flags: [
      ...pairs.flatMap(([name, value]) => [name === 'workload' ? '-w' : `--${name}`, value]),
      ...[...switches].filter(isKept).map((name) => `--${name}`),
    ],
    args: names,
  };
}

export function formatCommand({ flags, args }: TypedCommand, more: readonly string[]): string {
  const all = [...flags, ...more, ...(args.length > 0 ? ['--', ...args] : [])];
  const isPosix = process.platform !== 'win32';
  return `lightcone test ${all.map((arg) => quoteArgument(arg, isPosix)).join(' ')}`;
}
