/**
 * The string constants of an imported protocol, such as `PUT` and `Kind.put`. No compiler has
 * marked them (`source/fixed-waits.ts`), so only those that `describe` itself declares are known.
 */
import { findClosing, findOpening, readList, toText, type Tokens } from '../../program/tokens.ts';

/**
 * Replaces each constant with its string.
 * @param code a part of `describe`
 */
export function inlineConstants(code: Tokens, describe: Tokens): Tokens {
  const constants = new Map(describe.flatMap((_, index) => readConstants(describe, index)));
  const inlined: string[] = [];
  for (let index = 0; index < code.length; index++) {
    const token = code[index] ?? '';
    const name = code[index + 1] === '.' ? code.slice(index, index + 3).join('') : token;
    const value = code[index - 1] === '.' ? undefined : constants.get(name);
    inlined.push(value ?? token);
    if (value !== undefined && name !== token) index += 2;
  }
  return inlined;
}

/** Reads a declaration at this token, unless its name may be shadowed or its object changed. */
function readConstants(describe: Tokens, index: number): [name: string, value: string][] {
  const [keyword, name = '', sign, value = ''] = describe.slice(index, index + 4);
  if (keyword !== 'const' || sign !== '=') return [];
  const isOutermost = findOpening(describe, index) === findOpening(describe, describe.length - 1);
  const end = value === '{' ? findClosing(describe, index + 3) : index + 3;
  if (!isOutermost || ![';', ','].includes(describe[end + 1] ?? '')) return [];
  const uses = describe.flatMap((token, at) =>
    token === name && at !== index + 1 && !isKey(describe, at) ? at : [],
  );
  if (value !== '{')
    return isText(value) && uses.every((at) => isArgument(describe, at)) ? [[name, value]] : [];
  const fields = readList(describe, index + 4).filter((field) => field.length > 0);
  const isPlain = fields.every(
    ([, colon, text = '', more]) => colon === ':' && isText(text) && more === undefined,
  );
  const isOnlyRead = uses.every((at) => describe[at + 1] === '.' && endsValue(describe, at + 3));
  return isPlain && isOnlyRead ? fields.map(([key, , text = '']) => [`${name}.${key}`, text]) : [];
}

function isText(token: string): boolean {
  return toText(token) !== null;
}

/** True after a single dot, and for the key of a field. */
export function isKey(tokens: Tokens, index: number): boolean {
  const before = tokens[index - 1] ?? '';
  if (before === '.') return tokens[index - 2] !== '.';
  return '{,'.includes(before) && tokens[index + 1] === ':';
}

/** False if an assignment may start at this token. */
function endsValue(tokens: Tokens, index: number): boolean {
  return /^(?:[),\]};:]|[=!]=)/.test(tokens.slice(index, index + 2).join(''));
}

/** True in the arguments of a method, where no variable is declared. */
function isArgument(tokens: Tokens, index: number): boolean {
  const inner = findOpening(tokens, index);
  const isNested = tokens[inner] === '[' || tokens[index - 1] === ':';
  const opening = isNested ? findOpening(tokens, inner) : inner;
  return tokens[opening] === '(' && tokens[opening - 2] === '.' && endsValue(tokens, index + 1);
}
