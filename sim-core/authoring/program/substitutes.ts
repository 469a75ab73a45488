/**
 * Substitutes: the code of an application that Lightcone leaves out or replaces, such as a call of
 * a package that cannot load. Nothing shows whether a claim depends on that code, so each use is an
 * error unless the option `ignore` names it.
 */
import { findLine, UsageError } from './errors.ts';

interface Substitution {
  /** The name for `ignore`. */
  readonly name: string;
  readonly describe: () => string;
  /** True for code that has failed, and false for code that has a replacement. */
  readonly hasFailed: boolean;
  /** Has the line of the use. */
  readonly trace: Error;
}

/** The uses since the last check. Null while a handler or a claim runs. */
export const substitutes = { used: null as Substitution[] | null };

export function noteSubstitute(name: string, describe: () => string, hasFailed = false): void {
  const { used } = substitutes;
  if (used?.every((one) => one.name !== name))
    used.push({ name, describe, hasFailed, trace: new Error() });
}

/** Loads a package. Many set a timer or draw a number for their own purposes. */
export function withoutNotes<Value>(load: () => Value): Value {
  const { used } = substitutes;
  substitutes.used = null;
  try {
    return load();
  } finally {
    substitutes.used = used;
  }
}

/** Throws for the first use that is not ignored. The error lists the names of all such uses. */
export function checkSubstitutes(file: string, ignore: readonly unknown[]): void {
  const used = substitutes.used?.filter(({ name }) => !ignore.includes(name)) ?? [];
  const [first] = used;
  if (first === undefined) return;
  const line = writeIgnore([...ignore, ...used.map(({ name }) => name)]);
  throw new UsageError(
    `${first.describe()} If no claim depends on that, give sim.machine the option ${line}.`,
    findLine(file, first.trace),
  );
}

/** Throws for the first code that has failed, in a protocol that has no machine and no `ignore`. */
export function checkFailures(file: string): void {
  const first = substitutes.used?.find(({ hasFailed }) => hasFailed);
  if (first) throw new UsageError(first.describe(), findLine(file, first.trace));
}

/** Returns the option `ignore` as source text. */
export function writeIgnore(names: readonly unknown[]): string {
  const quoted = [...new Set(names)].map((name) => `'${String(name).replace(/['\\]/g, '\\$&')}'`);
  return `ignore: [${quoted.join(', ')}]`;
}
