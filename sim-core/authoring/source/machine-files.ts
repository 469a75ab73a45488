/**
 * The rules for a file that imports XState. It comes from an application, so it has code that no
 * protocol can run, such as the function of a `fromPromise`. That code is refused only if it runs.
 */
import type { AnyNode } from 'acorn';
import { ACTOR_CREATOR } from '../../base/machine-file.ts';
import { getProperty, type Insertion } from './tree.ts';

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
export function adaptNode(
  node: AnyNode,
  code: string,
): [before: Insertion, after: Insertion] | null {
  if (isEnvironment(node) && node.object.type === 'Identifier') {
    // The file may have a `process` of its own.
    const { start, end } = node.object;
    return [
      [start, `Object(typeof process==='undefined'?{env:{}}:`],
      [end, ')'],
    ];
  }
  if (node.type !== 'CallExpression' || !ACTOR_CREATOR.test(getCalled(node))) return null;
  // The function may come from an import that the protocol does not carry.
  const last = node.arguments.at(-1);
  if (!last || 'params' in last || code.startsWith('...', last.start)) return null;
  return [
    [last.start, '(...$args)=>('],
    [last.end, ')(...$args)'],
  ];
}

/** Returns what stands for `import.meta.env` or `import.meta.hot`, or null for another node. */
export function replaceMeta(node: AnyNode): string | null {
  if (node.type !== 'MemberExpression' || node.object.type !== 'MetaProperty') return null;
  const name = getProperty(node);
  return name === 'env' ? 'Object()' : name === 'hot' || name === 'vitest' ? 'undefined' : null;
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
