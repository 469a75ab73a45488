/** Instances of classes that only list fields, such as settings. Their unread fields can go. */
import type { AnyNode } from 'acorn';
import { listChildren } from '../tree.ts';
import { ANY, FROZEN, isIdle, type Demand } from './demand.ts';
import { listMembers } from './values.ts';
import { getKey } from './variables.ts';

/** Stands for no field, where the instance only has to exist. */
const NO_FIELD = 'new';

/** Returns the one field that a demand on an instance reads, unless it may read others. */
export function findField(demand: Demand): string | undefined {
  const [key = ANY] = demand.path;
  if (isIdle(demand) || key === FROZEN) return NO_FIELD;
  const isMethodCall = demand.mode === 'call' && demand.path.length === 1;
  return isMethodCall || key === ANY || key in Object.prototype ? undefined : key;
}

/** Returns the members that an instance needs for this field. */
export function selectForField(node: AnyNode, field: string): readonly AnyNode[] {
  const all = listMembers(node);
  const needsAll = (one: AnyNode): boolean =>
    one.type === 'MethodDefinition'
      ? [field, 'constructor', null].includes(getKey(one))
      : getKey(one) === null || contains(one, /^(?:This|Super|Private)/);
  if (('superClass' in node && node.superClass) || all.some(needsAll)) return all;
  const hasEffect = (one: AnyNode): boolean =>
    contains(one, /^(?:Call|New|TaggedTemplate|Assignment|Update|Unary|Spread)/);
  return all.filter(
    (one) => one.type === 'PropertyDefinition' && (getKey(one) === field || hasEffect(one)),
  );
}

function contains(node: AnyNode, type: RegExp): boolean {
  return type.test(node.type) || listChildren(node).some((child) => contains(child, type));
}
