/**
 * Finds the claims that a new outcome of a test may affect. The change spreads from the test's
 * statement to the names that it writes and the messages that it sends, and on to each statement
 * that mentions them. Whatever this cannot follow affects every claim.
 */
import type { AnyNode } from 'acorn';
import {
  getProperty,
  hasExit,
  isWritten,
  listChildren,
  listNames,
  unwrap,
  walk,
} from '../../syntax/tree.ts';
import type { Path } from '../../syntax/tree.ts';
import { describeCallee, isCall, resolveCallee, type Call } from './callees.ts';
import { readName } from './members.ts';
import { ANY_FIELD, ANY_TYPE, getName, isFunction } from './mentions.ts';
import { nameFunction, readText, toType, type Mentions } from './mentions.ts';

/** Takes the place of a name, where the change cannot be followed. */
const EVERYTHING = 'every name';

const THROWS = 'an error';

const EXITS = /^(?:Return|Break|Continue|Yield)/;

const CLAIMS = /^(?:always|atEnd|possible|everyStep|forAllPairs)$/;

const MUTATORS =
  /^(?:push|pop|(?:un)?shift|splice|sort|reverse|fill|copyWithin|add|set|delete|clear)$/;

/** The API's methods that change nothing that code can read. */
const PASSIVE = /\.(?:note|now|trueTime|random|chance|choose|draw\.\w+)$/;

const HANDLERS = /^(?:on|onTimer|onStart|onRestart|serve|run)$/;

/** The API's methods that lead to a handler, with the position of the type in their arguments. */
const SIGNALS: ReadonlyMap<string, number> = new Map(
  Object.entries({ broadcast: 0, reply: 0, setTimer: 0, cancelTimer: 0, send: 1, replyTo: 1 }),
);

export interface Influence {
  readonly titles: ReadonlySet<string>;
  /** True if any claim may be affected. */
  readonly isOpen: boolean;
  readonly mayThrow: boolean;
}

export function findInfluence(mentions: Mentions, test: AnyNode): Influence {
  const reached = new Set([test]);
  const regions = new Set<AnyNode>();
  const titles = new Set<string>();
  const changed = new Set<string>();
  for (const node of reached) {
    const observer = mentions.findObserver(node);
    if (observer) {
      const isClaim = CLAIMS.test(getProperty(observer.callee));
      if (isClaim) titles.add(readText(observer.arguments[0]) ?? EVERYTHING);
      continue;
    }
    const path = mentions.findPath(node);
    const copies = listCopies(mentions, path);
    const own = copies ? [] : listRegions(path);
    const names =
      copies ?? own?.flatMap((one) => (regions.has(one) ? [] : listChanges(mentions, one)));
    for (const one of own ?? []) regions.add(one);
    for (const name of names ?? [EVERYTHING]) {
      if (!changed.has(name)) for (const one of mentions.list(name)) reached.add(one);
      changed.add(name);
    }
  }
  const mayThrow = changed.has(THROWS);
  return {
    titles,
    isOpen: mayThrow || changed.has(EVERYTHING) || titles.has(EVERYTHING),
    mayThrow,
  };
}

/**
 * If the last node of a path only passes a value on, as a field of a message or as a parameter,
 * returns the names that get it.
 */
function listCopies(mentions: Mentions, path: Path): string[] | null {
  const at = path.findLastIndex(({ type }) => type === 'Property');
  const owner = path[at - 2];
  const object = path[at - 1];
  const field = path[at];
  const inner = path.slice(at + 1);
  if (field?.type !== 'Property' || field.computed || inner.length === 0) return null;
  if (object?.type === 'ObjectPattern')
    return isFunction(owner) && field.value.type === 'Identifier' ? [field.value.name] : null;
  const isSent = owner !== undefined && isCall(owner) && SIGNALS.has(getProperty(owner.callee));
  const isPure = !inner.some(isFunction) && listChanges(mentions, field.value).length === 0;
  return isSent && isPure ? [readName(field), ANY_FIELD, 'inFlight'] : null;
}

/**
 * Lists the statements whose effects depend on the last node of a path. Returns null if they are
 * among the callers of an imported function.
 */
function listRegions(path: Path): AnyNode[] | null {
  const at = path.findLastIndex(isStatement);
  const statement = path[at];
  const outer = path.slice(0, at);
  if (!statement) return null;
  if (statement.type === 'VariableDeclaration' && outer.at(-1)?.type.startsWith('For'))
    return listRegions(outer);
  if (hasExit(statement, EXITS)) {
    const start = outer.findLastIndex(isFunction) + 1;
    const inner = path.slice(start, at + 1);
    return inner.some(hasResult) ? listRegions(path.slice(0, start)) : listSkipped(inner);
  }
  const isImported =
    statement.type === 'ExpressionStatement' && statement.expression.type.startsWith('Parenth');
  return isImported && outer.length === 1 ? null : [statement];
}

/** Lists a statement with an exit, and what that may skip. The path starts within a function. */
function listSkipped(path: Path): AnyNode[] {
  return path.flatMap((node, at) => {
    const next = path[at + 1];
    if (!next) return [node];
    if (node.type === 'BlockStatement') return node.body.filter(({ start }) => start >= next.end);
    return node.type === 'IfStatement' ? [] : [node];
  });
}

function isStatement({ type }: AnyNode): boolean {
  return /(?:Statement|Declaration)$/.test(type) && type !== 'BlockStatement';
}

function hasResult(node: AnyNode): boolean {
  if (node.type === 'ReturnStatement') return !!node.argument;
  return (
    node.type === 'YieldExpression' || (!isFunction(node) && listChildren(node).some(hasResult))
  );
}

/** Lists the names whose values or calls depend on this code. */
function listChanges(mentions: Mentions, region: AnyNode): string[] {
  const names: string[] = [];
  walk(region, (node, path) => {
    if (!mentions.isUsed(node)) return;
    if (node.type === 'ThrowStatement') names.push(THROWS);
    if (node.type === 'VariableDeclarator') names.push(...listNames(node.id));
    if (isCall(node)) names.push(...listEffects(mentions, node));
    names.push(mentions.namesFunction(node) ? getName(node) : nameFunction(node));
    if (node.type === 'Identifier' && isWritten(node, path)) names.push(node.name);
    if (node.type === 'MemberExpression' && isWritten(node, path))
      names.push(...listOwners(mentions, node));
  });
  return names.filter((name) => name !== '');
}

function listEffects(mentions: Mentions, call: Call): string[] {
  const { callee, nodes } = resolveCallee(call);
  const method = getProperty(callee);
  const described = describeCallee(callee);
  const position = SIGNALS.get(method);
  if (position !== undefined) {
    const type = readText(nodes[position]);
    return type === null ? [EVERYTHING] : [toType(type), ANY_TYPE, 'inFlight'];
  }
  if (callee.type === 'MemberExpression' && MUTATORS.test(method))
    return listOwners(mentions, callee.object);
  const isFollowed = HANDLERS.test(method)
    ? nodes.some((one) => isFunction(one) || mentions.namesFunction(one))
    : mentions.isKnown(callee) || PASSIVE.test(described);
  return isFollowed && !/^Object\.(?:assign|define)/.test(described) ? [] : [EVERYTHING];
}

/** Lists the fields that change with a member or a collection. */
function listOwners(mentions: Mentions, target: AnyNode): string[] {
  const path = listMembers(target);
  const root = path.findLastIndex((one) => isState(mentions, one));
  const fields = path.slice(root + 1).map(getName);
  // Any other variable may stand for any part of a state.
  return root < 0 || !fields[0] ? [EVERYTHING] : [...fields, ANY_FIELD];
}

/** Returns `a`, `a.b` and `a.b.c` for `a.b.c`. */
function listMembers(node: AnyNode): AnyNode[] {
  const inner = node.type === 'ChainExpression' ? node.expression : unwrap(node);
  return [...(inner.type === 'MemberExpression' ? listMembers(inner.object) : []), inner];
}

/** True for `me.state`, and for `s` in a function that begins with `const s = me.state`. */
function isState(mentions: Mentions, node: AnyNode): boolean {
  if (node.type !== 'Identifier') return getName(node) === 'state';
  const owner = mentions.findPath(node).findLast(isFunction);
  const body = owner && 'params' in owner ? listChildren(owner.body) : [];
  return body.flatMap(listChildren).some((one) => {
    if (one.type !== 'VariableDeclarator' || !listNames(one.id).includes(node.name)) return false;
    return getName(one.id.type === 'Identifier' && one.init ? one.init : node) === 'state';
  });
}
