/** The command line of `lightcone test`, which takes Maelstrom's too. */
import {
  readSettings,
  SETTING_NAMES,
  toFlagName,
  type Settings,
} from '../../../programs/settings.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { readArguments, type Arguments } from '../../arguments.ts';
import { formatCommand } from '../../protocol/format-command.ts';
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

const NO_NODE_LIST = 'The nodes are always n0, n1 and so on. Give their number with --node-count.';
const isNodeList = (arg: string): boolean => /^(?:-n|--nodes?|--nodes-file)(?:=|$)/.test(arg);

export interface TestArguments extends Arguments {
  readonly bin: string;
  readonly settings: Settings;
}

export function readTestArguments(args: readonly string[]): Result<TestArguments> {
  const read = readArguments(args, FLAGS);
  if (!read.ok) return args.some(isNodeList) ? err(NO_NODE_LIST) : read;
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

/** Returns the command that runs only this seed. */
export function formatRepeat({ flags, args }: TypedCommand, seed: number): string {
  const own = [...flags, '--seed', String(seed), '--test-count', '1'];
  return formatCommand('test', ...own, ...(args.length > 0 ? ['--', ...args] : []));
}
