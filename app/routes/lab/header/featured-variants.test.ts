/** The choice of the header's two variants. */
import { expect, it } from 'vitest';
import type { Variant, VariantKind } from '../../../../sim-core/lesson/lesson.ts';
import { listFeaturedVariants } from './featured-variants.ts';

const create = (id: string, kind?: VariantKind): Variant => {
  return { id, title: id, ends: '', expect: {}, story: [], ...(kind && { kind }) };
};
const LESSON = {
  variants: [
    create('bug', 'buggy'),
    create('almost', 'tempting'),
    create('also', 'fixed'),
    create('fix', 'fixed'),
  ],
  fix: { variant: 'fix', text: '' },
};

it.each([
  ['bug', ['bug', 'fix']],
  ['fix', ['bug', 'fix']],
  ['almost', ['almost', 'fix']],
  ['also', ['bug', 'also']],
])('a lesson with the variant “%s” open features %j', (chosen, ids) => {
  expect(listFeaturedVariants(LESSON, chosen).map(({ id }) => id)).toEqual(ids);
});

it('a protocol without a fix always features its first variant', () => {
  const variants = ['main', 'a', 'b'].map((id) => create(id));
  expect(listFeaturedVariants({ variants }, 'main').map(({ id }) => id)).toEqual(['main', 'a']);
  expect(listFeaturedVariants({ variants }, 'b').map(({ id }) => id)).toEqual(['main', 'b']);
});
