/** Tests such as `typeof value === 'object'`, which keep strings out of a deep freeze. */
import type { AnyNode } from 'acorn';
import type { Project } from '../usage/project.ts';
import { getConstant, type Variable } from '../usage/variables.ts';

/** True if the code reaches this use of the variable only after it has passed such a test. */
export function isKnownObject(use: AnyNode, variable: Variable, project: Project): boolean {
  const { references } = project.getPlace(use).file.variables;
  const proves = (test: AnyNode, outcome: boolean): boolean => {
    if (test.type === 'UnaryExpression')
      return test.operator === '!' && proves(test.argument, !outcome);
    if (test.type === 'LogicalExpression' && test.operator !== '??') {
      const sides = [test.left, test.right].map((one) => proves(one, outcome));
      return (test.operator === '&&') === outcome ? sides.includes(true) : !sides.includes(false);
    }
    if (test.type !== 'BinaryExpression' || test.left.type !== 'UnaryExpression') return false;
    return (
      test.operator === (outcome ? '===' : '!==') &&
      test.left.operator === 'typeof' &&
      references.get(test.left.argument)?.variable === variable &&
      /^(?:object|function)$/.test(getConstant(test.right) ?? '')
    );
  };
  const isGuarded = (node: AnyNode): boolean => {
    // A function's declaration can be called before the statements above it.
    if (node === variable.owner || /^(?:Program|FunctionDeclaration)$/.test(node.type))
      return false;
    const { parent } = project.getPlace(node);
    return listTests(node, parent).some((one) => proves(...one)) || isGuarded(parent);
  };
  return isGuarded(use);
}

/** Lists the tests within the parent that lead to the node, each with its outcome. */
function listTests(node: AnyNode, parent: AnyNode): [AnyNode, boolean][] {
  if ('alternate' in parent)
    return node === parent.test ? [] : [[parent.test, node === parent.consequent]];
  if (parent.type === 'LogicalExpression' && parent.operator !== '??' && node === parent.right)
    return [[parent.left, parent.operator === '&&']];
  const [first] = parent.type === 'BlockStatement' ? parent.body : [];
  if (first?.type !== 'IfStatement' || first === node) return [];
  const { consequent, test } = first;
  const last = consequent.type === 'BlockStatement' ? consequent.body.at(-1) : consequent;
  return last?.type === 'ReturnStatement' ? [[test, false]] : [];
}
