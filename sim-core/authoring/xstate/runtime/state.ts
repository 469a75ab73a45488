/** What a claim reads of a machine. A misspelt field, state or child is an error. */
import { matchesState, pathToStateValue, type AnyStateNode, type StateValue } from 'xstate';
import { getItem } from '../../../base/checked.ts';
import { getFields, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { unpack } from '../../program/data.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { LINKS_FIELD, nameChild, readMachine } from '../../program/machine.ts';
import { createFieldGuard, type FieldGuard } from '../../runtime/field-guard.ts';
import { mayAssign, unpackContext, widenRole } from './context.ts';
import type { Chart, MachineSource, MachineDefinition } from './definition.ts';
import { Sharing } from './sharing.ts';
import type { Reading, RoleDefinition } from '../../runtime/definition.ts';
import type { NodeView } from '../../../kernel/events/system-view.ts';
import { readFields } from '../../runtime/read-system.ts';

interface NodeReading {
  readonly machine: MachineSource;
  /** The running child machines at any depth, by name. */
  readonly children: Fields;
  /** The context of the node's own machine, which may share objects with its children. */
  readonly own: { readonly context: object; readonly fields: Fields };
  sharing?: Sharing;
  /** Records a read, for the claim's explanation. */
  readonly see: ((field: '$value' | '$children') => void) | null;
}

interface ActorReading {
  readonly name: string;
  readonly chart: Chart;
  readonly value: Json;
  readonly context: object;
}

/** The key under which a state has what `matches` and `children` need. */
const SOURCE = Symbol();

function getSource(state: object): readonly [NodeReading, ActorReading] {
  return Reflect.get(state, SOURCE);
}

const guardState = createFieldGuard('The state', {
  computed: {
    matches: (state) => (pattern: StateValue) =>
      matchesState(
        checkPattern(getSource(state)[1].chart.machine.root, pattern),
        Reflect.get(state, 'value'),
      ),
    children: (state) => readChildren(...getSource(state)),
  },
});

/** @param reads collects the fields that are read from the result */
export function readMachineState(
  machine: MachineDefinition,
  role: RoleDefinition,
  view: NodeView,
  reads: Reading['reads'],
): object {
  const { value, fields, children } = readMachine(machine.declaration, view);
  const wide = widenRole(role, Object.keys(fields));
  const context = readFields(
    wide,
    { ...view, fields },
    reads,
    getContextGuard(machine, machine.own),
  );
  const see = reads && ((field: string): void => void reads.push([view.name, field]));
  return toMachineState(
    { machine, children, see, own: { context, fields } },
    { name: view.name, chart: machine.own, value, context },
  );
}

function toMachineState(node: NodeReading, actor: ActorReading): object {
  const { see } = node;
  const value = unpack(actor.value);
  const state = { value, context: actor.context, [SOURCE]: [node, actor] };
  // An accessor makes an object slow, so only an explanation gets one.
  if (see && !actor.name.includes('/'))
    Object.defineProperty(state, 'value', { get: () => (see('$value'), value) });
  return guardState(state);
}

/** A child machine that is not running is undefined. */
function readChildren(node: NodeReading, parent: ActorReading): object {
  const { machine, children, see } = node;
  see?.('$children');
  const states: Record<string, object | undefined> = {};
  for (const { prefix, id, child } of parent.chart.machines) {
    const name = nameChild(parent.name, id);
    const chart = getItem(machine.charts, child + 1);
    const { value, context = null } = getFields(children[name] ?? null);
    const read = () =>
      getContextGuard(machine, chart)(getSharing(node).join(unpackContext(context), context));
    states[prefix] ??=
      value === undefined
        ? undefined
        : toMachineState(node, { name, chart, value, context: read() });
  }
  return createFieldGuard('“children”')(states);
}

function getSharing(node: NodeReading): Sharing {
  if (node.sharing) return node.sharing;
  const { context, fields } = node.own;
  node.sharing = new Sharing();
  if (LINKS_FIELD in fields) node.sharing.join({ ...context }, fields);
  return node.sharing;
}

const GUARDS = new WeakMap<Chart, FieldGuard>();

/** Lets a claim read an optional field, but not a misspelt one. */
function getContextGuard(machine: MachineSource, chart: Chart): FieldGuard {
  const known = GUARDS.get(chart);
  if (known) return known;
  const optional = new Set<string>();
  const isOptional = (field: string): boolean =>
    optional.has(field) || (mayAssign(machine, chart, field) && Boolean(optional.add(field)));
  const guard = createFieldGuard('The state', { isOptional });
  GUARDS.set(chart, guard);
  return guard;
}

/** Throws for a state that does not exist. XState would say that it does not match. */
function checkPattern(parent: AnyStateNode, pattern: StateValue): StateValue {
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
