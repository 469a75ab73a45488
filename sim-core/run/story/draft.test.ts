import { expect, it } from 'vitest';
import { StoryDraft } from './draft.ts';

it.each([
  [{ isEdit: true }, 'step'],
  [{ authored: 0 }, 'verdict'],
])('a verdict leaves its event’s caption only to an edit: %j', (fields, kept) => {
  const draft = new StoryDraft({ length: 1 });
  draft.add({ event: 0, text: 'You crash A.', label: 'step', ...fields });
  draft.add({ event: 0, text: 'A write is lost.', label: 'verdict', isAboutClaim: true });
  expect(draft.finish().flatMap(({ label }) => label ?? [])).toEqual([kept]);
});
