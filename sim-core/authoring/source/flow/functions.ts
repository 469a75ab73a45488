/** The definitions of functions, classes and object literals, and the start of a call. */
import type { AnyNode, Class, Function as FunctionNode, ObjectExpression } from 'acorn';
import { findRefusedBody } from '../usage/syntax.ts';
import { getKey } from '../usage/variables.ts';
import { NULLISH, UNKNOWN, type Cell } from './cell.ts';
import type { Flow } from './flow.ts';
import { Accessor, type HeapObject } from './heap-object.ts';
import { watchKey } from './heap.ts';
import { getArgument, type Activation, type Key, type Scope } from './scope.ts';

export function defineFunction(flow: Flow, node: AnyNode & FunctionNode, scope: Scope): Cell {
  const object = flow.heap.create(node, 'function');
  const cell = flow.createCell(object);
  object.closure = { node, scope, value: cell };
  if (node.type !== 'ArrowFunctionExpression') addPrototype(flow, object);
  if (node.id && node.type === 'FunctionDeclaration') flow.bind(node.id, cell, scope);
  return cell;
}

function addPrototype(flow: Flow, owner: HeapObject): HeapObject {
  const prototype = flow.heap.create(owner.node, 'object');
  owner.getField('prototype').add(prototype);
  prototype.getField('constructor').add(owner);
  return prototype;
}

export function defineObject(flow: Flow, node: ObjectExpression, scope: Scope): Cell {
  const object = flow.heap.create(node, 'object');
  const members = node.properties.filter((one) => !flow.isOmitted(one));
  for (const [index, member] of members.entries()) {
    if (member.type === 'SpreadElement') {
      const hidden = members.slice(index).flatMap((one) => getKey(one) ?? []);
      flow.heap.copy(flow.evaluate(member.argument, scope), object, hidden);
      continue;
    }
    const isMethod = member.method || member.kind !== 'init';
    const value = flow.evaluate(member.value, isMethod ? { ...scope, parents: null } : scope);
    defineMember(flow, object, member, [flow.evaluateKey(member, scope), value]);
  }
  return flow.createCell(object);
}

function defineMember(flow: Flow, object: HeapObject, member: AnyNode, entry: [Key, Cell]): void {
  const [key, value] = entry;
  const kind = 'kind' in member ? member.kind : '';
  flow.record(member, value);
  if (key === '__proto__') flow.heap.escapeValue(object);
  watchKey(key, (name) => {
    const field = object.getField(name);
    if (kind === 'get' || kind === 'set') field.dependOn(value).add(new Accessor(kind, value));
    else field.take(value);
  });
}

export function defineClass(flow: Flow, node: AnyNode & Class, outer: Scope): Cell {
  const { heap } = flow;
  const object = heap.create(node, 'function');
  const prototype = addPrototype(flow, object);
  const cell = flow.createCell(object);
  if (node.id) flow.bind(node.id, cell, outer);
  const superclass = node.superClass ? flow.evaluate(node.superClass, outer) : null;
  if (superclass) heap.inherit(object, superclass);
  if (superclass) heap.inherit(prototype, heap.read(superclass, 'prototype'));
  const scope = { ...outer, superclass, parents: prototype.parents };
  const staticScope = { ...outer, self: flow.createCell(object), parents: superclass };
  const keys = new Map<AnyNode, Key>();
  let next = superclass ?? undefined;
  for (const member of node.body.body) {
    if (flow.isOmitted(member)) continue;
    if (member.type === 'StaticBlock') {
      flow.execute(member, { ...staticScope, owner: member, outer, variables: new Map() });
      continue;
    }
    const key = flow.evaluateKey(member, outer);
    if (member.type === 'PropertyDefinition') {
      if (member.static) defineField(flow, member, key, staticScope);
      else keys.set(member, key);
      continue;
    }
    const method = flow.evaluate(member.value, member.static ? staticScope : scope);
    if (member.kind === 'constructor') next = method;
    else defineMember(flow, member.static ? object : prototype, member, [key, method]);
  }
  object.closure = { node, scope, value: cell, keys, next };
  return cell;
}

function defineField(flow: Flow, member: AnyNode, key: Key, scope: Scope): void {
  const initial = member.type === 'PropertyDefinition' && member.value;
  const value = initial ? flow.evaluate(initial, scope) : flow.createCell(NULLISH);
  flow.record(member, value);
  flow.heap.write(scope.self, key, value);
}

/** Follows the code of a function, or the fields of a class. */
export function enter(flow: Flow, activation: Activation): void {
  const { closure, self, args, result } = activation;
  const { node, scope: outer, keys = [] } = closure;
  const own = node.type === 'ArrowFunctionExpression' ? {} : { self, args };
  const scope = { ...outer, ...own, owner: node, outer, variables: new Map(), activation };
  for (const [member, key] of keys) defineField(flow, member, key, scope);
  if (!('params' in node)) return;
  if (node.id && node.type === 'FunctionExpression') flow.bind(node.id, closure.value, scope);
  for (const [index, parameter] of node.params.entries()) {
    const value = getArgument(args, index);
    if (parameter.type !== 'RestElement') flow.bind(parameter, value, scope);
    else flow.bind(parameter.argument, flow.heap.createArray(parameter, value), scope);
  }
  if (node.generator || findRefusedBody(node)) flow.heap.escape(result).add(UNKNOWN);
  if (findRefusedBody(node) || flow.isOmitted(node.body)) return;
  if (node.expression) result.take(flow.evaluate(node.body, scope));
  else flow.execute(node.body, scope);
}
