/**
 * What a protocol's code can do with an input. A role with a script, a command or `serve` accepts
 * every message, because it may wait for it later, so only the source shows that nothing will.
 */
import { findNearest, nearest } from '../../base/nearest.ts';
import type { Inputs } from '../../lesson/scenario.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import { omitOtherRoles } from './role-tokens.ts';
import { readList, readTexts, toText, type Tokens } from './source-tokens.ts';

export function readInputs({ roles }: Declaration, tokens: Tokens): Inputs {
  const handlers = readHandlers(tokens);
  const known = new Map<string, Waits>();
  const getWaits = ({ name }: RoleDeclaration): Waits => {
    const waits = known.get(name) ?? readWaits(omitOtherRoles(tokens, name));
    known.set(name, waits);
    return waits;
  };
  const hasConditions = tokens.includes('waitUntil');
  const findRole = (node: string): RoleDeclaration | undefined =>
    roles.find(({ nodes, machine }) => machine === null && nodes.includes(node));
  return {
    describeUnhandled(node, type) {
      const role = findRole(node);
      const handled = role?.messages.map(({ name }) => name) ?? [];
      if (!role || handled.includes(type)) return null;
      const waits = getWaits(role);
      if (waits.types.includes(type)) return null;
      if (waits.isComputed && !isLoneMisspelling(tokens, type, handled)) return null;
      const near = nearest(type, [...handled, ...waits.types]) ?? findNearest(type, handled)[0];
      const hint = near === undefined ? 'Add one.' : `Did you mean “${near}”? If not, add one.`;
      return `${node} has no handler for “${type}”, and no script that waits for it. ${hint}`;
    },
    canAffect(node, type, fields) {
      const bodies = handlers?.get(type);
      const role = findRole(node);
      if (!role || !bodies) return true;
      const waits = getWaits(role);
      const canWait = role.script !== null || role.commands || role.serves;
      if (canWait && (waits.isComputed || waits.types.includes(type))) return true;
      return bodies.some((body) => canAffect(body, canWait && hasConditions ? null : fields));
    },
  };
}

interface Waits {
  /** The types that a script of the role waits for. */
  readonly types: readonly string[];
  /** True if a script may wait for other types too. */
  readonly isComputed: boolean;
}

function readWaits(tokens: Tokens): Waits {
  const lists = tokens.flatMap((token, index) => {
    const [before, after] = [tokens[index - 1], tokens[index + 1]];
    if (token === 'receive' || token === 'gather') {
      if (after !== '(') return before === '.' ? [null] : [];
      return [readTexts(readList(tokens, index + 2)[token === 'gather' ? 1 : 0])];
    }
    if (token === 'reply' && before === '.' && after === '=') return [null];
    if ((toText(token) ?? token) !== 'reply' || (before !== '{' && before !== ',')) return [];
    if (after !== ':') return token === 'reply' && (after === ',' || after === '}') ? [null] : [];
    // An object is the type of a message that is called “reply”.
    return tokens[index + 2] === '{' ? [] : [readTexts(readList(tokens, index + 2)[0])];
  });
  return { types: lists.flatMap((list) => list ?? []), isComputed: lists.includes(null) };
}

/** True if the source has the type only where it is sent, and a handler has nearly that name. */
function isLoneMisspelling(tokens: Tokens, type: string, handled: readonly string[]): boolean {
  const uses = tokens.filter((token) => (toText(token) ?? token) === type);
  return uses.length === 1 && nearest(type, handled) !== null;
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
  const [me = '', body] = [handler[arrow === 1 ? 0 : 1], handler.slice(arrow + 1)];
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
