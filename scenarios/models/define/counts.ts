/**
 * Comparison of our state counts with those published for other model checkers. Some published
 * counts cannot be compared:
 * - MultiPaxos (TLC, 343,796) reads a whole quorum's messages in one step, which no node can.
 * - TraceForge counts the executions of two-phase commit up to reordering, and not its states.
 * - FizzBee has several models of two-phase commit, and the one with 281 states is not identified.
 * - Stateright's count with symmetry (665) depends on its choice of representatives. There are 314
 *   equivalence classes.
 */
import { searchAll } from '../../../sim-core/explore/exhaustive/search.ts';
import type { StateCount } from '../../../sim-core/lesson/published.ts';
import type { Model } from './model.ts';

export interface StateCountCase extends StateCount {
  /** For example, `models/two-phase, 5 resource managers`. */
  readonly name: string;
  readonly model: Model;
  readonly size?: number;
  readonly depth?: number;
}

export function listStateCounts(model: Model): readonly StateCountCase[] {
  if (model.published === null) return [];
  const { larger = [], ...defaults } = model.published;
  return [
    { ...defaults, model, name: model.id },
    ...larger.map((one) => ({ ...one, model, name: `${model.id}, ${one.size} ${model.size?.of}` })),
  ];
}

/** Model-checks the model and returns one message for each difference from the published result. */
export function compareWithPublished({ model, size, states, depth, by }: StateCountCase): string[] {
  const result = searchAll(model.build(model.variants[0].id, size));
  const isAsDeep = depth === undefined || result.depth === depth;
  return [
    ...(result.reach === 'all' ? [] : ['The search did not finish.']),
    ...(result.states === states ? [] : [`${result.states} states, not ${states} (${by}).`]),
    ...(isAsDeep ? [] : [`The depth is ${result.depth}, not ${depth}.`]),
    ...result.findings
      .filter(({ outcome }) => outcome !== 'holds')
      .map(({ claim, outcome }) => `${claim} is ${outcome}.`),
  ];
}
