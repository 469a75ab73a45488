/** The values of expressions, and the tests in expressions and statements. */
import type { AnyNode, AssignmentExpression, BinaryOperator, Class, UnaryOperator } from 'acorn';
import { getProperty, hasExit, listChildren, unwrap } from '../../syntax/tree.ts';
import { negate } from './arithmetic.ts';
import { evaluateCall } from './calls.ts';
import { createList, findGreatestSize, isGrowing, lookUp, store } from './collections.ts';
import type { Flow } from './flow.ts';
import { readMember, readName, type Member } from './members.ts';
import type { Scope } from './scope.ts';
import { asKind, createRange, fromPrimitive, iterate, listClosures, listOwn } from './value.ts';
import { moves, OPAQUE, UNKNOWN, wrap, type Value } from './value.ts';

const ONE = [createRange(1)];

const ENDS_LOOP = /^(?:Return|Break)/;

export function evaluate(flow: Flow, node: AnyNode | null | undefined, scope: Scope): Value {
  if (!node) return [];
  const { arithmetic } = flow;
  const { site } = arithmetic;
  arithmetic.site = node;
  const value = evaluateExpression(flow, node, scope);
  arithmetic.site = site;
  return value;
}

function evaluateExpression(flow: Flow, node: AnyNode, scope: Scope): Value {
  const read = (child: AnyNode | null | undefined) => evaluate(flow, child, scope);
  const { arithmetic } = flow;
  switch (node.type) {
    case 'Literal':
      return fromPrimitive(node.value);
    case 'TemplateLiteral':
      return node.expressions.length > 0
        ? [{ ...UNKNOWN, kind: 'size' }, ...listOwn(node.expressions.flatMap(read))]
        : fromPrimitive(node.quasis[0]?.value.cooked);
    case 'Identifier':
      if (node.name === 'arguments') return [OPAQUE];
      return /^(?:undefined|NaN|Infinity)$/.test(node.name) ? [] : scope.find(node.name).value;
    case 'MemberExpression':
      return readMember(flow, node, read(node.object), scope);
    case 'ThisExpression':
      return flow.readField('state');
    case 'ArrayExpression':
      return createList(flow, node.elements, read);
    case 'ObjectExpression':
      return [
        ...(node.properties.length > 0 ? [] : createList(flow, [], read)),
        createRange(0, node.properties.length, 'size'),
        ...node.properties.flatMap((one) =>
          one.type === 'Property' ? defineMember(flow, one, scope) : read(one.argument),
        ),
      ];
    case 'CallExpression':
    case 'NewExpression':
      return evaluateCall(flow, node, scope);
    case 'SpreadElement':
      return iterate(read(node.argument));
    case 'ParenthesizedExpression':
    case 'ChainExpression':
      return read(node.expression);
    case 'SequenceExpression':
      return node.expressions.map(read).at(-1) ?? [];
    case 'UnaryExpression':
      return evaluateUnary(flow, node.operator, read(node.argument));
    case 'BinaryExpression':
      return evaluateBinary(flow, node.operator, read(node.left), read(node.right));
    case 'LogicalExpression': {
      const left = read(node.left);
      arithmetic.compare(left, node.operator === '??' ? [] : [createRange(0)]);
      const isSkipped = flow.switches.skips(node, node.right, scope);
      return [...(node.operator === '&&' ? [] : left), ...(isSkipped ? [] : read(node.right))];
    }
    case 'UpdateExpression':
      return count(flow, node.argument, ONE, scope);
    case 'AssignmentExpression':
      return evaluateAssignment(flow, node, scope);
    default:
      return execute(flow, node, scope);
  }
}

/** Handles declarations, statements and branches. */
function execute(flow: Flow, node: AnyNode, scope: Scope): Value {
  const read = (child: AnyNode | null | undefined) => evaluate(flow, child, scope);
  const { arithmetic } = flow;
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
    case 'ClassDeclaration':
    case 'ClassExpression': {
      const closure = { kind: 'function', node, scope } as const;
      const value = 'params' in node ? [closure] : defineClass(flow, node, scope);
      if (node.id) scope.find(node.id.name).add(value);
      return value;
    }
    case 'VariableDeclaration':
      for (const one of node.declarations) {
        if (node.kind === 'const') flow.switches.declare(one, scope);
        assign(flow, one.id, read(one.init), scope);
      }
      return [];
    case 'ReturnStatement':
      scope.result.add(read(node.argument));
      return [];
    case 'SwitchStatement': {
      const value = read(node.discriminant);
      for (const { test } of node.cases) arithmetic.compare(value, read(test));
      return node.cases.flatMap(({ consequent }) => consequent.flatMap(read));
    }
    case 'ForOfStatement':
    case 'ForInStatement': {
      const collection = read(node.right);
      const { isRepeated } = flow;
      const target =
        node.left.type === 'VariableDeclaration' ? node.left.declarations[0]?.id : null;
      assign(flow, target ?? node.left, iterate(collection), scope);
      flow.isRepeated ||= isGrowing(collection);
      const turns = hasExit(node.body, ENDS_LOOP) ? findGreatestSize(collection) : 1;
      arithmetic.odds.repeat(turns, () => read(node.body));
      flow.isRepeated = isRepeated;
      return [];
    }
    case 'YieldExpression':
      scope.result.add([{ ...OPAQUE, kind: 'size' }, ...wrap(read(node.argument))]);
      return [OPAQUE];
    case 'TaggedTemplateExpression':
      return [OPAQUE];
    default:
      return executeChildren(flow, node, scope);
  }
}

/** Handles any other statement, and a conditional expression. */
function executeChildren(flow: Flow, node: AnyNode, scope: Scope): Value {
  const { arithmetic } = flow;
  const test = 'test' in node ? node.test : null;
  const values = listChildren(node).flatMap((child) => {
    if (child !== test)
      return flow.switches.skips(node, child, scope) ? [] : evaluate(flow, child, scope);
    arithmetic.odds.isInPlainLoop = node.type === 'ForStatement' && !hasExit(node, ENDS_LOOP);
    arithmetic.test(evaluate(flow, child, scope));
    arithmetic.odds.isInPlainLoop = false;
    return [];
  });
  return node.type === 'ConditionalExpression' ? values : [];
}

export function assign(flow: Flow, target: AnyNode | null, value: Value, scope: Scope): void {
  switch (target?.type) {
    case 'Identifier':
      return scope.find(target.name).add(value);
    case 'MemberExpression': {
      const name = readName(target);
      if (name === '') {
        const key = evaluate(flow, target.property, scope);
        lookUp(flow, evaluate(flow, target.object, scope), key);
        const keys = asKind('key', listOwn(key));
        return store(flow, target.object, [...keys, ...wrap(value)], scope);
      }
      evaluate(flow, target.object, scope);
      return flow.getField(name).add(value);
    }
    case 'ObjectPattern':
      for (const one of target.properties) {
        if (one.type === 'RestElement') assign(flow, one, value, scope);
        else assign(flow, one.value, readMember(flow, one, value, scope), scope);
      }
      return;
    case 'ArrayPattern':
      for (const one of target.elements)
        assign(flow, one, one?.type === 'RestElement' ? value : iterate(value), scope);
      return;
    case 'AssignmentPattern':
      return assign(flow, target.left, [...value, ...evaluate(flow, target.right, scope)], scope);
    case 'RestElement':
      return assign(flow, target.argument, value, scope);
    case 'ParenthesizedExpression':
      return assign(flow, target.expression, value, scope);
    default:
  }
}

function evaluateUnary({ arithmetic }: Flow, operator: UnaryOperator, value: Value): Value {
  if (operator === '+') return value;
  if (operator === '-') return listOwn(value).map(negate);
  if (operator === '~') return arithmetic.compute(operator, value, ONE);
  if (operator === '!' || operator === 'typeof')
    arithmetic.compare(value, operator === '!' ? [createRange(0)] : []);
  return [];
}

function evaluateBinary(flow: Flow, operator: BinaryOperator, left: Value, right: Value): Value {
  if (operator === 'in') lookUp(flow, right, left);
  else if (/^[=!]=/.test(operator)) flow.arithmetic.compare(left, right);
  else if (/^[<>]=?$/.test(operator)) flow.arithmetic.compare(left, right, false);
  else if (operator !== 'instanceof') return flow.arithmetic.compute(operator, left, right);
  return [];
}

function evaluateAssignment(flow: Flow, node: AssignmentExpression, scope: Scope): Value {
  const read = (child: AnyNode) => evaluate(flow, child, scope);
  const { left, operator } = node;
  const right = unwrap(node.right);
  if (/^[+-]=$/.test(operator)) return count(flow, left, read(right), scope);
  const isSum = right.type === 'BinaryExpression' && /^[+-]$/.test(right.operator);
  if (operator === '=' && isSum && isSame(left, right.left))
    return count(flow, left, read(right.right), scope);
  if (/^(?:&&|\|\|)=$/.test(operator)) flow.arithmetic.test(read(left));
  const isPlain = /^(?:|&&|\|\||\?\?)=$/.test(operator);
  const value = isPlain
    ? read(right)
    : flow.arithmetic.compute(operator.slice(0, -1), read(left), read(right));
  assign(flow, left, value, scope);
  return isPlain && operator !== '=' ? [...read(left), ...value] : value;
}

function isSame(a: AnyNode, b: AnyNode): boolean {
  if (a.type === 'Identifier') return b.type === 'Identifier' && a.name === b.name;
  const isMember = a.type === 'MemberExpression' && b.type === 'MemberExpression';
  return isMember && readName(a) === readName(b) && isSame(a.object, b.object);
}

/** Adds to a variable or a field, any number of times. */
function count(flow: Flow, target: AnyNode, step: Value, scope: Scope): Value {
  const before = evaluate(flow, target, scope);
  const steps = listOwn(step);
  const isWhole = steps.every(({ low, high }) => Number.isInteger(low) && Number.isInteger(high));
  const starts = listOwn(before).filter(({ change }) => change === 0);
  const counts = (isWhole ? starts : [UNKNOWN]).map((one) => ({ ...one, reach: flow.reach }));
  assign(flow, target, steps.some(({ change }) => change !== 0) ? [OPAQUE] : counts, scope);
  const after = evaluate(flow, target, scope);
  // A sum of draws reaches its limit only if each draw is high.
  if (listOwn(after).some(({ reach }) => reach !== undefined))
    flow.arithmetic.test(steps.filter(({ isRandom }) => isRandom));
  return after;
}

/** Returns what the member adds to its object. */
function defineMember(flow: Flow, member: Member, scope: Scope): Value {
  const name = readName(member);
  const kind = 'kind' in member ? member.kind : 'init';
  const code = evaluate(flow, member.value, scope);
  const isAccessor = kind === 'get' || kind === 'set';
  const value = isAccessor
    ? listClosures(code).flatMap((one) => flow.call(one, () => flow.readField(name)))
    : code;
  if (name !== '') flow.getField(name).add(value);
  // The language calls these methods by itself, so their results cannot be followed.
  const isSymbol = /^(?:iterator|toPrimitive)$/.test(getProperty(member.key));
  if (isSymbol || /^(?:valueOf|toString|toJSON)$/.test(name)) {
    if (moves(listClosures(code).flatMap((one) => flow.call(one, () => []))))
      flow.arithmetic.doubt();
  }
  const key = name === '' ? evaluate(flow, member.key, scope) : fromPrimitive(name);
  return [...asKind('key', listOwn(key)), ...wrap(value)];
}

/** Returns its constructors. */
function defineClass(flow: Flow, { body, superClass }: Class, scope: Scope): Value {
  const inherited = evaluate(flow, superClass, scope);
  flow.getField('super').add(inherited);
  const own = body.body.flatMap((member) => {
    if (member.type === 'StaticBlock') return evaluate(flow, member, scope);
    const value = defineMember(flow, member, scope);
    return readName(member) === 'constructor' ? value : [];
  });
  return [...own, ...inherited];
}
