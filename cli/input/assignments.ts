/** The built-in coding assignments, for `init` and `grade`. */
import { readFileSync } from 'node:fs';
import { ASSIGNMENTS, type AssignmentCard } from '../../scenarios/assignments/all.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { PACKAGE_ROOT } from './package-root.ts';

export function findAssignment(id: string): Result<AssignmentCard> {
  const card = ASSIGNMENTS.find((one) => one.id === id);
  const ids = ASSIGNMENTS.map((one) => one.id).join(', ');
  return card ? ok(card) : err(`Unknown assignment ${quoted(id)}. Choose one of: ${ids}.`);
}

/** Returns the file with its solution. Outside this repository, the API is a package. */
export function readBuiltIn(id: string): string {
  const file = new URL(`scenarios/assignments/protocols/${id}.ts`, PACKAGE_ROOT);
  return readFileSync(file, 'utf8').replace("'#lightcone'", "'lightcone'");
}
