/** `lightcone list`: a lesson's concept and setting. */
import { expect, it } from 'vitest';
import { lesson } from '../../scenarios/store/lessons/counter/lesson.ts';
import { list } from './list.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal = { ink, width: 100, progress: () => undefined };

it('shows the concept, and adds the default variant’s setting to the JSON', () => {
  expect(list([], [lesson], terminal).out).toMatch(/^ {2}concept +Lost update$/m);
  expect(JSON.parse(list(['--json'], [lesson], terminal).out)).toMatchObject([
    { concept: 'Lost update', setting: `${lesson.setting} ${lesson.variants[0]?.rule}` },
  ]);
});

it('gives null for a lesson that has no concept and no setting', () => {
  const { concept: _concept, setting: _setting, ...rest } = lesson;
  const bare = { ...rest, variants: lesson.variants.map(({ rule: _, ...variant }) => variant) };
  expect(list([], [bare], terminal).out).not.toContain('concept');
  expect(JSON.parse(list(['--json'], [bare], terminal).out)).toMatchObject([
    { concept: null, setting: null },
  ]);
});
