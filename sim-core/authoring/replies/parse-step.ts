/** Validates the step that a sandbox returns. It may do only what a node can do through the API. */
import * as z from 'zod/mini';
import { getFields, type Fields } from '../../base/text/fields.ts';
import { address } from '../../base/names.ts';
import { CLASS, isOwnKey } from '../../conventions/packed.ts';
import { ok, type Problem, type Result } from '../../base/result.ts';
import type { Effect, Outgoing } from '../../kernel/parts/effects.ts';
import { findHistoryModel } from '../../checkers/protocol-models.ts';
import { hasNoDuplicates } from '../../spec/field-schemas.ts';
import type { Declaration, RoleDeclaration } from '../program/declaration.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import { ESCAPED_FIELDS, OWN_REPLY_FIELD, PAST_FIELD } from '../program/payload.ts';
import {
  GHOST_FIELD,
  RUNTIME_FIELD,
  type StepReply,
  type StepRequest,
} from '../program/program.ts';
import { checkArguments, checkResult } from '../runtime/operations.ts';
import { failStep } from '../program/program.ts';
import { listTimers } from '../program/part.ts';
import { createDrawingSchema } from './parse-drawing.ts';
import { findExactProblem } from './parse-exact.ts';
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
} from './schemas.ts';
import { object, parseReply, range, refuse, TITLE, toPrintable, type Schema } from './schemas.ts';

export type StepParser = (text: string, request: StepRequest) => Result<StepReply>;

const MAX_EFFECTS = 10_001;
const MAX_CHOICES = 200;

export function createStepParser(declaration: Declaration, role: RoleDeclaration): StepParser {
  const fields = [...Object.keys(role.state), RUNTIME_FIELD, GHOST_FIELD, EXACT_FIELD];
  const schema = object<StepReply>({
    changes: z.nullable(fieldsAmong(fields)),
    effects: list(createEffectSchema(declaration, role), MAX_EFFECTS),
    lines: z.optional(list(LINE, MAX_EFFECTS + 1)),
    listed: z.optional(list(INPUT_TYPE, MAX_EFFECTS)),
    wait: z.optional(
      z.object({
        isAtLoopStart: z.boolean(),
        mayEnd: z.boolean(),
        isMidway: z.boolean(),
        hasSent: z.boolean(),
        seesLoops: z.boolean(),
      }),
    ),
    readsCallsOf: CALLERS,
  });
  return (text, request) => {
    const reply = parseReply(text, schema);
    if (!reply.ok) return reply;
    const error = findFailure(reply.value.effects);
    if (error !== undefined) return ok(failStep(toPrintable(error)));
    const problem =
      findExactProblem(role, reply.value, request) ??
      findRequestProblem(reply.value, request) ??
      findOperationProblem(declaration, reply.value, request.context);
    return problem === null ? reply : refuse(problem);
  };
}

function fieldsAmong(names: readonly string[]): Schema<Fields> {
  return FIELDS.check(z.refine((one) => Object.keys(one).every((key) => names.includes(key))));
}

function effect<Type extends string, Params>(type: Type, params: Schema<Params>) {
  return z.strictObject({ type: z.literal(type), params });
}

const NOTE = z.string().check(z.maxLength(2000));

const REQUEST = z
  .union([
    z.strictObject({ for: z.enum(['clock', 'trueTime', 'random']) }),
    z
      .strictObject({
        for: z.literal('choice'),
        options: list(matching(/^[^\p{Cs}]+$/u, 120), 1000, 1),
        weights: list(integer(1, 2_000_000), 1000),
        shared: z.exactOptional(matching(/^[^\p{Cc}\p{Cs}]+$/u, 250)),
      })
      .check(z.refine(({ options, weights }) => options.length === weights.length)),
  ])
  .check(z.refine((request) => request.for !== 'choice' || hasNoDuplicates(request.options)));

export function createEffectSchema({ roles }: Declaration, role: RoleDeclaration): Schema<Effect> {
  const past = z.partialRecord(z.enum(roles.flatMap(({ nodes }) => nodes)), integer());
  const message = object<Outgoing>({
    to: z.enum(roles.flatMap(({ name, nodes }) => nodes.map((node) => address(node, name)))),
    type: INPUT_TYPE,
    payload: FIELDS.check(
      z.refine((payload) => Object.keys(payload).every(isPayloadField)),
      z.refine((payload) => past.safeParse(payload[PAST_FIELD] ?? {}).success),
    ),
    request: matching(/^\P{Cc}*$/u, 240),
  });
  const name = z.enum([...listTimers(role), ...(role.machine ? [''] : [])]);
  const fires = role.machine ? z.union([name, INPUT_TYPE]) : name;
  const timer = { name, fires, key: z.union([z.literal(''), TITLE]) };
  const exact = { [EXACT_FIELD]: z.exactOptional(DATA) };
  const fact = z.discriminatedUnion('fact', [
    createDrawingSchema(roles.flatMap(({ nodes }) => nodes)),
    z.strictObject({ fact: z.literal('marked'), label: TITLE, data: DATA, past, ...exact }),
    z.strictObject({ fact: z.literal('failed'), ...PROBLEM }),
  ]);
  const schema = z.discriminatedUnion('type', [
    effect('send', list(message, 1, 1)),
    effect('reply', message),
    effect('setTimer', z.strictObject({ ...timer, range: range() })),
    effect('clearTimer', z.strictObject(timer)),
    z.strictObject({
      type: z.literal('persist'),
      params: z.exactOptional(fieldsAmong([...role.durable, EXACT_FIELD])),
    }),
    effect('request', REQUEST),
    effect('begin', z.strictObject({ operation: NAME, key: z.string(), args: FIELDS, ...exact })),
    effect(
      'end',
      z.strictObject({
        outcome: z.enum(['ok', 'fail', 'info']),
        value: z.exactOptional(DATA),
        error: z.exactOptional(TITLE),
        ...exact,
      }),
    ),
    effect('fact', list(fact, 1, 1)),
    effect(
      'note',
      z.union([NOTE, z.strictObject({ text: NOTE, why: z.enum(['choice', 'discard']) })]),
    ),
    effect('exit', z.literal(1)),
  ]);
  // A partial record's type allows undefined, which JSON cannot hold.
  return schema as Schema<Effect>;
}

/** The kernel merges a payload into the receiver's input, so it must not have its fields. */
function isPayloadField(key: string): boolean {
  if (isOwnKey(key) || key === CLASS) return !ESCAPED_FIELDS.includes(key);
  if ([PAST_FIELD, OWN_REPLY_FIELD, EXACT_FIELD].includes(key)) return true;
  return ESCAPED_FIELDS.includes(key.slice(1));
}

/** A process exits only if it fails, and a step that fails has no other effect. */
function findFailure(effects: readonly Effect[]): Problem | undefined {
  for (const { type, params } of effects) {
    if (type === 'exit') return { error: 'The code ended its own process.' };
    if (type === 'fact' && params[0]?.fact === 'failed') return params[0];
  }
  return undefined;
}

/** The kernel repeats a step until it has no request, so each request must be new. */
export function findRequestProblem(
  { changes, effects }: StepReply,
  { input }: Pick<StepRequest, 'input'>,
): string | null {
  const request = effects.find((one) => one.type === 'request')?.params;
  if (request === undefined) return null;
  if (effects.length > 1 || changes !== null) return 'a request is not alone in its step';
  const { choices = [], ...others } = getFields(input['$answers'] ?? null);
  const isNew =
    request.for === 'choice'
      ? Array.isArray(choices) && choices.length < MAX_CHOICES
      : !(request.for in others);
  return isNew ? null : 'it repeats a request';
}

/** The context names the open operation. It is checked after each step, so it can be trusted. */
function findOperationProblem(
  declaration: Declaration,
  { changes, effects }: StepReply,
  context: Fields,
): string | null {
  const model = findHistoryModel(declaration);
  const getOpen = (fields: Fields) => getFields(fields[RUNTIME_FIELD] ?? null)['operation'] ?? null;
  let open = getOpen(context);
  try {
    for (const { type, params } of effects) {
      if (type === 'begin') {
        if (open !== null) return 'an operation begins while another is open';
        open = params.operation;
        checkArguments(model, open, params.args);
      } else if (type === 'end') {
        if (typeof open !== 'string') return 'an operation ends that has not begun';
        checkResult(model, open, params);
        open = null;
      }
    }
  } catch {
    return 'an operation does not fit the model';
  }
  return getOpen({ ...context, ...changes }) === open ? null : 'it misstates its open operation';
}
