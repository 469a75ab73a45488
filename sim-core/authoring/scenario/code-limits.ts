/** The limits that a protocol's code may compare a growing value with (`run/growth/`). */
import type { CodeLimits } from '../../run/growth/later-steps.ts';
import type { Declaration } from '../program/declaration.ts';
import type { Build } from '../program/program.ts';
import type { Tokens } from '../program/tokens.ts';

/** Only this many numbers are combined in pairs. Those of the main file come first. */
const MAX_FACTORS = 30;

const known = new WeakMap<Declaration, CodeLimits>();

export function readLimits(build: Build): CodeLimits {
  const limits = known.get(build.declaration) ?? findLimits(build);
  known.set(build.declaration, limits);
  return limits;
}

function findLimits({ declaration, readTokens }: Build): CodeLimits {
  const tokens = readTokens?.() ?? null;
  const parameters = declaration.parameters.map(({ value }) => value);
  const written = [...new Set([...parameters, ...listWritten(tokens ?? [])])];
  const factors = written.filter((number) => number > 1).slice(0, MAX_FACTORS);
  const computed = factors.flatMap((a) => factors.flatMap((b) => [a * b, Math.ceil(a / b)]));
  return {
    numbers: [...new Set([...written, ...computed])],
    readsSizes: tokens?.some((token) => token === 'length' || token === 'size') ?? true,
  };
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
