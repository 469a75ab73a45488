/** JavaScript source for data, in generated tests. No text of a user can escape from it. */
import type { Json } from '../json.ts';

/** Formats plain data as JavaScript source. */
export function toSource(value: Json | object): string {
  if (typeof value === 'string') {
    return /^[ -&(-[\]-~]*$/.test(value) ? `'${value}'` : JSON.stringify(value);
  }
  if (Array.isArray(value)) return `[${value.map(toSource).join(', ')}]`;
  return typeof value === 'object' && value !== null
    ? `{ ${fieldsToSource(value)} }`
    : String(value);
}

export function fieldsToSource(fields: object): string {
  return Object.entries(fields)
    .map(
      ([name, value]) => `${/^[a-z]\w*$/i.test(name) ? name : toSource(name)}: ${toSource(value)}`,
    )
    .join(', ');
}

/** Removes line breaks, so that user input cannot end a comment. */
export function oneLine(sentence: string): string {
  return sentence.replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
}

/** Formats a text of many lines as a template literal, which ends with a line break. */
export function toTemplate(text: string): string {
  return `\`\\\n${text.replace(/[\\`]|\$(?=\{)/g, '\\$&')}\n\``;
}
