/** The calling convention of compiled source (`source/compile.ts`). */
import * as xstate from 'xstate';
import { quoted } from '../../base/text/quoted.ts';
import { stripNpm, XSTATE_MODULES } from '../../conventions/machine-file.ts';
import { protocol } from '../api/protocol.ts';
import { findLine, listLines, SCRIPT_LINES } from '../program/errors.ts';
import type { ProtocolModule } from './create-program.ts';
import { REPLACED_GLOBALS } from '../runtime/environment/globals.ts';
import { guards } from '../runtime/environment/guards.ts';
import {
  MACHINE_CREATORS,
  NodeModuleError,
  UncarriedError,
  wrapActors,
} from '../runtime/environment/failed-imports.ts';
import { ACTION_LINES } from '../xstate/runtime/actions.ts';
import { runModules, type FileFunction, type Linked } from '../runtime/environment/modules.ts';
import { describeUncarried } from '../runtime/environment/packages.ts';
import { GUARDS } from '../program/compiled-names.ts';

/** The name of the user's file in stack traces. */
export const SOURCE_FILE = 'lightcone-protocol.js';

/** Compiled source is the text of a function expression with these parameters. */
export const PARAMETERS: readonly string[] = [
  'require',
  'exports',
  GUARDS,
  ...Object.keys(REPLACED_GLOBALS),
];

/** The function of the protocol's file, with the code that it imports. */
export type Compiled = FileFunction & { readonly linked?: Linked; readonly hasOldRules?: true };

export function toModule(main: Compiled): ProtocolModule {
  const { linked = null } = main;
  const file = linked?.layout.script ?? SOURCE_FILE;
  if (linked && !SCRIPT_LINES.has(file)) SCRIPT_LINES.set(file, listLines(linked.layout.origins));
  return {
    file,
    hasOldRules: main.hasOldRules ?? false,
    texts: listTexts(main),
    hidesState: linked?.layout.hidesState ?? false,
    load: () =>
      runModules(main, linked, (name) => importModule(stripNpm(name), file)).exports['default'],
  };
}

/** The text of the packages is large, and matters only if it has a wait. */
function listTexts(main: Compiled): string[] {
  const { units = [], layout } = main.linked ?? {};
  const own = 1 + (layout?.files.length ?? 0);
  const texts = [main, ...units].map(String);
  return texts.filter((text, index) => index < own || /\.(?:receive|gather)\b/.test(text));
}

const ACTIONS =
  'assign cancel emit enqueueActions forwardTo log raise sendParent sendTo spawnChild stopChild';

/** Wraps an action creator, so that the action's effects and errors have its line. */
function withLine(name: string, file: string): [string, unknown] {
  const create = (...args: unknown[]): object => {
    const action: object = Reflect.apply(Reflect.get(xstate, name), undefined, args);
    if (guards.outer !== null) ACTION_LINES.set(action, findLine(file));
    return action;
  };
  return [name, create];
}

const NODE_MODULES = (
  'node assert async_hooks buffer child_process crypto dgram dns events fs http https module ' +
  'net os path perf_hooks process stream timers tls tty url util vm worker_threads zlib'
).split(' ');

function importModule(name: string, file: string): unknown {
  if (name === 'lightcone' || name === '#lightcone') return { protocol };
  if (/^(?:node:)?crypto$/.test(name) && guards.machine) return createCryptoModule(name);
  if (XSTATE_MODULES.includes(name)) {
    const actions = ACTIONS.split(' ').map((action) => withLine(action, file));
    return {
      ...xstate,
      ...Object.fromEntries(actions),
      ...MACHINE_CREATORS,
      ...wrapActors(() => guards.machine?.isLoading === true),
    };
  }
  if (!NODE_MODULES.includes(name.replace(/[:/].*/, '')))
    throw new UncarriedError(describeUncarried(quoted(name)));
  return refuseNodeModule(name);
}

/** Of Node's `crypto`, a machine gets what the global has. */
function createCryptoModule(name: string): object {
  const crypto: object = new Proxy(Object(REPLACED_GLOBALS['crypto']), {
    get(own, key) {
      if (key === '__esModule' || key === 'default') return crypto;
      return Reflect.get(own, key) ?? refuseNodeModule(name);
    },
  });
  return crypto;
}

function refuseNodeModule(name: string): never {
  const reason = 'It must also run in a browser, and give the same run each time.';
  throw new NodeModuleError(`A protocol cannot import Node’s module ${quoted(name)}. ${reason}`);
}
