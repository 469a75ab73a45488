/**
 * Scheduling limits of a minimal model: which steps are disabled, eager, or taken only when idle.
 */
import { isNamedIn, type NameTest } from '../kernel/orders.ts';
import type { Smallest } from '../run/scenario.ts';

export interface Limits {
  readonly never: NameTest;
  readonly prompt: NameTest;
  readonly patient: NameTest;
}

export function limitsOf({ endless, prompt = [], patient = [] }: Smallest): Limits {
  return { never: isNamedIn(endless), prompt: isNamedIn(prompt), patient: isNamedIn(patient) };
}
