/**
 * Data-driven Raft tests ("stories"). A story is a list of commands. Each command that advances
 * time is followed by the events that occurred and the state of every server. Messages take one
 * millisecond, and heartbeats are sent every 50.
 *
 *     servers S1=150 S2=200-300 S3=900   the servers and their election timeouts
 *     options sessions=no patience=900   options that differ from the defaults
 *     C1 write 7                         a new client with one command
 *     O1@S3 RemoveServer S2              a new operator, which tries S3 first
 *
 * `chapters.ts` defines `run` and `skip`, and `story-faults.ts` the faults. A message that only
 * repeats the previous one on its link is omitted.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import {
  runStoryByCommand,
  type Chapter,
  type StoryWorld,
} from '../../../../sim-core/testing/chapters.ts';
import {
  counter,
  lock,
  raftClient,
  raftServer,
  register,
  type ClientOptions,
  type RaftOptions,
} from '../index.ts';
import { describeServers, createEventFormatter } from './story-output.ts';

/** Runs a story and returns the text that its file should have. */
export function runRaftStory(story: string): string {
  return runStoryByCommand(story, buildWorld, createEventFormatter(), describeServers);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  return { nodes: createNodes(chapters), links: 'unordered' };
}

function createNodes(chapters: readonly Chapter[]): NodeSpec[] {
  const words = chapters.map(({ command }) => command.split(' '));
  const timeouts = words.find(([verb]) => verb === 'servers')?.slice(1) ?? [];
  const options = words.find(([verb]) => verb === 'options')?.slice(1) ?? [];
  const servers = timeouts.map((timeout) => timeout.split('=')[0] ?? '');
  const getOption = (name: string) =>
    options.find((one) => one.startsWith(`${name}=`))?.slice(name.length + 1);
  const client: Client = {
    servers,
    patience: ms(Number(getOption('patience') ?? 100)),
    queries: getOption('reads') !== undefined,
    registers: getOption('sessionTimeout') !== undefined,
  };
  const shared = { servers, heartbeat: ms(50), ...parseOptions(options) };
  return [
    ...timeouts.map((timeout) => {
      const [name = '', range = ''] = timeout.split('=');
      return raftServer(name, { ...shared, electionTimeout: parseRange(range) });
    }),
    ...chapters.flatMap((chapter) => createClient(client, chapter)),
  ];
}

function parseRange(text: string): Range {
  const [low = '0', high = low] = text.split('-');
  return { low: ms(Number(low)), high: ms(Number(high)) };
}

const MACHINES = { register, counter, lock };

interface StoryOptions {
  readonly machine?: keyof typeof MACHINES;
  readonly patience?: string;
}

function parseOptions(
  words: readonly string[],
): Partial<RaftOptions> & Pick<RaftOptions, 'machine'> {
  const given = Object.fromEntries(words.map((word) => word.split('=')));
  const { machine = 'register', patience: _clients, ...rest } = given as StoryOptions;
  const values = Object.entries(rest).map(([name, value]) => [
    name,
    parseValue(name, String(value)),
  ]);
  return { ...Object.fromEntries(values), machine: MACHINES[machine]() };
}

function parseValue(name: string, value: string): unknown {
  if (value === 'yes' || value === 'no') return value === 'yes';
  if (name === 'members') return value.split(',');
  if (!/^\d+$/.test(value)) return value;
  return name === 'snapshotAfter' ? Number(value) : ms(Number(value));
}

type Client = Pick<ClientOptions, 'servers' | 'patience' | 'queries' | 'registers'>;

function createClient(defaults: Client, { command, from }: Chapter): NodeSpec[] {
  const [caller = '', op = '', argument] = command.split(' ');
  const [name = '', firstServer = ''] = caller.split('@');
  if (!/^[CO]\d$/.test(name)) return [];
  const servers = [...new Set([firstServer, ...defaults.servers])].filter(
    (server) => server !== '',
  );
  const think = { low: from, high: from };
  return [
    raftClient(name, { ...defaults, servers, commands: [parseCommand(op, argument)], think }),
  ];
}

const ARGUMENTS: Readonly<Record<string, string>> = {
  write: 'value',
  add: 'by',
  acquire: 'owner',
  release: 'owner',
  AddServer: 'newServer',
  AddLearner: 'newServer',
  RemoveServer: 'oldServer',
  TransferLeadership: 'target',
};

function parseCommand(op: string, argument: string | undefined): Json {
  const field = ARGUMENTS[op];
  if (field === undefined || argument === undefined) return { op };
  return { op, [field]: /^\d+$/.test(argument) ? Number(argument) : argument };
}
