/**
 * Wide models: the lessons' own protocols with more faults, terms and rounds than a minimal model
 * has. They have no planted bug, and exist to expose bugs that a change could introduce.
 */
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { lookUp } from '../../shared/vocabulary.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Model } from '../define/model.ts';

export interface WideVariant {
  readonly about: string;
  build(): MinimalModel;
}

type WideInfo = Pick<
  Model,
  'id' | 'title' | 'about' | 'source' | 'picture' | 'isSampled' | 'timedEnd'
>;

/** @param info its id starts with the family whose protocol it uses, as in `models/raft-…` */
export function defineWideModel(
  info: WideInfo,
  variants: Readonly<Record<string, WideVariant>>,
): Model {
  const [first, ...others] = Object.entries(variants).map(([id, { about }]) => ({ id, about }));
  assert(first !== undefined, 'a model has a variant');
  return {
    ...info,
    variants: [first, ...others],
    size: null,
    published: null,
    build: (variant) => lookUp(variants, variant).build(),
  };
}
