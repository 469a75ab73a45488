/**
 * A machine's context and state value, with the checks of a claim's reads. Unlike a role's state, a
 * context may gain fields that it did not start with.
 */
import { pathToStateValue, type AnyStateNode, type StateValue } from 'xstate';
import type { Fields } from '../../base/fields.ts';
import { CLASS, isOwnKey } from '../../base/packed.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import type { RoleDefinition } from './definition.ts';
import { createFieldGuard, type FieldGuard } from './field-guard.ts';
import { findAction } from './machine-actions.ts';
import type { Chart, MachineDefinition, MachineSource } from './machine-definition.ts';
import { packInitialState } from './state-fields.ts';

/** Returns the role with the fields that these keys name, for packing and unpacking. */
export function widenRole(role: RoleDefinition, keys: readonly string[]): RoleDefinition {
  const added = keys.filter((key) => !Object.hasOwn(role.state, key) && isOwnKey(key));
  if (added.length === 0) return role;
  return {
    ...role,
    state: { ...role.state, ...Object.fromEntries(added.map((key) => [key, null])) },
    hasTags: role.hasTags || added.some((key) => key.startsWith('$')),
  };
}

export function packContext(context: unknown): Fields {
  const fields = packInitialState(context, 'context');
  if (!(CLASS in fields)) return fields;
  throw new UsageError('“assign” copies a context without its class. Put the instance in a field.');
}

/**
 * True if an `assign` of the chart has this field, or has this word in its code. Types are erased,
 * so nothing else tells an optional field from a misspelt one.
 */
export function mayAssign({ functions }: MachineSource, chart: Chart, field: string): boolean {
  return functions.some((one) => {
    if (one.kind !== 'action' || one.chart !== chart) return false;
    const action = findAction(chart, one.code);
    const code = action?.assignment ?? action?.collect ?? {};
    if (typeof code !== 'function') return Object.hasOwn(Object(code), field);
    return String(code)
      .split(/[^\p{L}\p{N}_$]+/u)
      .includes(field);
  });
}

const GUARDS = new WeakMap<MachineDefinition, FieldGuard>();

/** Lets a claim read an optional field, but not a misspelt one. */
export function getContextGuard(machine: MachineDefinition): FieldGuard {
  const known = GUARDS.get(machine);
  if (known) return known;
  const optional = new Set<string>();
  const isOptional = (field: string): boolean =>
    optional.has(field) || (mayAssign(machine, machine.own, field) && Boolean(optional.add(field)));
  const guard = createFieldGuard('The state', isOptional);
  GUARDS.set(machine, guard);
  return guard;
}

/** Throws for a state that does not exist. XState would say that it does not match. */
export function checkPattern(parent: AnyStateNode, pattern: StateValue): StateValue {
  const path = typeof pattern === 'string' && !Object.hasOwn(parent.states, pattern);
  const value = path ? pathToStateValue(pattern.split('.')) : pattern;
  const entries =
    typeof value === 'string' ? [[value, {}] as const] : Object.entries(Object(value));
  for (const [key, within] of entries) {
    const child = Object.hasOwn(parent.states, key) ? parent.states[key] : undefined;
    if (child === undefined) {
      const hint = suggestName(key, Object.keys(parent.states));
      throw new UsageError(
        `The machine has no state “${[...parent.path, key].join('.')}”. ${hint}`,
      );
    }
    checkPattern(child, typeof within === 'string' ? within : Object(within));
  }
  return pattern;
}
