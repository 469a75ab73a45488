/** Escape analysis of `me`, the first parameter of a script, on tokens (`waits.ts`). */
import { findClosing, findOpening, readList, type Tokens } from '../../program/tokens.ts';

/**
 * True if only code in `text` can get the function's first argument.
 * @param text contains the function
 */
export function staysInText(code: Tokens, text: Tokens): boolean {
  // A bound function has no text.
  if (code.includes('native') || code.includes('arguments')) return false;
  const [me = []] = listParameters(code, code[1] === '=>' ? 0 : code.indexOf('('));
  return me.length === 0 || isConfined(me, code, { text, seen: new Set() });
}

interface Search {
  readonly text: Tokens;
  /** The parameters of helpers that are already being followed. */
  readonly seen: Set<string>;
}

/** True if each use of the parameter reads a member, or passes it to a helper that confines it. */
function isConfined(parameter: Tokens, code: Tokens, search: Search): boolean {
  const [name = ''] = parameter;
  if (parameter.length !== 1) return false;
  return code.every((token, index) => {
    if (token !== name) return true;
    const before = code[index - 1];
    const after = code[index + 1];
    if (before === '.' || after === '.' || after === '=>') return true;
    if (after === ':' && (before === '{' || before === ',')) return true;
    return isParameter(code, index) || isPassedToHelper(code, index, search);
  });
}

function isPassedToHelper(code: Tokens, index: number, { text, seen }: Search): boolean {
  const opening = findOpening(code, index);
  if (code[opening] !== '(' || code[opening - 2] === '.') return false;
  const list = readList(code, opening + 1);
  const position = readList(code.slice(opening + 1, index), 0).length - 1;
  const isSpread = list.some(([first]) => first === '.');
  if (list[position]?.length !== 1 || isSpread) return false;
  const helpers = listDefinitions(text, code[opening - 1] ?? '');
  if (helpers.length === 0 || text.includes('arguments')) return false;
  return helpers.every((start) => {
    const parameter = start === null ? undefined : listParameters(text, start)[position];
    if (!parameter) return false;
    if (seen.has(parameter.join())) return true;
    seen.add(parameter.join());
    return isConfined(parameter, text, { text, seen });
  });
}

/** Returns where the parameters of each function of this name start, or null for another value. */
function listDefinitions(text: Tokens, name: string): (number | null)[] {
  return text.flatMap((token, index) => {
    if (token !== name || text[index - 1] === '.') return [];
    if (text[index - 1] === 'function') return [index + 1];
    if (isParameter(text, index) || text[index + 1] === '=>') return [null];
    if (text[index + 1] !== '=') return [];
    // esbuild wraps a function to keep its name.
    const start = index + (text[index + 2] === '__name' ? 4 : 2);
    if (text[start] === 'function') return [text.indexOf('(', start)];
    const end = text[start] === '(' ? findClosing(text, start) : start;
    return [text[end + 1] === '=>' ? start : null];
  });
}

/** @param start the opening bracket, or an arrow function's only parameter */
function listParameters(tokens: Tokens, start: number): Tokens[] {
  return tokens[start] === '(' ? readList(tokens, start + 1) : [tokens.slice(start, start + 1)];
}

function isParameter(tokens: Tokens, index: number): boolean {
  if (!['(', ','].includes(tokens[index - 1] ?? '') || tokens[index + 1] === '(') return false;
  const opening = findOpening(tokens, index);
  if (tokens[opening] !== '(') return false;
  const next = tokens[findClosing(tokens, opening) + 1];
  return next === '=>' || next === '{';
}
