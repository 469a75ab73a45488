/** The reading of a Jepsen history that the options select, with its texts as they look. */
import { ok, type Result } from '../../../base/result.ts';
import type { ImportOptions } from '../source.ts';
import type { Entry } from '../entries.ts';
import { buildHistory, type History } from './history.ts';
import { applyAssumptions } from './reading.ts';
import { findSpellings } from './spellings.ts';

export function readAsItLooks(read: History, options: ImportOptions): Result<History> {
  const assumed = applyAssumptions(read, options.assume);
  if (!assumed.ok) return assumed;
  const exact = assumed.value;
  const { source, keySource, title } = exact;
  const spellings = findSpellings(source.mayVary ?? false, options, () => {
    const calls = source.entries.filter(({ isNemesis }) => !isNemesis);
    return {
      values: calls.map((one) => [one.process, one.key, one.value, one.fields['node'] ?? null]),
      hasAppends: calls.some(({ name }) => name === 'append'),
      locate: (index) => `on line ${calls[index]?.line}`,
    };
  });
  if (!spellings) return assumed;
  const { unify } = spellings;
  const build = (rename: (process: string) => string): Result<History> => {
    const entries = source.entries.map((entry): Entry => {
      const { process, key, value, fields } = entry;
      const texts = { key: unify(key), value: unify(value), fields: unify(fields) };
      return { ...entry, ...texts, process: rename(process) };
    });
    return buildHistory({ ...source, entries }, 'jepsen', keySource);
  };
  const unified = build(unify);
  // Processes whose calls overlap are two, however alike their names look.
  const built = unified.ok ? unified : build((process) => process);
  return built.ok ? ok({ ...built.value, title, respelt: { exact, spellings } }) : built;
}
