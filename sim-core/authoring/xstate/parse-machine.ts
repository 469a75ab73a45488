/** Validates the structure of a user's XState machine, and the replies of its functions. */
import * as z from 'zod/mini';
import { isOwnKey } from '../../conventions/packed.ts';
import { ok, type Result } from '../../base/result.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import {
  FUNCTION_VERBS,
  KEYS_FIELD,
  LINKS_FIELD,
  MARKS_FIELD,
  MAX_MICROSTEPS,
  ROUTE,
} from '../program/machine.ts';
import type * as Declared from '../program/machine.ts';
import type { MachineReply, MachineRequest } from '../program/machine.ts';
import { GHOST_FIELD } from '../program/program.ts';
import { createUserMachine } from './machine.ts';
import { createPart, listTimers } from '../program/part.ts';
import { createEffectSchema, findRequestProblem } from '../replies/parse-step.ts';
import { findExactProblem } from '../replies/parse-exact.ts';
import {
  ARGUMENTS,
  CALLERS,
  DATA,
  FIELDS,
  INPUT_TYPE,
  integer,
  LINE,
  list,
  matching,
  NAME,
  PROBLEM,
  TIMER,
} from '../replies/schemas.ts';
import {
  object,
  parseReply,
  range,
  refuse,
  TITLE,
  toPrintable,
  type Schema,
} from '../replies/schemas.ts';

export const MAX_EVENT_TYPES = 4096;
const MAX_ITEMS = 256;
const MAX_EFFECTS = 1000;

const KEY = matching(/^\P{Cc}*$/u, 240);
const FUNCTION = object<Declared.FunctionDeclaration>({
  index: integer(),
  name: KEY,
  does: z.enum(FUNCTION_VERBS),
});
const ACTIONS = list(FUNCTION, MAX_ITEMS);

const TRANSITION = object<Declared.TransitionDeclaration>({
  target: list(KEY, MAX_ITEMS),
  reenter: z.boolean(),
  guard: z.nullable(FUNCTION),
  actions: ACTIONS,
});
const TRANSITIONS = list(TRANSITION, MAX_ITEMS);

const INVOKE = object<Declared.InvokeDeclaration>({
  id: TITLE,
  actor: TITLE,
  systemId: z.nullable(TITLE),
  hasOnSnapshot: z.boolean(),
  awaits: z.optional(list(INPUT_TYPE, MAX_EVENT_TYPES)),
  isStream: z.optional(z.boolean()),
  child: z.nullable(integer()),
  timer: z.nullable(TIMER),
  input: integer(),
  run: integer(),
});

const STATE: Schema<Declared.StateDeclaration> = object<Declared.StateDeclaration>({
  id: z.nullable(KEY),
  type: z.enum(['atomic', 'compound', 'parallel', 'final', 'history']),
  history: z.literal(['shallow', 'deep', false]),
  target: list(KEY, MAX_ITEMS),
  initial: z.nullable(TRANSITION),
  entry: ACTIONS,
  exit: ACTIONS,
  output: z.nullable(integer()),
  on: z.record(KEY, TRANSITIONS),
  after: z.record(TIMER, TRANSITIONS),
  always: TRANSITIONS,
  onDone: TRANSITIONS,
  invoke: list(INVOKE, MAX_ITEMS),
  states: z.record(
    KEY,
    z.lazy(() => STATE),
  ),
});

const CHART = {
  root: STATE,
  delays: z.record(TIMER, integer()),
  maxMicrosteps: integer(0, MAX_MICROSTEPS),
};

export const MACHINE = object<Declared.MachineDeclaration>({
  ...CHART,
  value: DATA,
  contexts: z.record(NAME, FIELDS.check(z.refine((one) => Object.keys(one).every(isOwnKey)))),
  context: z.nullable(integer()),
  receive: integer(),
  invokes: z.boolean(),
  children: list(object<Declared.ChartDeclaration>(CHART), MAX_ITEMS),
  routes: z.record(
    INPUT_TYPE,
    object<Declared.Route>({ type: INPUT_TYPE, paths: list(z.string(), MAX_ITEMS) }),
  ),
  results: list(TIMER, MAX_ITEMS),
  commands: list(
    z.strictObject({ name: matching(/^[^\s\p{Cc}\p{Cs}]+$/u, 240), args: ARGUMENTS }),
    MAX_EVENT_TYPES,
  ),
  readsSnapshots: z.boolean(),
  hasOldRules: z.boolean(),
  saves: z.nullable(
    z.strictObject({
      value: z.boolean(),
      fields: z.union([z.literal('all'), list(KEY, MAX_ITEMS)]),
    }),
  ),
});

/** False if XState or the kernel rejects the role's machine, for example for a missing target. */
export function canCreateMachine(role: RoleDeclaration): boolean {
  if (role.machine === null) return true;
  try {
    const site = { build: { callMachine: () => ({ error: '' }) }, role, node: '', tracer: null };
    const machine = createUserMachine(site, role.machine);
    createPart(role, machine, {});
    machine.resolveState({ value: {}, context: {} });
    return hasKnownInvocations(role, role.machine);
  } catch {
    return false;
  }
}

function hasKnownInvocations(role: RoleDeclaration, machine: Declared.MachineDeclaration): boolean {
  const isValid = ({ invoke, states }: Declared.StateDeclaration): boolean =>
    Object.values(states).every(isValid) &&
    invoke.every(
      ({ child, timer }) =>
        machine.invokes &&
        (child ?? -1) < machine.children.length &&
        (timer === null || listTimers(role).includes(timer)),
    );
  return [machine, ...machine.children].every(({ root }) => isValid(root));
}

export type CallParser = (text: string, request: MachineRequest) => Result<MachineReply>;

const EVENT = z.strictObject({ type: z.union([INPUT_TYPE, z.literal(ROUTE)]), $event: DATA });

function createLocalSchema(role: RoleDeclaration): Schema<Declared.LocalAction> {
  const position = integer();
  const timer = z.enum(listTimers(role));
  const delay = z.nullable(
    object<Declared.LocalDelay>({ timer, id: z.nullable(TITLE), range: range() }),
  );
  const to = matching(/^\P{Cc}*$/u, 2000);
  return z.union([
    z.strictObject({
      position,
      does: z.literal('send'),
      to,
      isChild: z.boolean(),
      event: EVENT,
      delay,
    }),
    z.strictObject({ position, does: z.literal('cancel'), id: z.string() }),
    z.strictObject({ position, does: z.enum(['finish', 'fail', 'publish']), value: DATA }),
  ]);
}

const RUNTIME_KEYS = [GHOST_FIELD, EXACT_FIELD, LINKS_FIELD, KEYS_FIELD, MARKS_FIELD];

/** A context may gain fields, but only the simulator writes its actors and its saved state. */
const CHANGES = FIELDS.check(
  z.refine((fields) =>
    Object.keys(fields).every((key) => isOwnKey(key) || RUNTIME_KEYS.includes(key)),
  ),
);

export function createCallParser(declaration: Declaration, role: RoleDeclaration): CallParser {
  const schema = z.union([
    z.strictObject(PROBLEM),
    object<Declared.MachineResult>({
      result: DATA,
      changes: z.nullable(CHANGES),
      raised: list(EVENT, MAX_ITEMS),
      effects: list(createEffectSchema(declaration, role), MAX_EFFECTS),
      lines: list(LINE, MAX_EFFECTS + 1),
      local: z.exactOptional(list(createLocalSchema(role), MAX_EFFECTS)),
      needsSnapshot: z.exactOptional(z.string()),
      hasAssigned: z.exactOptional(z.literal(true)),
      event: z.exactOptional(DATA),
      touched: z.exactOptional(z.array(integer())),
      nextLabel: z.exactOptional(integer()),
      readsCallsOf: CALLERS,
    }),
  ]);
  const charts = role.machine ? [role.machine, ...role.machine.children] : [];
  const delays = charts.flatMap((chart) => Object.entries(chart.delays));
  return (text, request) => {
    const reply = parseReply(text, schema);
    if (!reply.ok) return reply;
    if ('error' in reply.value) return ok(toPrintable(reply.value));
    const problem =
      findExactProblem(role, reply.value, request) ?? findRequestProblem(reply.value, request);
    if (problem !== null) return refuse(problem);
    // A delay's function does not know the name of its timer.
    const [name = ''] = delays.find(([, one]) => one === request.index) ?? [];
    const effects = reply.value.effects.map((effect) =>
      effect.type === 'setTimer' && effect.params.name === ''
        ? { ...effect, params: { ...effect.params, name, fires: name } }
        : effect,
    );
    if (!effects.every(isMachineEffect)) return refuse('a machine cannot have this effect');
    return ok({ ...reply.value, effects });
  };
}

function isMachineEffect({ type, params }: Effect): boolean {
  if (type === 'setTimer' || type === 'clearTimer')
    return params.name !== '' && params.fires !== '';
  return type === 'send' || type === 'reply' || type === 'note' || type === 'request';
}
