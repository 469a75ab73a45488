/** What a protocol's code can do with an input, as far as its source shows. */
import type { Inputs } from '../../lesson/scenario.ts';
import type { Declaration } from '../program/declaration.ts';
import { readList, readTexts, type Tokens } from '../program/tokens.ts';

export function readInputs({ roles }: Declaration, tokens: Tokens): Inputs {
  const handlers = readHandlers(tokens);
  const hasConditions = tokens.includes('waitUntil');
  return {
    canAffect(node, type, fields) {
      const bodies = handlers?.get(type);
      const role = roles.find(({ nodes, machine }) => machine === null && nodes.includes(node));
      if (!role || !bodies) return true;
      const canWait = role.script !== null || role.commands || role.serves;
      if (canWait && (role.waitsFor?.includes(type) ?? true)) return true;
      return bodies.some((body) => canAffect(body, canWait && hasConditions ? null : fields));
    },
  };
}

/** Returns the functions for each message and timer, or null if the code computes a name. */
function readHandlers(tokens: Tokens): Map<string, Tokens[]> | null {
  const handlers = new Map<string, Tokens[]>();
  for (const [index, token] of tokens.entries()) {
    if (!DECLARERS.has(token) || tokens[index - 1] !== '.') continue;
    const [name, body = []] = tokens[index + 1] === '(' ? readList(tokens, index + 2) : [];
    const types = readTexts(name);
    if (!types) return null;
    for (const type of types) handlers.set(type, [...(handlers.get(type) ?? []), body]);
  }
  return handlers;
}

const DECLARERS = new Set(['on', 'serve', 'onTimer']);
const BRANCHES = new Set(['if', 'switch', 'for', 'while', 'try', '?', '&&', '||', '=>']);

/**
 * False only for an arrow function that keeps its context to itself, names none of the fields, and
 * does not decide whether to send or to set a timer.
 * @param fields null for every field
 */
function canAffect(handler: Tokens, fields: readonly string[] | null): boolean {
  const arrow = handler.indexOf('=>');
  if (arrow !== 1 && (arrow < 0 || handler[0] !== '(')) return true;
  const me = handler[arrow === 1 ? 0 : 1] ?? '';
  const body = handler.slice(arrow + 1);
  if (me === ')') return false;
  if (!/^[\p{L}_$]/u.test(me)) return true;
  const decides = body.some((token) => BRANCHES.has(token));
  return body.some((token, index) => {
    if (token !== me) return false;
    const [dot, member, secondDot, field = ''] = body.slice(index + 1, index + 5);
    if (dot !== '.') return true;
    if (member !== 'state') return decides;
    // A method or an accessor of the state can reach any field.
    return secondDot !== '.' || body[index + 5] === '(' || (fields?.includes(field) ?? true);
  });
}
