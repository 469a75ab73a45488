/** Reading and editing of JavaScript's syntax tree. */
import { parse, type AnyNode, type Pattern } from 'acorn';

/** The ancestors of a node, the root first. */
export type Path = readonly AnyNode[];

/** The text replaces the code up to `end`, if there is one. */
export type Insertion = readonly [offset: number, text: string, end?: number];

export function parseCompiled(code: string): AnyNode {
  return parse(code, { ecmaVersion: 'latest', locations: true, preserveParens: true });
}

/** Returns null for a native or a bound function. */
export function parseFunction(script: object): { code: string; tree: AnyNode } | null {
  const text = Function.prototype.toString.call(script);
  for (const code of [`(${text})`, `({${text}})`]) {
    try {
      return { code, tree: parseCompiled(code) };
    } catch {
      // A method is an expression only inside an object.
    }
  }
  return null;
}

/** @param visit may return a function, which is called after the node's children */
export function walk(
  node: AnyNode,
  visit: (node: AnyNode, path: Path) => (() => void) | undefined | void,
  path: AnyNode[] = [],
): void {
  const leave = visit(node, path);
  path.push(node);
  for (const child of listChildren(node)) walk(child, visit, path);
  path.pop();
  leave?.();
}

/** Returns `b` for `a.b` and `a['b']`, and otherwise the empty string. */
export function getProperty(node: AnyNode): string {
  if (node.type !== 'MemberExpression') return '';
  const { property, computed } = node;
  if (property.type === 'Literal') return String(property.value);
  return property.type === 'Identifier' && !computed ? property.name : '';
}

export function unwrap(node: AnyNode): AnyNode {
  return node.type === 'ParenthesizedExpression' ? unwrap(node.expression) : node;
}

/** True if the code assigns to this variable or member, or deletes it. */
export function isWritten(node: AnyNode, path: Path): boolean {
  const parent = path.at(-1);
  if (parent?.type === 'UpdateExpression') return true;
  if (parent?.type === 'UnaryExpression') return parent.operator === 'delete';
  if (/^(?:AssignmentExpression|ForInStatement|ForOfStatement)$/.test(parent?.type ?? ''))
    return parent !== undefined && 'left' in parent && parent.left === node;
  const isPart = /Pattern$|^(?:Property|RestElement|ParenthesizedExpression)$/.test(
    parent?.type ?? '',
  );
  return parent !== undefined && isPart && isWritten(parent, path.slice(0, -1));
}

/** True if the code has a statement of these types, outside the functions that it defines. */
export function hasExit(node: AnyNode, types: RegExp): boolean {
  if (types.test(node.type)) return true;
  return !('params' in node) && listChildren(node).some((child) => hasExit(child, types));
}

export function listNames(pattern: Pattern | null): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) =>
        listNames(one.type === 'Property' ? one.value : one),
      );
    case 'ArrayPattern':
      return pattern.elements.flatMap(listNames);
    case 'AssignmentPattern':
      return listNames(pattern.left);
    case 'RestElement':
      return listNames(pattern.argument);
    default:
      return [];
  }
}

/** `flat` and `filter` would take most of the time to compile a package. */
export function listChildren(node: AnyNode): AnyNode[] {
  const children: AnyNode[] = [];
  for (const value of Object.values(node)) {
    if (Array.isArray(value)) {
      for (const item of value) if (isNode(item)) children.push(item);
    } else if (isNode(value)) children.push(value);
  }
  return children;
}

export function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

/** The sort is stable, so insertions at one offset keep their nesting. */
export function insert(code: string, insertions: readonly Insertion[]): string {
  let text = '';
  let done = 0;
  for (const [offset, addition, end = offset] of insertions.toSorted((a, b) => a[0] - b[0])) {
    text += code.slice(done, offset) + addition;
    done = Math.max(done, end);
  }
  return text + code.slice(done);
}
