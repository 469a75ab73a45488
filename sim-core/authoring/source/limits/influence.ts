/**
 * Finds the claims that a new outcome of a test may affect. The change spreads from the test's
 * statement to the names that it writes and the messages that it sends, and on to each statement
 * that mentions them. Whatever this cannot follow affects every claim.
 */
import type { AnyNode } from 'acorn';
import { getProperty, isWritten, listChildren, listNames, unwrap, walk } from '../tree.ts';
import type { Path } from '../tree.ts';
import { describeCallee, isCall, resolveCallee, type Call } from './callees.ts';
import { ANY_FIELD, ANY_PART, ANY_TYPE, getName, isFunction } from './mentions.ts';
import { nameFunction, readText, toType, type Mentions } from './mentions.ts';

/** Takes the place of a name, where the change cannot be followed. */
const EVERYTHING = 'every name';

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

/** Returns the titles of the claims, or null if any claim may be affected. */
export function listAffected(mentions: Mentions, tests: readonly AnyNode[]): string[] | null {
  const [reached, regions] = [new Set(tests), new Set<AnyNode>()];
  const titles = new Set<string>();
  for (const node of reached) {
    const observer = mentions.findObserver(node);
    if (observer && !CLAIMS.test(getProperty(observer.callee))) continue;
    if (observer) {
      const title = readText(observer.arguments[0]);
      if (title === null) return null;
      titles.add(title);
      continue;
    }
    const region = findRegion(mentions.findPath(node));
    if (!region) return null;
    const names = regions.has(region) ? [] : listChanges(mentions, region);
    regions.add(region);
    if (names.includes(EVERYTHING)) return null;
    for (const name of names) for (const one of mentions.list(name)) reached.add(one);
  }
  return [...titles];
}

/**
 * Returns the statement whose effects depend on the last node of a path. After an early exit, that
 * is the statement around the whole function. An imported function has none.
 */
function findRegion(path: Path): AnyNode | null {
  const at = path.findLastIndex(isStatement);
  const statement = path[at];
  if (!statement) return null;
  const outer = path.slice(0, at);
  if (statement.type === 'VariableDeclaration' && outer.at(-1)?.type.startsWith('For'))
    return findRegion(outer);
  if (hasExit(statement)) return findRegion(outer.slice(0, outer.findLastIndex(isFunction) + 1));
  const isImported =
    statement.type === 'ExpressionStatement' && statement.expression.type.startsWith('Parenth');
  return isImported && outer.length === 1 ? null : statement;
}

function isStatement({ type }: AnyNode): boolean {
  return /(?:Statement|Declaration)$/.test(type) && type !== 'BlockStatement';
}

function hasExit(node: AnyNode): boolean {
  if (/^(?:Return|Break|Continue|Yield)/.test(node.type)) return true;
  return !isFunction(node) && listChildren(node).some(hasExit);
}

/** Lists the names whose values or calls depend on this code. */
function listChanges(mentions: Mentions, region: AnyNode): string[] {
  const names: string[] = [];
  walk(region, (node, path) => {
    if (node.type === 'ThrowStatement') names.push(EVERYTHING);
    if (node.type === 'VariableDeclarator') names.push(...listNames(node.id));
    if (isCall(node)) names.push(...listEffects(mentions, node));
    names.push(mentions.namesFunction(node) ? getName(node) : nameFunction(node));
    if (node.type === 'Identifier' && isWritten(node, path)) names.push(node.name);
    if (node.type === 'MemberExpression' && isWritten(node, path)) names.push(...listOwners(node));
  });
  return names.filter((name) => name !== '');
}

function listEffects(mentions: Mentions, call: Call): string[] {
  const { callee, nodes } = resolveCallee(call);
  const [method, described] = [getProperty(callee), describeCallee(callee)];
  const position = SIGNALS.get(method);
  if (position !== undefined) {
    const type = readText(nodes[position]);
    return type === null ? [EVERYTHING] : [toType(type), ANY_TYPE, 'inFlight'];
  }
  if (callee.type === 'MemberExpression' && MUTATORS.test(method)) return listOwners(callee.object);
  const isFollowed = HANDLERS.test(method)
    ? nodes.some((one) => isFunction(one) || mentions.namesFunction(one))
    : mentions.isKnown(callee) || PASSIVE.test(described);
  return isFollowed && !/^Object\.(?:assign|define)/.test(described) ? [] : [EVERYTHING];
}

/** Lists the fields that change with a member or a collection. */
function listOwners(target: AnyNode): string[] {
  const path = listMembers(target);
  const fields = path.slice(path.lastIndexOf('state') + 1);
  const isDirect = path.includes('state') || describeCallee(target).startsWith('state.');
  // A variable may stand for any part of a state, so the change is known only by its first field.
  if (!fields[0]) return [EVERYTHING];
  return [...fields, ANY_FIELD, ...(isDirect ? [] : [ANY_PART])];
}

function listMembers(node: AnyNode): string[] {
  const inner = node.type === 'ChainExpression' ? node.expression : unwrap(node);
  return inner.type === 'MemberExpression' ? [...listMembers(inner.object), getName(inner)] : [];
}
