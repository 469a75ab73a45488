/** `sim.machine`: declares a role whose nodes run an XState machine. */
import type { Fields } from '../../../base/text/fields.ts';
import { canonical } from '../../../base/json.ts';
import { formatKey } from '../../../conventions/packed.ts';
import { unescapeTimer } from '../../../conventions/timer-names.ts';
import { pack } from '../../program/data.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import type { ChartDeclaration, MachineDeclaration } from '../../program/machine.ts';
import { checkFailures, checkSubstitutes } from '../../program/substitutes.ts';
import {
  isRecord,
  toList,
  toName,
  toOptions,
  toRange,
  type Options,
} from '../../runtime/arguments.ts';
import { show } from '../../runtime/environment/show.ts';
import {
  addRole,
  createHandle,
  listShownFields,
  nameNodes,
  NODE_OPTIONS,
} from '../../runtime/declare/role.ts';
import type { Definition, RoleDefinition } from '../../runtime/definition.ts';
import { addChart, addFunction, describeChart, isMachine } from './describe-chart.ts';
import { readHelpers } from './imported-helpers.ts';
import { createContexts, shareLaterFunctions } from './initial-context.ts';
import { nameTimer, refusePlain } from './actions.ts';
import { checkBindings } from './bindings.ts';
import { prepareChecks } from './checks.ts';
import { readCode, watchFixedValues, namesVariable } from './code.ts';
import { declareEvents, listRoutes } from './commands.ts';
import { mayAssign } from './context.ts';
import {
  type Chart,
  type MachineSource,
  getMachine,
  type MachineDefinition,
} from './definition.ts';
import { identifyNode, isActorName } from './refs.ts';
import { toFieldKey } from '../../runtime/state-fields.ts';
import { readMachineState } from './state.ts';

export function declareMachine(definition: Definition, [name, machine, given]: unknown[]): object {
  const options = toOptions(given, 'sim.machine', [...NODE_OPTIONS, ...MACHINE_OPTIONS]);
  if (!isMachine(machine))
    throw new UsageError(`sim.machine takes the result of createMachine, not ${show(machine)}.`);
  const roleName = toName(name, 'A role’s name');
  const nodes = nameNodes(definition, roleName, options);
  const source = createSource(options, nodes, definition);
  const own = addChart(source, machine, roleName);
  const receive = addFunction(source, { kind: 'receive', chart: own, code: null });
  readHelpers(definition, source);
  const { contexts, isVarying } = createContexts(definition, source, own);
  const chart = describeOwnChart(source, own, findLine(definition.file));
  readHelpers(definition, source);
  shareLaterFunctions(source, findLine(definition.file));
  if (!source.hasOldRules) watchFixedValues(source, findLine(definition.file));
  const { role, saves } = addMachineRole(definition, { name, options, contexts }, source, own);
  const results = [...source.bindings.values()].flatMap((one) =>
    one && 'timer' in one ? [one.timer] : [],
  );
  const unused = { call: () => {}, line: role.line };
  const routes = listRoutes(source, own);
  const types = [...own.events, ...Object.keys(routes)];
  for (const type of types) role.messages.set(type, unused);
  for (const timer of [...listDelays(source), ...results]) role.timers.set(timer, unused);
  const commands = declareEvents(types, source.events);
  const declaration: MachineDeclaration = {
    ...chart,
    value: pack(machine.resolveState({ value: {}, context: {} }).value, 'The state value'),
    contexts,
    context: isVarying
      ? addFunction(source, { kind: 'context', chart: own, code: machine.config.context })
      : null,
    receive,
    invokes: own.childIds.size > 0,
    children: source.children,
    routes,
    results,
    commands: commands.map((one) => ({ name: one.name, args: one.args })),
    readsSnapshots: source.functions.some((one) => readCode(one).includes('getSnapshot')),
    hasOldRules: source.hasOldRules,
    saves,
  };
  const readers = new Map(commands.map((one) => [one.name, one.read]));
  const defined: MachineDefinition = {
    ...source,
    declaration,
    own,
    commands: readers,
    readState: (...args) => readMachineState(defined, ...args),
    namesVariable: (variable) => namesVariable(defined, variable),
  };
  role.machine = defined;
  return createHandle(definition, role, {});
}

/** Throws if the files have loaded with a substitute that no machine's `ignore` lists. */
export function checkMachineFiles(definition: Definition): void {
  const { file, roles, hasOldRules } = definition;
  const lists = roles.map(getMachine).flatMap((machine) => (machine ? [machine.ignore] : []));
  if (hasOldRules) return;
  if (lists.length > 0) checkSubstitutes(file, lists.flat());
  else checkFailures(file);
  for (const role of roles) {
    const machine = getMachine(role);
    if (!machine) continue;
    const late = [...machine.unknownNames].find((name) => isActorName(definition, name));
    const problem = `The initial context reads a member of “${late}”, which does not exist yet.`;
    if (late) throw new UsageError(`${problem} Declare its role before the machine.`, role.line);
    prepareChecks(definition, machine);
  }
}

const MACHINE_OPTIONS = ['input', 'actors', 'events', 'delays', 'ignore'];

function createSource(
  options: Options,
  nodes: readonly string[],
  { hasOldRules, texts }: Definition,
): MachineSource {
  const toInput = (name: string): unknown => {
    const { input } = options;
    const node = identifyNode(name, nodes);
    return typeof input === 'function' ? input(node) : (input ?? node);
  };
  return {
    inputs: new Map(nodes.map((node) => [node, toInput(node)])),
    delays: { ...Object(options['delays']) },
    actors: toTable(options, 'actors'),
    events: toTable(options, 'events'),
    ignore: toList(options['ignore'] ?? []),
    charts: [],
    children: [],
    functions: [],
    bindings: new Map(),
    actorNames: new Set(),
    systemIds: new Set(),
    skipped: new Set(),
    unknownNames: new Set(),
    text: texts?.join(';') ?? '',
    isTextComplete: texts !== null,
    hasOldRules,
  };
}

function toTable(options: Options, name: string): Options {
  const table = options[name] ?? {};
  if (isRecord(table)) return { ...table };
  throw new UsageError(
    `“${name}” should be an object with a field for each name, not ${show(table)}.`,
  );
}

/** A stack trace from deep inside the machine is too short to reach the user's line. */
function describeOwnChart(source: MachineSource, own: Chart, line: number): ChartDeclaration {
  try {
    const chart = describeChart(source, own);
    checkBindings(source);
    for (const [delay, time] of Object.entries(source.delays)) {
      toRange(time, `The delay “${delay}”`);
      if (listDelays(source).includes(nameTimer(delay))) continue;
      const hint = suggestName(delay, listDelays(source).map(unescapeTimer));
      throw new UsageError(`The machine has no delay “${delay}”. ${hint}`);
    }
    if (source.skipped.size > 0 && !source.hasOldRules)
      throw refusePlain([...source.skipped], source.ignore);
    return chart;
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(error.message, error.line || line) : error;
  }
}

function listDelays({ charts }: MachineSource): string[] {
  return [...new Set(charts.flatMap(({ timers }) => [...timers.keys()]))];
}

interface RoleArguments {
  readonly name: unknown;
  readonly options: Options;
  readonly contexts: Record<string, Fields>;
}

/** `durable` and `show` may name optional fields. `value` is the state, unless it is a field. */
function addMachineRole(
  definition: Definition,
  { name, options, contexts }: RoleArguments,
  source: MachineSource,
  own: Chart,
): { role: RoleDefinition; saves: MachineDeclaration['saves'] } {
  const [first = {}, ...others] = Object.values(contexts);
  const shared = Object.entries(first).filter(([field, value]) =>
    others.every((other) => canonical(other[field] ?? null) === canonical(value)),
  );
  const declared = Object.keys(first).map(formatKey);
  const keepsAll = options['durable'] === true;
  const listed = keepsAll ? declared : toList(options['durable'] ?? []).map(String);
  const value = keepsAll || (listed.includes('value') && !declared.includes('value'));
  const durable = listed.filter((field) => field !== 'value' || declared.includes(field));
  const shown = toList(options['show'] ?? listShownFields(Object.fromEntries(shared))).map(String);
  const isOptional = (field: string) => !declared.includes(field) && mayAssign(source, own, field);
  const fields = durable.filter(isOptional).map(toFieldKey);
  const optional = [...fields, ...shown.filter(isOptional).map(toFieldKey)];
  const state = { ...first, ...Object.fromEntries(optional.map((key) => [key, null])) };
  const settings = { ...options, durable: durable.filter((one) => !isOptional(one)), show: shown };
  const role = Object.assign(addRole(definition, name, settings, state), { state: first });
  const saves = { value, fields: keepsAll ? ('all' as const) : fields };
  const isSaved = value || fields.length > 0 || (durable.length > 0 && !source.hasOldRules);
  return { role, saves: isSaved ? saves : null };
}
