/** Comparison of our state counts with those published for other model checkers. */
import { searchAll } from '../../sim-core/explore/states/search.ts';
import type { StateCount } from '../../sim-core/lesson/published.ts';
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
