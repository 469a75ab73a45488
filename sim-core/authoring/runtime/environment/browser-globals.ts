/** The browser's globals that have a plain meaning for a machine (`xstate/machine-files.ts`). */
import { InertAbortController } from '../../program/abort-controller.ts';
import { ENTRY_LISTS } from '../../program/entry-lists.ts';
import { noteSubstitute } from '../../program/substitutes.ts';

const ignore = (): void => {};

function drop(): void {
  noteSubstitute('storage', () => 'This write to the storage is dropped, so a restart lacks it.');
}

/** Storage starts empty, and no step can read it. */
const STORAGE = { loading: { getItem: () => null }, step: { setItem: drop, removeItem: drop } };

const ALWAYS = {
  AbortController: InertAbortController,
  ...ENTRY_LISTS,
  clearInterval: ignore,
  clearTimeout: ignore,
  navigator: { onLine: true },
};

export const BROWSER_GLOBALS = [...Object.keys(ALWAYS), 'localStorage', 'sessionStorage'];

/**
 * Throws as for an undeclared variable, unless the global has this member in this phase.
 * @param phase null in a handler
 */
export function readGlobal(
  name: string,
  member: string,
  phase: keyof typeof STORAGE | null,
): unknown {
  const value: object | null = phase && (Reflect.get(ALWAYS, name) ?? STORAGE[phase]);
  if (value && (member === '' || member in value)) return value;
  throw new ReferenceError(`'${name}' is not defined`);
}
