/** The initial context of a role's machine. It is computed once, unless it can vary. */
import type { Fields } from '../../base/fields.ts';
import { formatList } from '../../base/format.ts';
import { classes, shareFunctions } from '../program/classes.ts';
import { pack } from '../program/data.ts';
import { blameMachine, UsageError } from '../program/errors.ts';
import { CONSTANT_SOURCES, guards } from './guards.ts';
import { refuseSpawn } from './machine-actions.ts';
import { packContext } from './machine-context.ts';
import type { Chart, MachineSource } from './machine-definition.ts';
import { withReferences } from './machine-refs.ts';
import { isNothing, watchInputs, watchMissingFields, writeFields } from './missing-fields.ts';
import { NeededFields } from './needed-fields.ts';
import { listNested, mayReadInside, needsNestedField } from './nested-fields.ts';

interface InitialContexts {
  /** By node. */
  readonly contexts: Record<string, Fields>;
  /** True if the context reads the clock or a random number. */
  readonly isVarying: boolean;
}

export function createContexts(source: MachineSource, { machine }: Chart): InitialContexts {
  const [{ context = {} }, sources] = [machine.config, guards.machine];
  let isVarying = false;
  const watch = (read: () => number) => (): number => ((isVarying = true), read());
  guards.machine = {
    now: watch(CONSTANT_SOURCES.now),
    random: watch(CONSTANT_SOURCES.random),
    isLoading: true,
  };
  try {
    const entries = [...source.inputs.keys()].map((self) => {
      const created = typeof context === 'function' ? callContext(source, self, context) : context;
      return [self, shareFunctions(() => packContext(created))] as const;
    });
    if (new Set(entries.map(([, one]) => Object.keys(one).sort().join())).size > 1)
      throw new UsageError('The context should have the same fields on every node.');
    return { contexts: Object.fromEntries(entries), isVarying };
  } catch (error) {
    throw blameMachine(error);
  } finally {
    guards.machine = sources;
  }
}

/** Throws if the function needs a field that the node's input lacks. */
function callContext(
  source: MachineSource,
  self: string,
  create: (args: never) => unknown,
): unknown {
  const { inputs, hasOldRules } = source;
  const input = inputs.get(self);
  const code = String(create);
  const needs = new NeededFields(source, code, 'input');
  const nested = hasOldRules ? [] : [...listNested(Object(input), '').paths];
  const watched = nested.filter(([, path]) => mayReadInside(code, path));
  const missing = { own: new Array<string>(), inside: new Array<string>() };
  const reports = new Map<unknown, (field: string) => void>([
    [input, (field) => missing.own.push(field)],
  ]);
  for (const [object, path] of watched)
    reports.set(object, (field) => missing.inside.push(`${path}.${field}`));
  const call = (): unknown =>
    Reflect.apply(create, undefined, [{ input, self, spawn: refuseSpawn }]);
  const created = withReferences({ nodes: inputs, node: self, findSnapshot: () => null }, () =>
    watchInputs(reports, call),
  );
  needs.readCopied(watchMissingFields(Object(input), (field) => missing.own.push(field)));
  const hasNothing = Object.values(created ?? {}).some(isNothing);
  const needed = [
    ...new Set(missing.own.filter((field) => needs.isNeeded(field, hasNothing))),
    ...new Set(missing.inside.filter((path) => needsNestedField(code, path))),
  ];
  if (needed.length === 0 || hasOldRules) return created;
  const fields = needed.map((path) => writeFields(path).slice(2, -2)).join(', ');
  throw new UsageError(
    `The machine reads ${formatList(needed.map((field) => `input.${field}`))}, which its input ` +
      `lacks. Give sim.machine the option input: { ${fields} }. ` +
      'An optional field can be undefined there.',
  );
}

/** A step cannot store a new closure, so a field with one keeps the value of the declaration. */
export function renewContext(declared: object, created: object): object {
  const isData = ([field, value]: [string, unknown]): boolean => {
    try {
      pack(value, field);
      return true;
    } catch {
      return false;
    }
  };
  return { ...declared, ...Object.fromEntries(Object.entries(created).filter(isData)) };
}

/** A step may copy a function from the input, and it creates the context of a child machine. */
export function shareLaterFunctions({ inputs, charts }: MachineSource, line: number): void {
  const contexts = charts.map(({ machine }) => machine.config.context);
  for (const value of [...inputs.values(), ...contexts].flatMap((one) =>
    Object.values(one ?? {}),
  )) {
    try {
      shareFunctions(() => pack(value, ''));
    } catch {
      // The same error stops a step that does put this value in a context.
    }
  }
  // A function of the context may have captured the input.
  if (classes.table.has('0closure')) guards.keep(line, 'input', true, () => inputs);
}
