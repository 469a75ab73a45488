/** Validates the declaration that a sandbox returns, so that the engine can rely on it. */
import { MAX_DELAY } from '../../base/time.ts';
import * as z from 'zod/mini';
import { FEATURES, MAX_TASK_LENGTH, type Assignment } from '../../conventions/assignment.ts';
import { CLASS, isOwnKey } from '../../conventions/packed.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { MODELS } from '../../checkers/models/all.ts';
import { MODELS_BY_CLAIM } from '../../checkers/protocol-models.ts';
import { hasNoDuplicates } from '../../spec/field-schemas.ts';
import { findConsistencyProblem } from '../program/consistency.ts';
import { ADDED_CLAIM_IDS, MAX_MENTIONS } from '../program/declaration.ts';
import type * as Declared from '../program/declaration.ts';
import type { Declaration } from '../program/declaration.ts';
import { describeError } from '../program/errors.ts';
import { MAX_ROUNDS } from '../program/fault-rounds.ts';
import { MAX_STORY_STEPS } from '../program/lesson.ts';
import { checkBudgets } from '../runtime/declare/checks.ts';
import { findConflict } from '../runtime/declare/faults.ts';
import { LESSON, QUESTION, STEP } from '../replies/parse-lesson.ts';
import { canCreateMachine, MACHINE, MAX_EVENT_TYPES } from '../xstate/parse-machine.ts';
import {
  ARGUMENTS,
  CHANCE,
  DATA,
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

export interface Description {
  readonly title: string;
  readonly declaration: Declaration;
}

export function parseDescription(text: string): Result<Description> {
  const failure = parseReply(text, z.strictObject(PROBLEM));
  if (failure.ok) return err(toPrintable(failure.value));
  const parsed = parseReply(text, object<Description>({ title: TITLE, declaration: DECLARATION }));
  if (!parsed.ok) return parsed;
  const { declaration } = parsed.value;
  const problem = findProblem(declaration);
  if (problem !== null) return refuse(problem);
  try {
    checkBudgets(declaration);
    return ok(parsed.value);
  } catch (error) {
    return err(toPrintable(describeError(error, '')));
  }
}

const MAX_NODES = 64;
const MAX_ITEMS = 256;

const line = LINE;
const NAMED = { line, id: matching(/^[a-z0-9]+(?:-[a-z0-9]+)*$/, 64), title: TITLE };
const NODES = list(NAME, MAX_NODES, 1).check(z.refine(hasNoDuplicates));
const FIELD = matching(/^\P{Cc}*$/u, 240).check(z.refine((key) => isOwnKey(key) || key === CLASS));
const FIELD_NAMES = list(FIELD, MAX_ITEMS).check(z.refine(hasNoDuplicates));
const handlers = (name: Schema<string>) =>
  list(object<Declared.HandlerDeclaration>({ line, name }), MAX_EVENT_TYPES);
const VALUE = integer(Number.MIN_SAFE_INTEGER);
const BUDGET = z.nullable(integer());

const VARIANT = object<Declared.VariantDeclaration>({
  ...NAMED,
  breaks: list(z.strictObject({ claim: TITLE, rate: z.nullable(CHANCE) }), MAX_ITEMS),
});

const PARAMETER = object<Declared.ParameterDeclaration>({
  ...NAMED,
  id: matching(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/, 32),
  defaultValue: VALUE,
  min: VALUE,
  max: VALUE,
  unit: z.enum(['ms', '']),
  value: VALUE,
}).check(z.refine(({ min, defaultValue, max }) => min <= defaultValue && defaultValue <= max));

const COMMAND = object<Declared.CommandDeclaration>({
  line,
  name: NAME,
  args: ARGUMENTS,
});

const ROLE = object<Declared.RoleDeclaration>({
  line,
  name: NAME,
  nodes: NODES,
  state: z.record(FIELD, DATA),
  durable: FIELD_NAMES,
  show: FIELD_NAMES,
  symmetric: z.boolean(),
  messages: handlers(z.union([INPUT_TYPE, z.literal('*')])),
  serves: z.optional(list(INPUT_TYPE, MAX_ITEMS, 1)),
  timers: handlers(TIMER),
  script: z.nullable(
    object<Declared.ScriptDeclaration>({
      line,
      rounds: z.optional(z.enum(['endless', 'until'])),
      isSilent: z.optional(z.literal(true)),
    }),
  ),
  waitsFor: z.optional(list(INPUT_TYPE, MAX_EVENT_TYPES)),
  mentions: z.optional(list(INPUT_TYPE, MAX_MENTIONS)),
  hasOnStart: z.optional(z.literal(true)),
  restartLine: z.optional(LINE),
  mayWaitForever: z.optional(z.literal(true)),
  commands: z.optional(list(COMMAND, MAX_ITEMS, 1)),
  machine: z.nullable(MACHINE),
}).check(
  z.refine(({ state, durable, show, machine }) =>
    // A machine may show an optional field.
    [...durable, ...(machine ? [] : show)].every((field) => Object.hasOwn(state, field)),
  ),
);

const LINK = object<Declared.LinkDeclaration>({
  line,
  from: z.nullable(NODES),
  to: z.nullable(NODES),
  latency: z.optional(range()),
  tailLatency: z.optional(z.strictObject({ chance: CHANCE, latency: range() })),
  lossRate: z.optional(CHANCE),
  duplicationRate: z.optional(CHANCE),
});

const FAULT = object<Declared.FaultDeclaration>({
  line,
  type: z.enum(['crash', 'pause', 'partition', 'clockJump']),
  nodes: NODES,
  count: integer(1, MAX_NODES),
  chance: CHANCE,
  at: z.nullable(range()),
  afterSending: z.nullable(INPUT_TYPE),
  lasts: z.nullable(range()),
  from: z.nullable(NODES),
  jump: z.optional(z.strictObject({ by: range(-MAX_DELAY), movesTimers: z.boolean() })),
  repeats: z.optional(z.strictObject({ every: range(), times: integer(1, MAX_ROUNDS) })),
}).check(
  z.refine(({ type, jump }) => (type === 'clockJump') === (jump !== undefined)),
  z.refine(({ repeats, at, lasts, jump }) => !repeats || (at !== null && !!(lasts ?? jump))),
  z.refine(({ count, nodes }) => count <= nodes.length),
  z.refine(({ type, at }) => type === 'crash' || at !== null),
  z.refine(({ type, lasts }) => type !== 'pause' || lasts !== null),
);

const CLOCK = object<Declared.ClockDeclaration>({
  line,
  type: z.enum(['skew', 'drift']),
  nodes: NODES,
  range: range(-MAX_DELAY),
}).check(z.refine((one) => one.type === 'skew' || Math.max(-one.range.low, one.range.high) <= 5e5));

const BYZANTINE = object<Declared.ByzantineDeclaration>({
  line,
  nodes: NODES,
  count: integer(0, MAX_NODES),
}).check(z.refine(({ count, nodes }) => count <= nodes.length));

const CLAIM = object<Declared.ClaimDeclaration>({
  ...NAMED,
  kind: z.enum(['always', 'atEnd', 'possible', 'everyStep', 'forAllPairs']),
  usesHistory: z.boolean(),
  isTimed: z.boolean(),
  nodes: list(NAME, MAX_ITEMS),
});

const LINEARIZABLE = object<Declared.LinearizableDeclaration>({
  line,
  model: NAME,
  initial: z.optional(DATA),
}).check(
  z.refine(({ model, initial }) =>
    MODELS.some((one) => one.name === model && (initial === undefined || one.holds(initial))),
  ),
);

const CONSISTENCY = object<Declared.ConsistencyDeclaration>({
  line,
  id: z.enum(['sequentially-consistent', 'causally-consistent', 'serializable']),
  model: NAME,
  initial: z.optional(DATA),
}).check(
  z.refine(({ id, model, initial }) =>
    MODELS_BY_CLAIM[id].some(
      (one) => one.name === model && (initial === undefined || one.holds(initial)),
    ),
  ),
);

const ASSIGNMENT = object<Assignment>({
  roles: NODES,
  task: matching(/^[^\p{Cc}\p{Cs}]+$/u, MAX_TASK_LENGTH),
  source: z.union([z.literal(''), TITLE]),
  sends: z.nullable(list(INPUT_TYPE, MAX_ITEMS, 1)),
  forbids: list(z.enum(FEATURES), FEATURES.length),
});

const DECLARATION: Schema<Declaration> = object<Declaration>({
  variants: list(VARIANT, MAX_ITEMS, 1),
  parameters: list(PARAMETER, MAX_ITEMS),
  roles: list(ROLE, MAX_NODES, 1),
  link: z.enum(['unordered', 'fifo', 'tcp']),
  network: list(LINK, MAX_ITEMS),
  syncLatency: z.nullable(range()),
  faults: list(FAULT, MAX_ITEMS),
  downLimits: z.optional(list(z.strictObject({ nodes: NODES, max: integer() }), MAX_ITEMS, 1)),
  clocks: list(CLOCK, MAX_ITEMS),
  byzantine: z.nullable(BYZANTINE),
  hasOldRules: z.optional(z.literal(true)),
  duration: integer(0, MAX_DELAY),
  isOpenEnded: z.optional(z.literal(true)),
  isGraded: z.optional(z.literal(true)),
  expectsWaits: z.optional(z.literal(true)),
  claims: list(CLAIM, MAX_ITEMS),
  constraints: z.optional(list(object<Declared.Named>(NAMED), MAX_ITEMS, 1)),
  linearizable: z.nullable(LINEARIZABLE),
  consistency: list(CONSISTENCY, MAX_ITEMS),
  budgets: object<Declared.BudgetDeclaration>({
    line,
    maxTimeouts: z.record(z.string(), BUDGET),
    maxCrashes: BUDGET,
    maxLosses: BUDGET,
    maxDuplicates: BUDGET,
    longTimers: list(TIMER, MAX_ITEMS),
  }),
  assignment: z.optional(ASSIGNMENT),
  lesson: z.optional(LESSON),
  question: z.optional(QUESTION),
  steps: z.optional(list(STEP, MAX_STORY_STEPS, 1)),
});

/** Checks that names are distinct, and that each node which is named exists. */
function findProblem(declaration: Declaration): string | null {
  const { variants, parameters, roles, network, faults, clocks, claims } = declaration;
  const nodes = roles.flatMap((role) => role.nodes);
  const names = [
    nodes,
    roles.map(({ name }) => name),
    variants.map(({ id }) => id),
    parameters.map(({ id }) => id),
    [...ADDED_CLAIM_IDS, ...claims.map(({ id }) => id)],
  ];
  if (!names.every(hasNoDuplicates)) return 'it declares a name twice';
  if (findConsistencyProblem(declaration)) return 'its claims about the history conflict';
  if (nodes.length > MAX_NODES) return `it declares over ${MAX_NODES} nodes`;
  if (faults.some((fault) => findConflict(fault, faults))) return 'its faults conflict';
  if (!roles.every(canCreateMachine)) return 'XState rejects one of its machines';
  if (declaration.assignment?.roles.some((role) => !roles.some(({ name }) => name === role)))
    return 'its assignment names an unknown role';
  const named = [
    ...[...faults, ...clocks, ...claims].flatMap((one) => one.nodes),
    ...[...faults, ...network].flatMap(({ from }) => from ?? []),
    ...(declaration.downLimits ?? []).flatMap((one) => one.nodes),
    ...(declaration.byzantine?.nodes ?? []),
    ...network.flatMap(({ to }) => to ?? []),
  ];
  const unknown = named.find((node) => !nodes.includes(node));
  return unknown === undefined ? null : `there is no node “${unknown}”`;
}
