/** Which fields a machine's plain code may read from a copy that it has just made. */
import { escapeName } from './field-reads.ts';

/** A spread in an object or a pattern, or a call that copies. */
export const COPY = /[{,]\.\.\.(?!context[,}])|\b(?:structuredClone|Object\.assign|JSON\.parse)\(/;

const WALK = String.raw`(?:some|every|filter|find\w*|map|flatMap|reduce|sort|forEach)`;
/** These put what a function returns into a list, from which any code may read it. */
const COLLECTS = String.raw`\.(?:map|flatMap|reduce|from)\(`;
const LITERAL = String.raw`\{(?:[^{};]|\{[^{}]*\})*?\.\.\.`;
const ARGUMENT = String.raw`(?<=[\w$)])(?<!\b(?:return|if|enqueue\.\w+))\((?:[\w$.]+,)*`;

/** Most copies are only stored, and then the result is empty. */
export function listCopiedFields(
  code: string,
  helpers: string,
  fields: readonly string[],
): string[] {
  if (fields.length === 0 || !COPY.test(code)) return [];
  const find = (pattern: string, text = code): string[] =>
    [...text.matchAll(new RegExp(pattern, 'g'))].map(([, name = '']) => escapeName(name));
  const own = COPY.test(helpers) ? find(String.raw`(?:^|;)([\w$]+)[=:(]`, helpers) : [];
  const call = String.raw`(?:${['structuredClone', 'assign', 'parse', ...own].join('|')})\)?\(`;
  const made = String.raw`(?:${LITERAL}|(?:[\w$]+\.)?${call})`;
  const variables = [
    ...find(String.raw`([\w$]+)=${made}`),
    ...find(String.raw`\.\.\.([\w$]+)\}+(?:=|(?:,[\w$,]*\})?\)(?:=>|\{))`),
  ];
  const variable = String.raw`(?:${variables.join('|') || '(?!)'})`;
  const escapes = String.raw`(?:${ARGUMENT}|\}=)(?:${made}|${variable}(?:[,;]|\)(?!=>|\{)))`;
  const isWalked = String.raw`(?:(?<![\w$.])${variable}|${call}[^;]*\))(?:\.[\w$]+)*\.${WALK}\(`;
  if (new RegExp(`${escapes}|${isWalked}|${COLLECTS}`).test(code)) return [...fields];
  const holder = String.raw`(?:(?<![\w$.])${variable}|\}\)*|${call}[^;]*\))`;
  return fields.filter(
    (field) => find(String.raw`${holder}\??\.${escapeName(field)}\b`).length > 0,
  );
}
