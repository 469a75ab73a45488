/** The demands that a statement or an expression makes on its operands. */
import type { AnyNode, CallExpression, Pattern } from 'acorn';
import { listChildren } from '../../../../sim-core/authoring/syntax/tree.ts';
import { EXISTS, FROZEN, isMutator, prefix, WHOLE, WRITE_ANY, WRITERS } from './demand.ts';
import type { Demand } from './demand.ts';
import type { SourceFile } from '../../../../sim-core/authoring/source/usage/source-file.ts';
import {
  findWritten,
  getConstant,
  getKey,
  hasKnownKeys,
  listTargets,
} from '../../../../sim-core/authoring/source/usage/variables.ts';

export type Operand = readonly [node: AnyNode, demand: Demand];

/** Returns null unless the expression's value is that of an operand, which then gets the demand. */
export function listPassedOn(node: AnyNode, demand: Demand, file: SourceFile): Operand[] | null {
  const pass = (one: AnyNode): Operand => [one, demand];
  switch (node.type) {
    case 'ChainExpression':
      return [pass(node.expression)];
    case 'ConditionalExpression':
      return [[node.test, EXISTS], pass(node.consequent), pass(node.alternate)];
    case 'LogicalExpression':
      return [node.operator === '&&' ? [node.left, EXISTS] : pass(node.left), pass(node.right)];
    case 'SequenceExpression':
      return node.expressions.map((one) => [
        one,
        one === node.expressions.at(-1) ? demand : EXISTS,
      ]);
    case 'CallExpression': {
      const [object, more] = node.arguments;
      if (!object || more || object.type === 'SpreadElement') return null;
      if (file.getGlobalName(node.callee) !== 'Object.freeze') return null;
      return [pass(object), [object, { path: [FROZEN], mode: 'write' }]];
    }
    default:
      return null;
  }
}

export function listOperands(node: AnyNode, file: SourceFile): Operand[] {
  const children = listChildren(node);
  const written = findWritten(node);
  if (written !== null) {
    const isRead = written.type.endsWith('Pattern') || /^(?!=$|delete$)/.test(getOperator(node));
    return [
      ...listTargets(written).map((one): Operand => [one, { path: [], mode: 'write' }]),
      ...children.filter((one) => isRead || one !== written).map(needWhole),
    ];
  }
  if (node.type === 'VariableDeclarator') return listPatternOperands(node.id, node.init, []);
  if (node.type === 'CallExpression') return listCallOperands(node, file);
  if (node.type === 'TaggedTemplateExpression') return [call(node.tag), needWhole(node.quasi)];
  if (node.type === 'NewExpression')
    return [[node.callee, { path: [], mode: 'new' }], ...node.arguments.map(needWhole)];
  if (node.type === 'BinaryExpression' && node.operator === 'in') {
    const key = getConstant(node.left);
    if (key !== null) return [[node.right, prefix([key], EXISTS)]];
  }
  return children.map((one) => [one, isOnlyTested(one, node) ? EXISTS : WHOLE]);
}

function getOperator(node: AnyNode): string {
  return 'operator' in node ? node.operator : '=';
}

function listCallOperands(
  { callee, arguments: args }: CallExpression,
  file: SourceFile,
): Operand[] {
  const operands = args.map(needWhole);
  const [first, second] = args;
  if (first === undefined) return [call(callee)];
  if (WRITERS.test(file.getGlobalName(callee))) return [...operands, [first, WRITE_ANY]];
  // As in `items.forEach(set.add, set)`.
  if (second && isMutator(getKey(first) ?? ''))
    return [call(callee), ...operands, [second, WRITE_ANY]];
  // As in `Array.prototype.push.apply(list, items)`.
  const method = callee.type === 'MemberExpression' ? getKey(callee.object) : null;
  const isBorrowed = /^(?:call|apply|bind)$/.test(getKey(callee) ?? '') && isMutator(method ?? '');
  return [call(callee), ...operands, ...(isBorrowed ? [[first, WRITE_ANY] as const] : [])];
}

/** A pattern needs the objects that it takes apart. Its variables ask for their values later. */
function listPatternOperands(
  pattern: Pattern,
  value: AnyNode | null | undefined,
  keys: readonly string[],
): Operand[] {
  if (!value) return [needWhole(pattern)];
  if (pattern.type === 'Identifier') return keys.length === 0 ? [[value, EXISTS]] : [];
  if (pattern.type === 'AssignmentPattern') {
    const { left, right } = pattern;
    // The member decides whether the default runs, even if nothing reads the variable.
    const test: Operand[] = right.type === 'Literal' ? [] : [[value, prefix(keys, EXISTS)]];
    return [...test, needWhole(right), ...listPatternOperands(left, value, keys)];
  }
  if (!hasKnownKeys(pattern)) return [needWhole(pattern), [value, prefix(keys, WHOLE)]];
  const inner = pattern.properties.flatMap((one) =>
    one.type === 'Property'
      ? listPatternOperands(one.value, value, [...keys, getKey(one) ?? ''])
      : [],
  );
  return [[value, prefix(keys, EXISTS)], ...inner];
}

function isOnlyTested(node: AnyNode, parent: AnyNode): boolean {
  if (node.type.endsWith('Declaration') || parent.type === 'ExpressionStatement') return true;
  if (parent.type === 'UnaryExpression') return /^(?:!|typeof|void)$/.test(parent.operator);
  if (parent.type !== 'BinaryExpression') return 'test' in parent && parent.test === node;
  const hasNull = [parent.left, parent.right].some((one) => 'raw' in one && one.raw === 'null');
  return (hasNull ? /^[=!]==?$/ : /^[=!]==$/).test(parent.operator);
}

function call(callee: AnyNode): Operand {
  const isMethod = callee.type === 'MemberExpression' || callee.type === 'ChainExpression';
  return [callee, { path: [], mode: 'call', ...(!isMethod && { receiver: null }) }];
}

function needWhole(node: AnyNode): Operand {
  return [node, WHOLE];
}
