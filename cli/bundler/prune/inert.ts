/** Expressions that can go if nothing uses their value. */
import type { AnyNode, Identifier } from 'acorn';
import { isPrimitive, NULLISH } from '../../../sim-core/authoring/source/flow/cell.ts';
import { isEnvironment } from '../../../sim-core/authoring/source/flow/expressions.ts';
import type { Flow } from '../../../sim-core/authoring/source/flow/flow.ts';
import { listChildren } from '../../../sim-core/authoring/syntax/tree.ts';
import { getKey } from '../../../sim-core/authoring/source/usage/variables.ts';
import { tryConstant } from './try-constant.ts';

/** These change nothing but their arguments. */
const PURE_FUNCTIONS = new RegExp(
  '^(?:(?:String|Number|Boolean|BigInt|Date|RegExp|Map|Set|Array|Uint8Array|URL|Buffer|JSON|Math)' +
    '(?:\\.\\w+)?|Object\\.(?:freeze|keys|values|entries|fromEntries)|parse(?:Int|Float)|' +
    '(?:en|de)codeURI\\w*|atob|btoa|TextEncoder)$',
);

/** True if the expression has no effect, and cannot fail in one run and succeed in another. */
export function isInert(node: AnyNode, flow: Flow): boolean {
  const { file, parent, isOuter } = flow.project.getPlace(node);
  if (flow.isOmitted(node) || 'params' in node || node.type === 'ThisExpression') return true;
  if (node.type === 'Identifier')
    return node.name === 'undefined' || Boolean(file.variables.references.get(node)?.variable);
  if (node.type === 'Property') return getKey(node) !== null && isInert(node.value, flow);
  if (node.type === 'Literal') return true;
  if (/^(?:Object|Array|Logical|Conditional)Expression$/.test(node.type))
    return listChildren(node).every((one) => isInert(one, flow));
  if (parent.type === 'ExpressionStatement' || !isClosed(node, node, flow)) return false;
  if (isInTry(node, flow)) return tryConstant(node, flow) === 'returns';
  return isOuter || tryConstant(node, flow) !== 'throws';
}

function isInTry(node: AnyNode, flow: Flow): boolean {
  const { parent } = flow.project.getPlace(node);
  return parent.type === 'TryStatement' || (parent.type !== 'Program' && isInTry(parent, flow));
}

/** True if the code works on constants alone, as `new URL(BASE + '/a')` does. */
function isClosed(node: AnyNode, root: AnyNode, flow: Flow): boolean {
  const { file } = flow.project.getPlace(node);
  const areClosed = (nodes: readonly AnyNode[]): boolean =>
    nodes.every((one) => isClosed(one, root, flow));
  if (flow.isOmitted(node) || isEnvironment(node, file)) return true;
  switch (node.type) {
    case 'Identifier':
      return !file.variables.references.has(node) || isConstant(node, root, flow);
    case 'CallExpression':
    case 'NewExpression': {
      const isPure = PURE_FUNCTIONS.test(file.getGlobalName(node.callee));
      return areClosed(isPure ? node.arguments : listChildren(node));
    }
    case 'UnaryExpression':
      return node.operator !== 'delete' && areClosed([node.argument]);
    default:
      return OPERATIONS.test(node.type) && areClosed(listChildren(node));
  }
}

const OPERATIONS = new RegExp(
  '^(?:Literal|Template\\w+|Property|SpreadElement|' +
    '(?:Object|Array|Logical|Conditional|Binary|Member|Chain|ArrowFunction)Expression)$',
);

/** Constants can build on each other, as a table of Fibonacci numbers does. */
const CLOSED = new WeakMap<AnyNode, boolean>();

/** True for a parameter of a function within the root, and for a closed and primitive constant. */
function isConstant(name: Identifier, root: AnyNode, flow: Flow): boolean {
  const { references } = flow.project.getPlace(name).file.variables;
  const variable = references.get(name)?.variable;
  if (!variable) return /^(?:undefined|NaN|Infinity|Number|String|Boolean)$/.test(name.name);
  const { owner, sources, isAssigned } = variable;
  if (owner && owner.start >= root.start && owner.end <= root.end) return true;
  const declaration = sources[0]?.declaration;
  if (isAssigned || declaration?.type !== 'VariableDeclarator' || !declaration.init) return false;
  const values = (flow.cells.get(name) ?? []).flatMap((cell) => [...cell.values]);
  const { id, init } = declaration;
  if (id.type !== 'Identifier' || init.end > name.start) return false;
  if (!values.every((one) => one === NULLISH || isPrimitive(one))) return false;
  if (!CLOSED.has(init)) CLOSED.set(init, isClosed(init, init, flow));
  return CLOSED.get(init) === true;
}
