/**
 * Scheduling limits of a minimal model: which steps are disabled, eager, or taken only when idle.
 */
import { isNamedIn, type NameTest } from '../kernel/orders.ts';
import type { Smallest } from '../run/scenario.ts';

export interface Limits {
  readonly disabled: NameTest;
  readonly eager: NameTest;
  readonly whenIdle: NameTest;
}

export function limitsOf({ disabled, eager = [], whenIdle = [] }: Smallest): Limits {
  return { disabled: isNamedIn(disabled), eager: isNamedIn(eager), whenIdle: isNamedIn(whenIdle) };
}
