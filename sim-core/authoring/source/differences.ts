/**
 * Finds the features whose results the host cannot make equal to those of QuickJS. Code that has
 * one runs in QuickJS even if it is trusted, so a false alarm costs only time.
 */
import type { AnyNode } from 'acorn';
import { STANDARD_GLOBALS } from '../engines/scope.ts';
import { CAUGHT, GUARDS } from '../program/compiled-names.ts';
import { REPLACED_GLOBALS } from '../runtime/environment/globals.ts';
import { mayCompareCopies } from './comparators.ts';
import type { CompiledFile, CompiledSource } from './link.ts';
import { getProperty, isWritten, parseCompiled, unwrap, walk, type Path } from '../syntax/tree.ts';

const toSet = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

/** Globals that some hosts lack, or that reach code or state which the guards cannot see. */
const GLOBALS = toSet(`eval Proxy WeakRef FinalizationRegistry Iterator InternalError Float16Array
  SharedArrayBuffer`);

/** Members that only some engines have. */
const MEMBERS = toSet(`getOrInsert getOrInsertComputed getFloat16 setFloat16 transferToFixedLength
  toBase64 fromBase64 setFromBase64 fromHex setFromHex`);

/** The same, for names that a user's own objects may well have. They count beside binary data. */
const BINARY_MEMBERS = toSet('transfer detached toHex');

/** For these globals, the static members that are the same everywhere. */
const SAME_MEMBERS: Readonly<Record<string, ReadonlySet<string>>> = {
  Math: toSet(`abs ceil clz32 floor fround imul max min pow random round sign sqrt trunc E LN2 LN10
    LOG2E LOG10E PI SQRT1_2 SQRT2`),
  Array: toSet('from isArray of prototype'),
  Error: toSet('apply call prototype'),
  Function: toSet('prototype'),
  JSON: toSet('parse stringify'),
  RegExp: toSet('prototype'),
  Symbol: toSet(`for keyFor asyncIterator hasInstance isConcatSpreadable iterator match matchAll
    replace search species split toPrimitive toStringTag unscopables prototype`),
};

const BUILT_INS = new Set([...STANDARD_GLOBALS, ...Object.keys(REPLACED_GLOBALS)]);
for (const name of ['undefined', 'NaN', 'Infinity']) BUILT_INS.delete(name);

const HAS_ITERATOR_HELPERS = 'toArray' in [].values();

export interface Difference {
  /** A phrase for a sentence, such as “Math.log” or a generator. */
  readonly feature: string;
  readonly line: number;
}

/** Returns the first such feature, or null. */
export function findDifference({ files, packages, oldRules }: CompiledSource): Difference | null {
  const sorts = files.some(({ text }) => /\.(?:sort|toSorted)\b/.test(text));
  const matches = (node: AnyNode, path: Path): boolean =>
    isDifferent(node, path) ||
    (oldRules === '0.2.0' && getProperty(node) === 'asUintN') ||
    (sorts && 'params' in node && mayCompareCopies(node));
  const found = files.map((file) => findNode(file, matches)).find(Boolean);
  if (found || !packages) return found ?? null;
  // A package may have a `Map` of its own.
  const declared = new Set(packages.text.match(/(?<=\b(?:class|function|var) )[A-Z]\w+/g));
  return findNode(packages, (node, path) => isDifferentInPackage(node, path, declared));
}

function findNode(
  { text, toLine }: CompiledFile,
  matches: (node: AnyNode, path: Path) => boolean,
): Difference | null {
  const isBinary = /\dArray\b|ArrayBuffer/.test(text);
  let found: Difference | null = null;
  walk(parseCompiled(text), (node, path) => {
    const isBinaryMember = isBinary && BINARY_MEMBERS.has(getProperty(node));
    if (found || !(isBinaryMember || matches(node, path))) return;
    const { loc } = node.type === 'MemberExpression' ? node.property : node;
    found = { feature: nameFeature(node, path), line: toLine(loc?.start.line ?? 0) };
  });
  return found;
}

/** The compiled text has guards in it, so it is not quoted. */
function nameFeature(node: AnyNode, path: Path): string {
  if ('generator' in node)
    return node.generator ? 'a generator' : 'a comparator that never returns 0';
  if (node.type === 'CatchClause') return 'the text of a caught error';
  if (node.type === 'Literal') return 'this regular expression';
  if (node.type === 'AssignmentExpression') return `“${node.operator}”`;
  const parent = path.at(-1);
  const outer = node.type === 'Identifier' && parent?.type === 'MemberExpression' ? parent : node;
  const used = outer.type === 'CallExpression' ? outer.callee : outer;
  const owner = used.type === 'MemberExpression' ? used.object : used;
  const name = [owner.type === 'Identifier' ? owner.name : '', getProperty(used)];
  return `this use of “${name.filter(Boolean).join('.')}”`;
}

/** Most packages test for features and catch errors, with equal results, so less counts here. */
function isDifferentInPackage(node: AnyNode, path: Path, declared: ReadonlySet<string>): boolean {
  if (node.type === 'AssignmentExpression') return node.operator === '**=';
  if (node.type !== 'MemberExpression') return false;
  const owner = node.object;
  const name = getProperty(node);
  if (name === 'localeCompare') return true;
  if (owner.type === 'CallExpression')
    return !HAS_ITERATOR_HELPERS && isIterator(owner) && !isConsumed(node);
  if (owner.type !== 'Identifier' || !STANDARD_GLOBALS.concat('Math').includes(owner.name))
    return false;
  if (owner.name === 'Math' && !SAME_MEMBERS['Math']?.has(name)) return true;
  return !declared.has(owner.name) && isChainWritten(node, path);
}

function isDifferent(node: AnyNode, path: Path): boolean {
  if ('generator' in node && node.generator) return !HAS_ITERATOR_HELPERS && mayEscape(node, path);
  switch (node.type) {
    case 'Identifier':
      return isReference(node, path.at(-1)) && isDifferentGlobal(node.name, node, path);
    case 'MemberExpression':
      return isDifferentMember(node, path);
    case 'CallExpression':
      return isDifferentCall(node, path.at(-1));
    case 'AssignmentExpression':
      return node.operator === '**=';
    case 'CatchClause':
      return readsError(node);
    case 'Literal':
      // Older browsers have no modifiers, and no two groups with one name.
      return /\(\?[ims-]+:|\(\?<(\w+)>.*\(\?<\1>/.test(node.raw ?? '');
    default:
      return false;
  }
}

function isReference(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (parent?.type === 'MemberExpression') return parent.object === node || parent.computed;
  if (parent && 'computed' in parent && parent.key === node && !parent.computed) return false;
  return !(parent && 'params' in parent && parent.params.some((one) => one === node));
}

function isDifferentGlobal(name: string, node: AnyNode, path: Path): boolean {
  if (GLOBALS.has(name)) return true;
  if (!BUILT_INS.has(name)) return false;
  const parent = path.at(-1);
  if (parent?.type !== 'MemberExpression' || parent.object !== node) {
    const isCalled = parent && 'callee' in parent && parent.callee === node;
    return name === 'Math' || (isCalled ? name === 'Function' : mayChange(node, path));
  }
  const member = getProperty(parent);
  if (SAME_MEMBERS[name]?.has(member) === false) return true;
  return (
    isChainWritten(node, path) || (member === 'prototype' && mayChange(parent, path.slice(0, -1)))
  );
}

/** True if the code assigns to a member of this value, at any depth. */
function isChainWritten(node: AnyNode, path: Path): boolean {
  const parent = path.at(-1);
  const isInner =
    parent?.type === 'ParenthesizedExpression' ||
    (parent?.type === 'MemberExpression' && parent.object === node);
  return isInner ? isChainWritten(parent, path.slice(0, -1)) : isWritten(node, path);
}

const CHANGERS = toSet('assign defineProperty defineProperties deleteProperty set setPrototypeOf');

/** True if the code changes this object, or gives it another name. */
function mayChange(node: AnyNode, path: Path): boolean {
  const parent = path.at(-1);
  if (parent?.type === 'ParenthesizedExpression') return mayChange(parent, path.slice(0, -1));
  if (parent?.type === 'VariableDeclarator') return parent.init === node;
  if (parent?.type === 'AssignmentExpression') return true;
  if (parent?.type !== 'CallExpression') return isChainWritten(node, path);
  return parent.arguments[0] === node && CHANGERS.has(getProperty(parent.callee));
}

function isDifferentMember(node: AnyNode & { type: 'MemberExpression' }, path: Path): boolean {
  const name = getProperty(node);
  const owner = unwrap(node.object);
  if (owner.type === 'Identifier' && owner.name === 'globalThis') {
    if (GLOBALS.has(name) || BUILT_INS.has(name)) return true;
  }
  if (name === 'stack') return owner.type === 'NewExpression';
  if (name === 'constructor') return owner.type.endsWith('FunctionExpression');
  const isPrototype =
    name === '__proto__' || (name === 'prototype' && getProperty(owner) === 'constructor');
  return isPrototype ? mayChange(node, path) : MEMBERS.has(name);
}

function isDifferentCall(node: AnyNode & { type: 'CallExpression' }, parent?: AnyNode): boolean {
  const name = getProperty(node.callee);
  const [first, second] = node.arguments;
  // The digits of a fraction differ.
  if (name === 'toString' && first)
    return !(first.type === 'Literal' && /^(?:2|8|10|16)$/.test(`${first.value}`));
  // A bound function hides its object and its arguments from the guards.
  if (name === 'bind')
    return node.arguments.some(({ type }) => /^(?:Object|Array|New)Expression$/.test(type));
  // Newer engines give a reviver the source text.
  if (name === 'parse')
    return second !== undefined && 'params' in second && second.params.length > 2;
  if (name === 'getPrototypeOf')
    return parent?.type === 'MemberExpression' && getProperty(parent) !== 'constructor';
  return !HAS_ITERATOR_HELPERS && isIterator(node) && !isConsumed(parent);
}

function isIterator({ callee, arguments: args }: AnyNode & { type: 'CallExpression' }): boolean {
  const name = getProperty(callee);
  if (name === 'matchAll') return true;
  const isSymbol =
    callee.type === 'MemberExpression' && getProperty(callee.property) === 'iterator';
  return args.length === 0 && (isSymbol || /^(?:keys|values|entries)$/.test(name));
}

/** False if the code only iterates over the results of this generator. */
function mayEscape(generator: AnyNode, path: Path): boolean {
  const root = path[0] ?? generator;
  const parent = path.at(-1);
  // `isIterator` finds the direct calls of this method.
  if (parent && 'key' in parent && getProperty(parent.key) === 'iterator') return false;
  if (generator.type !== 'FunctionDeclaration' || !generator.id) return true;
  const { id } = generator;
  let escapes = false;
  walk(root, (node, around) => {
    const user = around.at(-1);
    const isUse = node !== id && node.type === 'Identifier' && node.name === id.name;
    if (!isUse || !isReference(node, user) || around.slice(-2).some(isWatch)) return;
    const isCalled = user?.type === 'CallExpression' && user.callee === node;
    escapes ||= !isCalled || !isConsumed(around.at(-2));
  });
  return escapes;
}

/** True for a call with which the compiler reports a declaration. */
function isWatch(node: AnyNode): boolean {
  if (node.type !== 'CallExpression' || !/^(?:watch|keep|define)$/.test(getProperty(node.callee)))
    return false;
  let owner: AnyNode = node.callee;
  while (owner.type === 'MemberExpression') owner = owner.object;
  return owner.type === 'Identifier' && owner.name === GUARDS;
}

/** True if this parent of an iterator cannot call a helper such as `map` on it. */
function isConsumed(parent: AnyNode | undefined): boolean {
  if (parent?.type === 'MemberExpression')
    return /^(?:next|length|sort|join)$/.test(getProperty(parent));
  if (parent?.type === 'CallExpression')
    return /^(?:from|fromEntries|groupBy)$/.test(getProperty(parent.callee));
  if (parent?.type === 'VariableDeclarator') return parent.id.type === 'ArrayPattern';
  if (parent?.type === 'NewExpression')
    return 'name' in parent.callee && BUILT_INS.has(parent.callee.name);
  if (parent?.type === 'YieldExpression') return parent.delegate;
  return parent?.type === 'SpreadElement' || parent?.type === 'ForOfStatement';
}

/** The text and the stack of a built-in error differ, but its class does not. */
function readsError({ param, body }: AnyNode & { type: 'CatchClause' }): boolean {
  if (param?.type !== 'Identifier') return Boolean(param);
  if (param.name === CAUGHT) return false;
  let reads = false;
  walk(body, (node, path) => {
    const parent = path.at(-1);
    if (node.type !== 'Identifier' || node.name !== param.name || !isReference(node, parent))
      return;
    const isTest = parent?.type === 'BinaryExpression' && parent.operator !== '+';
    const member = parent ? getProperty(parent) : '';
    if (isTest || parent?.type === 'ThrowStatement' || /^(?:name|code)$/.test(member)) return;
    const isOwn = member === 'message' && isOwnError(param.name, [...path, node]);
    reads ||= !isOwn && !isLogged(node, path);
  });
  return reads;
}

/** True if `instanceof` has shown that the error has one of the protocol's classes. */
function isOwnError(name: string, path: Path): boolean {
  return path.some((node, index) => {
    if (!('test' in node && 'alternate' in node) || node.consequent !== path[index + 1])
      return false;
    const { test } = node;
    if (test.type !== 'BinaryExpression' || test.operator !== 'instanceof') return false;
    const isBuiltIn = test.right.type === 'Identifier' && BUILT_INS.has(test.right.name);
    return !isBuiltIn && test.left.type === 'Identifier' && test.left.name === name;
  });
}

/** True if the value goes straight into a note, which changes no run. */
function isLogged(node: AnyNode, path: Path): boolean {
  const parent = path.at(-1);
  if (parent?.type === 'CallExpression') {
    const owner = parent.callee.type === 'MemberExpression' ? parent.callee.object : node;
    return owner !== node && owner.type === 'Identifier' && owner.name === 'console';
  }
  const isPart = /^(?:MemberExpression|TemplateLiteral|BinaryExpression)$/.test(parent?.type ?? '');
  return parent !== undefined && isPart && isLogged(parent, path.slice(0, -1));
}
