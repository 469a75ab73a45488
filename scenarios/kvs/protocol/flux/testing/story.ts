/**
 * Data-driven broker tests. Each command is followed by the messages that it caused. Every message
 * takes one millisecond, and every command gets its own second.
 *
 *     brokers 7 echo=0,6                  broker count, and the ranks with the service `echo`
 *     brokers 3 jobs=1 nodes=2 blocking   two services that call each other, and how they wait
 *     brokers 3 unnoticed                 a connection breaks, and no broker restarts
 *     client A 3                          a client of rank 3
 *     A echo.say words=hi                 a request; `echo.say@6` to one rank, `@upstream`
 *     A echo.count to=3 streaming         with a flag
 *     A jobs.submit@1 & B nodes.drain@2   two at once
 *     A cancel echo.watch
 *     A reconnect                         after its broker was down
 *     A listen ti | A publish tick        events
 *
 * The commands of `story-faults.ts` are also available.
 */
import type { Json } from '../../../../../sim-core/base/json.ts';
import { seconds } from '../../../../../sim-core/base/time.ts';
import type { PartCall, Payload } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { NodeSpec, Part } from '../../../../../sim-core/kernel/parts/part.ts';
import {
  runStoryBySecond,
  type Chapter,
  type StoryWorld,
} from '../../../../../sim-core/testing/chapters.ts';
import { timedProgram } from '../../../../../sim-core/testing/timed.ts';
import {
  callingService,
  fluxClient,
  fluxInstance,
  type CallingServiceOptions,
  type Rpc,
  type WaitingStyle,
} from '../index.ts';
import { cancel, invoke, listen, reconnect, start } from '../index.ts';
import { echoService } from './echo.ts';
import { formatLine } from './transcript.ts';

/** Runs a story and returns the expected text of its file. */
export function runStory(story: string): string {
  return runStoryBySecond(story, buildWorld, formatLine);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  const bounds = { time: seconds(chapters.length + 1) };
  return { nodes: createNodes(chapters), links: 'ordered', bounds };
}

function createNodes(chapters: readonly Chapter[]): readonly NodeSpec[] {
  const commands = chapters.map(({ command }) => command);
  const [, size = '1', ...words] = findCommand(commands, 'brokers')?.split(' ') ?? [];
  const clients = commands.filter((command) => command.startsWith('client '));
  return [
    ...fluxInstance({
      size: Number(size),
      noticesBreaks: !words.includes('unnoticed'),
      modules: (rank) => createModules(words, rank),
    }),
    ...clients.map((command) => {
      const [, name = '', rank] = command.split(' ');
      return fluxClient(name, {
        rank: Number(rank),
        program: createScriptedProgram(name, chapters),
      });
    }),
  ];
}

function findCommand(commands: readonly string[], verb: string): string | undefined {
  return commands.find((command) => command.startsWith(`${verb} `));
}

/** @param words `echo=0,6`, `jobs=1`, `blocking` */
function createModules(words: readonly string[], rank: number): readonly Part[] {
  const findRanks = (service: string): readonly number[] =>
    words
      .find((word) => word.startsWith(`${service}=`))
      ?.split('=')[1]
      ?.split(',')
      .map(Number) ?? [];
  const waiting = WAITING_STYLES.find((style) => words.includes(style)) ?? 'blocking';
  const [jobs = -1] = findRanks('jobs');
  const [nodes = -1] = findRanks('nodes');
  return [
    ...(findRanks('echo').includes(rank) ? [echoService()] : []),
    ...(rank === jobs ? callingService(jobsService(nodes), waiting) : []),
    ...(rank === nodes ? callingService(nodesService(jobs), waiting) : []),
  ];
}

const WAITING_STYLES: readonly WaitingStyle[] = ['blocking', 'asynchronous', 'coroutine'];

function jobsService(nodeid: number): CallingServiceOptions {
  const other = { topic: 'nodes.free', nodeid };
  return {
    name: 'jobs',
    asks: 'jobs.submit',
    other,
    tells: 'jobs.running',
    answer: { running: 3 },
  };
}

function nodesService(nodeid: number): CallingServiceOptions {
  const other = { topic: 'jobs.running', nodeid };
  return { name: 'nodes', asks: 'nodes.drain', other, tells: 'nodes.free', answer: { free: 5 } };
}

/** Creates a program that executes a client's commands, each in its own second. */
function createScriptedProgram(name: string, chapters: readonly Chapter[]): Part {
  return timedProgram(
    chapters.flatMap(({ command, from }) => {
      const clientCommands = command.split(' & ').filter((one) => one.startsWith(`${name} `));
      return clientCommands.map((one) => ({ at: from, call: parseCall(one) }));
    }),
  );
}

function parseCall(command: string): PartCall {
  const [, verb = '', ...words] = command.split(' ');
  const [object = ''] = words;
  if (verb === 'cancel') return cancel(object);
  if (verb === 'reconnect') return reconnect();
  if (verb === 'listen') return listen(object);
  const rpc = verb === 'publish' ? createPublishRpc(object) : parseRpc(verb, words);
  if (rpc.flags !== undefined) return start(rpc.topic, rpc);
  return invoke({ operation: rpc.topic, key: '', ...rpc });
}

function createPublishRpc(topic: string): Rpc {
  return { topic: 'event.publish', nodeid: 0, payload: { topic, payload: {} } };
}

const FLAGS = ['streaming', 'noresponse'] as const;

function parseRpc(verb: string, words: readonly string[]): Rpc {
  const [topic = '', where] = verb.split('@');
  const flags = FLAGS.filter((flag) => words.includes(flag));
  const fields = words.filter((word) => word.includes('=')).map((word) => word.split('='));
  const payload = Object.fromEntries(
    fields.map(([field, value = '']): [string, Json] => [field ?? '', parseValue(value)]),
  ) as Payload;
  const nodeid = where === 'upstream' ? where : Number(where);
  return {
    topic,
    payload,
    ...(where === undefined ? {} : { nodeid }),
    ...(flags.length === 0 ? {} : { flags }),
  };
}

function parseValue(text: string): Json {
  return /^\d+$/.test(text) ? Number(text) : text;
}
