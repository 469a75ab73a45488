/** Links to sketches, such as `#/sketch?text=S1:+1+1%0AS2:+1`. A link holds the whole text. */
import { MAX_SEED } from '../../base/random/rng.ts';
import { LEVELS, type Level } from './dice.ts';
import { SKETCH_KINDS, type SketchKind } from './sketch.ts';

/** The revision of the rules for reading a text. 0.4.0 had the first, and stamped nothing. */
export const READING = 2;

/** Links, course steps and answers have it if their text is not plain. */
export type ReadingStamp = { readonly reading?: typeof READING | undefined };

/** True if every editor and every release reads the text alike. */
export function isPlainText(text: string): boolean {
  return /^[\n\r -~]*$/.test(text);
}

/** Returns the stamp for a text that is typed, opened or answered now. */
export function stampReading(text: string): ReadingStamp {
  return isPlainText(text) ? {} : { reading: READING };
}

export interface SketchLink extends ReadingStamp {
  /** Without a text, the page generates a sketch of `kind`, or shows a stored one or an example. */
  readonly text?: string | undefined;
  readonly kind?: SketchKind | undefined;
  readonly level?: Level | undefined;
  readonly seed?: number | undefined;
  /** The id of the cell that the figure explains. */
  readonly cell?: string | undefined;
  /** The full name of the course's step that sets this sketch, and its number there, from 1. */
  readonly step?: string | undefined;
  readonly number?: number | undefined;
  /** The sketch of a course draft that takes the changes to the text. */
  readonly draft?: string | undefined;
  /** True to hide the answers, and ask for them. */
  readonly ask?: boolean | undefined;
  readonly embed?: boolean | undefined;
  readonly present?: boolean | undefined;
  /** The theme of an embed. */
  readonly theme?: string | undefined;
}

/** The text comes last, so that a link that was cut off keeps its other fields. */
const FIELDS = [
  'kind',
  'level',
  'seed',
  'step',
  'number',
  'draft',
  'ask',
  'embed',
  'theme',
  'present',
  'reading',
  'cell',
  'text',
] as const;

/** Returns the URL fragment, including the `#`. */
export function writeSketchLink(link: SketchLink): string {
  const fields = FIELDS.flatMap((name) => {
    const value = link[name];
    if (value === undefined || value === false) return [];
    return `${name}=${value === true ? 1 : encode(String(value))}`;
  });
  return fields.length === 0 ? '#/sketch' : `#/sketch?${fields.join('&')}`;
}

/**
 * Ignores unknown fields and invalid values.
 * @param query the part after the question mark
 */
export function readSketchLink(query: string): SketchLink {
  const pairs = query.split('&').map((pair) => /^([^=]*)=?(.*)$/s.exec(pair) ?? []);
  const fields = new Map(pairs.map(([, name, value = '']) => [name, decode(value)]));
  const isSet = (name: string): boolean => ['', '1', 'true'].includes(fields.get(name) ?? '0');
  const readInteger = (name: string): number | undefined => {
    const value = fields.get(name) ?? '';
    return /^\d+$/.test(value) && Number(value) <= MAX_SEED ? Number(value) : undefined;
  };
  return {
    text: fields.get('text'),
    kind: SKETCH_KINDS.find((kind) => kind === fields.get('kind')),
    level: LEVELS.find((level) => level === readInteger('level')),
    seed: readInteger('seed'),
    cell: fields.get('cell'),
    step: fields.get('step'),
    number: readInteger('number'),
    draft: fields.get('draft'),
    ask: isSet('ask'),
    embed: isSet('embed'),
    theme: fields.get('theme'),
    present: isSet('present'),
    reading: readInteger('reading') === READING ? READING : undefined,
  };
}

/** Also encodes what Markdown and chat programs take for the end of a link. */
function encode(text: string): string {
  const wellFormed = text.replace(/\p{Surrogate}/gu, '\ufffd');
  return encodeURIComponent(wellFormed)
    .replace(/%20(?!$)/g, '+')
    .replace(/%3A(?!$)/g, ':')
    .replace(/[!'()*~]|[._-]$/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}

/** A damaged escape stays as it is, so that the reader can point at it. */
function decode(text: string): string {
  return text.replaceAll('+', ' ').replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });
}
