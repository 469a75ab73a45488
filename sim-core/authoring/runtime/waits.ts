/**
 * The types of message that a role can wait for. A mailbox keeps any message for a later wait, so
 * only the code's text shows that nothing will ever take one.
 *
 * A function that keeps `me` to itself has all its waits in its own text. If it passes `me` on, any
 * wait in the protocol may be the role's, except those that only other roles reach. Whatever
 * the text does not show counts as possible.
 */
import { isInputType } from '../../kernel/parts/stepper.ts';
import { maySend, omitParameters } from '../program/loops.ts';
import { MAX_MENTIONS } from '../program/declaration.ts';
import { readList, readTexts, tokenize, toText, type Tokens } from '../program/tokens.ts';
import { Closures, type ClosureReader } from './texts/closures.ts';
import type { RoleDefinition } from './definition.ts';
import { guards } from './environment/guards.ts';
import { staysInText } from './texts/node-parameter.ts';
import { omitUnusedHelpers } from './texts/unused-helpers.ts';
import { inlineConstants } from './texts/text-constants.ts';
import { listMentioned, listMisspelt } from './texts/type-mentions.ts';

export interface Waits {
  /** The types that the text names in a wait, or as the reply to a call. */
  readonly types: readonly string[];
  /** Those of them that only a call lists, which takes nothing but a reply. */
  readonly replies: readonly string[];
  /** True if `receive` or `gather` may also wait for other types. */
  readonly isComputed: boolean;
  /** True if a call may also list other replies. */
  readonly hasComputedReplies: boolean;
  /** The types that even a computed wait does not mean. */
  readonly misspelt: readonly string[];
  /** Present for a computed wait: the types that it probably means. */
  readonly mentions?: readonly string[];
}

/** The code that a protocol's functions can call. */
export interface CodeTexts {
  readonly texts: readonly string[];
  /** False for an imported protocol, of which only `describe` can be read. */
  readonly isComplete: boolean;
  readonly hasPackages: boolean;
  readonly describe: object;
  readonly readClosure?: ClosureReader | undefined;
}

const UNKNOWN: Waits = {
  types: [],
  replies: [],
  isComputed: true,
  hasComputedReplies: true,
  misspelt: [],
};

/** Returns null for a role that cannot wait. */
export function findWaits(
  role: RoleDefinition,
  roles: readonly RoleDefinition[],
  code: CodeTexts,
): Waits | null {
  const own = listWaitingCode(role);
  if (own.length === 0) return null;
  const waits = readRole(role, roles, code);
  const imported =
    (waits.isComputed || waits.hasComputedReplies) && readImported(role, roles, code);
  if (imported) return imported;
  if (!waits.isComputed) return waits;
  const all = [...code.texts.flatMap(getTokens), ...quoteNodes(roles)];
  return addMentions(waits, role, { ...code, own: own.flatMap(getTokens), all });
}

function readRole(role: RoleDefinition, roles: readonly RoleDefinition[], code: CodeTexts): Waits {
  const own = listWaitingCode(role);
  const parsed = own.map(getTokens);
  const passing = parsed.filter((tokens) => !staysInText(tokens, tokens));
  const others = roles.flatMap(listWaitingCode).filter((text) => !own.includes(text));
  const shared = passing.length === 0 ? [] : code.texts.filter((text) => MAY_WAIT.test(text));
  const isSeen = (tokens: Tokens): boolean => staysInText(tokens, code.texts.flatMap(getTokens));
  if (!code.isComplete && !passing.every(isSeen)) return UNKNOWN;
  const reachable = shared.map((text) =>
    omitUnusedHelpers(getTokens(others.reduce(omitScript, text))),
  );
  const [describe = ''] = code.texts;
  const tokens = [...parsed, ...reachable].flat();
  const isInDescribe = !code.isComplete && own.every((text) => describe.includes(text));
  const plain = readWaits(tokens);
  const mayInline = isInDescribe && (plain.isComputed || plain.hasComputedReplies);
  const waits = mayInline ? readWaits(inlineConstants(tokens, getTokens(describe))) : plain;
  return { ...waits, misspelt: [] };
}

/** Returns null if the host cannot read closures. */
function readImported(
  role: RoleDefinition,
  roles: readonly RoleDefinition[],
  { describe, readClosure }: CodeTexts,
): Waits | null {
  if (!readClosure?.(describe, new Set())) return null;
  const closures = new Closures(readClosure);
  const own = listWaitingFunctions(role).map((one) => closures.expand(one));
  const reached = [...own.flat(), ...closures.definitions];
  const isSeen = own.every((tokens) => staysInText(tokens, reached));
  const waits = isSeen ? { ...readWaits(reached), misspelt: [] } : UNKNOWN;
  if (!waits.isComputed) return waits;
  // The variables of `describe` are no part of its own closure, but are in its text.
  const all = [closures.expand(describe), ...own, closures.definitions, quoteNodes(roles)].flat();
  return addMentions(waits, role, { own: own.flat(), all, isComplete: closures.isComplete });
}

/** A type may be made from a node's name. */
function quoteNodes(roles: readonly RoleDefinition[]): Tokens {
  return roles.flatMap(({ nodes }) => nodes.map((node) => `'${node}'`));
}

interface RoleCode extends Partial<Pick<CodeTexts, 'isComplete' | 'hasPackages'>> {
  readonly own: Tokens;
  readonly all: Tokens;
}

function addMentions(waits: Waits, { messages, commands }: RoleDefinition, code: RoleCode): Waits {
  const { own, all, isComplete, hasPackages = false } = code;
  const hasOtherTexts = hasPackages || commands.size > 0;
  const mentions = [...new Set([...waits.types, ...listMentioned(own, all)])].filter(isType);
  return {
    ...waits,
    misspelt: isComplete ? listMisspelt(all, [...messages.keys()], hasOtherTexts) : [],
    mentions: mentions.slice(0, MAX_MENTIONS),
  };
}

export function canWaitFor(waits: Waits, type: string, isReply: boolean): boolean {
  if (isReply && (waits.replies.includes(type) || waits.hasComputedReplies)) return true;
  if (waits.types.includes(type) && !waits.replies.includes(type)) return true;
  return waits.isComputed && !waits.misspelt.includes(type);
}

export function isSilent(script: string): boolean {
  const tokens = getTokens(script);
  return !maySend(omitParameters(tokens)) && staysInText(tokens, tokens);
}

const MAY_WAIT = /\b(?:receive|gather|call|callMany|reply)\b/;

function listWaitingCode(role: RoleDefinition): string[] {
  return listWaitingFunctions(role).map((code) => Function.prototype.toString.call(code));
}

function listWaitingFunctions({ hooks, commands, serves = [], messages, machine }: RoleDefinition) {
  if (machine) return [];
  return [
    hooks.get('script')?.call,
    ...serves.map((type) => messages.get(type)?.call),
    ...[...commands.values()].map(({ handler }) => handler),
  ].filter((code) => code !== undefined);
}

/** Every variant and every setting of the parameters has the same texts. */
const known = new Map<string, Tokens>();
const MAX_KNOWN = 200;

function getTokens(text: string): Tokens {
  if (known.size >= MAX_KNOWN) known.clear();
  const tokens = known.get(text) ?? tokenize(text);
  known.set(text, tokens);
  return tokens;
}

/** A function that is not written within such a call stays, because any role may call it. */
const DECLARES_SCRIPT = /\.(?:(?:run|repeat)\(|(?:serve|command)\([^()]*,)\s*$/;

function omitScript(text: string, script: string): string {
  const start = text.indexOf(script);
  if (start < 0 || !DECLARES_SCRIPT.test(text.slice(Math.max(0, start - 200), start))) return text;
  return text.slice(0, start) + text.slice(start + script.length);
}

function readWaits(tokens: Tokens): Omit<Waits, 'misspelt'> {
  const received = tokens.flatMap((_, index) => readReceived(tokens, index));
  const replies = tokens.flatMap((_, index) => readReplies(tokens, index));
  const list = (lists: (string[] | null)[]) =>
    [...new Set(lists.flatMap((types) => types ?? []))].filter(isType);
  const taken = list(received);
  return {
    types: list([...received, ...replies]),
    replies: list(replies).filter((type) => !taken.includes(type)),
    isComputed: received.includes(null),
    hasComputedReplies: replies.includes(null),
  };
}

/** A wait for any other text is an error when it runs. */
function isType(text: string): boolean {
  return /^[^\p{Cc}\p{Cs}]{1,120}$/u.test(text) && isInputType(text);
}

/** Returns one list for a wait at this token, or null in its place if the list is computed. */
function readReceived(tokens: Tokens, index: number): (string[] | null)[] {
  const before = tokens[index - 1];
  const token = tokens[index] ?? '';
  const after = tokens[index + 1];
  // A division that was taken for a regular expression can hide a wait in one token.
  if (/\.(?:receive|gather)\(/.test(token)) return [null];
  const name = toText(token) ?? token;
  if (name !== 'receive' && name !== 'gather') return [];
  if (name !== token) return before === '[' && after === ']' ? [null] : [];
  if (before !== '.') return [];
  if (after !== '(') return [null];
  const types = readList(tokens, index + 2)[name === 'gather' ? 1 : 0];
  return [readTexts(types) ?? readConstant(types)];
}

/** Returns the value of an argument that the compiler has numbered, or null. */
function readConstant([bracket, id = '']: Tokens = []): string[] | null {
  const readers = guards.outer?.waitTypes.filter(([one]) => one === toText(id)) ?? [];
  if (bracket !== '(' || readers.length === 0) return null;
  try {
    const types = readers.flatMap(([, read]) => read());
    return types.every((type) => typeof type === 'string') ? types : null;
  } catch {
    // The wait may be in a variant that does not define the constant.
    return null;
  }
}

function readReplies(tokens: Tokens, index: number): (string[] | null)[] {
  const before = tokens[index - 1];
  const token = tokens[index];
  const after = tokens[index + 1];
  if (token === 'reply' && after === '=')
    return [readTexts(tokens.slice(index + 2, index + 3)) ?? []];
  if ((token !== 'call' && token !== 'callMany') || before !== '.' || after !== '(') return [];
  const [target, , , options] = readList(tokens, index + 2);
  // The compiler calls an imported function with `call(void 0, …)`.
  if (!options || target?.[0] === 'void') return [];
  const fields = options[0] === '{' ? readList(options, 1) : [];
  const reply = fields.find(([key]) => key === 'reply');
  if (fields.some(([first]) => first === '.')) return [null];
  return [readTexts(reply?.slice(2)) ?? readConstant(reply?.slice(2))];
}
