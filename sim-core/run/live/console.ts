/**
 * The console's language. A line is an action, or a command with an optional node in front:
 *
 *     crash leader      partition S1 S2 A | S3 S4 S5 B      A put car "red sedan"
 *
 * Semicolons separate actions that start together.
 */
import { suggest } from '../../base/nearest.ts';
import { quoted } from '../../base/quoted.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { findNode, MESSAGE_VERBS, NODE_VERBS, type LiveAction } from './actions.ts';
import type { LiveStatus } from './view.ts';

/** The usage of each built-in action. */
export const VERBS = {
  crash: 'crash ‹node›',
  restart: 'restart ‹node›',
  pause: 'pause ‹node›',
  resume: 'resume ‹node›',
  timeout: 'timeout ‹node› [timer]',
  isolate: 'isolate ‹node›',
  partition: 'partition ‹nodes› [| ‹nodes›]',
  heal: 'heal',
  drop: 'drop ‹from› ‹to› [type] [number]',
  hold: 'hold ‹from› ‹to› [type] [number]',
  release: 'release ‹from› ‹to› [type] [number]',
  loss: 'loss ‹percent›',
  latency: 'latency ‹least ms› [most ms]',
} as const;

type Verb = keyof typeof VERBS;

export function parseLine(line: string, status: LiveStatus): Result<LiveAction[]> {
  const statements = splitStatements(line);
  if (!statements.ok) return statements;
  const actions: LiveAction[] = [];
  for (const words of statements.value.filter(({ length }) => length > 0)) {
    const action = parseStatement(words, status);
    if (!action.ok) return action;
    actions.push(action.value);
  }
  return actions.length > 0 ? ok(actions) : err('Type a command.');
}

/** Splits a line into statements, and those into words. Double quotes group words. */
export function splitStatements(line: string): Result<string[][]> {
  const statements: string[][] = [[]];
  const plain = line.replace(/[“”]/g, '"');
  for (const [token] of plain.matchAll(/"(?:[^"\\]|\\.)*"|[|;"]|[^\s|;"]+/g)) {
    if (token === '"') return err('A closing quote is missing.');
    const word = token.startsWith('"') ? token.slice(1, -1).replace(/\\(.)/g, '$1') : token;
    if (token === ';') statements.push([]);
    else statements.at(-1)?.push(word);
  }
  return ok(statements);
}

function parseStatement(words: readonly string[], status: LiveStatus): Result<LiveAction> {
  const [first = '', second, ...args] = words;
  const rest = words.slice(1);
  const names = status.commands.map(({ name }) => name);
  const spell = (word: string) => (names.includes(word) ? word : findName(word, names)) ?? word;
  const verb = first.toLowerCase();
  const isCommand = names.includes(spell(first));
  // A protocol's own command may have the name of a built-in action, such as `release`.
  if (isVerb(verb) && (!isCommand || (second !== undefined && findNode(second, status).ok)))
    return parseVerb(verb, rest);
  if (isCommand) return ok({ type: 'command', name: spell(first), args: rest });
  const node = first.replace(/[:>]$/, '');
  const found = findNode(node, status);
  if (!found.ok) {
    if (second !== undefined && names.includes(spell(second))) return found;
    const hint = suggest(first, [...names, ...Object.keys(VERBS)]);
    return err(`There is no command ${quoted(first)}. ${hint}`);
  }
  if (second === undefined) return err(`Write a command after ${found.value.name}.`);
  const isBuiltIn = isVerb(second) && !names.includes(second);
  if (isBuiltIn) return parseVerb(second, [node, ...args]);
  return ok({ type: 'command', node, name: spell(second), args });
}

function findName(word: string, names: readonly string[]): string | undefined {
  return names.find((name) => name.toLowerCase() === word.toLowerCase());
}

function isVerb(word: string): word is Verb {
  return Object.hasOwn(VERBS, word);
}

function parseVerb(verb: Verb, words: readonly string[]): Result<LiveAction> {
  const action = readVerb(verb, words);
  return action ? ok(action) : err(`Write “${VERBS[verb]}”.`);
}

function readVerb(verb: Verb, words: readonly string[]): LiveAction | null {
  const [first, second, message, number] = words;
  const has = (least: number, most = least) => words.length >= least && words.length <= most;
  if (verb === 'heal') return has(0) ? { type: verb } : null;
  if (first === undefined) return null;
  const nodeVerb = NODE_VERBS.find((one) => one === verb);
  if (nodeVerb) return has(1) ? { type: nodeVerb, node: first } : null;
  const messageVerb = MESSAGE_VERBS.find((one) => one === verb);
  if (messageVerb) {
    if (second === undefined || !has(2, 4) || !/^\d+$/.test(number ?? '1')) return null;
    const filter = { ...(message && { message }), ...(number && { number: Number(number) }) };
    return { type: messageVerb, from: first, to: second, ...filter };
  }
  if (verb === 'timeout')
    return has(1, 2) ? { type: verb, node: first, ...(second && { timer: second }) } : null;
  if (verb === 'partition') return { type: verb, groups: readGroups(words) };
  if (verb === 'loss')
    return has(1) && /^\d+%?$/.test(first) ? { type: 'network', loss: parseInt(first, 10) } : null;
  return readLatency(words);
}

function readGroups(words: readonly string[]): string[][] {
  const groups: string[][] = [[]];
  for (const word of words) {
    if (word === '|') groups.push([]);
    else groups.at(-1)?.push(...word.split(',').filter((name) => name !== ''));
  }
  return groups;
}

function readLatency(words: readonly string[]): LiveAction | null {
  const [, least, most = least] = LATENCY.exec(words.join(' ')) ?? [];
  if (least === undefined) return null;
  const latency = { low: Math.round(Number(least) * 1000), high: Math.round(Number(most) * 1000) };
  return { type: 'network', latency };
}

const LATENCY = /^(\d{1,6}(?:\.\d{1,3})?)(?: ?ms)?(?:[ -](\d{1,6}(?:\.\d{1,3})?)(?: ?ms)?)?$/;
