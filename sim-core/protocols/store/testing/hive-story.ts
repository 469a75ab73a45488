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
import type { Range } from '../../../base/integers.ts';
import { ms } from '../../../base/time.ts';
import type { NodeSpec } from '../../../kernel/part.ts';
import { tellByRun, type Chapter, type StoryWorld } from '../../../testing/chapters.ts';
import { hiveClient, hiveNode, type HiveOptions } from '../hive.ts';
import { errands, type Errand } from '../programs/errands.ts';
import { lineOf, standing } from './hive-telling.ts';

/** Runs a story and returns the text that its file should contain. */
export function tellOfHive(story: string): string {
  return tellByRun(story, buildWorld, lineOf, standing);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  return { nodes: nodesOf(chapters), links: 'ordered' };
}

function nodesOf(chapters: readonly Chapter[]): NodeSpec[] {
  const wordsAfter = (verb: string) =>
    chapters.flatMap(({ command }) =>
      command.startsWith(verb) ? command.split(' ').slice(1) : [],
    );
  const founders = wordsAfter('hive ').map(pairOf);
  const newcomers = chapters.flatMap(newcomerOf);
  const options = Object.fromEntries(wordsAfter('options ').map(pairOf));
  const hive: HiveOptions = {
    founders: founders.map(([name]) => name),
    ids: Object.fromEntries([...founders, ...newcomers.map(({ node }) => node)].map(idOfPair)),
    contents: Object.fromEntries(wordsAfter('holds ').map(pairOf)),
    stabilization: { least: ms(1000), most: ms(1000) },
    ...(options['replication'] ? { replication: Number(options['replication']) } : {}),
    byMajority: options['writes'] === 'majority',
    leaves: Object.fromEntries(chapters.flatMap(leaverOf)),
    migration: MIGRATIONS[options['migration'] ?? 'join'] ?? 'join, then pull',
  };
  return [
    ...hive.founders.map((name) => hiveNode(name, hive)),
    ...newcomers.map(({ node: [name], contact, from }) => {
      return hiveNode(name, hive, { contact, joins: { low: from, high: from } });
    }),
    ...chapters.flatMap(clientOf),
  ];
}

const MIGRATIONS: Readonly<Record<string, NonNullable<HiveOptions['migration']>>> = {
  join: 'join, then pull',
  copy: 'copy, then join',
  'hand-over': 'copy, hand over, join',
  refuse: 'join, refuse, pull',
};

function pairOf(text: string): [string, string] {
  const [name = '', value = ''] = text.split('=');
  return [name, value];
}

function idOfPair([name, id]: readonly [string, string]): [string, number] {
  return [name, Number(id)];
}

function newcomerOf({ command, from }: Chapter) {
  const found = /^(\w+=\d+) joins by (\w+)$/.exec(command);
  return found ? [{ node: pairOf(found[1] ?? ''), contact: found[2] ?? '', from }] : [];
}

function leaverOf({ command, from }: Chapter): [string, Range][] {
  const found = /^(\w+) leaves$/.exec(command);
  return found ? [[found[1] ?? '', { low: from, high: from }]] : [];
}

function clientOf({ command, from }: Chapter): NodeSpec[] {
  const found = /^([A-Z]) (\w+)(?: (\w+))?(?: (\w+))? by (\w+)$/.exec(command);
  if (!found) return [];
  const [, name = '', type = '', alias, content, node = ''] = found;
  const fields = { ...(alias ? { alias } : {}), ...(content ? { content } : {}) };
  const request = { type, ...fields } as Errand['request'];
  const program = errands([{ after: { low: from, high: from }, request }]);
  return [hiveClient(name, program, { nodes: [node] })];
}
