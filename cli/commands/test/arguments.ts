/** The command line of `lightcone test`, which takes Maelstrom's too. */
import {
  readSettings,
  SETTING_NAMES,
  toFlagName,
  type Settings,
} from '../../../programs/run/settings.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { readArguments, type Arguments } from '../../input/arguments.ts';
import { getOptions } from '../../input/command-options.ts';
import { formatCommand } from '../../protocol/format-command.ts';
import { SHARD_OPTIONS } from '../../shards/shard-file.ts';

/** Maelstrom prints what these ask for. Here, the figure has every message. */
const LOG_FLAGS = ['log-net-send', 'log-net-recv'];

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
  readonly notices: readonly string[];
}

export function readTestArguments(typed: readonly string[]): Result<TestArguments> {
  const end = typed.includes('--') ? typed.indexOf('--') : typed.length;
  // The text of the last Gossip Glomers challenge has an en dash in front of “nemesis”.
  const args = typed.map((arg, n) => (n < end ? arg.replace(/^[–—]-?(?=[a-z])/, '--') : arg));
  const read = readArguments(args, getOptions('test'));
  if (!read.ok) return read;
  const { lists, names, switches } = read.value;
  const values = new Map(read.value.values);
  const nodes = ['nodes', 'node'].flatMap((flag) => lists.get(flag) ?? []);
  if (nodes.length > 0) values.set('nodes', nodes.join(','));
  const bin = values.get('bin');
  if (bin === undefined)
    return err('Name the program with --bin, as in: lightcone test -w echo --bin ./echo.js');
  const given = Object.fromEntries(
    SETTING_NAMES.map((name) => [name, values.get(toFlagName(name))]),
  );
  const settings = readSettings(given, (name) => `--${toFlagName(name)}`);
  if (!settings.ok) return settings;
  const stray = names.slice(0, names.length - typed.slice(end + 1).length).join(' ');
  const ignored = LOG_FLAGS.find((flag) => switches.has(flag));
  const notices = [
    ...(stray ? [`${quoted(stray)} belongs to no flag, so it goes to the program.`] : []),
    ...(ignored ? [`--${ignored} prints nothing here. The figure of --open has that log.`] : []),
  ];
  return ok({ ...read.value, values, bin, settings: settings.value, notices });
}

/** The flags that decide the runs, and the program's arguments. */
export interface TypedCommand {
  readonly values: Readonly<Record<string, string>>;
  readonly switches: readonly string[];
  readonly args: readonly string[];
}

export function toTypedCommand({ values, switches, names }: Arguments): TypedCommand {
  const isKept = (name: string) => !NOT_REPEATED.includes(name);
  return {
    values: Object.fromEntries([...values].filter(([name]) => isKept(name))),
    switches: [...switches].filter(isKept),
    args: names,
  };
}

/** Returns the command with some flags added or replaced. */
export function formatVariant(
  { values, switches, args }: TypedCommand,
  changes: Readonly<Record<string, string | number>>,
): string {
  const pairs = Object.entries({ ...values, ...changes });
  return formatCommand(
    'test',
    ...pairs.flatMap(([name, value]) => [name === 'workload' ? '-w' : `--${name}`, String(value)]),
    ...switches.map((name) => `--${name}`),
    ...(args.length > 0 ? ['--', ...args] : []),
  );
}
