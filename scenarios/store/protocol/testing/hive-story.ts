/**
 * Data-driven story tests of a hive. Each command that advances time is followed by the events and
 * the state of every node. A message takes one millisecond, and a node checks its neighbours every
 * second.
 *
 *     hive N1=10000 N2=30000             the founders, with their ring positions
 *     holds car=roadster                 initial values of the entries
 *     options replication=2              non-default options: writes=majority, migration=copy
 *     N3=65000 joins by N1               another node is started
 *     A get car by N2                    a client appears, with one call, and knows one node
 *     N2 leaves                          the node is stopped permanently
 *
 * `chapters.ts` defines `run` and `skip`, and `story-faults.ts` defines the faults.
 */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import {
  runStoryByCommand,
  type Chapter,
  type StoryWorld,
} from '../../../../sim-core/testing/chapters.ts';
import { hiveClient, hiveNode, type HiveOptions } from '../nodes/hive.ts';
import { scriptedCalls, type ScriptedCall } from '../programs/scripted-calls.ts';
import { formatHiveEvent, formatNodeStates } from './hive-format.ts';

/** Runs a story and returns the text that its file should contain. */
export function runHiveStory(story: string): string {
  return runStoryByCommand(story, buildWorld, formatHiveEvent, formatNodeStates);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  return { nodes: createNodes(chapters), links: 'ordered' };
}

function createNodes(chapters: readonly Chapter[]): NodeSpec[] {
  const wordsAfter = (verb: string) =>
    chapters.flatMap(({ command }) =>
      command.startsWith(verb) ? command.split(' ').slice(1) : [],
    );
  const founders = wordsAfter('hive ').map(parsePair);
  const newcomers = chapters.flatMap(parseNewcomer);
  const options = Object.fromEntries(wordsAfter('options ').map(parsePair));
  const hive: HiveOptions = {
    founders: founders.map(([name]) => name),
    ids: Object.fromEntries([...founders, ...newcomers.map(({ node }) => node)].map(parseId)),
    contents: Object.fromEntries(wordsAfter('holds ').map(parsePair)),
    stabilization: { least: ms(1000), most: ms(1000) },
    ...(options['replication'] ? { replication: Number(options['replication']) } : {}),
    byMajority: options['writes'] === 'majority',
    leaves: Object.fromEntries(chapters.flatMap(parseLeaver)),
    migration: MIGRATIONS[options['migration'] ?? 'join'] ?? 'join, then pull',
  };
  return [
    ...hive.founders.map((name) => hiveNode(name, hive)),
    ...newcomers.map(({ node: [name], contact, from }) => {
      return hiveNode(name, hive, { contact, joins: { low: from, high: from } });
    }),
    ...chapters.flatMap(parseClient),
  ];
}

const MIGRATIONS: Readonly<Record<string, NonNullable<HiveOptions['migration']>>> = {
  join: 'join, then pull',
  copy: 'copy, then join',
  'hand-over': 'copy, hand over, join',
  refuse: 'join, refuse, pull',
};

function parsePair(text: string): [string, string] {
  const [name = '', value = ''] = text.split('=');
  return [name, value];
}

function parseId([name, id]: readonly [string, string]): [string, number] {
  return [name, Number(id)];
}

function parseNewcomer({ command, from }: Chapter) {
  const found = /^(\w+=\d+) joins by (\w+)$/.exec(command);
  return found ? [{ node: parsePair(found[1] ?? ''), contact: found[2] ?? '', from }] : [];
}

function parseLeaver({ command, from }: Chapter): [string, Range][] {
  const found = /^(\w+) leaves$/.exec(command);
  return found ? [[found[1] ?? '', { low: from, high: from }]] : [];
}

function parseClient({ command, from }: Chapter): NodeSpec[] {
  const found = /^([A-Z]) (\w+)(?: (\w+))?(?: (\w+))? by (\w+)$/.exec(command);
  if (!found) return [];
  const [, name = '', type = '', alias, content, node = ''] = found;
  const fields = { ...(alias ? { alias } : {}), ...(content ? { content } : {}) };
  const request = { type, ...fields } as ScriptedCall['request'];
  const program = scriptedCalls([{ after: { low: from, high: from }, request }]);
  return [hiveClient(name, program, { nodes: [node] })];
}
