/**
 * Recognises a function that uses no variable from outside, such as a comparator. Its text decides
 * its behaviour, so all copies of a state can share it. A word that is not understood counts as
 * such a variable.
 */
const KNOWN_WORDS = new Set(
  [
    'break case const continue default else false for if in instanceof let new null of return',
    'switch throw true typeof undefined var void while',
    // The compiler's guards use these.
    'try finally $guards $host $caught',
    'Array BigInt Boolean Error Infinity JSON Map Math NaN Number Object Set String',
  ].flatMap((line) => line.split(' ')),
);

const STRING_OR_COMMENT = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[^]*?\*\/|\.\.\./g;
const VARIABLE = /(?<![.\p{L}\d_$])[\p{L}_$][\p{L}\d_$]*/gu;
const KEY = /(?<=[{,]\s*)[\p{L}\d_$]+\s*:/gu;
const DECLARED = /(?<=\b(?:const|let|var) )[\w$]+/g;

export function isClosedFunction(source: string): boolean {
  const code = source.replace(STRING_OR_COMMENT, ' ').replaceAll('catch($caught)', ' ');
  // The head has the name and the parameters, which may not have defaults.
  const [, head, body] = /^(?!class\b)([^=)]*)(?:\)|=>)([^]*)$/.exec(code) ?? [];
  if (head === undefined || body === undefined) return false;
  const own = new Set([...(head.match(VARIABLE) ?? []), ...(body.match(DECLARED) ?? [])]);
  const words = body.replace(KEY, ' ').match(VARIABLE) ?? [];
  return words.every((word) => own.has(word) || KNOWN_WORDS.has(word));
}
