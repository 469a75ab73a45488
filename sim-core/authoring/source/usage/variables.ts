/** Scope analysis: the variable that each identifier means, and where its value comes from. */
import type { AnyNode, Identifier, Pattern, Program, VariableDeclarator } from 'acorn';
import { listChildren } from '../../syntax/tree.ts';

export interface Variable {
  /** The function that declares it, or null. */
  readonly owner: AnyNode | null;
  /** A parameter has none. */
  readonly sources: Source[];
  isAssigned: boolean;
}

export interface Source {
  /** A declarator, a function, a class, or the specifier of an import. */
  readonly declaration: AnyNode;
  /** The name in the declaration. */
  readonly name: AnyNode;
  /** The way from a declarator's value to the variable's, or null if it is not known. */
  readonly keys: readonly string[] | null;
  readonly hasDefault?: boolean;
  /** For `...rest`, the keys that the pattern names. */
  readonly except?: readonly string[];
}

interface Reference {
  /** Null for a global. */
  readonly variable: Variable | null;
  /** True if the variable belongs to another function, so that it can outlive a call. */
  readonly isCaptured: boolean;
}

export interface Variables {
  readonly top: ReadonlyMap<string, Variable>;
  readonly references: ReadonlyMap<AnyNode, Reference>;
  /** The variable that each name in a declaration gets. */
  readonly declared: ReadonlyMap<AnyNode, Variable>;
}

interface Scope {
  readonly outer: Scope | null;
  readonly owner: AnyNode | null;
  readonly names: Map<string, Variable>;
}

export function resolveVariables(program: Program): Variables {
  const top: Scope = { outer: null, owner: null, names: new Map() };
  const resolver = new Resolver();
  for (const statement of program.body) resolver.visit(statement, program, top);
  const references = new Map<AnyNode, Reference>();
  for (const [node, scope] of resolver.uses) {
    const variable = lookUp(node.name, scope);
    if (variable && resolver.assigned.has(node)) variable.isAssigned = true;
    const isCaptured = Boolean(variable?.owner) && variable?.owner !== scope.owner;
    references.set(node, { variable, isCaptured });
  }
  return { top: top.names, references, declared: resolver.declared };
}

/** Returns the key of a member or a property, or null if it is computed at run time. */
export function getKey(node: AnyNode): string | null {
  const key = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : null;
  if (key?.type === 'PrivateIdentifier') return `#${key.name}`;
  if (key?.type === 'Identifier') return 'computed' in node && node.computed ? null : key.name;
  return key && getConstant(key);
}

/** Returns the text of a literal, or null for another node. */
export function getConstant(node: AnyNode): string | null {
  if (node.type === 'Literal') return String(node.value);
  const isPlain = node.type === 'TemplateLiteral' && node.expressions.length === 0;
  return isPlain ? (node.quasis[0]?.value.cooked ?? null) : null;
}

/** Returns the variables and members that a pattern or an assignment writes. */
export function listTargets(node: AnyNode): AnyNode[] {
  if (node.type === 'Property') return listTargets(node.value);
  if (node.type === 'AssignmentPattern') return listTargets(node.left);
  return /Pattern$|^RestElement$/.test(node.type)
    ? listChildren(node).flatMap(listTargets)
    : [node];
}

/** Returns the pattern, variable or member that this node writes, if any. */
export function findWritten(node: AnyNode): AnyNode | null {
  if (node.type === 'UpdateExpression') return node.argument;
  if (node.type === 'UnaryExpression') return node.operator === 'delete' ? node.argument : null;
  if (node.type === 'AssignmentExpression') return node.left;
  const isLoop = node.type === 'ForInStatement' || node.type === 'ForOfStatement';
  return isLoop && node.left.type !== 'VariableDeclaration' ? node.left : null;
}

const BLOCKS = /^(?:(?:Block|For|ForIn|ForOf|Switch)Statement|CatchClause|ClassExpression)$/;

class Resolver {
  readonly uses: [Identifier, Scope][] = [];
  readonly assigned = new Set<AnyNode>();
  readonly declared = new Map<AnyNode, Variable>();

  visit(node: AnyNode, parent: AnyNode, outer: Scope): void {
    if (node.type === 'Identifier') {
      if (!this.declared.has(node) && isReference(node, parent)) this.uses.push([node, outer]);
      return;
    }
    const isOwner = 'params' in node || node.type === 'StaticBlock';
    const owner = isOwner ? node : outer.owner;
    const scope = isOwner || BLOCKS.test(node.type) ? { outer, owner, names: new Map() } : outer;
    this.#declareAll(node, scope, outer);
    const written = findWritten(node);
    for (const target of written ? listTargets(written) : []) this.assigned.add(target);
    if (node.type === 'ImportDeclaration') return;
    for (const child of listChildren(node)) this.visit(child, node, scope);
  }

  #declareAll(node: AnyNode, scope: Scope, outer: Scope): void {
    if (/^(?:Function|Class)/.test(node.type) && 'id' in node && node.id) {
      const source = { declaration: node, name: node.id, keys: [] };
      this.#declare(node.id, node.type.endsWith('Declaration') ? outer : scope, source);
    }
    const isCatch = node.type === 'CatchClause';
    const parameters = 'params' in node ? node.params : isCatch && node.param ? [node.param] : [];
    for (const name of parameters.flatMap(listTargets)) this.#declare(name, scope, null);
    if (node.type === 'ImportDeclaration') {
      for (const one of node.specifiers)
        this.#declare(one.local, scope, { declaration: one, name: one.local, keys: [] });
    }
    if (node.type !== 'VariableDeclaration') return;
    const home = node.kind === 'var' ? findFunctionScope(scope) : scope;
    for (const declarator of node.declarations) {
      for (const source of listSources(declarator, declarator.id, declarator.init ? [] : null))
        this.#declare(source.name, home, source);
    }
  }

  #declare(node: AnyNode, { owner, names }: Scope, source: Source | null): void {
    if (node.type !== 'Identifier') return;
    const earlier = names.get(node.name);
    const variable = earlier ?? { owner, sources: [], isAssigned: false };
    if (earlier) variable.isAssigned = true;
    if (source) variable.sources.push(source);
    names.set(node.name, variable);
    this.declared.set(node, variable);
  }
}

/** True for a pattern that takes its value apart by keys that are all known. */
export function hasKnownKeys(pattern: Pattern): pattern is Pattern & { type: 'ObjectPattern' } {
  return (
    pattern.type === 'ObjectPattern' &&
    pattern.properties.every((one) => one.type === 'RestElement' || getKey(one) !== null)
  );
}

function listSources(
  declaration: VariableDeclarator,
  pattern: Pattern,
  keys: readonly string[] | null,
): Source[] {
  if (pattern.type === 'Identifier') return [{ declaration, name: pattern, keys }];
  if (pattern.type === 'AssignmentPattern')
    return listSources(declaration, pattern.left, keys).map((one) => ({
      ...one,
      hasDefault: true,
    }));
  if (keys === null || !hasKnownKeys(pattern))
    return listTargets(pattern).map((name) => ({ declaration, name, keys: null }));
  const except = pattern.properties.flatMap((one) => getKey(one) ?? []);
  return pattern.properties.flatMap((one) =>
    one.type === 'RestElement'
      ? [{ declaration, name: one.argument, keys, except }]
      : listSources(declaration, one.value, [...keys, getKey(one) ?? '']),
  );
}

function isReference(node: Identifier, parent: AnyNode): boolean {
  if (parent.type === 'MemberExpression') return parent.computed || parent.object === node;
  if ('key' in parent && parent.key === node) return 'computed' in parent && parent.computed;
  return !('label' in parent) && !/^(?:MetaProperty|Export(?:Specifier|All))/.test(parent.type);
}

function findFunctionScope(scope: Scope): Scope {
  return scope.outer?.owner === scope.owner ? findFunctionScope(scope.outer) : scope;
}

function lookUp(name: string, scope: Scope | null): Variable | null {
  return scope === null ? null : (scope.names.get(name) ?? lookUp(name, scope.outer));
}
