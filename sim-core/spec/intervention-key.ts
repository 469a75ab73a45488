/** The identity of an intervention, which survives a copy between the worker and the page. */
import { canonical, type Json } from '../base/json.ts';
import type { Intervention } from './spec.ts';

/** An intervention that matched nothing in a run. */
export interface NotApplied {
  readonly key: string;
  /** The notice for the user. */
  readonly sentence: string;
}

export function interventionKey(intervention: Intervention): string {
  // Every intervention is plain JSON.
  return canonical(intervention as unknown as Json);
}

export function isNotApplied(intervention: Intervention, list: readonly NotApplied[]): boolean {
  return list.some(({ key }) => key === interventionKey(intervention));
}
