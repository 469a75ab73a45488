/** What the syntax of an expression alone says about its value. */
import type { AnyNode } from 'acorn';
import type { Project } from '../../../../sim-core/authoring/source/usage/project.ts';
import type { Place, SourceFile } from '../../../../sim-core/authoring/source/usage/source-file.ts';
import { listMembers } from '../../../../sim-core/authoring/source/usage/syntax.ts';
import { getKey } from '../../../../sim-core/authoring/source/usage/variables.ts';

const PRIMITIVE_CALLS =
  /^(?:Number|String|Boolean|BigInt|Symbol|parse(?:Int|Float)|Math\.|JSON\.stringify|\w+codeURI)/;

/** True for a value that no code can change. A regular expression can have a position. */
export function isPrimitive(node: AnyNode, file: SourceFile): boolean {
  if (node.type === 'Literal') return !/[gy]/.test(node.regex?.flags ?? '');
  if (node.type === 'CallExpression') return PRIMITIVE_CALLS.test(file.getGlobalName(node.callee));
  return /^(?:TemplateLiteral|(?:Binary|Unary|Update)Expression)$/.test(node.type);
}

const COPYING_METHODS = /^(?:map|filter|slice|split|concat|flat\w*|keys|values|entries|from)$/;

/** A write to an instance of these classes can change another object. */
const VIEWS = /^(?:Proxy|DataView|\w+Array)$/;

/** True for a new object. Its members may be older. */
export function isFresh(node: AnyNode, project: Project): boolean {
  if (node.type === 'NewExpression')
    return !VIEWS.test(project.getPlace(node).file.getGlobalName(node.callee));
  if (node.type !== 'CallExpression')
    return /^(?:Literal|(?:Object|Array)Expression)$/.test(node.type);
  const method = getKey(node.callee) ?? '';
  return COPYING_METHODS.test(method) && !project.hasMethod(method);
}

/** True for a built-in iterator in a variable. Code that reads it also advances it. */
export function isStoredIterator(node: AnyNode, { parent }: Place): boolean {
  if (node.type !== 'CallExpression' || parent.type !== 'VariableDeclarator') return false;
  return node.arguments.length === 0 && /^(?:keys|values|entries)$/.test(getKey(node.callee) ?? '');
}

/** Returns the innermost function around the node, or the file. */
export function findFunction(node: AnyNode, getPlace: (node: AnyNode) => Place): AnyNode {
  const { parent } = getPlace(node);
  return 'params' in parent || parent.type === 'Program' ? parent : findFunction(parent, getPlace);
}

/** Returns the function, field or static block that gives `this` its value, or the file. */
export function findThisOwner(node: AnyNode, getPlace: (node: AnyNode) => Place): AnyNode {
  const { parent } = getPlace(node);
  const isOwner = /^(?:Function|Program|StaticBlock|PropertyDefinition)/.test(parent.type);
  return isOwner ? parent : findThisOwner(parent, getPlace);
}

/** Returns the members that reading this key may reach, or null if that may be any of them. */
export function selectMembers(node: AnyNode, key: string, isCall: boolean): AnyNode[] | null {
  const all = listMembers(node);
  if (node.type === 'ArrayExpression') {
    if (all.some(({ type }) => type === 'SpreadElement')) return null;
    if (key === 'length') return [];
    const element = /^\d+$/.test(key) ? node.elements[Number(key)] : null;
    return element ? [element] : null;
  }
  const isObject = node.type === 'ObjectExpression';
  if (all.some((one) => /^(?:#|__proto__$)/.test(getKey(one) ?? ''))) return null;
  const selected: AnyNode[] = [];
  // A later member hides an earlier one. A class runs its fields in order, so it may read both.
  for (const member of all.toReversed()) {
    if (!isObject && !('static' in member && member.static)) continue;
    const own = getKey(member);
    if (own === null || own === key) selected.push(member);
    if (own === key && member.type === 'Property' && member.kind === 'init') return selected;
  }
  if (selected.some((one) => getKey(one) === key)) return selected;
  return isObject && key !== '__proto__' && !(isCall && key in Object.prototype) ? selected : null;
}
