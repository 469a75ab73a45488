/**
 * Finds a comparator whose order depends on QuickJS's memory. QuickJS does not compare a value with
 * itself, but it does compare two copies of a string, and the host cannot tell these cases apart.
 * That matters only if the comparator never returns 0, and ranks different strings alike.
 */
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { getProperty, unwrap, walk } from '../syntax/tree.ts';

export function mayCompareCopies({ params, body }: FunctionNode): boolean {
  const names = params.flatMap((one) => (one.type === 'Identifier' ? one.name : []));
  if (names.length !== 2) return false;
  const results = body.type === 'BlockStatement' ? [] : listResults(body);
  let ranksPrimitives = false;
  walk(body, (node, path) => {
    if (node.type === 'ReturnStatement' && !path.some((one) => 'params' in one))
      results.push(...(node.argument ? listResults(node.argument) : [0]));
    if (node.type === 'Identifier' && names.includes(node.name))
      ranksPrimitives ||= isRanked(node, path.at(-1), path.at(-2));
  });
  return ranksPrimitives && !results.includes(0) && results.some((result) => result < 0);
}

/** Lists the numbers that an expression can give. 0 also stands for an unknown one. */
function listResults(expression: AnyNode): number[] {
  const node = unwrap(expression);
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap(listResults);
  // A difference that is not 0 has either sign.
  if (node.type === 'LogicalExpression' && node.operator === '||')
    return [-1, ...listResults(node.right)];
  if (node.type === 'UnaryExpression' && /^[+-]$/.test(node.operator))
    return listResults(node.argument).map((one) => (node.operator === '-' ? 0 - one : one));
  return [node.type === 'Literal' && typeof node.value === 'number' ? node.value : 0];
}

/** False for `a < b`, which ranks no two values alike, and for `a.term`, which needs an object. */
function isRanked(value: AnyNode, parent?: AnyNode, grandparent?: AnyNode): boolean {
  if (parent?.type === 'BinaryExpression') return !/^(?:[<>]=?|[!=]==?)$/.test(parent.operator);
  if (parent?.type !== 'MemberExpression' || parent.object !== value) return true;
  const isMethod = grandparent?.type === 'CallExpression' && grandparent.callee === parent;
  return isMethod || parent.computed || getProperty(parent) === 'length';
}
