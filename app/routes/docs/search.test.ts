import { expect, test } from 'vitest';
import { parseManualRoute } from './route.ts';
import { createSearch } from './search.ts';

const passage = (path, heading, text) => {
  return { path, page: path, heading: heading && { id: heading, text: heading }, text };
};

const search = createSearch([
  passage('guide/a', null, `${'Other words. '.repeat(30)}A partition splits the network.`),
  passage('guide/b', 'Partitions', 'Call `me.waitUntil` after a crash.'),
  passage('reference/c', 'check', 'The flag --seeds sets the number of runs.'),
]);

test.each([
  ['partition', ['guide/b', 'guide/a']],
  ['partition network', ['guide/a']],
  ['netwrok', ['guide/a']],
  ['me.waitUntil', ['guide/b']],
  ['--seeds', ['reference/c']],
  ['(runs*)', ['reference/c']],
  ['how do I crash', ['guide/b']],
  ['ca', ['guide/b']],
  ['carsh', ['guide/b']],
  ['zebra', []],
  ['(', []],
])('%s finds %j', (query, paths) => {
  expect(search(query).map((match) => match.passage.path)).toEqual(paths);
});

test('an excerpt shows the words that matched', () => {
  const [{ excerpt }] = search('split net');
  expect(excerpt.filter((_, at) => at % 2 === 1)).toEqual(['splits', 'network']);
  expect(excerpt.join('')).toMatch(/^… .{0,60}splits the network\.$/);
});

test.each([
  ['', '', null],
  ['guide/live/', 'guide/live', null],
  ['guide/live?section=actions', 'guide/live', 'actions'],
  ['guide/live.md#actions', 'guide/live', 'actions'],
  ['guide/live%23actions', 'guide/live', 'actions'],
  ['guide/live.md.', 'guide/live', null],
])('the address “%s” names a page and a section', (address, path, section) => {
  expect(parseManualRoute(address)).toEqual({ path, section, example: null });
});
