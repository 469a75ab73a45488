/**
 * Maelstrom's messages: one JSON object per line. `JSON.parse` would round an integer beyond 2^53,
 * such as a 64-bit id, so it is read as a tagged string and written back as a number.
 */
import { isObject } from '../../sim-core/base/text/fields.ts';
import type { Json } from '../../sim-core/base/json.ts';
import { shorten } from '../../sim-core/conventions/packed.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import type { Body } from '../workloads/workload.ts';

export interface Message {
  readonly src: string;
  readonly dest: string;
  /** Empty if the body is not an object, which is allowed between nodes. */
  readonly body: Body;
}

export interface WrittenMessage extends Message {
  /** The JSON of an object with exactly `src`, `dest` and `body`. */
  readonly text: string;
}

const TAG = '\u{f8ff}integer ';
const TAGGED = new RegExp(`"${TAG}([-+.\\deE]+)"`, 'g');
const LONG_NUMBER = /\d{16}|\d[eE]\+?\d{3}/;
/** The opening quote of a string, or a number. */
const TOKEN = /"|-?\d[\d.eE+-]*/g;
/** Recursive code handles a message later, so deeper data would overflow the stack. */
const MAX_DEPTH = 1000;

/** Parses a line that a program wrote. An error follows the node's name. */
export function readMessage(line: string): Result<WrittenMessage> {
  let value: Json;
  try {
    value = parseLine(line, true);
  } catch {
    return err('printed a line that is not JSON', { code: 'syntax-error' });
  }
  if (!isObject(value)) return err('printed JSON that is not a message');
  const { src, dest, body } = value;
  if (typeof src !== 'string') return err('sent a message without "src"');
  if (typeof dest !== 'string') return err('sent a message without "dest"');
  if (body === undefined) return err('sent a message without "body"');
  if (line.length > 2 * MAX_DEPTH && isDeeper(body, MAX_DEPTH))
    return err(`sent a message that is nested more than ${MAX_DEPTH} levels deep`);
  // The program's own text keeps the form of its numbers, such as 1.0.
  const isExact = Object.keys(value).length === 3 && line.startsWith('{');
  const text = isExact ? line.trimEnd() : formatLine({ src, dest, body });
  return ok({ src, dest, body: isObject(body) ? body : {}, text });
}

export function writeMessage(src: string, dest: string, body: Body): WrittenMessage {
  return { src, dest, body, text: formatLine({ src, dest, body }) };
}

/** Maelstrom numbers the messages that it delivers, and some programs require the field. */
export function addId(text: string, id: number): string {
  return `{"id":${id},${text.slice(1)}`;
}

/**
 * Parses a line that has been validated. Unless `isTagged`, a long integer becomes a plain string.
 */
export function rereadMessage(line: string, isTagged = false): Message {
  const { src, dest, body } = parseLine(line, isTagged) as unknown as WrittenMessage;
  return { src, dest, body: isObject(body) ? body : {} };
}

/** Returns the start of a program's line, for a sentence. */
export function quoteLine(line: string): string {
  return shorten(line, 200);
}

function formatLine(value: Json): string {
  const text = JSON.stringify(value);
  return text.includes(TAG) ? text.replace(TAGGED, '$1') : text;
}

function parseLine(line: string, isTagged: boolean): Json {
  return JSON.parse(LONG_NUMBER.test(line) ? quoteIntegers(line, isTagged ? TAG : '') : line);
}

function quoteIntegers(line: string, tag: string): string {
  let quoted = '';
  let copied = 0;
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(line); match !== null; match = TOKEN.exec(line)) {
    const [token] = match;
    if (token === '"') TOKEN.lastIndex = skipString(line, match.index);
    else if (isTooLarge(token)) {
      quoted += `${line.slice(copied, match.index)}"${tag}${token}"`;
      copied = TOKEN.lastIndex;
    }
  }
  return quoted + line.slice(copied);
}

function isTooLarge(token: string): boolean {
  const isLong = /^-?[1-9]\d{15,}$/.test(token) && !Number.isSafeInteger(Number(token));
  return isLong || Math.abs(Number(token)) === Infinity;
}

/** Returns the index after the string. A regular expression would overflow on a long one. */
function skipString(line: string, start: number): number {
  let index = start + 1;
  while (index < line.length && line[index] !== '"') index += line[index] === '\\' ? 2 : 1;
  return index + 1;
}

function isDeeper(value: Json, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const items: readonly Json[] = Array.isArray(value) ? value : Object.values(value);
  return depth === 0 || items.some((item) => isDeeper(item, depth - 1));
}
