/** The flow of values into variables, members and patterns. */
import type { AnyNode, MemberExpression, ObjectPattern } from 'acorn';
import { UNKNOWN, Use, type Cell } from './cell.ts';
import type { Flow } from './flow.ts';
import type { Key, Scope } from './scope.ts';

/** The operands of a member expression. The receiver differs from the object only for `super`. */
export interface Member {
  readonly object: Cell;
  readonly key: Key;
  readonly receiver: Cell;
}

/** The analysis relies on what these objects do. */
const MODELLED = /^(?:globalThis\.)?(?:Object|Function|Array|Map|String|Number)\b/;

export function evaluateMember(flow: Flow, node: MemberExpression, scope: Scope): Member {
  const key = flow.evaluateKey(node, scope);
  const { self, parents } = scope;
  if (node.object.type !== 'Super') {
    const object = flow.evaluate(node.object, scope);
    return { object, key, receiver: object };
  }
  if (parents) return { object: parents, key, receiver: self };
  return { object: flow.createCell(UNKNOWN), key, receiver: flow.heap.escape(self) };
}

export function bind(flow: Flow, target: AnyNode, value: Cell, scope: Scope): void {
  const { heap } = flow;
  switch (target.type) {
    case 'MemberExpression': {
      const { receiver, key } = evaluateMember(flow, target, scope);
      if (MODELLED.test(scope.file.getGlobalName(target))) flow.isReflective = true;
      return heap.write(receiver, key, value);
    }
    case 'AssignmentPattern': {
      // The value decides whether the default runs.
      if (target.right.type !== 'Literal') value.raise(Use.tested);
      const either = flow.createCell().take(value);
      return bind(flow, target.left, either.take(flow.evaluate(target.right, scope)), scope);
    }
    case 'ObjectPattern':
      return bindProperties(flow, target, value, scope);
    case 'ArrayPattern':
      // Even an empty pattern starts an iterator.
      heap.iterate(value, '0');
      for (const [index, element] of target.elements.entries()) {
        if (element?.type === 'RestElement')
          bind(flow, element.argument, heap.createArray(element, heap.iterate(value)), scope);
        else if (element) bind(flow, element, heap.iterate(value, String(index)), scope);
      }
      return;
    default: {
      const { declared, references } = scope.file.variables;
      const variable = declared.get(target) ?? references.get(target)?.variable;
      if (variable) return void flow.getVariable(variable, scope).take(value);
      heap.escape(value);
      // After `exports = module.exports = {}`, a write to `exports` changes the new object.
      if (scope.file.getGlobalName(target) === 'exports')
        heap.escapeValue(flow.modules.get(scope.file).exports);
    }
  }
}

function bindProperties(flow: Flow, pattern: ObjectPattern, value: Cell, scope: Scope): void {
  const named: string[] = [];
  value.raise(Use.tested);
  for (const property of pattern.properties) {
    if (property.type === 'RestElement') {
      const rest = flow.heap.create(property, 'object');
      flow.heap.copy(value, rest, named);
      bind(flow, property.argument, flow.createCell(rest), scope);
    } else {
      const key = flow.evaluateKey(property, scope);
      if (typeof key === 'string') named.push(key);
      bind(flow, property.value, flow.heap.read(value, key), scope);
    }
  }
}
