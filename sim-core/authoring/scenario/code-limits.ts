/** The limits that a protocol's code may compare a growing value with (`run/growth/`). */
import type { CodeLimits } from '../../run/growth/later-steps.ts';
import type { Declaration } from '../program/declaration.ts';
import { listEqualityTests } from '../program/equality-tests.ts';
import type { Build } from '../program/program.ts';
import { findClosing, readList, type Tokens } from '../program/tokens.ts';

interface ProtocolLimits extends CodeLimits {
  /** True if an `atEnd` claim, or a definition that it uses, has a large number. */
  readonly claimsHaveLimit: boolean;
}

/** A look ahead reaches a smaller count by itself. */
const LARGE = 20;

/** Only this many numbers are combined in pairs. Those of the main file come first. */
const MAX_FACTORS = 30;

const known = new WeakMap<Declaration, ProtocolLimits>();

export function readLimits(build: Build): ProtocolLimits {
  const limits = known.get(build.declaration) ?? findLimits(build);
  known.set(build.declaration, limits);
  return limits;
}

function findLimits({ declaration, readTokens, hasNoGuards = false }: Build): ProtocolLimits {
  const tokens = readTokens?.() ?? null;
  const parameters = declaration.parameters.map(({ value }) => value);
  const written = [...new Set([...parameters, ...listWritten(tokens ?? [])])];
  const factors = written.filter((number) => number > 1).slice(0, MAX_FACTORS);
  const computed = factors.flatMap((a) => factors.flatMap((b) => [a * b, Math.ceil(a / b)]));
  return {
    numbers: [...new Set([...written, ...computed])],
    mayHang: hasNoGuards && (tokens?.some((one) => one === 'for' || one === 'while') ?? true),
    mayReadSize: (field) => !tokens || mayReadSize(tokens, field),
    hasComputedLimit: (counters, fields) => hasComputedLimit(tokens ?? [], counters, fields),
    claimsHaveLimit: !tokens || listWritten(readClaims(tokens)).some((one) => one >= LARGE),
  };
}

const LITERAL = /^-?(?:\d[\w.]*|['"].*|null|undefined|true|false)$/;

function hasComputedLimit(
  tokens: Tokens,
  counters: ReadonlySet<string>,
  fields: ReadonlySet<string>,
): boolean {
  const define = (name: string): Tokens =>
    tokens.flatMap((token, at) => (token === name ? readDefinition(tokens, at) : []));
  /** A lone variable stands for its definition. */
  const expand = (operand: Tokens): Tokens => {
    const name = operand.at(-1) ?? '';
    const isVariable = operand.length === (operand[0] === '-' ? 2 : 1) && !fields.has(name);
    const definition = isVariable ? define(name) : [];
    return definition.length > 0 ? definition : operand;
  };
  const isCounter = (operand: Tokens) => operand.some((token) => counters.has(token));
  const isComputed = (operand: Tokens) =>
    !LITERAL.test(operand.join('')) && !operand.some((token) => fields.has(token));
  return listEqualityTests(tokens).some((test) => {
    const operands = test.map(expand);
    return operands.some(isCounter) && operands.some(isComputed);
  });
}

function mayReadSize(tokens: Tokens, field: string): boolean {
  if (!tokens.includes('length') && !tokens.includes('size')) return false;
  const uses = tokens.flatMap((token, at) => (token === field ? at : []));
  // Without a use, the code reaches the collection by a computed key.
  return uses.length === 0 || !uses.every((at) => ignoresSize(tokens, at));
}

/** True if the code only declares the field at this position, adds an item, or looks one up. */
function ignoresSize(tokens: Tokens, at: number): boolean {
  const use = tokens.slice(at + 1, at + 4).join(' ');
  if (/^\. (?:push|add|set) \(/.test(use))
    return !/^[.<>=!]$/.test(tokens[findClosing(tokens, at + 3) + 1] ?? '');
  return /^(?:\[|\. (?:get|has|includes) \(|: (?![\w$]+ [,}]))/.test(use);
}

/** Lists each number, and each product such as `24 * 60 * 60`. */
function listWritten(tokens: Tokens): number[] {
  let product = 1;
  return tokens.flatMap((token, index) => {
    const number = /^\.?\d/.test(token) ? Number(token.replace(/_|n$/g, '')) : null;
    if (number === null) return [];
    const isFactor = tokens[index - 1] === '*' && /^\d/.test(tokens[index - 2] ?? '');
    product = isFactor ? product * number : number;
    return [number, product];
  });
}

/** Returns the code of the `atEnd` claims, and of each constant and function that they name. */
function readClaims(tokens: Tokens): Tokens {
  const code = tokens.flatMap((token, at) =>
    token === 'atEnd' ? readList(tokens, at + 2).flat() : [],
  );
  const seen = new Set(['sim']);
  // The loop also reaches the tokens that it adds.
  for (const [index, name] of code.entries()) {
    if (seen.has(name) || !/^[\p{L}_$]/u.test(name) || code[index - 1] === '.') continue;
    seen.add(name);
    code.push(...tokens.flatMap((token, at) => (token === name ? readDefinition(tokens, at) : [])));
  }
  return code;
}

/** Returns nothing if the name at this position is only used. */
function readDefinition(tokens: Tokens, at: number): Tokens {
  if (tokens[at - 1] === 'function')
    return readList(tokens, tokens.indexOf('{', findClosing(tokens, at + 1)) + 1).flat();
  if (tokens[at - 1] === '.' || tokens[at + 1] !== '=' || tokens[at + 2] === '=') return [];
  let end = at + 2;
  while (end < tokens.length && !/^(?:[;,)\]}]|const|let)$/.test(tokens[end] ?? ''))
    end = (/^[([{]$/.test(tokens[end] ?? '') ? findClosing(tokens, end) : end) + 1;
  return tokens.slice(at + 2, end);
}
