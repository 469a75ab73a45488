/** Functions and members, as the syntax tree has them. */
import type { AnyNode } from 'acorn';

/** The compiler puts an error in the place of an asynchronous function's body. */
export function findRefusedBody(node: AnyNode): AnyNode | null {
  return 'params' in node && node.async ? node.body : null;
}

export function isAccessor(member: AnyNode): boolean {
  return 'kind' in member && (member.kind === 'get' || member.kind === 'set');
}

export function isSetter(member: AnyNode): boolean {
  return 'kind' in member && member.kind === 'set';
}

/** Returns the members of an object literal, an array literal or a class. */
export function listMembers(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'ObjectExpression') return node.properties;
  if (node.type === 'ArrayExpression') return node.elements.filter((one) => one !== null);
  return node.type === 'ClassExpression' || node.type === 'ClassDeclaration' ? node.body.body : [];
}
