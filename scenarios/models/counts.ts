/** Comparison of our state counts with those published for other model checkers. */
import { searchAll } from '../../sim-core/explore/states/search.ts';
import type { Counted, Model } from './model.ts';

export interface Count extends Counted {
  /** For example, `models/two-phase, 5 resource managers`. */
  readonly name: string;
  readonly model: Model;
  readonly size?: number;
  readonly depth?: number;
}

export function countsOf(model: Model): readonly Count[] {
  if (model.published === null) return [];
  const { larger = [], ...usual } = model.published;
  return [
    { ...usual, model, name: model.id },
    ...larger.map((one) => ({ ...one, model, name: `${model.id}, ${one.size} ${model.size?.of}` })),
  ];
}

/** Model-checks the model and returns one message for each difference from the published result. */
export function differencesIn({ model, size, states, depth, by }: Count): string[] {
  const found = searchAll(model.build(model.variants[0].id, size));
  const isAsDeep = depth === undefined || found.depth === depth;
  return [
    ...(found.reach === 'all' ? [] : ['The search did not finish.']),
    ...(found.states === states ? [] : [`${found.states} states, not ${states} (${by}).`]),
    ...(isAsDeep ? [] : [`The depth is ${found.depth}, not ${depth}.`]),
    ...found.findings
      .filter(({ outcome }) => outcome !== 'holds')
      .map(({ claim, outcome }) => `${claim} is ${outcome}.`),
  ];
}
