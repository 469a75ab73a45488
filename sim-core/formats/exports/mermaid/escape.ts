/**
 * Escaping for Mermaid, which has no quoted strings. Every character that is not known to be inert
 * becomes an entity code, such as `#59;`, which Mermaid decodes only after parsing and layout.
 */
import { printable } from '../../../base/text/quoted.ts';

/**
 * Mermaid uses ° and ¶ to mark entity codes internally. A colon is syntax after `wrap`, and in
 * lines that look like a style, where no space follows it.
 */
const SYNTAX = /[#;%&<>$@`\\°¶]|wrap:|:(?! )/gi;

/** Returns the text on one line. Mermaid limits a diagram's length, so escapes count as well. */
export function escapeText(text: string, maxLength: number): string {
  const line = printable(text.slice(0, 4 * maxLength).replace(/\s+/g, ' ')).trim();
  const escaped = escapeSyntax(line);
  if (escaped.length <= maxLength) return escaped || '(blank)';
  const characters = [...line].slice(0, maxLength);
  while (escapeSyntax(characters.join('')).length >= maxLength) characters.pop();
  return `${escapeSyntax(characters.join(''))}…`;
}

/** Breaks a long text into lines, because Mermaid widens a note instead. */
export function escapeParagraph(text: string, width: number): string {
  const lines = [''];
  for (const word of escapeText(text, 600).split(' ')) {
    const last = lines.at(-1) ?? '';
    if (last !== '' && last.length + word.length >= width) lines.push(word);
    else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
  }
  return lines.join(' <br/>');
}

function escapeSyntax(text: string): string {
  return text.replace(SYNTAX, (found) => {
    return `${found.slice(0, -1)}#${found.charCodeAt(found.length - 1)};`;
  });
}
