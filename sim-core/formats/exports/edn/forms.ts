/**
 * EDN forms: values as they are written. Unlike JSON, a form tells a keyword from a string, a set
 * from a vector, and an integer key from a text. No form has a control character, because an export
 * is often printed in a terminal.
 */
import { isObject } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { convertAtom, toText, unescape } from '../../imports/edn/atoms.ts';
import { CLOSERS, isTag, TOKEN } from '../../imports/edn/tokens.ts';

/** The text of an atom, or a collection. */
export type Form = string | Collection;

export interface Collection {
  readonly opener: string;
  /** A map's keys and values alternate. */
  readonly items: readonly Form[];
  readonly tag?: string;
}

export function formatForm(form: Form): string {
  if (typeof form === 'string') return form;
  const { opener, items, tag = '' } = form;
  const texts = items.map((item, index) => {
    const separator = opener === '{' && index % 2 === 0 ? ', ' : ' ';
    return (index === 0 ? '' : separator) + formatForm(item);
  });
  return `${tag}${opener}${texts.join('')}${CLOSERS.get(opener)}`;
}

/**
 * Writes JSON as Jepsen would: names of fields and steps are keywords, and keys may be integers.
 * @param strings keys that stay strings, because they are values elsewhere, as an account's name is
 */
export function toForm(value: Json, strings?: ReadonlySet<string>): Form {
  if (value === null) return 'nil';
  if (typeof value === 'string') return quote(value);
  if (typeof value !== 'object') return JSON.stringify(value);
  if (!isObject(value)) {
    const convert = value.every(isStep) ? toStep : toForm;
    return toVector(value.map((item) => convert(item, strings)));
  }
  const items = Object.entries(value).flatMap(([key, one]) => [
    strings?.has(key) ? quote(key) : isInteger(key) ? key : toKeyword(key),
    toForm(one, strings),
  ]);
  return { opener: '{', items };
}

export function toVector(items: readonly Form[]): Collection {
  return { opener: '[', items };
}

/** A name that is not a valid keyword becomes a string. */
export function toKeyword(name: string): string {
  return /^[a-z][\w?!-]*$/i.test(name) ? `:${name}` : quote(name);
}

/** True if the text is an integer that reads back as the same text. */
export function isInteger(text: string): boolean {
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text);
}

/** Control and format characters, which include the bidirectional ones, and line separators. */
const CONTROL = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/gu;

export function escapeControls(text: string): string {
  const escapeUnit = (unit: string): string =>
    `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return text.replace(CONTROL, (character) => character.split('').map(escapeUnit).join(''));
}

function quote(text: string): string {
  return escapeControls(JSON.stringify(text));
}

/** The steps of Elle's transactions and of Kafka's. Some programs keep the colon in JSON. */
const STEP = /^:?(?:r|w|append|read|write|send|poll)$/;

function isStep(step: Json): boolean {
  return Array.isArray(step) && typeof step[0] === 'string' && STEP.test(step[0]);
}

function toStep(step: Json, strings?: ReadonlySet<string>): Form {
  // The cast is safe because of `isStep`.
  const [name, ...rest] = step as readonly [string, ...Json[]];
  return toVector([
    name.startsWith(':') ? name : `:${name}`,
    ...rest.map((item) => toForm(item, strings)),
  ]);
}

const BLANKS = /(?:[\s,]+|;[^\n]*)?/y;
const STRING_PART = /[^"\\]+|\\[^]?/y;

/** Reads the forms of a text that `readEdn` has accepted. It drops comments and metadata. */
export class FormReader {
  /** True if an atom that EDN cannot express, or cannot escape, has become a string. */
  hasQuotedAtoms = false;
  private position = 0;

  constructor(private readonly text: string) {}

  /** Reads up to the next closing bracket, or to the end. A cut-off collection counts as whole. */
  readAll(): Form[] {
    const forms: Form[] = [];
    for (let form = this.read(); form !== null; form = this.read()) forms.push(form);
    return forms;
  }

  read(): Form | null {
    let tag = '';
    for (;;) {
      while (this.match(BLANKS) !== '');
      const token = this.match(TOKEN);
      if (token === '' || ')]}'.includes(token)) return null;
      if (token === '#_' || token === '^') this.read();
      else if (CLOSERS.has(token)) return { opener: token, items: this.readAll(), tag };
      else if (token.endsWith('"') && /^#?"$/.test(token)) return tag + this.readString(token);
      else if (isTag(token)) tag += `${escapeControls(token)} `;
      else return tag + this.toAtom(token);
    }
  }

  private match(pattern: RegExp): string {
    pattern.lastIndex = this.position;
    const [found = ''] = pattern.exec(this.text) ?? [];
    this.position += found.length;
    return found;
  }

  private readString(opener: string): string {
    const start = this.position;
    while (this.match(STRING_PART) !== '');
    const content = this.text.slice(start, this.position++);
    if (escapeControls(content) === content) return `${opener}${content}"`;
    this.hasQuotedAtoms ||= opener !== '"';
    return quote(opener === '"' ? unescape(content) : content);
  }

  private toAtom(token: string): string {
    const escaped = escapeControls(token);
    if (escaped === token && !token.startsWith('#<')) return token;
    if (token[0] === '\\' && token.length === 2) return escaped.slice(1);
    this.hasQuotedAtoms = true;
    return quote(toText(convertAtom(token)));
  }
}
