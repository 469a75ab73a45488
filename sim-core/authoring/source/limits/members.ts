/** The names of members, and what a read of one gives. */
import type { AnyNode, MemberExpression, MethodDefinition, Property } from 'acorn';
import type { PropertyDefinition } from 'acorn';
import { getProperty, walk } from '../../syntax/tree.ts';
import { lookUp, readSize } from './collections.ts';
import type { Flow } from './flow.ts';
import type { Scope } from './scope.ts';
import type { Value } from './value.ts';

export type Member = Property | MethodDefinition | PropertyDefinition;

/** Returns the empty string for an index or a computed key. */
export function readName(node: MemberExpression | Pick<Member, 'key' | 'computed'>): string {
  const key = 'key' in node ? node.key : node.property;
  if (key.type === 'PrivateIdentifier') return `#${key.name}`;
  if (key.type === 'Identifier') return node.computed ? '' : key.name;
  return key.type === 'Literal' && /^\D/.test(String(key.value)) ? String(key.value) : '';
}

export function readMember(
  flow: Flow,
  node: Parameters<typeof readName>[0],
  owner: Value,
  scope: Scope,
): Value {
  const name = readName(node);
  if (name === 'length' || name === 'size') return readSize(flow, owner, name);
  if (name !== '') return flow.readField(name);
  return lookUp(flow, owner, flow.evaluate('key' in node ? node.key : node.property, scope));
}

/** Lists the fields that the code gives a value. */
export function listDefined(tree: AnyNode): string[] {
  const names: string[] = [];
  walk(tree, (node, path) => {
    if ('computed' in node && 'key' in node && path.at(-1)?.type !== 'ObjectPattern')
      names.push(readName(node));
    if (node.type === 'AssignmentExpression') names.push(getProperty(node.left));
  });
  return names;
}
