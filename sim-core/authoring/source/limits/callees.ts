/** What a call calls, as far as its syntax shows. */
import type { AnyNode, CallExpression, NewExpression } from 'acorn';
import { getProperty, unwrap } from '../../syntax/tree.ts';

export type Call = CallExpression | NewExpression;

/** Their code decides nothing about the course of a run, or about its end. */
export const OBSERVERS: RegExp =
  /^(?:always|everyStep|forAllPairs|constraint|possible|question|lesson)$/;

/** The methods that give the API code to run, or that return a role. */
export const DECLARING: ReadonlySet<string> = new Set(
  'role machine on onStart onRestart onTimer run repeat serve command'.split(' '),
);

const GLOBALS = /^(?:Math|Object|JSON|Array|Number|String|Boolean|Date|\w*Error|console)\b/;

export function isCall(node: AnyNode): node is Call {
  return node.type === 'CallExpression' || node.type === 'NewExpression';
}

export function isOfLanguage(callee: AnyNode): boolean {
  return GLOBALS.test(describeCallee(callee)) || isBuiltIn(getProperty(callee));
}

/** A string has a method `repeat`, and in a protocol with a machine also `on`. */
function isBuiltIn(name: string): boolean {
  return !DECLARING.has(name) && [[], '', new Set(), 0].some((value) => name in Object(value));
}

/** A compiler calls an imported function as `(0, a.f)(…)` or as `a.f.call(void 0, …)`. */
export function resolveCallee({ callee, arguments: nodes }: Call): {
  readonly callee: AnyNode;
  readonly nodes: readonly AnyNode[];
} {
  const inner = unwrap(callee);
  if (inner.type === 'SequenceExpression')
    return { callee: inner.expressions.at(-1) ?? inner, nodes };
  const isIndirect = inner.type === 'MemberExpression' && getProperty(inner) === 'call';
  const hasNoSelf = nodes[0]?.type === 'UnaryExpression' || nodes[0]?.type === 'ThisExpression';
  return isIndirect && hasNoSelf
    ? { callee: inner.object, nodes: nodes.slice(1) }
    : { callee: inner, nodes };
}

export function describeCallee(callee: AnyNode): string {
  if (callee.type !== 'MemberExpression') return callee.type === 'Identifier' ? callee.name : '';
  return `${describeCallee(callee.object)}.${getProperty(callee)}`;
}
