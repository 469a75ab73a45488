/** Functions that only return their argument, as `defineConfig` does to give an object a type. */
import type { AnyNode } from 'acorn';
import { SourceFile } from './source-file.ts';
import { findRefusedBody } from './values.ts';
import type { Variable } from './variables.ts';

/** True if the callee surely names such a function, in its own file or in an imported one. */
export function isIdentity(callee: AnyNode, file: SourceFile): boolean {
  if (callee.type !== 'Identifier') return false;
  const declaration = findDeclaration(file.variables.references.get(callee)?.variable);
  if (declaration?.type !== 'ImportSpecifier') return returnsArgument(declaration);
  const statement = file.program.body.find(
    (one) => one.type === 'ImportDeclaration' && one.specifiers.includes(declaration),
  );
  const imported = statement && file.getImported(statement);
  if (!(imported instanceof SourceFile) || declaration.imported.type !== 'Identifier') return false;
  const exported = imported.exports.get(declaration.imported.name);
  return (
    !!exported && 'variable' in exported && returnsArgument(findDeclaration(exported.variable))
  );
}

/** Returns what gives a variable its only value, or null if it may get another. */
function findDeclaration(variable: Variable | null | undefined): AnyNode | null {
  const [source, other] = variable?.sources ?? [];
  if (!source || other || variable?.isAssigned) return null;
  const { declaration, name } = source;
  if (declaration.type !== 'VariableDeclarator') return declaration;
  return declaration.id === name ? (declaration.init ?? null) : null;
}

function returnsArgument(node: AnyNode | null): boolean {
  if (!node || !('params' in node) || findRefusedBody(node) || node.generator) return false;
  const [parameter, other] = node.params;
  const [first] = node.body.type === 'BlockStatement' ? node.body.body : [];
  const result = first?.type === 'ReturnStatement' ? first.argument : node.body;
  if (other || parameter?.type !== 'Identifier' || result?.type !== 'Identifier') return false;
  // A later declaration in the body could hide the parameter.
  const isAlone = node.body.type !== 'BlockStatement' || node.body.body.length === 1;
  return isAlone && result.name === parameter.name;
}
