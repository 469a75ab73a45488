/** Events that no state of a machine names. XState ignores them, and the diagram says so. */
import { nearest } from '../../../base/text/nearest.ts';
import type { RoleDeclaration } from '../../program/declaration.ts';
import { matchesType } from '../../program/machine.ts';

/** Returns null if some state has a transition for the type. */
export function explainUnknownEvent({ messages }: RoleDeclaration, type: string): string | null {
  const known = messages.map(({ name }) => name);
  if (matchesType(known, type)) return null;
  const near = known.find((one) => one.endsWith(`/${type}`)) ?? nearest(type, known);
  return `no state has this event${near === null ? '' : `. Did you mean “${near}”?`}`;
}
