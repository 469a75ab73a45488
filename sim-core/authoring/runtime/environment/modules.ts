/** Runs the files and the packages that a protocol imports (`source/link.ts`). */
import { FAILED } from '../../../conventions/machine-file.ts';
import { quoted } from '../../../base/text/quoted.ts';
import { getLineBase } from '../../../base/source-line.ts';
import { blameMachine, UsageError, type LineOrigins } from '../../program/errors.ts';
import { withoutNotes } from '../../program/substitutes.ts';
import { REPLACED_GLOBALS } from './globals.ts';
import { CONSTANT_SOURCES, guards } from './guards.ts';
import { FailedImportError } from './failed-imports.ts';
import { loadPackages } from './packages.ts';
import { standIns } from '../memory/stand-ins.ts';

type Imports = Readonly<Record<string, string>>;

export interface Layout {
  /** The script's name in stack traces. */
  readonly script: string;
  readonly origins: LineOrigins;
  /** Those of the protocol's own file. */
  readonly imports: Imports;
  readonly files: readonly { readonly name: string; readonly imports: Imports }[];
  /** True if there are packages, which can keep data where no guard watches it. */
  readonly hidesState: boolean;
}

/** The function of one file. It takes `PARAMETERS` (`compiled-module.ts`). */
export type FileFunction = (...args: unknown[]) => void;

/** Takes `module` and, for the packages, `GLOBAL_NAMES`. */
export type Unit = (module: Module, ...globals: unknown[]) => FileFunction;

/** The names by which packages look for the global object. */
export const GLOBAL_NAMES: readonly string[] = ['global', 'self', 'globalThis'];

export interface Linked {
  /** One for each of the layout's files, and then one for all packages. */
  readonly units: readonly Unit[];
  readonly layout: Layout;
}

export interface Module {
  exports: Record<string, unknown>;
}

/** Returns a module of the runtime, or throws. */
export type Provider = (specifier: string) => unknown;

/** Runs the protocol's file, and each other file when it is first imported. */
export function runModules(main: FileFunction, linked: Linked | null, provide: Provider): Module {
  const root: Module = { exports: {} };
  const modules = new Map<string, Module>([['', root]]);
  let getPackage: ((key: string, specifier: string) => unknown) | undefined;
  const run = (file: FileFunction, { exports }: Module, imports: Imports): void => {
    const require = (specifier: string): unknown => {
      const name = Object.hasOwn(imports, specifier) ? imports[specifier] : undefined;
      if (name === undefined || linked === null) return provide(specifier);
      if (name.startsWith(FAILED)) throw new FailedImportError(name.slice(FAILED.length));
      const index = linked.layout.files.findIndex((one) => one.name === name);
      const unit = linked.units.at(index);
      if (modules.has(name) || unit === undefined) return modules.get(name)?.exports;
      if (guards.outer === null)
        throw new UsageError(`Import ${quoted(specifier)} at the top of the file.`);
      // Packages such as lodash read the clock or draw a number when they load.
      guards.machine = CONSTANT_SOURCES;
      if (index < 0)
        return withoutNotes(() => (getPackage ??= loadPackages(unit, provide))(name, specifier));
      const module: Module = { exports: {} };
      modules.set(name, module);
      try {
        run(unit(module), module, linked.layout.files[index]?.imports ?? {});
      } catch (error) {
        // A machine's file may go on, and another file must not get half of the exports.
        modules.delete(name);
        throw error;
      }
      watchExports(name, module);
      return module.exports;
    };
    file.call(exports, require, exports, guards, ...Object.values(REPLACED_GLOBALS));
  };
  standIns.isLoading = true;
  try {
    run(main, root, linked?.layout.imports ?? {});
  } catch (error) {
    throw guards.machine ? blameMachine(error) : error;
  } finally {
    guards.machine = null;
    standIns.isLoading = false;
  }
  return root;
}

/** These exports need no declaration, so the compiler may have seen no variable. */
function watchExports(file: string, module: Module): void {
  const isCommonJs = module.exports?.['__esModule'] !== true;
  const read = (): unknown => (isCommonJs ? module.exports : module.exports['default']);
  guards.watch(getLineBase(file) + 1, isCommonJs ? 'exports' : 'default', true, read);
}
