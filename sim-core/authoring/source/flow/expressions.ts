/** The flow of values through expressions. */
import type { AnyNode, ArrayExpression, CallExpression, NewExpression } from 'acorn';
import type { AssignmentExpression, BinaryExpression, Identifier, TemplateLiteral } from 'acorn';
import { listChildren } from '../../syntax/tree.ts';
import type { SourceFile } from '../usage/source-file.ts';
import { getConstant } from '../usage/variables.ts';
import { callMethod, clone, GLOBAL_FUNCTIONS } from './built-ins.ts';
import {
  isPrimitive,
  NULLISH,
  PRIMITIVE,
  PROTOTYPE,
  UNKNOWN,
  Use,
  type Cell,
  type Value,
} from './cell.ts';
import type { Flow } from './flow.ts';
import { defineClass, defineFunction, defineObject } from './functions.ts';
import { ANY, HeapObject } from './heap-object.ts';
import { isKnownObject } from './narrowing.ts';
import { evaluateMember } from './patterns.ts';
import type { Arguments, Scope } from './scope.ts';

export function evaluate(flow: Flow, node: AnyNode, scope: Scope): Cell {
  const get = (operand: AnyNode): Cell => flow.evaluate(operand, scope);
  if ('params' in node) return defineFunction(flow, node, scope);
  switch (node.type) {
    case 'Identifier':
      return readVariable(flow, node, scope);
    case 'Literal':
      return flow.createCell(
        node.regex ? UNKNOWN : node.value === null ? NULLISH : `${node.value}`,
      );
    case 'TemplateLiteral':
      return evaluateTemplate(flow, node, scope);
    case 'ArrayExpression':
      return defineArray(flow, node, scope);
    case 'ObjectExpression':
      return defineObject(flow, node, scope);
    case 'ClassExpression':
    case 'ClassDeclaration':
      return defineClass(flow, node, scope);
    case 'ThisExpression':
      return flow.createCell().take(scope.self);
    case 'MemberExpression': {
      const { object, key, receiver } = evaluateMember(flow, node, scope);
      if (isEnvironment(node, scope.file)) return flow.createCell(PRIMITIVE);
      if (/^(?:Object|Function|Array)\.prototype$/.test(scope.file.getGlobalName(node)))
        return flow.createCell(UNKNOWN, PROTOTYPE);
      return flow.heap.read(object, key, receiver);
    }
    case 'ChainExpression':
      return get(node.expression);
    case 'CallExpression':
    case 'NewExpression':
      return evaluateCall(flow, node, scope);
    case 'AssignmentExpression':
      return assign(flow, node, scope);
    case 'UpdateExpression':
      flow.bind(node.argument, flow.createCell(PRIMITIVE), scope);
      flow.heap.escape(get(node.argument));
      return flow.createCell(PRIMITIVE);
    case 'UnaryExpression':
      if (/^(?:!|typeof|void|delete)$/.test(node.operator)) get(node.argument).raise(Use.tested);
      else flow.heap.escape(get(node.argument));
      return flow.createCell(node.operator === 'void' ? NULLISH : PRIMITIVE);
    case 'BinaryExpression':
      return evaluateBinary(flow, node, scope);
    case 'LogicalExpression':
      return combine(flow, node.operator, get(node.left), get(node.right));
    case 'ConditionalExpression':
      get(node.test).raise(Use.tested);
      return flow.createCell().take(get(node.consequent)).take(get(node.alternate));
    case 'SequenceExpression':
      return node.expressions.map(get).at(-1) ?? flow.createCell();
    default:
      return evaluateUnknown(flow, node, scope);
  }
}

/** For `yield`, a tagged template and the like, whose operands go to unknown code. */
function evaluateUnknown(flow: Flow, node: AnyNode, scope: Scope): Cell {
  let operands = listChildren(node);
  if (node.type === 'ImportExpression') flow.modules.escapeImports(scope.file);
  if (node.type === 'MetaProperty') {
    if (node.meta.name === 'new') flow.heap.escape(scope.self);
    operands = [];
  }
  if (node.type === 'TaggedTemplateExpression') {
    const { tag, quasi } = node;
    if (tag.type === 'MemberExpression')
      flow.heap.escape(evaluateMember(flow, tag, scope).receiver);
    operands = [tag, ...quasi.expressions];
  }
  for (const operand of operands) flow.heap.escape(flow.evaluate(operand, scope));
  return flow.createCell(UNKNOWN);
}

export function isEnvironment(node: AnyNode, file: SourceFile): boolean {
  return /^process\.env\.[^.]+$/.test(file.getGlobalName(node));
}

function readVariable(flow: Flow, node: Identifier, scope: Scope): Cell {
  const { file, args } = scope;
  const variable = file.variables.references.get(node)?.variable;
  if (variable) {
    const value = flow.getVariable(variable, scope);
    const result = flow.createCell();
    const isFixed = !variable.isAssigned && file.typeTested.has(variable);
    if (!isFixed || !isKnownObject(node, variable, flow.project)) return result.take(value);
    value.raise(Use.tested).watch((one) => isPrimitive(one) || result.add(one));
    return result;
  }
  const { name } = node;
  if (name === 'undefined') return flow.createCell(NULLISH);
  if (name === 'module' || name === 'exports') return flow.createCell(flow.modules.get(file)[name]);
  if (name === 'require') flow.modules.escapeImports(file);
  if (name === 'eval') flow.isReflective = true;
  if (name === 'arguments' && args)
    for (const one of [...args.list, args.rest]) flow.heap.escape(one);
  return flow.createCell(UNKNOWN);
}

function evaluateTemplate(flow: Flow, node: TemplateLiteral, scope: Scope): Cell {
  const result = flow.createCell(getConstant(node) ?? PRIMITIVE);
  for (const text of node.quasis) flow.record(text, result);
  for (const operand of node.expressions) append(flow, result, flow.evaluate(operand, scope));
  return result;
}

/** The operand's characters matter only if those of the result do. */
function append(flow: Flow, result: Cell, operand: Cell): Cell {
  operand.raise(Use.tested).watch((value) => flow.heap.escapeValue(value));
  return result.dependOn(operand);
}

function defineArray(flow: Flow, node: ArrayExpression, scope: Scope): Cell {
  const array = flow.heap.create(node, 'array');
  const { list, rest } = evaluateList(flow, node.elements, scope);
  for (const [index, element] of list.entries()) array.getField(String(index)).take(element);
  array.getField(ANY).take(rest);
  return flow.createCell(array);
}

/** After a spread, the positions are not known. */
function evaluateList(flow: Flow, nodes: readonly (AnyNode | null)[], scope: Scope): Arguments {
  const list: Cell[] = [];
  const rest = flow.createCell(NULLISH);
  let hasSpread = false;
  for (const node of nodes) {
    const isSpread = node?.type === 'SpreadElement' && !flow.isOmitted(node);
    const operand = isSpread ? node.argument : node;
    const value = operand ? flow.evaluate(operand, scope) : flow.createCell(NULLISH);
    hasSpread ||= isSpread;
    if (hasSpread) rest.take(isSpread ? flow.heap.iterate(value) : value);
    else list.push(value);
  }
  return { list, rest };
}

function evaluateCall(flow: Flow, node: CallExpression | NewExpression, scope: Scope): Cell {
  const { file, activation: caller } = scope;
  const specifier = file.requires.get(node);
  if (specifier !== undefined) return flow.modules.require(file.imports.get(specifier) ?? null);
  const original = findCloned(node, file);
  if (original) return clone(flow, flow.evaluate(original, scope));
  const args = evaluateList(flow, node.arguments, scope);
  const isNew = node.type === 'NewExpression';
  const callee = node.callee.type === 'ChainExpression' ? node.callee.expression : node.callee;
  const call = { self: flow.createCell(NULLISH), args, caller };
  const model = GLOBAL_FUNCTIONS.get(`${isNew ? 'new ' : ''}${file.getGlobalName(callee)}`);
  if (model) return flow.createCell().take(model({ flow, node, ...call }));
  if (callee.type === 'Super') {
    const superclass = scope.superclass ?? flow.createCell(UNKNOWN);
    flow.calls.call(superclass, { ...call, self: scope.self, isNew: true });
    return flow.createCell().take(scope.self);
  }
  if (!isNew && callee.type === 'MemberExpression')
    return callMethod(evaluateMember(flow, callee, scope), { flow, node, ...call });
  const value = flow.evaluate(callee, scope);
  if (!isNew) return flow.calls.call(value, call);
  const instance = flow.heap.create(node, 'object');
  flow.heap.inherit(instance, flow.heap.read(value, 'prototype'));
  flow.calls.call(value, { ...call, self: flow.createCell(instance), isNew });
  return flow.createCell(instance);
}

/** Returns the `value` of `JSON.parse(JSON.stringify(value))`. */
function findCloned(node: AnyNode, file: SourceFile): AnyNode | null {
  const unwrap = (call: AnyNode | null, name: string): AnyNode | null => {
    if (call?.type !== 'CallExpression' || file.getGlobalName(call.callee) !== name) return null;
    const [only, other] = call.arguments;
    return only && !other && only.type !== 'SpreadElement' ? only : null;
  };
  return unwrap(unwrap(node, 'JSON.parse'), 'JSON.stringify');
}

function assign(flow: Flow, { operator, left, right }: AssignmentExpression, scope: Scope): Cell {
  let value = flow.evaluate(right, scope);
  if (operator !== '=')
    value = combine(
      flow,
      operator.slice(0, -1),
      flow.evaluate(left, scope).raise(Use.tested),
      value,
    );
  flow.bind(left, value, scope);
  return value;
}

function evaluateBinary(flow: Flow, node: BinaryExpression, scope: Scope): Cell {
  const { heap } = flow;
  const { operator } = node;
  const left =
    node.left.type === 'PrivateIdentifier'
      ? flow.createCell(`#${node.left.name}`)
      : flow.evaluate(node.left, scope);
  const right = flow.evaluate(node.right, scope);
  const hasNullish = [node.left, node.right].some(
    (one) => scope.file.getGlobalName(one) === 'undefined' || ('raw' in one && one.raw === 'null'),
  );
  if (operator === 'in') heap.findKey(right, heap.escape(left));
  else if (operator === 'instanceof') testInstance(flow, left, right);
  else if (/^[=!]==?$/.test(operator) && (hasNullish || operator.length === 3))
    for (const one of [left, right]) one.raise(hasNullish ? Use.tested : Use.read);
  else return combine(flow, operator, left, right);
  return flow.createCell(PRIMITIVE);
}

/** A class that is not known, or has a method with an unknown key, may have its own test. */
function testInstance(flow: Flow, left: Cell, right: Cell): void {
  left.raise(Use.tested);
  const prototype = flow.heap.read(right, 'prototype').raise(Use.tested);
  prototype.watch((value) => {
    if (value === UNKNOWN || (value instanceof HeapObject && value.closure))
      for (const one of [left, right]) flow.heap.escape(one);
  });
}

function mayBeFalsy(value: Value): boolean {
  return typeof value === 'string' ? /^(?:0|false|)$/.test(value) : typeof value === 'symbol';
}

function combine(flow: Flow, operator: string, left: Cell, right: Cell): Cell {
  const result = flow.createCell();
  left.raise(Use.tested);
  if (operator === '||' || operator === '??') return result.take(left).take(right);
  if (operator === '&&') {
    left.watch((value) => mayBeFalsy(value) && result.add(value));
    return result.take(right);
  }
  for (const operand of [left, right]) {
    if (operator === '+') append(flow, result, operand);
    else flow.heap.escape(operand);
  }
  return result.add(PRIMITIVE);
}
