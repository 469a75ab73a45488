/** Turns a protocol into a `Program`, which runs the user's code in this JavaScript realm. */
import { API_VERSION } from '../../conventions/api-version.ts';
import { assert } from '../../base/assert.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { isInPackage } from '../../base/source-line.ts';
import type { Protocol } from '../api/protocol.ts';
import { reportReads } from '../program/call-id-reads.ts';
import { classes, ClassTable, collectClasses } from '../program/classes.ts';
import type { Declaration } from '../program/declaration.ts';
import { describeError, UsageError } from '../program/errors.ts';
import {
  failStep,
  type Build,
  type Code,
  type KeepingCopy,
  type Program,
  type SettlingTest,
  type Setup,
} from '../program/program.ts';
import type { Site } from '../runtime/activation.ts';
import { toTitle } from '../runtime/arguments.ts';
import type { LoopFinder } from '../program/loops.ts';
import type { ClosureReader } from '../runtime/texts/closures.ts';
import { describeProtocol, type Described } from './describe.ts';
import { evaluateClaim } from '../runtime/evaluate.ts';
import { freezeVariables, watchDeclarations } from '../runtime/environment/guards.ts';
import { LoadedFile, type Caller, type Instance } from './loaded-file.ts';
import { callMachine } from '../xstate/runtime/call.ts';
import { listCode } from '../xstate/runtime/code.ts';
import { PackageState, type Slot } from '../runtime/memory/package-state.ts';
import { takeStep } from '../runtime/step.ts';
import { checkInitialStates, evaluateWithFidelity, stepWithFidelity } from './with-fidelity.ts';
import { getMachine } from '../xstate/runtime/definition.ts';

export interface ProtocolModule {
  /** The file's name in stack traces, or null to use the name that the protocol found itself. */
  readonly file: string | null;
  /** True if its code can keep data where no guard watches it, as a package can. */
  readonly hidesState?: boolean;
  /** True in a sandbox, which restores its whole memory after each call. */
  readonly isRestored?: boolean;
  /** True to replay a run from a release up to 0.4.0. */
  readonly hasOldRules?: boolean;
  /** True if a user's test has imported it, so that its variables are unknown. */
  readonly isImported?: boolean;
  /** The text of all its code, if Lightcone has compiled it. */
  readonly texts?: readonly string[];
  readonly readClosure?: ClosureReader;
  readonly findLoops?: LoopFinder;
  createSettlingTest?(
    functions: readonly object[],
    declaration: Declaration,
    variant: string | null,
  ): SettlingTest;
  /** Runs the file's top level and returns its default export. It is called once per build. */
  load(): unknown;
}

export function createProgram(module: ProtocolModule): Result<Program> {
  try {
    let title = '';
    watchDeclarations(() => (title = toTitle(loadProtocol(module).title, 'The protocol’s title')));
    return ok({ title, build: (setup) => createBuild(module, setup) });
  } catch (error) {
    return err(describeError(error, module.file ?? ''));
  }
}

function loadProtocol(module: ProtocolModule): Protocol {
  // The fields are checked before the value is used as a protocol.
  const loaded = module.load() as Protocol | null | undefined;
  if (typeof loaded?.describe !== 'function') {
    throw new UsageError('The file should have “export default protocol(title, (sim) => { … })”.');
  }
  if (loaded.version !== API_VERSION) {
    throw new UsageError(
      `The protocol uses version ${loaded.version} of the API, not ${API_VERSION}.`,
    );
  }
  return { ...loaded, file: module.file ?? loaded.file };
}

function instantiate(module: ProtocolModule, setup: Setup): Result<Instance> {
  const found: { file: string; described?: Described } = { file: module.file ?? '' };
  try {
    const table = new ClassTable(module.file !== null);
    const { declared, hidden, ...rest } = watchDeclarations(() => {
      const protocol = collectClasses(table, () => loadProtocol(module));
      found.file = protocol.file;
      found.described = collectClasses(table, () => describeProtocol(protocol, setup, module));
    });
    assert(found.described !== undefined, 'a protocol that does not throw is described');
    const own = declared.filter(({ line }) => !isInPackage(line));
    // A variable of the protocol can hold a package's object, such as a schema.
    const roots = [...own, ...hidden].map(({ read }): Slot => [read]);
    const slots = rest.slots.length > 0 ? [...rest.slots, ...roots] : [];
    const packages = slots.length > 0 && !module.isRestored ? new PackageState(slots) : null;
    const findChangedVariable = freezeVariables({ declared: own, hidden });
    classes.table = table;
    const unnamed = hidden.flatMap((one) => (isInPackage(one.line) ? [] : { ...one, name: '' }));
    const variables = [...own, ...unnamed];
    checkInitialStates(found.described.definition, variables);
    const counters = declared.filter(({ line }) => isInPackage(line));
    return ok({
      ...found.described,
      findChangedVariable,
      variables,
      counters,
      slots,
      packages,
      table,
    });
  } catch (error) {
    return err(describeError(error, found.file));
  }
}

function createBuild(module: ProtocolModule, setup: Setup): Result<Build> {
  const first = instantiate(module, setup);
  if (!first.ok) return first;
  const file = new LoadedFile(first.value, module.hidesState ?? false, () =>
    instantiate(module, setup),
  );
  const createKeepingCopy = (isWatched = true): KeepingCopy => {
    const { call, changes } = file.keepChanges(isWatched);
    return {
      ...createCode(call),
      takeChanges: () => changes?.take() ?? null,
      stopKeeping: () => changes?.stopKeeping(),
    };
  };
  const { declaration, definition } = first.value;
  const ofMachines = definition.roles.flatMap((role) => getMachine(role)?.functions ?? []);
  const readTests = module.createSettlingTest?.(
    [loadProtocol(module).describe, ...ofMachines.flatMap(listCode)],
    declaration,
    setup.variant,
  );
  return ok({
    declaration,
    ...createCode((call) => file.call(call)),
    ...(readTests && { readTests }),
    ...(module.hidesState && { createKeepingCopy }),
  });
}

function createCode(call: Caller): Code {
  return {
    step(request) {
      const { node } = request;
      const { reply, problem } = call({
        kind: 'a handler',
        run: (one) =>
          reportReads(() => stepWithFidelity(getSite(one, node), request, one.variables, takeStep)),
        findLine: (one) =>
          takeStep(getSite(one, node), { ...request, tracesLines: true }).lines?.[0] ?? 0,
      });
      return problem ? failStep(problem) : reply;
    },
    callMachine(request) {
      const { node } = request;
      const { reply, problem } = call({
        kind: 'a machine',
        run: (one) =>
          reportReads(() =>
            stepWithFidelity(getSite(one, node), request, one.variables, callMachine),
          ),
        findLine: (one) => getSite(one, node).role.line,
      });
      return problem ?? reply;
    },
    evaluate(index, source, explains) {
      const { reply, problem } = call({
        kind: 'a claim',
        run: (one) =>
          reportReads(() =>
            evaluateWithFidelity(one, source, (read) =>
              evaluateClaim(one.definition, getClaim(one, index), read, explains),
            ),
          ),
        findLine: (one) => getClaim(one, index).line,
      });
      return problem ? { type: 'error', ...problem } : reply;
    },
  };
}

function getClaim({ definition: { claims, constraints, outcomes } }: Instance, index: number) {
  const claim = claims[index] ?? [...constraints, ...outcomes][index - claims.length];
  assert(claim !== undefined, 'only a declared claim is evaluated');
  return claim;
}

function getSite({ definition }: Instance, node: string): Site {
  const role = definition.roleByNode.get(node);
  assert(role !== undefined, 'only a declared node takes a step');
  return { definition, role, node };
}
