/** Key events as real keyboards send them: character, position and modifiers. */
import { expect, it } from 'vitest';
import { keyName, type KeyPress } from './key-name.ts';

type Modifiers = Partial<
  Record<'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'isComposing', true>
>;

const SHIFT = { shiftKey: true } as const;
const CTRL = { ctrlKey: true } as const;
const COMMAND = { metaKey: true } as const;
const ALT = { altKey: true } as const;
/** AltGr on Windows. */
const CTRL_ALT = { ctrlKey: true, altKey: true } as const;

function named(key: string, code: string, modifiers: Modifiers = {}, altGraph = false): string {
  const none = { shiftKey: false, ctrlKey: false, metaKey: false, altKey: false };
  const press = { key, code, isComposing: false, ...none, ...modifiers };
  return keyName({ ...press, getModifierState: () => altGraph } satisfies KeyPress);
}

it.each([
  ['English', 'w', 'KeyW', {}, 'w'],
  ['English, with Shift', 'N', 'KeyN', SHIFT, 'n'],
  ['French', 'z', 'KeyW', {}, 'z'],
  ['German', 'z', 'KeyY', CTRL, 'ctrl+z'],
  ['Russian', 'ц', 'KeyW', {}, 'w'],
  ['Russian, with Shift', 'Т', 'KeyN', SHIFT, 'n'],
  ['Russian', 'я', 'KeyZ', CTRL, 'ctrl+z'],
  ['Russian, on a Mac', 'л', 'KeyK', COMMAND, 'ctrl+k'],
  ['Russian', 'х', 'BracketLeft', {}, '['],
  ['Russian', 'ю', 'Period', {}, '.'],
  ['Greek', 'ς', 'KeyW', {}, 'w'],
  ['Greek', 'ψ', 'KeyC', {}, 'c'],
  ['Hebrew', "'", 'KeyW', {}, 'w'],
  ['Hebrew', 'ץ', 'Period', {}, '.'],
  ['Arabic', 'ص', 'KeyW', {}, 'w'],
  ['Arabic, two letters at once', 'لا', 'KeyB', {}, 'b'],
  ['Arabic', '؟', 'Slash', SHIFT, '?'],
  ['Korean', 'ㅈ', 'KeyW', {}, 'w'],
] as const)('%s: %s at %s', (_layout, key, code, modifiers, name) => {
  expect(named(key, code, modifiers)).toBe(name);
});

it.each([
  ['German, Windows', '[', 'Digit8', CTRL_ALT, true],
  ['German, Linux', '[', 'Digit8', {}, true],
  ['German, Mac', '[', 'Digit5', ALT, false],
  ['French, Windows', ']', 'Minus', CTRL_ALT, true],
  ['French, Mac', '[', 'Digit5', { ...ALT, ...SHIFT }, false],
  ['French', '.', 'Comma', SHIFT, false],
  ['French', '/', 'Period', SHIFT, false],
  ['French', '?', 'KeyM', SHIFT, false],
  ['Swiss, Windows', ']', 'BracketRight', CTRL_ALT, true],
  ['German', '/', 'Digit7', SHIFT, false],
  ['German', '?', 'Minus', SHIFT, false],
  ['Russian', '?', 'Digit7', SHIFT, false],
] as const)('%s: %s is recognised with any modifiers', (_layout, key, code, modifiers, graph) => {
  expect(named(key, code, modifiers, graph)).toBe(key);
});

it.each([
  ['Alt and a letter (browser menu)', 'f', 'KeyF', ALT, false],
  ['Alt and an arrow (browser history)', 'ArrowLeft', 'ArrowLeft', ALT, false],
  ['Option and a letter on a Mac', '∑', 'KeyW', ALT, false],
  ['AltGr and E (euro sign)', '€', 'KeyE', CTRL_ALT, true],
  ['AltGr and E on Linux', '€', 'KeyE', {}, true],
  ['a key during IME composition', 'w', 'KeyW', { isComposing: true }, false],
] as const)('ignores %s', (_what, key, code, modifiers, graph) => {
  expect(named(key, code, modifiers, graph)).toBe('');
});

it.each([
  ['German -, where English has /', '-', 'Slash'],
  ['German ü, where English has [', 'ü', 'BracketLeft'],
  ['French !, where English has /', '!', 'Slash'],
  ['a dead key', 'Dead', 'BracketLeft'],
])('does not remap %s', (_what, key, code) => {
  expect(named(key, code)).toBe(key.toLowerCase());
});

it('names non-character keys', () => {
  expect(named('ArrowLeft', 'ArrowLeft')).toBe('arrowleft');
  expect(named('F10', 'F10', SHIFT)).toBe('shift+f10');
  expect(named(' ', 'Space')).toBe(' ');
});
