/** The code of an imported protocol, with its module's helpers and the values of its numbers. */
import type { Tokens } from '../program/tokens.ts';
import { Closures } from './closures.ts';
import type { Definition } from './definition.ts';
import { listCode } from './machine-code.ts';

/** Returns null if the host cannot read closures. */
export function readImportedCode(
  { roles, readClosure }: Definition,
  describe: object,
): Tokens | null {
  if (!readClosure?.(describe, new Set())) return null;
  const closures = new Closures(readClosure);
  const ofMachines = roles.flatMap(({ machine }) => machine?.functions.flatMap(listCode) ?? []);
  const code = [describe, ...ofMachines].flatMap((one) => closures.expand(one));
  return [...code, ...closures.definitions];
}
