/** The initial context of a role's machine. It is computed once, unless it can vary. */
import type { Fields } from '../../base/fields.ts';
import { canonical } from '../../base/json.ts';
import { classes, shareFunctions } from '../program/classes.ts';
import { pack } from '../program/data.ts';
import { blameMachine, UsageError } from '../program/errors.ts';
import { CONSTANT_SOURCES, guards } from './guards.ts';
import { refuseSpawn } from './machine-actions.ts';
import { packContext } from './machine-context.ts';
import type { Chart, MachineSource } from './machine-definition.ts';
import { watchMissingFields } from './machine-events.ts';
import { defineReferences, references } from './machine-refs.ts';

interface InitialContexts {
  /** By node. */
  readonly contexts: Record<string, Fields>;
  readonly missingInput: readonly string[];
  /** True if the context reads the clock or a random number. */
  readonly isVarying: boolean;
}

export function createContexts(
  { inputs }: MachineSource,
  { machine }: Chart,
  isDefaultInput: boolean,
): InitialContexts {
  const [{ context = {} }, sources, missing] = [machine.config, guards.machine, new Set<string>()];
  let isVarying = false;
  const watch = (read: () => number) => (): number => ((isVarying = true), read());
  defineReferences();
  references.nodes = inputs;
  guards.machine = {
    now: watch(CONSTANT_SOURCES.now),
    random: watch(CONSTANT_SOURCES.random),
    isLoading: true,
  };
  try {
    const entries = [...inputs].map(([self, given]) => {
      const input = isDefaultInput
        ? watchMissingFields(Object(given), (field) => missing.add(field))
        : given;
      references.node = self;
      const args = { input, self, spawn: refuseSpawn };
      const created: unknown = typeof context === 'function' ? context(args) : context;
      return [self, shareFunctions(() => packContext(created))] as const;
    });
    if (new Set(entries.map(([, one]) => Object.keys(one).sort().join())).size > 1)
      throw new UsageError('The context should have the same fields on every node.');
    const contexts = Object.fromEntries(entries);
    const hasUndefined = canonical(contexts).includes(canonical(pack(undefined, '')));
    return { contexts, missingInput: hasUndefined ? [...missing] : [], isVarying };
  } catch (error) {
    throw blameMachine(error);
  } finally {
    [references.nodes, guards.machine] = [null, sources];
  }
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
