/**
 * Finds out whether an expression of constants throws, by evaluating it apart from the program.
 * Only the user's own files are bundled, and those are trusted.
 */
import type { AnyNode } from 'acorn';
import { isEnvironment } from '../../../sim-core/authoring/source/flow/expressions.ts';
import type { Flow } from '../../../sim-core/authoring/source/flow/flow.ts';
import { listChildren } from '../../../sim-core/authoring/syntax/tree.ts';

/** Constants can build on each other, so each is evaluated once. */
const VALUES = new WeakMap<AnyNode, unknown>();

/** The outcome is unknown if the expression reads `process.env`, or code that is left out. */
export function tryConstant(node: AnyNode, flow: Flow): 'returns' | 'throws' | 'unknown' {
  try {
    evaluate(node, flow);
    return 'returns';
  } catch (error) {
    return error instanceof ReferenceError ? 'unknown' : 'throws';
  }
}

function evaluate(root: AnyNode, flow: Flow): unknown {
  if (VALUES.has(root)) return VALUES.get(root);
  const { file } = flow.project.getPlace(root);
  const constants = new Map<string, unknown>();
  const addConstants = (node: AnyNode): void => {
    if (flow.isOmitted(node) || isEnvironment(node, file)) throw new ReferenceError('No value');
    if (node.type !== 'Identifier') return listChildren(node).forEach(addConstants);
    const declaration = file.variables.references.get(node)?.variable?.sources[0]?.declaration;
    if (declaration?.type === 'VariableDeclarator' && declaration.init)
      constants.set(node.name, evaluate(declaration.init, flow));
  };
  addConstants(root);
  const body = `'use strict'; return (${file.parsed.code.slice(root.start, root.end)});`;
  VALUES.set(root, new Function(...constants.keys(), body)(...constants.values()));
  return VALUES.get(root);
}
