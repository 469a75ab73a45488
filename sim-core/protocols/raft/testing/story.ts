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
import type { Range } from '../../../base/integers.ts';
import type { Json } from '../../../base/json.ts';
import { ms } from '../../../base/time.ts';
import type { NodeSpec } from '../../../kernel/part.ts';
import { tellByRun, type Chapter, type StoryWorld } from '../../../testing/chapters.ts';
import {
  counter,
  lock,
  raftClient,
  raftServer,
  register,
  type ClientOptions,
  type RaftOptions,
} from '../index.ts';
import { standing, teller } from './telling.ts';

/** Runs a story and returns the text that its file should have. */
export function tell(story: string): string {
  return tellByRun(story, buildWorld, teller(), standing);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  return { nodes: nodesOf(chapters), links: 'unordered' };
}

function nodesOf(chapters: readonly Chapter[]): NodeSpec[] {
  const words = chapters.map(({ command }) => command.split(' '));
  const waits = words.find(([verb]) => verb === 'servers')?.slice(1) ?? [];
  const options = words.find(([verb]) => verb === 'options')?.slice(1) ?? [];
  const servers = waits.map((wait) => wait.split('=')[0] ?? '');
  const optionOf = (name: string) =>
    options.find((one) => one.startsWith(`${name}=`))?.slice(name.length + 1);
  const client: Client = {
    servers,
    patience: ms(Number(optionOf('patience') ?? 100)),
    queries: optionOf('reads') !== undefined,
    registers: optionOf('sessionTimeout') !== undefined,
  };
  const usual = { servers, heartbeat: ms(50), ...optionsOf(options) };
  return [
    ...waits.map((wait) => {
      const [name = '', range = ''] = wait.split('=');
      return raftServer(name, { ...usual, electionTimeout: rangeOf(range) });
    }),
    ...chapters.flatMap((chapter) => clientOf(client, chapter)),
  ];
}

function rangeOf(text: string): Range {
  const [low = '0', high = low] = text.split('-');
  return { low: ms(Number(low)), high: ms(Number(high)) };
}

const MACHINES = { register, counter, lock };

interface Given {
  readonly machine?: keyof typeof MACHINES;
  readonly patience?: string;
}

function optionsOf(words: readonly string[]): Partial<RaftOptions> & Pick<RaftOptions, 'machine'> {
  const given = Object.fromEntries(words.map((word) => word.split('=')));
  const { machine = 'register', patience: _clients, ...rest } = given as Given;
  const values = Object.entries(rest).map(([name, value]) => [name, valueOf(name, String(value))]);
  return { ...Object.fromEntries(values), machine: MACHINES[machine]() };
}

function valueOf(name: string, value: string): unknown {
  if (value === 'yes' || value === 'no') return value === 'yes';
  if (name === 'members') return value.split(',');
  if (!/^\d+$/.test(value)) return value;
  return name === 'snapshotAfter' ? Number(value) : ms(Number(value));
}

type Client = Pick<ClientOptions, 'servers' | 'patience' | 'queries' | 'registers'>;

function clientOf(who: Client, { command, from }: Chapter): NodeSpec[] {
  const [caller = '', op = '', argument] = command.split(' ');
  const [name = '', asked = ''] = caller.split('@');
  if (!/^[CO]\d$/.test(name)) return [];
  const servers = [...new Set([asked, ...who.servers])].filter((server) => server !== '');
  const think = { low: from, high: from };
  return [raftClient(name, { ...who, servers, commands: [commandOf(op, argument)], think })];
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

function commandOf(op: string, argument: string | undefined): Json {
  const field = ARGUMENTS[op];
  if (field === undefined || argument === undefined) return { op };
  return { op, [field]: /^\d+$/.test(argument) ? Number(argument) : argument };
}
