/** Validates the structure of a user's XState machine, and the replies of its functions. */
import * as z from 'zod/mini';
import { ok, type Problem, type Result } from '../../base/result.ts';
import type { Effect } from '../../kernel/effects.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type * as Declared from '../program/machine.ts';
import type { MachineReply, MachineRequest } from '../program/machine.ts';
import { GHOST_FIELD } from '../program/program.ts';
import { createUserMachine } from '../scenario/machine.ts';
import { createPart } from '../scenario/part.ts';
import { createEffectSchema, fieldsAmong, findExactProblem, LOSSES } from './parse-step.ts';
import {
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
} from './schemas.ts';
import { object, parseReply, refuse, toPrintable, type Schema } from './schemas.ts';

const MAX_ITEMS = 256;
const MAX_EFFECTS = 1000;

const KEY = matching(/^\P{Cc}*$/u, 240);
const FUNCTION = object<Declared.FunctionDeclaration>({ index: integer(), name: KEY });
const ACTIONS = list(FUNCTION, MAX_ITEMS);

const TRANSITION = object<Declared.TransitionDeclaration>({
  target: list(KEY, MAX_ITEMS),
  reenter: z.boolean(),
  guard: z.nullable(FUNCTION),
  actions: ACTIONS,
});
const TRANSITIONS = list(TRANSITION, MAX_ITEMS);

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
  states: z.record(
    KEY,
    z.lazy(() => STATE),
  ),
});

export const MACHINE = object<Declared.MachineDeclaration>({
  root: STATE,
  value: DATA,
  contexts: z.record(NAME, FIELDS),
  delays: z.record(TIMER, integer()),
  receive: integer(),
});

/** False if XState or the kernel rejects the role's machine, for example for a missing target. */
export function canCreateMachine(role: RoleDeclaration): boolean {
  if (role.machine === null) return true;
  try {
    const site = { build: { callMachine: () => ({ error: '' }) }, role, node: '', tracer: null };
    const machine = createUserMachine(site, role.machine);
    createPart(role, machine, {});
    machine.resolveState({ value: {}, context: {} });
    return true;
  } catch {
    return false;
  }
}

export type CallParser = (text: string, request: MachineRequest) => Result<MachineReply>;

export function createCallParser(declaration: Declaration, role: RoleDeclaration): CallParser {
  const schema = z.union([
    z.strictObject(PROBLEM),
    object<Exclude<MachineReply, Problem>>({
      result: DATA,
      changes: z.nullable(fieldsAmong([...Object.keys(role.state), GHOST_FIELD, EXACT_FIELD])),
      raised: list(z.strictObject({ type: INPUT_TYPE, $event: DATA }), MAX_ITEMS),
      effects: list(createEffectSchema(declaration, role), MAX_EFFECTS),
      lines: list(LINE, MAX_EFFECTS + 1),
      losses: z.optional(LOSSES),
      readsCallsOf: CALLERS,
    }),
  ]);
  const delays = Object.entries(role.machine?.delays ?? {});
  return (text, request) => {
    const reply = parseReply(text, schema);
    if (!reply.ok) return reply;
    if ('error' in reply.value) return ok(toPrintable(reply.value));
    const problem = findExactProblem(reply.value, request);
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
  return type === 'send' || type === 'reply' || type === 'note';
}
