/** The variants that have a button in the header: the bug and its fix. A menu lists the others. */
import type { Lesson, Variant } from '../../../../sim-core/lesson/lesson.ts';

/**
 * Returns the default variant and then the fix. A chosen variant replaces the fix
 * if it is fixed itself or if the lesson has no fix, and otherwise the default variant.
 * @param chosen the id of a variant that must be in the result
 */
export function listFeaturedVariants(
  { variants, fix }: Pick<Lesson, 'variants' | 'fix'>,
  chosen: string,
): readonly Variant[] {
  // A variant that names its own fix is shown with that fix.
  const bug = variants.find(
    (one) => one.fix && [one.id, one.fix, one.alternative].includes(chosen),
  );
  const partner = variants.find(({ id }) => id === (chosen === bug?.id ? bug.fix : chosen));
  if (bug && partner) return [bug, partner];
  const [first, ...others] = variants;
  const fixed =
    others.find(({ id }) => id === fix?.variant) ?? others.find(({ kind }) => kind === 'fixed');
  const usual = [first, fixed ?? others[0]];
  const extra = variants.find((one) => one.id === chosen && !usual.includes(one));
  const pair = extra ? (fixed && extra.kind !== 'fixed' ? [extra, fixed] : [first, extra]) : usual;
  return pair.filter((one) => one !== undefined);
}
