/** The shortcut table, which defines both the key handlers and the help text. */
import { expect, it } from 'vitest';
import { getShortcut } from '../../../panels/editing/edit-keys.ts';
import { KEYS } from './keys.ts';

it('assigns no key twice', () => {
  const names = KEYS.flatMap(({ keys }) => keys);
  expect(new Set(names).size).toBe(names.length);
});

it('describes each shortcut briefly', () => {
  for (const { shown, words } of KEYS) {
    expect(shown).not.toBe('');
    expect(words).toMatch(/^\S.{2,70}[^.]$/);
  }
});

it('includes every shortcut that the edit menus show', () => {
  const shown = KEYS.map((key) => key.shown);
  for (const id of ['drop', 'crash', 'restart', 'partition']) {
    const key = getShortcut({ id, short: '', title: '', interventions: [] });
    expect(shown).toContain(key);
  }
});
