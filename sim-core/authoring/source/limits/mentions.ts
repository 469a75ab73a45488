/** Where a protocol's code mentions each name. Variables and fields of one name count as one. */
import type { AnyNode } from 'acorn';
import { getOrAdd } from '../../../base/get-or-add.ts';
import { getProperty, unwrap, walk } from '../../syntax/tree.ts';
import { describeCallee, isCall, isOfLanguage, OBSERVERS, resolveCallee } from './callees.ts';
import type { Call } from './callees.ts';
import { readName } from './members.ts';

/** Mentioned by code that may read any field of a state, as `JSON.stringify(state)` does. */
export const ANY_FIELD = 'any field';

/** Mentioned by code that may take a message or a timer of any type. */
export const ANY_TYPE = 'any type';

const STATES = /^(?:state|states|nodes|context)$/;

const WHOLE_READERS =
  /^(?:JSON\.stringify|Object\.(?:keys|values|entries|assign)|structuredClone)$/;

export class Mentions {
  private readonly parents = new Map<AnyNode, AnyNode>();
  private readonly nodes = new Map<string, AnyNode[]>();
  private readonly functions = new Set<string>();

  /** @param unused branches that never run */
  constructor(
    trees: readonly AnyNode[],
    private readonly unused: ReadonlySet<AnyNode>,
  ) {
    for (const tree of trees)
      walk(tree, (node, path) => {
        const parent = path.at(-1);
        const name = nameFunction(node);
        if (parent) this.parents.set(node, parent);
        if (name !== '') this.functions.add(name);
      });
    for (const [node, parent] of this.parents)
      for (const name of this.listNames(node, parent))
        getOrAdd(this.nodes, name, () => []).push(node);
  }

  list(name: string): readonly AnyNode[] {
    return (this.nodes.get(name) ?? []).filter((node) => this.isUsed(node));
  }

  isUsed(node: AnyNode): boolean {
    return !this.findPath(node).some((one) => this.unused.has(one));
  }

  /** Returns the node and its ancestors, the root first. */
  findPath(node: AnyNode): AnyNode[] {
    const parent = this.parents.get(node);
    return [...(parent ? this.findPath(parent) : []), node];
  }

  /** Returns the call that declares the claim or the question around a node. */
  findObserver(node: AnyNode): Call | undefined {
    const calls = this.findPath(node).filter(isCall);
    return calls.findLast(({ callee }) => {
      const method = getProperty(callee);
      return (method === 'atEnd' || OBSERVERS.test(method)) && !this.functions.has(method);
    });
  }

  /** True if the node names a function of the protocol. */
  namesFunction(node: AnyNode): boolean {
    return this.functions.has(getName(node));
  }

  /** True for a function of the protocol or of the language. */
  isKnown(callee: AnyNode): boolean {
    const isConversion = /^(?:Set|Map|BigInt|parseInt|structuredClone)$/.test(getName(callee));
    return isConversion || isOfLanguage(callee) || this.namesFunction(callee);
  }

  private listNames(node: AnyNode, parent: AnyNode): string[] {
    if (isCall(node)) return this.listCallNames(node);
    const text = readText(node);
    if (text !== null) return [toType(text), ...('object' in parent ? [text] : [])];
    if (node.type === 'ForInStatement') return [nameContents(node.right)];
    if (node.type === 'RestElement' && parent.type === 'ObjectPattern') return [ANY_FIELD];
    if (node.type === 'SpreadElement' && parent.type === 'ObjectExpression')
      return [nameContents(node.argument)];
    if (node.type === 'MemberExpression') {
      const isOfNodes = /^(?:states|nodes)$/.test(getName(node.object));
      return getProperty(node) !== '' || isOfNodes ? [] : [nameContents(node.object)];
    }
    if (node.type === 'Property' && parent.type === 'ObjectExpression') {
      // A machine lists the types of its events as keys.
      const key = readName(node);
      return [key === '' || key.includes('*') ? ANY_TYPE : toType(key), nameFunction(node)];
    }
    const isKey = parent.type === 'Property' && parent.key === node && !parent.computed;
    return isKey && this.parents.get(parent)?.type === 'ObjectExpression' ? [] : [getName(node)];
  }

  private listCallNames(call: Call): string[] {
    const { callee, nodes } = resolveCallee(call);
    const observer = this.findObserver(call);
    if (observer) {
      const isHidden = observer === call ? !nodes.some(isFunction) : !this.isKnown(callee);
      if (isHidden) return [ANY_FIELD];
    }
    const readsAll = WHOLE_READERS.test(describeCallee(callee));
    const read = nodes.filter((one) => readsAll || STATES.test(getName(one)));
    const isListener = /^(?:on|onTimer|serve|receive|gather)$/.test(getProperty(callee));
    const type = nodes[getProperty(callee) === 'gather' ? 1 : 0];
    return [
      ...read.map(nameContents),
      ...(isListener && readText(type) === null ? [ANY_TYPE] : []),
    ];
  }
}

/** Returns the name of a message's or a timer's type. */
export function toType(text: string): string {
  return `type ${text}`;
}

export function readText(node: AnyNode | undefined): string | null {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0)
    return node.quasis[0]?.value.cooked ?? null;
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : null;
}

/** Returns the name of a variable or a member, and otherwise the empty string. */
export function getName(node: AnyNode): string {
  if (node.type === 'PrivateIdentifier') return `#${node.name}`;
  if (node.type === 'MemberExpression') return readName(node);
  return node.type === 'Identifier' ? node.name : '';
}

export function isFunction(node: AnyNode | null | undefined): boolean {
  return !!node && /Function|^Class(?:Declaration|Expression)$/.test(unwrap(node).type);
}

/** Returns the name that a node gives to a function or a class, or the empty string. */
export function nameFunction(node: AnyNode): string {
  if (node.type === 'AssignmentExpression') return isFunction(node.right) ? getName(node.left) : '';
  if ('key' in node && 'computed' in node) return isFunction(node.value) ? readName(node) : '';
  const value = node.type === 'VariableDeclarator' ? node.init : node;
  return 'id' in node && node.id && isFunction(value) ? getName(node.id) : '';
}

/** A read of a field's parts mentions that field anyway. */
function nameContents(owner: AnyNode): string {
  const name = getName(owner);
  const isField = owner.type === 'MemberExpression' && name !== '' && !STATES.test(name);
  return isField ? '' : ANY_FIELD;
}
