/**
 * Finds the waits whose types are constants, such as `me.receive(Kind.Put)`. A step cannot change
 * a variable outside the handlers, so its value after `describe` is the one that the wait gets.
 * Each such argument is numbered, and its declaring block tells `runtime/waits.ts` how to read it.
 */
import type { AnyNode, CallExpression } from 'acorn';
import { GUARDS } from '../program/compiled-names.ts';
import type { FileOptions } from '../syntax/parse.ts';
import { getProperty, listNames, walk, type Insertion, type Path } from '../syntax/tree.ts';

interface Binding {
  readonly name: string;
  /** The innermost function around it, or the file. */
  readonly owner: AnyNode | undefined;
  /** Present for a variable directly in the file or in the function of `protocol`. */
  readonly block: AnyNode | undefined;
}

/** Returns the insertions that precede all others at their offsets, and those that follow. */
export function markFixedWaits(
  tree: AnyNode,
  code: string,
  { toLine, isPackage, oldRules }: FileOptions,
): [Insertion[], Insertion[]] {
  const first: Insertion[] = [];
  const last: Insertion[] = [];
  if (isPackage || oldRules || !/\.(?:receive|gather|call|callMany)\b/.test(code))
    return [first, last];
  const bindings: Binding[] = [];
  const waits: [types: AnyNode, path: Path][] = [];
  walk(tree, (node, path) => {
    bindings.push(...listBindings(node, path, code));
    const types = node.type === 'CallExpression' && findTypes(node);
    if (types && types.type !== 'SpreadElement') waits.push([types, [...path]]);
  });
  for (const [types, path] of waits) {
    const names: string[] = [];
    const text = printConstant(types, names);
    const blocks = names.map((name) => {
      const visible = bindings.filter(
        (one) => one.name === name && path.includes(one.owner ?? tree),
      );
      if (visible.length === 0 && name === 'exports') return tree;
      return visible.length === 1 ? visible[0]?.block : undefined;
    });
    if (text === null || names.length === 0 || blocks.includes(undefined)) continue;
    const inner = blocks.find((block) => block !== tree);
    const id = `'${toLine(types.loc?.start.line ?? 0)}:${types.start}'`;
    const report = `${GUARDS}.outer?.waitTypes.push([${id},()=>${text}]);`;
    first.push([inner ? inner.start + 1 : 0, report], [types.start, `(${id},`]);
    last.push([types.end, ')']);
  }
  return [first, last];
}

/** Returns the argument of a wait that names its types, or the `reply` option of a call. */
function findTypes({ callee, arguments: given }: CallExpression): AnyNode | undefined {
  const method = getProperty(callee);
  const options = given[3];
  if (!method.startsWith('call')) return given[['receive', 'gather'].indexOf(method)];
  const fields = options?.type === 'ObjectExpression' ? options.properties : [];
  return fields
    .filter((one) => one.type === 'Property')
    .find(({ key, shorthand }) => !shorthand && key.type === 'Identifier' && key.name === 'reply')
    ?.value;
}

function listBindings(node: AnyNode, path: Path, code: string): Binding[] {
  const owner = path.findLast((one) => 'params' in one);
  const hide = (names: string[], scope: AnyNode | undefined = owner) =>
    names.map((name) => ({ name, owner: scope, block: undefined }));
  if (node.type === 'CatchClause') return hide(listNames(node.param ?? null));
  if (node.type === 'VariableDeclaration') {
    const block = isOuterBlock(path, code) ? path.at(-1) : undefined;
    const names = node.declarations.flatMap(({ id }) => listNames(id));
    return names.map((name) => ({ name, owner, block }));
  }
  const own = /^(?:Function|Class)/.test(node.type) && 'id' in node ? node.id : null;
  const parameters = 'params' in node ? node.params.flatMap(listNames) : [];
  return [...hide(listNames(own ?? null)), ...hide(parameters, node)];
}

function isOuterBlock(path: Path, code: string): boolean {
  const [call, owner] = path.slice(-3);
  if (path.length === 1) return true;
  if (call?.type !== 'CallExpression' || !owner || !('params' in owner)) return false;
  return /\bprotocol\b/.test(code.slice(call.callee.start, call.callee.end));
}

/** Returns the expression on one line and adds its variables, or null if it computes anything. */
function printConstant(node: AnyNode | null, names: string[]): string | null {
  const print = (part: AnyNode | null) => printConstant(part, names);
  const join = (...parts: (string | null)[]) => (parts.includes(null) ? null : parts.join(''));
  switch (node?.type) {
    case 'Identifier':
      names.push(node.name);
      return node.name;
    case 'Literal':
      return typeof node.value === 'object' ? null : JSON.stringify(String(node.value));
    case 'MemberExpression': {
      const key = node.computed ? print(node.property) : `'${getProperty(node)}'`;
      return key === `''` ? null : join(print(node.object), '[', key, ']');
    }
    case 'SpreadElement':
      return join('...', print(node.argument));
    case 'ArrayExpression':
      return join('[', ...node.elements.flatMap((one) => [print(one), ',']), ']');
    default:
      return null;
  }
}
