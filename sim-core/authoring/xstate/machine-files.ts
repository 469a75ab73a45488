/**
 * The rules for a file that imports XState. It comes from an application, so it has code that no
 * protocol can run, such as the function of a `fromPromise`. That code is refused only if it runs.
 */
import type { AnyNode } from 'acorn';
import { ACTOR_CREATOR } from '../../conventions/machine-file.ts';
import { BROWSER_GLOBALS } from '../runtime/environment/browser-globals.ts';
import { GUARDS } from '../program/compiled-names.ts';
import { getProperty, listChildren, listNames, type Insertion } from '../syntax/tree.ts';

type Wrap = [before: Insertion, after: Insertion];

const HANDLER_METHOD = /^(?:protocol|on|onTimer|onStart|onRestart|run|repeat|serve|command)$/;

/** Returns whether the node's children are the protocol's own code, given whether the node is. */
export function isInProtocol(node: AnyNode, isOuter: boolean): boolean {
  const name = getCalled(node);
  return name === 'protocol' || (isOuter && !ACTOR_CREATOR.test(name));
}

/** True for a call that takes a handler or a script, which is sure to run. */
export function takesHandler(node: AnyNode | null): boolean {
  return HANDLER_METHOD.test(getCalled(node));
}

/** Returns the edits that let an application's code load. */
export function adaptNode(node: AnyNode, code: string): Wrap | null {
  if (isEnvironment(node) && node.object.type === 'Identifier') {
    // The file may have a `process` of its own.
    return wrap(node.object, `Object(typeof process==='undefined'?{env:{}}:`, ')');
  }
  if (node.type !== 'CallExpression' || !ACTOR_CREATOR.test(getCalled(node))) return null;
  // The function may come from an import that the protocol does not carry.
  const last = node.arguments.at(-1);
  if (!last || 'params' in last || code.startsWith('...', last.start)) return null;
  return wrap(last, '(...$args)=>(', ')(...$args)');
}

/**
 * Returns the text around a value that may fail or be a stand-in (`runtime/memory/stand-ins.ts`).
 */
export function guardValue(node: AnyNode, parent: AnyNode | null, isTop: boolean): Wrap | null {
  if (parent === null || /Literal$|(?:Function|Class)Expression$/.test(node.type)) return null;
  if (isTop && parent.type === 'VariableDeclarator' && parent.init === node) {
    const name = JSON.stringify(listNames(parent.id)[0] ?? '');
    return wrap(node, ` ${GUARDS}.attempt(()=>(`, `),${name},${hasCall(node)})`);
  }
  const [specifier] = node.type === 'CallExpression' ? node.arguments : [];
  if (specifier && parent.type === 'ExpressionStatement' && getName(node) === 'require')
    return [
      [node.start, ''],
      [node.end - 1, ',true'],
    ];
  const isChecked = isTested(node, parent) && !/^(?:Binary|Unary)Expression$/.test(node.type);
  return isChecked ? wrap(node, ` ${GUARDS}.checkValue((`, '))') : null;
}

/**
 * Returns the text around the use of a browser's global. A file that tests for the global keeps its
 * own fallback, and so does one that declares it.
 */
export function provideGlobal(node: AnyNode, parent: AnyNode | null, code: string): Wrap | null {
  if (node.type !== 'Identifier' || !BROWSER_GLOBALS.includes(node.name) || !parent) return null;
  const isObject = parent.type === 'MemberExpression' && parent.object === node;
  if (!isObject && !('callee' in parent && parent.callee === node)) return null;
  if (new RegExp(`\\btypeof[\\s(]+${node.name}\\b`).test(code)) return null;
  const args = JSON.stringify([node.name, isObject ? getProperty(parent) || '?' : '']).slice(1, -1);
  // A statement that starts with a bracket would continue a line without a semicolon.
  const [open, close] =
    parent.type === 'NewExpression' ? ['(', ')'] : [`${GUARDS}.checkValue(`, ')'];
  return wrap(
    node,
    `${open}typeof ${node.name}==='undefined'?${GUARDS}.readGlobal(${args}):`,
    close,
  );
}

/** Returns what stands for `import.meta.env` or `import.meta.hot`, or null for another node. */
export function replaceMeta(node: AnyNode): string | null {
  if (node.type !== 'MemberExpression' || node.object.type !== 'MetaProperty') return null;
  const name = getProperty(node);
  return name === 'env' ? 'Object()' : name === 'hot' || name === 'vitest' ? 'undefined' : null;
}

function wrap({ start, end }: AnyNode, before: string, after: string): Wrap {
  return [
    [start, before],
    [end, after],
  ];
}

/** True if the parent uses the value without converting it or reading from it. */
function isTested(node: AnyNode, parent: AnyNode): boolean {
  if (parent.type === 'BinaryExpression') return /^[=!]==?$/.test(parent.operator);
  if (parent.type === 'LogicalExpression') return parent.left === node;
  if (parent.type === 'SwitchStatement') return parent.discriminant === node;
  if (parent.type !== 'UnaryExpression') return 'test' in parent && parent.test === node;
  return parent.operator === '!' || (parent.operator === 'typeof' && node.type !== 'Identifier');
}

function hasCall(node: AnyNode): boolean {
  return (
    node.type === 'CallExpression' || (!('params' in node) && listChildren(node).some(hasCall))
  );
}

function getName(node: AnyNode): string {
  return 'callee' in node && node.callee.type === 'Identifier' ? node.callee.name : '';
}

function isEnvironment(node: AnyNode): node is AnyNode & { type: 'MemberExpression' } {
  if (node.type !== 'MemberExpression' || getProperty(node) !== 'env') return false;
  return node.object.type === 'Identifier' && node.object.name === 'process';
}

/** Sucrase turns the call of an import into `_module.name.call(void 0, …)`. */
function getCalled(node: AnyNode | null): string {
  if (node?.type !== 'CallExpression') return '';
  const { callee, arguments: args } = node;
  const isImport = getProperty(callee) === 'call' && args[0]?.type === 'UnaryExpression';
  return getProperty(isImport && 'object' in callee ? callee.object : callee);
}
