/** Tests that a context diff contains both states and marks only what differs. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { rebuildAfter, rebuildBefore, diffValues, type DifferenceBranch } from './difference.ts';
import { INITIAL_ITEMS, buildRows } from '../../panels/inspector/context/rows.ts';

const context = fc.dictionary(
  fc.constantFrom('log', 'term', 'votes', 'self'),
  fc.letrec<{ json: Json }>((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom<Json>(0, 1, 2, 'a', 'b', null, true),
      fc.array(tie('json'), { maxLength: 5 }),
      fc.dictionary(fc.constantFrom('x', 'y', 'z'), tie('json')) as fc.Arbitrary<Json>,
    ),
  })).json,
) as fc.Arbitrary<Json>;

it('can rebuild both states from the leaves', async () => {
  await fc.assert(
    fc.property(context, context, (before, after) => {
      const branch = diffValues('context', before, after);
      expect(rebuildAfter(branch)).toEqual(after);
      expect(rebuildBefore(branch)).toEqual(before);
    }),
    { numRuns: 150 },
  );
});

it('marks nothing between equal states', async () => {
  await fc.assert(
    fc.property(context, (state) => {
      expect(listChanges(diffValues('context', state, structuredClone(state)))).toEqual([]);
    }),
    { numRuns: 50 },
  );
});

it('marks only the item appended to a list or removed from its front', () => {
  expect(listChanges(diffValues('log', [1, 2], [1, 2, 3]))).toEqual(['log changed', '2 added']);
  expect(listChanges(diffValues('inbox', [1, 2, 3], [2, 3]))).toEqual([
    'inbox changed',
    '0 removed',
  ]);
});

it('expands changed branches down to the leaf and collapses the others', () => {
  const long = { a: 'a long word', b: 'another one', c: 'and a third one' };
  const rows = buildRows(
    diffValues('', { x: { in: { n: 1 } }, y: long }, { x: { in: { n: 2 } }, y: long }),
    {},
    {},
  );
  expect(rows.map(({ path, level, open }) => [path, level, open])).toEqual([
    ['/x', 1, true],
    ['/x/in', 2, true],
    ['/x/in/n', 3, null],
    ['/y', 1, false],
  ]);
});

it('truncates a long list, counts the hidden items and shows them on request', () => {
  const long = Array.from({ length: 500 }, (_, n) => n);
  const root = diffValues('', { long }, { long });
  const first = buildRows(root, { '/long': true }, {});
  expect(first).toHaveLength(1 + INITIAL_ITEMS + 1);
  expect(first.at(-1)).toMatchObject({ more: 500 - INITIAL_ITEMS, path: '/long/…' });
  const all = buildRows(root, { '/long': true }, { '/long': 9 });
  expect(all).toHaveLength(501);
});

it('shows a change beyond the visible start of a long list', () => {
  const long = Array.from({ length: 500 }, (_, n) => n);
  const root = diffValues('', { long }, { long: [...long, 'new'] });
  const shown = buildRows(root, {}, {}).filter(({ branch }) => branch.became === 'added');
  expect(shown.map(({ path }) => path)).toEqual(['/long/500']);
});

/** Lists every changed branch as its name and kind of change. */
function listChanges(branch: DifferenceBranch): readonly string[] {
  const own = branch.became === 'same' ? [] : [`${branch.name} ${branch.became}`];
  return [...own, ...branch.branches.flatMap(listChanges)];
}
