/** Which role a script belongs to, as far as the source's tokens show it. */
import { readList, toText, type Tokens } from './source-tokens.ts';

const SCRIPT_METHODS = new Set(['run', 'repeat', 'command', 'serve']);

/**
 * Omits each script that is written in a call such as `other.run(…)` for another role. A function
 * that is defined elsewhere stays, because any role may call it.
 */
export function omitOtherRoles(tokens: Tokens, role: string): Tokens {
  const omitted = new Set<number>();
  for (const [index, token] of tokens.entries()) {
    if (token !== 'role' || tokens[index - 1] !== '.' || tokens[index + 1] !== '(') continue;
    const [[name = '', ...rest] = []] = readList(tokens, index + 2);
    if (rest.length > 0 || (toText(name) ?? role) === role) continue;
    for (const end of [findClosing(tokens, index + 1), ...listUses(tokens, index)]) {
      const [dot, method = '', opening] = tokens.slice(end + 1, end + 4);
      if (dot !== '.' || !SCRIPT_METHODS.has(method) || opening !== '(') continue;
      const closing = findClosing(tokens, end + 3);
      for (let one = end + 4; one < closing; one++) omitted.add(one);
    }
  }
  return tokens.filter((_, index) => !omitted.has(index));
}

function findClosing(tokens: Tokens, opening: number): number {
  return readList(tokens, opening + 1).reduce((end, item) => end + item.length + 1, opening);
}

/** Lists the positions of `name` for `const name = sim.role(…)`, unless it is declared again. */
function listUses(tokens: Tokens, call: number): number[] {
  const [keyword, name, sign] = tokens.slice(Math.max(0, call - 5), call);
  if (keyword !== 'const' || sign !== '=') return [];
  const uses = [...tokens.keys()].filter((one) => tokens[one] === name && tokens[one - 1] !== '.');
  const declarations = uses.filter((one) => /^(?:const|let|var)$/.test(tokens[one - 1] ?? ''));
  return declarations.length === 1 ? uses : [];
}
