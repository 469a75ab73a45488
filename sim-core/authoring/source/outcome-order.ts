/**
 * Keeps the outcomes of `sim.question` in their written order. JavaScript sorts keys such as '20'
 * before all others, so each gets a leading space, which `sim.question` removes.
 */
import type { AnyNode } from 'acorn';
import { getProperty, unwrap, type Insertion } from '../syntax/tree.ts';

export function keepOutcomeOrder(node: AnyNode): Insertion[] {
  if (node.type !== 'CallExpression' || getProperty(node.callee) !== 'question') return [];
  const outcomes = node.arguments[1] && unwrap(node.arguments[1]);
  if (outcomes?.type !== 'ObjectExpression') return [];
  const entries = outcomes.properties.filter((one) => one.type === 'Property');
  // A protocol's own method of this name takes data.
  const owner = node.callee.type === 'MemberExpression' ? node.callee.object : null;
  const isOfSim = owner?.type === 'Identifier' && owner.name === 'sim';
  if (!isOfSim && !entries.some(({ value }) => isOutcome(value))) return [];
  return entries.flatMap(({ key, computed }): Insertion[] => {
    const isInteger = !computed && key.type === 'Literal' && /^\d+$/.test(String(key.value));
    return isInteger ? [[key.start, `' ${key.value}'`, key.end]] : [];
  });
}

function isOutcome(value: AnyNode): boolean {
  if (value.type !== 'ObjectExpression') return 'params' in value;
  return value.properties.some(
    (one) => 'key' in one && 'name' in one.key && /^(?:when|event|violates)$/.test(one.key.name),
  );
}
