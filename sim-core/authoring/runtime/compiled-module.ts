/** The calling convention of compiled source (`source/compile.ts`). */
import * as xstate from 'xstate';
import { protocol } from '../api/protocol.ts';
import { UsageError } from '../program/errors.ts';
import type { ProtocolModule } from './create-program.ts';
import { REPLACED_GLOBALS } from './globals.ts';
import { guards } from './guards.ts';

/** The name of the user's file in stack traces. */
export const SOURCE_FILE = 'lightcone-protocol.js';

/** The name by which compiled code calls the guards. */
export const GUARDS = '$guards';

/** Compiled source is the text of a function expression with these parameters. */
export const PARAMETERS: readonly string[] = [
  'require',
  'exports',
  GUARDS,
  ...Object.keys(REPLACED_GLOBALS),
];

/** @param main the value of the compiled function expression */
export function toModule(main: (...args: unknown[]) => void): ProtocolModule {
  return {
    file: SOURCE_FILE,
    load() {
      const exports: { default?: unknown } = {};
      main(importModule, exports, guards, ...Object.values(REPLACED_GLOBALS));
      return exports.default;
    },
  };
}

function importModule(name: string): unknown {
  if (name === 'lightcone') return { protocol };
  if (name === 'xstate') return xstate;
  throw new UsageError(
    `A protocol is one file, and can import only lightcone and xstate, not “${name}”.`,
  );
}
