/**
 * The console's language. A line is an action, or a command with an optional node in front:
 *
 *     crash leader      partition S1 S2 A | S3 S4 S5 B      A put car "red sedan"
 *
 * Semicolons separate actions that start together.
 */
import { err, ok, type Result } from '../../base/result.ts';
import {
  describeNoCommand,
  findNode,
  MESSAGE_VERBS,
  NODE_VERBS,
  type LiveAction,
  type MessageFilter,
} from './actions.ts';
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

export type Verb = keyof typeof VERBS;

// The keys of a constant are known.
export const VERB_NAMES = Object.keys(VERBS) as readonly Verb[];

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

/** A word, or a `|` or `;` outside quotes. */
export interface Token {
  /** Without its quotes. */
  readonly word: string;
  readonly start: number;
  readonly end: number;
  /** `unclosed` is a word whose closing quote is missing. */
  readonly kind: 'word' | 'unclosed' | 'semicolon';
}

/** Double quotes group words. A phone's keyboard types curly ones. */
const TOKEN = /"((?:[^"\\]|\\.)*)"|["“”]((?:[^"“”\\]|\\.)*)(["“”]?)|[|;]|[^\s|;"“”]+/g;

export function listTokens(line: string): Token[] {
  return [...line.matchAll(TOKEN)].map(({ 0: text, 1: plain, 2: curly, 3: close, index }) => ({
    word: (plain ?? curly)?.replace(/\\(.)/g, '$1') ?? text,
    start: index,
    end: index + text.length,
    kind: text === ';' ? 'semicolon' : close === '' ? 'unclosed' : 'word',
  }));
}

/** Splits a line into statements, and those into words. */
function splitStatements(line: string): Result<string[][]> {
  const statements: string[][] = [[]];
  for (const { word, kind } of listTokens(line)) {
    if (kind === 'unclosed') return err('A closing quote is missing.');
    if (kind === 'semicolon') statements.push([]);
    else statements.at(-1)?.push(word);
  }
  return ok(statements);
}

/** What the first one or two words of a statement ask for, and the remaining words. */
export type Head = { readonly args: readonly string[] } & (
  | { readonly verb: Verb }
  | { readonly name: string; readonly node?: string }
);

/**
 * A user's protocol may name a node or a command like a built-in action. A node that is followed by
 * its command comes first. A command comes before an action, unless the action's words fit.
 */
export function readHead(words: readonly string[], status: LiveStatus): Result<Head> {
  const [first = '', second, ...args] = words;
  const rest = words.slice(1);
  const exact = findNode(first, status);
  const node = exact.ok ? first : first.replace(/[:>]$/, '');
  const found = exact.ok ? exact : findNode(node, status);
  const names = status.commands.map(({ name }) => name);
  const own = status.commands.filter((one) => found.ok && one.node === found.value.name);
  const ownName = findName(
    second,
    own.map(({ name }) => name),
  );
  if (ownName !== undefined) return ok({ node, name: ownName, args });
  const verb = findName(first, VERB_NAMES);
  const name = findName(first, names);
  if (verb && (name === undefined || isAboutNode(verb, rest, status)))
    return ok({ verb, args: rest });
  if (name !== undefined) return ok({ name, args: rest });
  const secondVerb = findName(second, VERB_NAMES);
  const secondName = findName(second, names);
  if (!found.ok) {
    if (secondVerb ?? secondName) return found;
    return err(describeNoCommand(first, names, VERB_NAMES));
  }
  if (second === undefined) return err(`Write a command after ${found.value.name}.`);
  if (secondVerb) return ok({ verb: secondVerb, args: [node, ...args] });
  return ok({ node, name: secondName ?? second, args });
}

function parseStatement(words: readonly string[], status: LiveStatus): Result<LiveAction> {
  const head = readHead(words, status);
  if (!head.ok) return head;
  if (!('verb' in head.value)) return ok({ type: 'command', ...head.value });
  const { verb, args } = head.value;
  const action = readVerb(verb, args, status);
  return action ? ok(action) : err(`Write “${VERBS[verb]}”.`);
}

function isAboutNode(verb: Verb, words: readonly string[], status: LiveStatus): boolean {
  return findNode(words[0] ?? '', status).ok && readVerb(verb, words, status) !== null;
}

/** Case matters only if it tells two names apart. */
function findName<Name extends string>(word: string | undefined, names: readonly Name[]) {
  return (
    names.find((name) => name === word) ??
    names.find((name) => name.toLowerCase() === word?.toLowerCase())
  );
}

function readVerb(verb: Verb, words: readonly string[], status: LiveStatus): LiveAction | null {
  const [first, second] = words;
  const has = (least: number, most = least) => words.length >= least && words.length <= most;
  if (verb === 'heal') return has(0) ? { type: verb } : null;
  if (first === undefined) return null;
  const nodeVerb = NODE_VERBS.find((one) => one === verb);
  if (nodeVerb) return has(1) ? { type: nodeVerb, node: first } : null;
  const messageVerb = MESSAGE_VERBS.find((one) => one === verb);
  if (messageVerb) {
    if (second === undefined) return null;
    return { type: messageVerb, from: first, to: second, ...readMessage(words.slice(2)) };
  }
  if (verb === 'timeout')
    return has(1, 2) ? { type: verb, node: first, ...(second && { timer: second }) } : null;
  if (verb === 'partition') return { type: verb, groups: readGroups(words, status) };
  if (verb === 'loss')
    return has(1) && /^\d+%?$/.test(first) ? { type: 'network', loss: parseInt(first, 10) } : null;
  return readLatency(words);
}

/** A type may have several words, such as `kvs.lookup response`. */
function readMessage(words: readonly string[]): Pick<MessageFilter, 'message' | 'number'> {
  const last = words.at(-1) ?? '';
  const hasNumber = /^\d{1,9}$/.test(last);
  const message = (hasNumber ? words.slice(0, -1) : words).join(' ');
  return { ...(message && { message }), ...(hasNumber && { number: Number(last) }) };
}

function readGroups(words: readonly string[], status: LiveStatus): string[][] {
  const groups: string[][] = [[]];
  for (const word of words) {
    const names = findNode(word, status).ok ? [word] : word.split(',');
    if (word === '|') groups.push([]);
    else groups.at(-1)?.push(...names.filter((name) => name !== ''));
  }
  return groups;
}

function readLatency(words: readonly string[]): LiveAction | null {
  if (words.join(' ').toLowerCase() === 'default') return { type: 'network', latency: null };
  const [, least, most = least] = LATENCY.exec(words.join(' ')) ?? [];
  if (least === undefined) return null;
  const latency = { low: Math.round(Number(least) * 1000), high: Math.round(Number(most) * 1000) };
  return { type: 'network', latency };
}

const LATENCY = /^(\d{1,6}(?:\.\d{1,3})?)(?: ?ms)?(?:[ -](\d{1,6}(?:\.\d{1,3})?)(?: ?ms)?)?$/;
