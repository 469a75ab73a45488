/** `sim.role`: declares a role, and returns the object with which its handlers are registered. */
import type { Fields } from '../../../base/text/fields.ts';
import { majoritySize } from '../../../base/random/integers.ts';
import { CLASS, formatKey, listOwnFields, LITERAL } from '../../../conventions/packed.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import { toFunction, toInteger, toList, toEventType, toName, toOptions } from '../arguments.ts';
import type { Options } from '../arguments.ts';
import { declareCommand } from './command.ts';
import { requireDescribing } from '../definition.ts';
import type { Definition, RoleDefinition, UserFunction } from '../definition.ts';
import { API_OBJECTS } from '../memory/snapshot.ts';
import { guardNode, readNodes } from '../read-system.ts';
import { listFieldNames, packInitialState } from '../state-fields.ts';
import { describeLine } from '../../../base/source-line.ts';

/** Links allow this many nodes in a partition. */
const MAX_NODES = 64;

const DEFAULT_SHOWN_FIELDS = 3;

export const NODE_OPTIONS = ['count', 'names', 'durable', 'show', 'symmetric', 'mayWaitForever'];

export function declareRole(definition: Definition, name: unknown, given: unknown): object {
  const options = toOptions(given, 'sim.role', [...NODE_OPTIONS, 'state']);
  const role = addRole(
    definition,
    name,
    options,
    packInitialState(options['state'] ?? {}, 'state'),
  );
  const register = <Key>(handlers: Map<Key, UserFunction>, key: Key, code: unknown): void => {
    requireDescribing(definition, 'A role’s on, run or repeat');
    const earlier = handlers.get(key);
    if (earlier) {
      const what = key === 'script' ? 'a script' : `a handler for “${String(key)}”`;
      throw new UsageError(`“${role.name}” already has ${what}, in ${describeLine(earlier.line)}.`);
    }
    handlers.set(key, { call: toFunction(code, 'A handler'), line: findLine(definition.file) });
  };
  return createHandle(definition, role, {
    on: (type: unknown, code: unknown) =>
      register(role.messages, toEventType(type, 'A message type'), code),
    serve(givenType: unknown, code: unknown) {
      const type = toEventType(givenType, 'A message type');
      register(role.messages, type, code);
      role.serves = [...(role.serves ?? []), type];
    },
    onTimer: (timer: unknown, code: unknown) =>
      register(role.timers, toName(timer, 'A timer’s name'), code),
    onStart: (code: unknown) => register(role.hooks, 'onStart', code),
    onRestart: (code: unknown) => register(role.hooks, 'onRestart', code),
    run: (code: unknown) => register(role.hooks, 'script', code),
    repeat(code: unknown, settings: unknown) {
      const { until } = toOptions(settings, 'repeat', ['until']);
      register(role.hooks, 'script', code);
      register(
        role.hooks,
        'until',
        toFunction(until === undefined ? () => false : until, '“until”'),
      );
      role.isEndless = until === undefined;
    },
    command: (...args: unknown[]) => declareCommand(definition, role, args),
  });
}

export function addRole(
  definition: Definition,
  givenName: unknown,
  options: Options,
  state: Fields,
): RoleDefinition {
  const name = toName(givenName, 'A role’s name');
  if (definition.roles.some((one) => one.name === name)) {
    throw new UsageError(`There are two roles called “${name}”. Rename one.`);
  }
  const role: RoleDefinition = {
    name,
    line: findLine(definition.file),
    nodes: nameNodes(definition, name, options),
    state,
    durable: toFields(options['durable'] ?? [], state),
    show: toFields(options['show'] ?? listShownFields(state), state),
    hasTags: Object.keys(state).some((key) => key.startsWith('$')),
    symmetric: options['symmetric'] !== false,
    ...(options['mayWaitForever'] === true && { mayWaitForever: true }),
    messages: new Map(),
    timers: new Map(),
    commands: new Map(),
    isEndless: false,
    hooks: new Map(),
    machine: null,
  };
  for (const node of role.nodes) {
    const other = definition.roleByNode.get(node);
    if (other) {
      const advice = 'Give each node its own name with names: […].';
      throw new UsageError(`“${other.name}” already has a node called ${node}. ${advice}`);
    }
    definition.roleByNode.set(node, role);
  }
  if (definition.roleByNode.size > MAX_NODES) {
    throw new UsageError(`A protocol can have at most ${MAX_NODES} nodes.`);
  }
  definition.roles.push(role);
  return role;
}

export function listShownFields(state: Fields): string[] {
  return listOwnFields(state)
    .filter(([, value]) => typeof value !== 'object' || value === null || LITERAL in value)
    .map(([name]) => name)
    .slice(0, DEFAULT_SHOWN_FIELDS);
}

/** Nodes get the role's initial, or its whole name if an earlier role has that initial. */
export function nameNodes(
  { roleByNode, foreignRoles }: Definition,
  role: string,
  { names, count }: Options,
): string[] {
  const foreign = foreignRoles.get(role);
  if (foreign) return [...foreign.nodes];
  if (names !== undefined) {
    const listed = toList(names).map((name) => toName(name, 'A node’s name'));
    if (listed.length > 0 && (count ?? listed.length) === listed.length) return listed;
    throw new UsageError('“names” should list at least one node, and as many as “count” says.');
  }
  if (count === undefined) return [role];
  const length = toInteger(count, '“count”', 1, MAX_NODES);
  const initial = [...role][0]?.toUpperCase() ?? '';
  const prefix = roleByNode.has(`${initial}1`) ? role : initial;
  return Array.from({ length }, (_, index) => `${prefix}${index + 1}`);
}

function toFields(value: unknown, state: Fields): string[] {
  return [...new Set(toList(value).map(String))].map((name) => {
    const key = Object.keys(state).find((one) => one !== CLASS && formatKey(one) === name);
    if (key !== undefined) return key;
    const hint = suggestName(name, listFieldNames(state));
    throw new UsageError(`The state has no field “${name}”. ${hint}`);
  });
}

export function createHandle(
  definition: Definition,
  role: RoleDefinition,
  methods: object,
): object {
  const handle = Object.freeze({
    ...methods,
    names: Object.freeze([...role.nodes]),
    count: role.nodes.length,
    majority: majoritySize(role.nodes.length),
    get nodes() {
      return readNodes(definition, role).map(guardNode);
    },
    get states() {
      return readNodes(definition, role).map(({ state }) => state);
    },
    get state() {
      if (role.nodes.length === 1) return readNodes(definition, role)[0]?.state;
      throw new UsageError(`“${role.name}” has ${role.nodes.length} nodes. Use states, not state.`);
    },
  });
  API_OBJECTS.add(handle);
  return handle;
}
