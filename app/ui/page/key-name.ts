/**
 * Key names that work on any keyboard layout. A key is identified by the character that it types,
 * or by its position if the character is not Latin.
 */

/** As in `KeyboardEvent`. */
export type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'isComposing'
> & { getModifierState(name: string): boolean };

/**
 * Returns `KeyboardEvent.key` in lower case. Adds `ctrl+` for Control or Command, and `shift+` for
 * a shifted function key. Returns '' for a browser shortcut or during IME composition.
 */
export function keyName(press: KeyPress): string {
  const { key, ctrlKey, metaKey, altKey, shiftKey, isComposing } = press;
  if (isComposing) return '';
  // Many layouts need AltGr for "[". Windows reports it as Ctrl+Alt, and a Mac's Option as Alt.
  if (altKey || press.getModifierState('AltGraph')) return SYMBOLS.has(key) ? key : '';
  const ctrl = ctrlKey || metaKey ? 'ctrl+' : '';
  return `${ctrl}${shiftKey && /^F\d+$/.test(key) ? 'shift+' : ''}${getCharacter(press)}`;
}

/** Symbols that are identified by the typed character, regardless of modifiers. */
const SYMBOLS = new Set(['[', ']', '.', '/', '?']);

function getCharacter({ key, code, shiftKey }: KeyPress): string {
  // Named keys have several characters, but so do the ligatures that one Arabic key types.
  const isKnown = /^[ -~]{2,}$|^[a-z ]$/i.test(key) || SYMBOLS.has(key);
  if (isKnown || /\p{Script=Latin}/u.test(key)) return key.toLowerCase();
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter) return letter.toLowerCase();
  // Other ASCII symbols are not mapped by position: a German "-" is where English has "/".
  if (/^[ -~]$/.test(key)) return key;
  return shiftKey && code === 'Slash' ? '?' : (SYMBOL_BY_CODE[code] ?? key);
}

const SYMBOL_BY_CODE: Readonly<Record<string, string>> = {
  BracketLeft: '[',
  BracketRight: ']',
  Period: '.',
  Slash: '/',
};
