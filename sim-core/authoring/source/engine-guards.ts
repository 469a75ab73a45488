/**
 * Adds the guards that make every engine agree: a limit on the depth of calls, and a watch on the
 * state that is not in a declared variable. Every line keeps its number.
 */
import type { AnyNode, CallExpression, Class, Function as FunctionNode } from 'acorn';
import { GUARDS } from '../program/compiled-names.ts';
import { MAX_CALL_DEPTH } from '../runtime/environment/guards.ts';
import {
  getProperty,
  insert,
  isWritten,
  listNames,
  parseCompiled,
  walk,
  type Insertion,
  type Path,
} from '../syntax/tree.ts';

type ToLine = (line: number) => number;

/**
 * @param compiled the text of a function expression (`loader/compiled-module.ts`)
 * @param toLine null to watch no state
 */
export function addEngineGuards(compiled: string, toLine: ToLine | null): string {
  const tree = parseCompiled(compiled);
  const facts = { ...collectFacts(tree, toLine !== null), toLine, counted: new Set<AnyNode>() };
  const insertions: Insertion[] = [];
  walk(tree, (node, path) => {
    const [before, after] = guard(node, path, facts) ?? [];
    const keeps = keepStatement(node, path, facts);
    if (before) insertions.push(before);
    return () => {
      if (after) insertions.push(after);
      if (keeps) insertions.push([node.end, keeps]);
    };
  });
  return insert(compiled, insertions);
}

interface Use {
  readonly node: AnyNode;
  readonly owner: AnyNode | undefined;
  readonly isWritten: boolean;
}

interface Facts {
  readonly toLine: ToLine | null;
  /** By name, in the order of the text. */
  readonly uses: ReadonlyMap<string, readonly Use[]>;
  readonly written: ReadonlySet<string>;
  /** Has `f` for `f.count`. */
  readonly withMembers: ReadonlySet<string>;
  /** The functions that call another. */
  readonly callers: ReadonlySet<AnyNode | undefined>;
  /** The functions so far that count their depth. */
  readonly counted: Set<AnyNode>;
}

function collectFacts(tree: AnyNode, withUses: boolean): Omit<Facts, 'toLine' | 'counted'> {
  const facts = {
    uses: new Map<string, Use[]>(),
    written: new Set<string>(),
    withMembers: new Set<string>(),
    callers: new Set<AnyNode | undefined>(),
  };
  walk(tree, (node, path) => {
    const isCall = 'callee' in node || node.type === 'TaggedTemplateExpression';
    if (isCall) facts.callers.add(findOwner(path));
    const name = node.type === 'ThisExpression' ? 'this' : node.type === 'Identifier' && node.name;
    if (!name || !withUses) return;
    const parent = path.at(-1);
    const hasMember = parent?.type === 'MemberExpression' && parent.object === node;
    if (parent?.type === 'MemberExpression' && !hasMember && !parent.computed) return;
    const uses = facts.uses.get(name) ?? [];
    uses.push({ node, owner: findOwner(path), isWritten: isWritten(node, path) });
    if (uses.at(-1)?.isWritten) facts.written.add(name);
    if (hasMember) facts.withMembers.add(name);
    facts.uses.set(name, uses);
  });
  for (const uses of facts.uses.values()) uses.sort((a, b) => a.node.start - b.node.start);
  return facts;
}

function findOwner(path: Path): AnyNode | undefined {
  return path.findLast((node) => 'params' in node);
}

type Around = readonly [before: Insertion | null, after?: Insertion];

function guard(node: AnyNode, path: Path, facts: Facts): Around | null {
  const owner = findOwner(path);
  if ('params' in node) return owner ? guardFunction(node, path, facts) : guardMain(node, facts);
  if (node.type === 'CallExpression') return guardCallback(node, path, facts);
  // QuickJS would blame an error in a pattern on the last line that has read a member.
  const hasPattern =
    node.type === 'VariableDeclaration' &&
    node.declarations.some(({ id }) => id.type !== 'Identifier');
  if (hasPattern && path.at(-1)?.type === 'BlockStatement')
    return [[node.start, `${GUARDS}.depth;`]];
  if (/^For(?:In|Of)?Statement$/.test(node.type) && 'body' in node) {
    const head = 'init' in node ? node.init : 'left' in node ? node.left : null;
    const keeps = keepCaptured(listDeclared(head as AnyNode | null), node, owner, facts);
    const { start, end } = node.body as AnyNode;
    return keeps
      ? [
          [start, `{${keeps}`],
          [end, '}'],
        ]
      : null;
  }
  if (node.type === 'ClassBody') return [null, [node.end - 1, keepFields(node, owner, facts)]];
  return null;
}

function keepStatement(node: AnyNode, path: Path, facts: Facts): string {
  const parent = path.at(-1);
  if (parent?.type === 'BlockStatement') return keepDeclared(node, facts);
  if (parent?.type !== 'SwitchCase') return '';
  return keepCaptured(listDeclared(node), path.at(-2) ?? node, findOwner(path), facts);
}

function guardMain({ body }: FunctionNode, { uses, toLine }: Facts): Around | null {
  const use = uses.get('globalThis')?.[0]?.node;
  return use ? [null, [body.end - 1, writeKeeps([toKeep(use, 'globalThis', true)], toLine)]] : null;
}

function guardFunction(node: AnyNode & FunctionNode, path: Path, facts: Facts): Around | null {
  const { body, params, generator } = node;
  const own = node.type === 'ArrowFunctionExpression' ? [] : ['this'];
  const keeps = keepCaptured([...params.flatMap(listNames), ...own], node, node, facts);
  const parent = path.at(-1);
  const isAccessor = parent && 'kind' in parent && /^[gs]et$/.test(parent.kind);
  const isConversion =
    parent && 'key' in parent && 'name' in parent.key && CONVERTS.test(parent.key.name);
  const counts =
    (isAccessor || isConversion || facts.callers.has(node)) &&
    !generator &&
    !node['async'] &&
    !redeclares(body);
  if (counts) facts.counted.add(node);
  else if (!keeps) return null;
  const check = `if($depth>=${MAX_CALL_DEPTH})${GUARDS}.overflow();`;
  const outside = parent?.type === 'CallExpression' ? countBuiltInLevels(parent, node) : 0;
  const more = isConversion ? 2 : outside;
  const enter = `const $depth=${GUARDS}.depth++${more > 0 ? `+${more}` : ''};`;
  const raise = more > 0 ? `${GUARDS}.depth+=${more};` : '';
  const start = keeps + (counts ? `${enter}${raise}try{${check}` : '');
  const end = counts ? `}finally{${GUARDS}.depth=$depth${more > 0 ? `-${more}` : ''}}` : '';
  const isBlock = body.type === 'BlockStatement';
  return [
    isBlock ? [body.start + 1, start] : [body.start, `{${start}return `],
    isBlock ? [body.end - 1, end] : [body.end, `${end}}`],
  ];
}

/** A function's body may declare a function's name twice, but the block of a `try` may not. */
function redeclares(body: AnyNode): boolean {
  if (body.type !== 'BlockStatement') return false;
  const names = body.body.flatMap((one) => (one.type === 'FunctionDeclaration' ? one.id.name : []));
  if (names.length === 0) return false;
  let isTwice = new Set(names).size < names.length;
  walk(body, (node, path) => {
    if (node.type !== 'VariableDeclaration' || node.kind !== 'var' || findOwner(path)) return;
    isTwice ||= listDeclared(node).some((name) => names.includes(name));
  });
  return isTwice;
}

/** The engine calls these methods through a built-in function. */
const CONVERTS = /^(?:toString|toJSON|valueOf)$/;

const CALLS_BACK = /^(?:map|flatMap|forEach|filter|some|every|find\w*|reduce\w*|sort|toSorted)$/;

/** Returns the levels of QuickJS's stack that a built-in method takes to call this argument. */
function countBuiltInLevels(
  { callee, arguments: [first, second] }: CallExpression,
  one: AnyNode,
): number {
  const name = getProperty(callee);
  if (one === first) return CALLS_BACK.test(name) ? 1 : 0;
  if (one !== second) return 0;
  return /^replace(?:All)?$/.test(name) ? 3 : Number(/^(?:from|groupBy)$/.test(name));
}

/** Counts a built-in method whose callback is not written in the call, as in `items.map(visit)`. */
function guardCallback(node: CallExpression, path: Path, facts: Facts): Around | null {
  const named = node.arguments.filter((one) => !('params' in one) && !one.type.endsWith('Literal'));
  const isIndirect = /^(?:call|apply)$/.test(getProperty(node.callee));
  const more = Math.max(+isIndirect, ...named.map((one) => countBuiltInLevels(node, one)));
  if (more === 0) return null;
  const owner = findOwner(path);
  const isInCounted =
    owner && 'params' in owner && facts.counted.has(owner) && node.start >= owner.body.start;
  if (!isInCounted || path.some(({ type }) => type === 'ChainExpression')) return null;
  return [
    [node.start, ` ${GUARDS}.leave(${GUARDS}.depth,(${GUARDS}.depth=$depth+${1 + more},`],
    [node.end, '))'],
  ];
}

function listDeclared(node: AnyNode | null): string[] {
  return node?.type === 'VariableDeclaration'
    ? node.declarations.flatMap(({ id }) => listNames(id))
    : [];
}

/** Watches those of a scope's variables that an inner function uses. */
function keepCaptured(
  names: readonly string[],
  scope: AnyNode,
  owner: AnyNode | undefined,
  { uses, toLine }: Facts,
): string {
  const keeps = names.flatMap((name) => {
    const all = uses.get(name) ?? [];
    const inner = all
      .slice(countBefore(all, scope.start), countBefore(all, scope.end))
      .filter((use) => use.owner !== owner);
    return inner.length > 0 ? toKeep(scope, name, !inner.some((use) => use.isWritten)) : [];
  });
  return writeKeeps(keeps, toLine);
}

/** A binary search, because a large file may have one name in each of its functions. */
function countBefore(uses: readonly Use[], offset: number): number {
  let low = 0;
  let high = uses.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((uses[middle]?.node.start ?? offset) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Watches an export, and a function or class that may gain fields. */
function keepDeclared(node: AnyNode, { written, withMembers, toLine }: Facts): string {
  if (node.type === 'ExpressionStatement' && node.expression.type === 'AssignmentExpression') {
    const { left } = node.expression;
    const isExport =
      left.type === 'MemberExpression' && 'name' in left.object && left.object.name === 'exports';
    const name = isExport ? getProperty(left) : '';
    const isNamed = /^[\w$]+$/.test(name) && name !== 'default';
    return isNamed ? writeKeeps([toKeep(node, name, false, `exports.${name}`)], toLine) : '';
  }
  const isFunction = node.type === 'FunctionDeclaration';
  const functions =
    node.type === 'VariableDeclaration'
      ? node.declarations.filter(({ init }) => init && 'body' in init)
      : [];
  const ids =
    isFunction || node.type === 'ClassDeclaration' ? [node.id] : functions.map(({ id }) => id);
  const keeps = ids.flatMap(listNames).flatMap((name) => {
    const isConstant = !written.has(name);
    return isConstant && !withMembers.has(name) ? [] : toKeep(node, name, isConstant);
  });
  return writeKeeps(keeps, toLine);
}

/** Watches private fields, and an instance that only its own arrow functions may still know. */
function keepFields({ body }: Class['body'], owner: AnyNode | undefined, facts: Facts): string {
  const write = (isStatic: boolean): Keep[] =>
    body.flatMap((member) => {
      if (member.type !== 'PropertyDefinition' || member.static !== isStatic) return [];
      const { key, value } = member;
      if (key.type === 'PrivateIdentifier')
        return toKeep(member, `#${key.name}`, false, `this.#${key.name}`);
      const usesThis = value && keepCaptured(['this'], value, owner, facts) !== '';
      return usesThis ? toKeep(member, 'this', true) : [];
    });
  const own = writeKeeps(write(false), facts.toLine);
  const shared = writeKeeps(write(true), facts.toLine);
  return (own && `;#$watch=${own.slice(1)}`) + (shared && `;static{${shared}}`);
}

interface Keep {
  readonly line: number;
  /** The other arguments of `guards.keep`. */
  readonly rest: string;
}

function toKeep(node: AnyNode, name: string, isConstant: boolean, read = name): Keep {
  return { line: node.loc?.start.line ?? 0, rest: `'${name}',${isConstant},()=>${read}` };
}

function writeKeeps(keeps: readonly Keep[], toLine: ToLine | null): string {
  if (keeps.length === 0 || toLine === null) return '';
  const calls = keeps.map(({ line, rest }) => `${GUARDS}.keep(${toLine(line)},${rest})`);
  return `;${GUARDS}.outer&&(${calls.join()});`;
}
