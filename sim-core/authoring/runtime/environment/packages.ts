/**
 * Runs the script of a protocol's npm packages. A package may fill a cache, so a change to its
 * variables is no mistake. Instead, each step runs twice, and must give the same reply.
 */
import { quoted } from '../../../base/text/quoted.ts';
import { withLine, type Problem } from '../../../base/result.ts';
import { createScope } from '../../engines/scope.ts';
import { classes } from '../../program/classes.ts';
import { UsageError } from '../../program/errors.ts';
import { REPLACED_GLOBALS } from './globals.ts';
import { guards } from './guards.ts';
import type { Module, Provider, Unit } from './modules.ts';
import { PACKAGE_PROTOTYPES } from '../memory/package-objects.ts';
import type { Variable } from '../memory/snapshot.ts';

/** Returns a package's exports. It calls `only` on an object that has just those in use. */
type Exporter = (only: (exports: object) => object) => unknown;

/** Returns a function that gives the exports for a key of the script. */
export function loadPackages(
  unit: Unit,
  provide: Provider,
): (key: string, specifier: string) => unknown {
  const global = Object.assign(createScope([]).global, REPLACED_GLOBALS);
  const module: Module = { exports: {} };
  const earlier = classes.table.listTypes().length;
  const replaced = Object.values(REPLACED_GLOBALS);
  unit(module, global, global, global)(provide, module.exports, guards, ...replaced);
  for (const { prototype } of classes.table.listTypes().slice(earlier))
    if (prototype) PACKAGE_PROTOTYPES.add(prototype);
  // `cli/bundler/packages.ts` writes this export.
  const packages = module.exports['default'] as Readonly<Record<string, Exporter>>;
  return (key, specifier) => packages[key]?.((exports) => refuseOthers(exports, specifier));
}

/** An edit in the playground can import a name that the bundler has left out. */
function refuseOthers(exports: object, specifier: string): object {
  return new Proxy(exports, {
    get(_, name) {
      if (name === '__esModule') return true;
      if (name in exports || typeof name === 'symbol') return Reflect.get(exports, name);
      throw new UsageError(describeUncarried(`${quoted(name)} of ${quoted(specifier)}`));
    },
  });
}

export function describeUncarried(what: string): string {
  const advice = 'To import more, save it in your project and run “lightcone open” on that file.';
  return `This protocol does not carry ${what}. ${advice}`;
}

export interface CheckedReply<Reply> {
  readonly reply: Reply;
  /** Present if the call has changed something outside the nodes. */
  readonly problem?: Problem | undefined;
}

/** @param findLine returns the line to blame if no counter of a package changes */
export function callTwice<Reply>(
  call: () => Reply,
  counters: readonly Variable[],
  findLine: () => number,
): CheckedReply<Reply> {
  // An error in a package can be more than V8's ten frames away from the user's line.
  const stackTraceLimit: unknown = Reflect.get(Error, 'stackTraceLimit');
  Object.assign(Error, { stackTraceLimit: 100 });
  try {
    const reply = call();
    if (JSON.stringify(reply) === JSON.stringify(call())) return { reply };
    const before = counters.map(({ read }) => read());
    call();
    const counter = counters.find(({ read }, index) => read() !== before[index]);
    const problem = counter
      ? `“${counter.name}” is declared outside the nodes, and a handler changes it.`
      : 'A package keeps data outside the nodes, and this step depends on it.';
    const advice = 'Nodes share no memory, so keep that data in a role’s state.';
    const line = counter?.line ?? findLine();
    return { reply, problem: withLine(line, `${problem} ${advice}`, 'api-misuse') };
  } finally {
    Object.assign(Error, { stackTraceLimit });
  }
}
