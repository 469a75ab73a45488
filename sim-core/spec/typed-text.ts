/**
 * Text parameters: validation, and encoding for links. The encoding uses only letters, digits and
 * three punctuation characters that email, chat programs and shells leave unchanged.
 *
 *   worker:update:60%    t.worker.update.60_25
 *
 * The prefix `t` marks the value as text, so that `7` can be text too. Between letters or digits, a
 * dot encodes a colon and a hyphen encodes a space. Any other character is written as its UTF-8
 * bytes.
 */

/** Maximum length in code points, so an emoji counts as one. */
export const MAX_TEXT_LENGTH = 200;

/** Returns the end of an error message for invalid text, or null if the text is valid. */
export function validateText(text: string, maxLength = MAX_TEXT_LENGTH): string | null {
  const length = [...text].length;
  if (length > maxLength) return `should have at most ${maxLength} characters, not ${length}`;
  if (/\p{Cc}/u.test(text)) return 'should have no line breaks, tabs or other control characters';
  return /\p{Cs}/u.test(text) ? 'should not contain half of a character (a lone surrogate)' : null;
}

/** Encodes valid text. The result ends in a letter or a digit. */
export function writeText(text: string): string {
  const bytes = encodeURIComponent(text)
    .replace(
      /[-_.!~*'()]/g,
      (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
    )
    .replaceAll('%', '_');
  const readable = bytes
    .replace(/([A-Za-z0-9])_3A(?=[A-Za-z0-9])/g, '$1.')
    .replace(/([A-Za-z0-9])_20(?=[A-Za-z0-9])/g, '$1-');
  return text === '' ? 't' : `t.${readable}`;
}

/** True if a link value is marked as text, even if it is damaged. */
export function isText(written: string): boolean {
  return /^t(?:\.|$)/.test(written);
}

/** Decodes a link's text value. Returns null if it is damaged or cut off. */
export function readText(written: string): string | null {
  const bytes = written
    .slice(2)
    .replaceAll('%', '%25')
    .replaceAll('.', '%3A')
    .replaceAll('-', '%20')
    .replaceAll('_', '%');
  try {
    return decodeURIComponent(bytes);
  } catch {
    return null;
  }
}
