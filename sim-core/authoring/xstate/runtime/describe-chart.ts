/** Describes a statechart as JSON, and numbers its functions. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { escapeKey } from '../../../conventions/packed.ts';
import { listStates } from '../../../kernel/parts/stepper.ts';
import { suggestName, UsageError } from '../../program/errors.ts';
import { MAX_MICROSTEPS, ROUTE } from '../../program/machine.ts';
import type { ChartDeclaration, FunctionDeclaration } from '../../program/machine.ts';
import type { InvokeDeclaration, StateDeclaration } from '../../program/machine.ts';
import type { TransitionDeclaration } from '../../program/machine.ts';
import { toEventType, toList, toTitle, type Options } from '../../runtime/arguments.ts';
import {
  findAction,
  findParams,
  getName,
  getVerb,
  listEnqueuedDelays,
  listEnqueuedPlain,
  nameAction,
  nameTimer,
} from './actions.ts';
import { toBinding } from './bindings.ts';
import type { Binding, Chart, MachineFunction, MachineSource } from './definition.ts';
import { checkDepth, checkLoaded } from '../../runtime/environment/failed-imports.ts';
import { toKernelTarget, toKernelType } from './names.ts';

export function isMachine(value: unknown): value is AnyStateMachine {
  const { root, implementations }: Options = Object(typeof value === 'object' && value);
  return root !== undefined && implementations !== undefined;
}

/** @param role names the root of the role's own machine, unless that has an id */
export function addChart(source: MachineSource, machine: AnyStateMachine, role?: string): Chart {
  const { delays } = machine.implementations;
  checkDepth(machine.config);
  const states = listStates(machine.root);
  const stateIds = new Set(states.map(({ id }) => id));
  const keys = states.flatMap(({ config }) => Object.keys(config.after ?? {}));
  const isTaken = !source.hasOldRules && stateIds.has(role ?? '');
  const chart: Chart = {
    machine,
    kernelId: role === undefined || machine.config.id || isTaken ? machine.id : role,
    stateIds,
    afterDelays: source.hasOldRules
      ? []
      : [...new Set(keys)].sort((a, b) => b.length - a.length).map(toDelay),
    delays: { ...delays, ...source.delays },
    timers: new Map(Object.keys(delays).map((one) => [nameTimer(one), one])),
    events: new Set(),
    childIds: new Set(),
    machines: [],
  };
  source.charts.push(chart);
  return chart;
}

export function describeChart(source: MachineSource, chart: Chart): ChartDeclaration {
  const root = describeState({ source, chart }, chart.machine.root);
  const delays = [...chart.timers].map(([timer, code]) => [
    timer,
    addFunction(source, { kind: 'delay', chart, code }),
  ]);
  const limit = source.hasOldRules ? Infinity : chart.machine.options?.maxIterations;
  return {
    root: { ...root, id: chart.kernelId },
    delays: Object.fromEntries(delays),
    maxMicrosteps: Math.min(limit ?? Infinity, MAX_MICROSTEPS),
  };
}

function toDelay(key: string): string | number {
  return Number.isNaN(Number(key)) ? key : Number(key);
}

export function addFunction({ functions }: MachineSource, one: MachineFunction): number {
  return functions.push(one) - 1;
}

interface Scope {
  readonly source: MachineSource;
  readonly chart: Chart;
}

/** The parts of `invoke` that are transitions, with the prefixes of their events. */
const ACTOR_EVENTS = {
  onDone: 'xstate.done.actor.',
  onError: 'xstate.error.actor.',
  onSnapshot: 'xstate.snapshot.',
};

function describeState(scope: Scope, state: AnyStateNode): StateDeclaration {
  const { source, chart } = scope;
  const { id = null, target, initial, entry, exit, on = {}, after = {} } = state.config;
  const toPlace = (trigger: string): string => [...state.path, trigger].join('.');
  const describeAll = (transitions: unknown, trigger: string): TransitionDeclaration[] =>
    toList(transitions).map((one) => describeTransition(scope, one, toPlace(trigger)));
  const describeEvent = ([type, transitions]: [string, unknown]) => {
    if (!type.startsWith('xstate.')) chart.events.add(type);
    if (!/^xstate\.|(^|\.)\*$/.test(type)) toEventType(type);
    return [
      escapeKey(source.hasOldRules ? type : toKernelType(chart, type)),
      describeAll(transitions, type),
    ];
  };
  const describeDelay = ([key, transitions]: [string, unknown]) => {
    const bare = Array.isArray(transitions) && transitions.find((one) => typeof one === 'string');
    if (bare && !source.hasOldRules) {
      const problem = `XState ignores the target “${bare}” in the list of an “after”.`;
      throw new UsageError(`${problem} Write { target: '${bare}' }.`);
    }
    return [addTimer(scope, toDelay(key), ''), describeAll(transitions, 'after')];
  };
  const describeActorEvents = (invoke: Options) =>
    Object.entries(ACTOR_EVENTS)
      .filter(([trigger]) => invoke[trigger])
      .map(([trigger, prefix]) => [
        prefix + String(invoke['id']),
        describeAll(invoke[trigger], trigger),
      ]);
  const { output } = state;
  const routes = state.parent || source.hasOldRules ? [] : listRouteTransitions(state);
  return {
    id,
    type: state.type,
    history: state.history,
    target: listTargets(chart, target),
    initial: initial === undefined ? null : describeTransition(scope, initial, toPlace('initial')),
    entry: describeActions(scope, entry, toPlace('entry')),
    exit: describeActions(scope, exit, toPlace('exit')),
    output:
      output === undefined ? null : addFunction(source, { kind: 'output', chart, code: output }),
    on: Object.fromEntries([
      ...Object.entries(on).map(describeEvent),
      ...state.invoke.flatMap((invoke) => describeActorEvents({ ...invoke })),
      ...(routes.length > 0 ? [[ROUTE, describeAll(routes, ROUTE)]] : []),
    ]),
    after: Object.fromEntries(Object.entries(after).map(describeDelay)),
    always: describeAll(state.config.always ?? [], 'always'),
    onDone: describeAll(state.config.onDone ?? [], 'onDone'),
    invoke: state.invoke.map((_, index) => describeInvoke(scope, state, index)),
    states: Object.fromEntries(
      Object.entries(state.states).map(([key, child]) => [key, describeState(scope, child)]),
    ),
  };
}

/** XState gives the root a transition for each state that has `route`. */
function listRouteTransitions(root: AnyStateNode): Options[] {
  return (root.transitions.get(ROUTE) ?? []).map((one) => ({
    ...one,
    target: one.target?.map(({ id }) => `#${id}`),
  }));
}

function listTargets(chart: Chart, targets: unknown): string[] {
  return toList(targets || []).map((one) => toKernelTarget(chart, String(one)));
}

/** An inline actor without an id has the name of its state. */
function describeInvoke(
  { source, chart }: Scope,
  state: AnyStateNode,
  index: number,
): InvokeDeclaration {
  const written: Options = Object(toList(state.config.invoke)[index]);
  const { src, systemId, input, onSnapshot } = written;
  const id = toTitle(state.invoke[index]?.id, 'The id of an invocation');
  const place = (state.path.join('.') || chart.machine.id) + (index === 0 ? '' : `.${index}`);
  const given = [src, written['id']].filter((one) => typeof one === 'string');
  const names = given.length > 0 ? given : [place];
  const bound = names.findLast((name) => Object.hasOwn(source.actors, name));
  const actor = toTitle(bound ?? names[0], 'The name of an actor');
  const logic: unknown = typeof src === 'string' ? chart.machine.implementations.actors[src] : src;
  chart.childIds.add(id);
  for (const name of names) source.actorNames.add(name);
  if (systemId) source.systemIds.add(toTitle(systemId, 'A systemId'));
  const declared = {
    id,
    actor,
    systemId: systemId ? String(systemId) : null,
    hasOnSnapshot: Boolean(onSnapshot),
  };
  const addInput = (code: unknown): number => addFunction(source, { kind: 'input', chart, code });
  if (bound === undefined) checkLoaded(actor, logic);
  if (bound === undefined && isMachine(logic)) {
    const { child, run } = describeChild(source, logic);
    chart.machines.push({ prefix: names.at(-1) ?? id, id, child });
    return { ...declared, timer: null, input: addInput(input), child, run };
  }
  const binding = findBinding(source, actor);
  const timer = binding && 'timer' in binding ? binding.timer : null;
  const expectsEnd = written['onDone'] || chart.machine.events.includes(`xstate.done.actor.${id}`);
  const replies = binding && 'to' in binding && expectsEnd ? binding.replies : null;
  const isStream = [...(replies?.values() ?? [])].some((kind) => !/result|error/.test(kind));
  return {
    ...declared,
    ...(replies && { awaits: [...replies.keys()], isStream }),
    timer,
    // Listed outcomes ignore the input, so it need not be data. It may change the context.
    input:
      timer === null
        ? addInput(input)
        : addFunction(source, {
            kind: 'unused input',
            chart,
            code: typeof input === 'function' && !source.hasOldRules ? input : undefined,
          }),
    child: null,
    run: binding ? addFunction(source, { kind: 'actor', chart, binding }) : 0,
  };
}

function findBinding({ actors, bindings }: MachineSource, name: string): Binding | null {
  if (!bindings.has(name))
    bindings.set(name, Object.hasOwn(actors, name) ? toBinding(name, actors[name]) : null);
  return bindings.get(name) ?? null;
}

/** Each machine is described once, so it may also invoke itself. */
function describeChild(
  source: MachineSource,
  machine: AnyStateMachine,
): { child: number; run: number } {
  const known = source.charts.slice(1).find((one) => one.machine === machine);
  const chart = known ?? addChart(source, machine);
  const child = source.charts.indexOf(chart) - 1;
  if (!known) source.children[child] = describeChart(source, chart);
  return {
    child,
    run: addFunction(source, { kind: 'context', chart, code: machine.config.context }),
  };
}

function describeTransition(scope: Scope, given: unknown, place: string): TransitionDeclaration {
  const { source, chart } = scope;
  const { target, reenter, guard, actions }: Options =
    typeof given === 'object' ? { ...given } : { target: given };
  const name = getName(guard);
  const named = chart.machine.implementations.guards;
  if (name !== '' && !Object.hasOwn(named, name)) {
    const hint = suggestName(name, Object.keys(named));
    const advice = `To add it, pass machine.provide({ guards: { ${name}: () => true } }).`;
    throw new UsageError(`The machine has no guard “${name}”. ${hint} ${advice}`);
  }
  const describeGuard = (): FunctionDeclaration => {
    return {
      index: addFunction(source, { kind: 'guard', chart, code: guard }),
      name,
      does: 'test',
    };
  };
  return {
    target: listTargets(chart, target),
    reenter: Boolean(reenter),
    guard: guard === undefined ? null : describeGuard(),
    actions: describeActions(scope, actions, place),
  };
}

function describeActions(scope: Scope, actions: unknown, place: string): FunctionDeclaration[] {
  const { source, chart } = scope;
  return toList(actions ?? []).flatMap((code) => {
    if (source.ignore.includes(getName(code))) return describeParams(scope, code);
    const action = findAction(chart, code);
    const name = action === null ? nameAction(code, place) : getName(code);
    if (action === null && source.ignore.includes(name)) return [];
    if (action === null) source.skipped.add(name);
    for (const one of listEnqueuedPlain(chart, action, name || place))
      if (!source.ignore.includes(one)) source.skipped.add(one);
    if (action?.delay !== undefined) addTimer(scope, action.delay, getName(action.event));
    if (!source.hasOldRules)
      for (const delay of listEnqueuedDelays(chart, action)) addTimer(scope, delay, '');
    const index = addFunction(source, { kind: 'action', chart, code, place: name || place });
    return [{ index, name, does: getVerb(action) }];
  });
}

function describeParams({ source, chart }: Scope, ignored: unknown): FunctionDeclaration[] {
  const code = findParams(source, ignored);
  const name = getName(ignored);
  if (code === null) return [];
  const index = addFunction(source, { kind: 'params', chart, code, name });
  return [{ index, name, does: 'skip' }];
}

function addTimer({ source, chart }: Scope, delay: unknown, event: string): string {
  const { timers, delays } = chart;
  if (typeof delay === 'string' && !Object.hasOwn(delays, delay)) {
    const advice = `Add it with delays: { ${delay}: [low, high] }.`;
    throw new UsageError(`The delay “${delay}” has no length. ${advice}`);
  }
  const timer = nameTimer(delay, event);
  // An `after` may have the name of this event, and needs its own delay.
  const isTaken = typeof delay === 'function' && timers.has(timer) && !source.hasOldRules;
  if (!isTaken) timers.set(timer, delay);
  return timer;
}
