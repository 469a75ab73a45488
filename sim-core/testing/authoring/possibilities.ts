/** Asks whether something can happen in a protocol, with a claim that its file does not have. */
import { toAlgorithmSource } from '../../lesson/classic-source.ts';
import { loadSource, type TestProtocol } from './user-protocol.ts';

/** Adds declarations at the end of a protocol's function, where they can use its variables. */
function extendProtocol(file: string, code: string, variant?: string): TestProtocol {
  const source = toAlgorithmSource(file);
  const end = source.lastIndexOf('});');
  return loadSource(`${source.slice(0, end)}${code}\n${source.slice(end)}`, variant);
}

/**
 * Returns the names of the conditions that are true at some point of the first `seeds` runs.
 * A condition is an expression, which can read `marks`. Throws if it or the protocol has an error.
 */
export function listPossible(
  source: string,
  conditions: Readonly<Record<string, string>>,
  { variant, seeds = 60 }: { readonly variant?: string; readonly seeds?: number } = {},
): string[] {
  const entries = Object.entries(conditions);
  const code = entries.map(([, test], i) => `sim.always('never ${i}', ({ marks }) => !(${test}));`);
  const runs = extendProtocol(source, code.join('\n'), variant).runSeeds(seeds, {
    skipFingerprint: true,
  });
  if (!runs[0]?.verdicts.some(({ claim }) => claim === 'never-0')) {
    throw new Error('The protocol returns before it declares the added claims.');
  }
  const violations = runs.flatMap(({ verdicts }) =>
    verdicts.filter(({ outcome }) => outcome === 'violated'),
  );
  const error = violations.find(
    ({ claim, code }) => claim === 'no-errors' || code === 'claim-error',
  );
  if (error) throw new Error(error.sentence);
  const violated = new Set(violations.map(({ claim }) => claim));
  return entries.filter((_, i) => violated.has(`never-${i}`)).map(([name]) => name);
}
