/** `sim.machine`: describes an XState machine as JSON, and numbers its functions. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { Fields } from '../../base/fields.ts';
import { canonical } from '../../base/json.ts';
import { CLASS } from '../../base/packed.ts';
import { unescapeTimer } from '../../base/timer-names.ts';
import { pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import type { FunctionDeclaration, StateDeclaration } from '../program/machine.ts';
import type { TransitionDeclaration } from '../program/machine.ts';
import { show, toEventType, toList, toName, toOptions, toRange } from './arguments.ts';
import type { Options } from './arguments.ts';
import { addRole, createHandle, listShownFields, nameNodes } from './declare-role.ts';
import { NODE_OPTIONS } from './declare-role.ts';
import type { Definition, MachineFunction, MachineSource } from './definition.ts';
import { findAction, getName, nameTimer, refuseSpawn } from './machine-actions.ts';
import { packInitialState } from './state-fields.ts';

export function declareMachine(definition: Definition, [name, given, settings]: unknown[]): object {
  const options = toOptions(settings, 'sim.machine', [...NODE_OPTIONS, ...MACHINE_OPTIONS]);
  // The check below makes sure that this is a machine.
  const machine = given as AnyStateMachine | undefined;
  if (machine?.root === undefined || machine.implementations === undefined) {
    throw new UsageError(`sim.machine takes the result of createMachine, not ${show(given)}.`);
  }
  const names = nameNodes(definition, toName(name, 'A role’s name'), options);
  const inputs = new Map(names.map((node) => [node, toInput(options['input'], node, names)]));
  const contexts = createContexts(machine, inputs);
  const [first = {}, ...others] = Object.values(contexts);
  const shared = Object.entries(first).filter(([field, value]) =>
    others.every((other) => canonical(other[field] ?? null) === canonical(value)),
  );
  const defaults = { show: options['show'] ?? listShownFields(Object.fromEntries(shared)) };
  const role = addRole(definition, name, { ...options, ...defaults }, first);
  const delays: Options = { ...Object(options['delays']) };
  const source: MachineSource = {
    machine,
    inputs,
    delays: { ...machine.implementations.delays, ...delays },
    ignore: toList(options['ignore'] ?? []),
    timers: new Map(
      Object.keys(machine.implementations.delays).map((one) => [nameTimer(one), one]),
    ),
    events: new Set(),
    functions: [{ kind: 'receive', code: null }],
  };
  const root = describeRoot(source, role.line);
  for (const [delay, time] of Object.entries(delays)) {
    toRange(time, `The delay “${delay}”`);
    if (source.timers.has(nameTimer(delay))) continue;
    const hint = suggestName(delay, [...source.timers.keys()].map(unescapeTimer));
    throw new UsageError(`The machine has no delay “${delay}”. ${hint}`);
  }
  const unused = { call: () => {}, line: role.line };
  for (const type of source.events) role.messages.set(type, unused);
  const timers = [...source.timers].map(([timer, code]) => {
    role.timers.set(timer, unused);
    return [timer, addFunction(source, 'delay', code).index];
  });
  const value = pack(machine.resolveState({ value: {}, context: {} }).value, 'The state value');
  const declaration = { root, value, contexts, delays: Object.fromEntries(timers), receive: 0 };
  role.machine = { ...source, declaration };
  return createHandle(definition, role, {});
}

const MACHINE_OPTIONS = ['input', 'delays', 'ignore'];

function toInput(input: unknown, name: string, nodes: readonly string[]): unknown {
  const node = { name, index: nodes.indexOf(name), peers: nodes.filter((one) => one !== name) };
  return typeof input === 'function' ? input(node) : (input ?? node);
}

function createContexts(
  { config: { context = {} } }: AnyStateMachine,
  inputs: ReadonlyMap<string, unknown>,
): Record<string, Fields> {
  const contexts = [...inputs].map(([self, input]) => {
    const args = { input, self, spawn: refuseSpawn };
    const initial: unknown = typeof context === 'function' ? context(args) : context;
    return [self, packInitialState(initial, 'context')] as const;
  });
  if (contexts.some(([, one]) => CLASS in one)) {
    throw new UsageError(
      '“assign” copies a context without its class. Put the instance in a field.',
    );
  }
  if (new Set(contexts.map(([, one]) => Object.keys(one).sort().join())).size > 1) {
    throw new UsageError('The context should have the same fields on every node.');
  }
  return Object.fromEntries(contexts);
}

/** A stack trace from deep inside the machine is too short to reach the user's line. */
function describeRoot(source: MachineSource, line: number): StateDeclaration {
  try {
    return describeState(source, source.machine.root);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(error.message, error.line || line) : error;
  }
}

function describeState(source: MachineSource, state: AnyStateNode): StateDeclaration {
  const { id = null, target, initial, entry, exit, on = {}, after = {} } = state.config;
  const where = state.parent ? `The state “${state.path.join('.')}”` : 'The machine';
  if (state.invoke.length > 0) {
    throw new UsageError(
      `${where} invokes an actor. Make that actor a role, and send it a message.`,
    );
  }
  const describeAll = (transitions: unknown): TransitionDeclaration[] =>
    toList(transitions).map((one) => describeTransition(source, one, where));
  const describeEvent = ([type, transitions]: [string, unknown]) => {
    if (!type.startsWith('xstate.')) source.events.add(type);
    if (!/^xstate\.|(^|\.)\*$/.test(type)) toEventType(type);
    return [type, describeAll(transitions)];
  };
  const describeDelay = ([key, transitions]: [string, unknown]) => {
    const delay = Number.isNaN(Number(key)) ? key : Number(key);
    return [addTimer(source, delay, ''), describeAll(transitions)];
  };
  return {
    id,
    type: state.type,
    history: state.history,
    target: toList(target ?? []).map(String),
    initial: initial === undefined ? null : describeTransition(source, initial, where),
    entry: describeActions(source, entry, where),
    exit: describeActions(source, exit, where),
    output: state.output === undefined ? null : addFunction(source, 'output', state.output).index,
    on: Object.fromEntries(Object.entries(on).map(describeEvent)),
    after: Object.fromEntries(Object.entries(after).map(describeDelay)),
    always: describeAll(state.config.always ?? []),
    onDone: describeAll(state.config.onDone ?? []),
    states: Object.fromEntries(
      Object.entries(state.states).map(([key, child]) => [key, describeState(source, child)]),
    ),
  };
}

function describeTransition(
  source: MachineSource,
  given: unknown,
  where: string,
): TransitionDeclaration {
  const { target, reenter, guard, actions }: Options =
    typeof given === 'object' ? { ...given } : { target: given };
  const [name, named] = [getName(guard), source.machine.implementations.guards];
  if (name !== '' && !Object.hasOwn(named, name)) {
    const hint = suggestName(name, Object.keys(named));
    throw new UsageError(`The machine has no guard “${name}”. ${hint}`);
  }
  return {
    target: toList(target || []).map(String),
    reenter: Boolean(reenter),
    guard: guard === undefined ? null : addFunction(source, 'guard', guard),
    actions: describeActions(source, actions, where),
  };
}

function describeActions(
  source: MachineSource,
  actions: unknown,
  where: string,
): FunctionDeclaration[] {
  return toList(actions ?? []).flatMap((given) => {
    const action = findAction(source, given, where);
    if (action?.delay !== undefined) addTimer(source, action.delay, getName(action.event));
    return action === null ? [] : [addFunction(source, 'action', given)];
  });
}

function addTimer({ timers, delays }: MachineSource, delay: unknown, event: string): string {
  if (typeof delay === 'string' && !Object.hasOwn(delays, delay)) {
    const advice = `Add it with delays: { ${delay}: [low, high] }.`;
    throw new UsageError(`The delay “${delay}” has no length. ${advice}`);
  }
  const timer = nameTimer(delay, event);
  timers.set(timer, delay);
  return timer;
}

function addFunction(
  { functions }: MachineSource,
  kind: MachineFunction['kind'],
  code: unknown,
): FunctionDeclaration {
  return { index: functions.push({ kind, code }) - 1, name: getName(code) };
}
