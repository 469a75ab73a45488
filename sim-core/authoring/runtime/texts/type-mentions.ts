/** What the texts in a protocol's code say about the types that a computed wait can mean. */
import { nearest } from '../../../base/text/nearest.ts';
import { findClosing, readList, readTexts, toText, type Tokens } from '../../program/tokens.ts';

/** The position of the type among the arguments of a method that sends. */
const SENDS = new Map(
  Object.entries({ send: 1, broadcast: 0, reply: 0, replyTo: 1, call: 1, callMany: 1 }),
);

/** Values that a template can turn into words. */
const VALUES = 'true false null undefined nan infinity'.split(' ');

const THIS = /^(?:void|null|undefined|this)$/;

/** These can make a type that has no part in common with any text. */
const RESHAPES =
  /^(?:replace(?:All)?|slice|substr(?:ing)?|split|toString|from(?:CharCode|CodePoint))$/;

/**
 * Lists the types that the code names only to send them, and that no other text can build.
 * @param hasOtherTexts true if a package or a user may supply a type. Only a near miss of a
 *   handler's type or of an object's key then counts.
 */
export function listMisspelt(
  tokens: Tokens,
  handled: readonly string[],
  hasOtherTexts: boolean,
): string[] {
  const { sent, rest } = splitSends(tokens);
  const texts = rest.filter((token) => /^['"`]|^\}./.test(token)).flatMap(toWords);
  const keys = rest.filter((_, at) => mayBeKey(rest, at));
  // A name of one letter is no text, unless it is a key.
  const names = rest.flatMap(toWords).filter((word) => word.length > 1);
  const words = new Set([...names, ...texts, ...keys.flatMap(toWords), ...VALUES]);
  const isOpen = hasOtherTexts || rest.some((token) => RESHAPES.test(token));
  return [...new Set(sent)].filter((type) => {
    if (toWords(type).every((word) => isMadeOf(word, words))) return false;
    const whole = type.toLowerCase();
    if (texts.some((text) => text.includes(whole))) return false;
    if (!isOpen) return true;
    const hasAffix = texts.some((text) => whole.startsWith(text) || whole.endsWith(text));
    return !hasAffix && nearest(type, [...handled, ...keys]) !== null;
  });
}

function toWords(text: string): string[] {
  return text.toLowerCase().match(/\p{L}+/gu) ?? [];
}

function isMadeOf(word: string, parts: ReadonlySet<string>): boolean {
  const ends = [0];
  for (let end = 1; end <= word.length; end++)
    if (ends.some((start) => parts.has(word.slice(start, end)))) ends.push(end);
  return ends.includes(word.length);
}

/**
 * Lists the texts and keys in a role's code, and in all that is assigned to a name that it uses,
 * except for the types that it sends. A part of a longer text ends in `*`.
 */
export function listMentioned(own: Tokens, all: Tokens): string[] {
  const { rest } = splitSends(all);
  const starts = new Map<string, number[]>();
  for (const [at, token] of rest.entries()) {
    const isAssigned = rest[at + 1] === '=' && rest[at + 2] !== '=';
    if (isAssigned || isKeyAt(rest, at) || isDeclaredAt(rest, at))
      starts.set(token, [...(starts.get(token) ?? []), at]);
  }
  const parts = [splitSends(own).rest];
  for (const part of parts) {
    for (const [at, token] of part.entries()) {
      // Of `Kind.Put`, only that field counts.
      const isOwner = part[at + 1] === '.' && part[at + 3] !== '(';
      if (isOwner || isKeyAt(part, at)) continue;
      parts.push(...(starts.get(token) ?? []).map((start) => readValue(rest, start)));
      starts.delete(token);
    }
  }
  return [...new Set(parts.flatMap((part) => part.flatMap((_, at) => readMention(part, at))))];
}

function readMention(tokens: Tokens, at: number): string[] {
  const token = tokens[at] ?? '';
  const text = toText(token);
  if (text === null && /^[`}]./.test(token)) return [`${token.replace(/^.|\$\{$|`$/g, '')}*`];
  if (text === null) return mayBeKey(tokens, at) ? [token] : [];
  return tokens[at - 1] === '+' || tokens[at + 1] === '+' ? [`${text}*`] : [text];
}

/** Returns the function that has its name here, or the value that is given to the name. */
function readValue(tokens: Tokens, name: number): Tokens {
  const isFunction = tokens[name + 1] === '(';
  let end = isFunction ? findClosing(tokens, findClosing(tokens, name + 1) + 1) : name + 2;
  for (; !isFunction && !/^[,;)\]}]?$/.test(tokens[end] ?? ''); end++)
    if (/^[([{]$/.test(tokens[end] ?? '')) end = findClosing(tokens, end);
  return tokens.slice(name + 2, end);
}

function isKeyAt(tokens: Tokens, at: number): boolean {
  return tokens[at + 1] === ':' && (tokens[at - 1] === '{' || tokens[at - 1] === ',');
}

/** True also for a method and a shorthand field. */
function mayBeKey(tokens: Tokens, at: number): boolean {
  return /^[{,] [\p{L}\d_]+ [:(,}]$/u.test(tokens.slice(Math.max(0, at - 1), at + 2).join(' '));
}

/** True for the name of a function or a method. */
function isDeclaredAt(tokens: Tokens, at: number): boolean {
  if (tokens[at + 1] !== '(' || !/^(?:function|static|[{},;])$/.test(tokens[at - 1] ?? ''))
    return false;
  const isStatement = /^(?:if|for|while|switch|catch|function)$/.test(tokens[at] ?? '');
  return !isStatement && tokens[findClosing(tokens, at + 1) + 1] === '{';
}

/** True if the code may give this name to a function of its own. */
function isFunctionAt(tokens: Tokens, at: number): boolean {
  const after = tokens.slice(at + 1, at + 4).join(' ');
  if (after.startsWith('(')) return tokens[at - 1] !== '.';
  return /^[:=] (?:\( [^'"]|function|__name|\S+ =>)/.test(after);
}

/** True for a text in `type === 'put'` or `case 'put':`, which no wait can get from there. */
function isComparedAt(tokens: Tokens, at: number): boolean {
  if (toText(tokens[at] ?? '') === null) return false;
  const before = tokens.slice(Math.max(0, at - 3), at).join('');
  return /(?:[=!]=|case)$/.test(before) && /^[:;,)?&|]/.test(tokens[at + 1] ?? '');
}

/** Returns the literal types of sends, and the code without those and without compared texts. */
function splitSends(tokens: Tokens): { sent: string[]; rest: Tokens } {
  const sent = [] as string[];
  const omitted = new Set<number>();
  const ownMethods = tokens.filter((token, at) => SENDS.has(token) && isFunctionAt(tokens, at));
  for (const [index, token] of tokens.entries()) {
    const isMethod = tokens[index - 1] === '.' && tokens[index + 1] === '(';
    const position = isMethod && !ownMethods.includes(token) ? SENDS.get(token) : undefined;
    const list = position === undefined ? [] : readList(tokens, index + 2);
    const type = list[position ?? 0];
    // Every function has a method `call` too.
    const isOfFunction = token === 'call' && (list.length < 4 || THIS.test(list[0]?.[0] ?? ''));
    if (!type || isOfFunction || type.includes('(')) continue;
    const start = list.slice(0, position).reduce((at, one) => at + one.length + 1, index + 2);
    for (const at of type.keys()) omitted.add(start + at);
    sent.push(...(readTexts(type) ?? []));
  }
  return { sent, rest: tokens.filter((_, at) => !omitted.has(at) && !isComparedAt(tokens, at)) };
}
