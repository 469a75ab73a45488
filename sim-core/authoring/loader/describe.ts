/** Calls a protocol's `describe` with a `sim` that collects its declarations. */
import { CALLS_RETURN } from '../../conventions/calls-return.ts';
import type { DownLimit } from '../../conventions/down-limits.ts';
import { MODELS_BY_CLAIM, PUBLIC_MODELS } from '../../checkers/protocol-models.ts';
import type { Protocol } from '../api/protocol.ts';
import type { Sim } from '../api/sim.ts';
import { findConsistencyProblem } from '../program/consistency.ts';
import type { ConsistencyDeclaration, FaultDeclaration } from '../program/declaration.ts';
import type { ClaimDeclaration, Declaration, RoleDeclaration } from '../program/declaration.ts';
import { UsageError } from '../program/errors.ts';
import { MAX_STORY_STEPS } from '../program/lesson.ts';
import { SLEEP_TIMER, WAIT_TIMER, type Setup } from '../program/program.ts';
import { toOptions, toRange } from '../runtime/arguments.ts';
import type { ProtocolModule } from './create-program.ts';
import { declareAssignment } from '../runtime/declare/assignment.ts';
import { checkLies, declareByzantine } from '../runtime/declare/byzantine.ts';
import { checkBudgets, toBreaks, toBudgets, toClaim } from '../runtime/declare/checks.ts';
import { toConstraint, toHistoryModel, toNamed, toParameter } from '../runtime/declare/checks.ts';
import {
  checkEnvironment,
  declareClock,
  declareFault,
  declareLinks,
} from '../runtime/declare/faults.ts';
import { declareDownLimit, getDefaultDuration } from '../runtime/declare/faults.ts';
import { declareLesson, declareQuestion, declareStep } from '../runtime/declare/lesson.ts';
import { checkMachineFiles, declareMachine } from '../xstate/runtime/declare-machine.ts';
import { addRole, declareRole } from '../runtime/declare/role.ts';
import { requireDescribing } from '../runtime/definition.ts';
import type { Definition, RoleDefinition, UserFunction } from '../runtime/definition.ts';
import { API_OBJECTS } from '../runtime/memory/snapshot.ts';
import { happensBefore, precedes } from '../runtime/read-history.ts';
import { readInFlight, readTime } from '../runtime/read-system.ts';
import { findWaits, isSilent } from '../runtime/waits.ts';

export interface Described {
  readonly definition: Definition;
  readonly declaration: Declaration;
}

/** Throws if the protocol has a mistake. */
export function describeProtocol(
  { describe, file }: Protocol,
  setup: Setup,
  module: Omit<ProtocolModule, 'file' | 'load'>,
): Described {
  const { hasOldRules = false, isImported = false, texts } = module;
  const definition: Definition = {
    file,
    hasOldRules,
    isImported,
    readClosure: module.readClosure ?? null,
    findLoops: module.findLoops ?? null,
    texts: texts ?? null,
    listsKeys: setup.listsKeys ?? true,
    roles: [],
    roleByNode: new Map(),
    foreignRoles: new Map(setup.foreignRoles?.map((role) => [role.name, role])),
    claims: [],
    constraints: [],
    outcomes: [],
    model: null,
    byzantine: null,
    isDescribing: true,
    reading: null,
  };
  const draft = createDraft();
  // The methods accept any value, and validate it themselves.
  describe(createSim(definition, draft, setup) as never);
  for (const { name, nodes } of definition.foreignRoles.values()) {
    if (!definition.roles.some((one) => one.name === name))
      addRole(definition, name, { names: nodes }, {});
  }
  definition.isDescribing = false;
  if (definition.roles.length === 0) {
    throw new UsageError('The protocol has no nodes. Declare a role with sim.role.');
  }
  if (!hasOldRules) addWaits(definition.roles, describe, module);
  const { downLimits: unresolved, ...declared } = draft;
  const downLimits = unresolved.map((resolve) => resolve());
  const constraints = definition.constraints.map(({ id, title, line }) => ({ id, title, line }));
  const declaration: Declaration = {
    ...declared,
    ...(hasOldRules && { hasOldRules }),
    ...(downLimits.length > 0 && { downLimits }),
    ...(constraints.length > 0 && { constraints }),
    duration: draft.duration ?? getDefaultDuration({ faults: draft.faults, downLimits }),
    ...(draft.duration === null && !hasOldRules && { isOpenEnded: true }),
    ...(expectsWaits(definition, draft, setup) && { expectsWaits: true }),
    roles: definition.roles.map(toRoleDeclaration),
    claims: definition.claims.map(({ condition: _, explain: __, ...claim }) => claim),
  };
  checkMachineFiles(definition);
  checkEnvironment(definition, declaration);
  checkLies(definition);
  checkBudgets(declaration);
  const problem = findConsistencyProblem(declaration);
  if (problem !== null) throw new UsageError(problem);
  return { definition, declaration };
}

function addWaits(
  roles: readonly RoleDefinition[],
  describe: object,
  { texts, hidesState = false, readClosure }: Omit<ProtocolModule, 'file' | 'load'>,
): void {
  const seen = { texts: texts ?? [String(describe)], isComplete: texts !== undefined };
  for (const role of roles) {
    const waits = findWaits(role, roles, {
      ...seen,
      hasPackages: hidesState,
      describe,
      readClosure,
    });
    if (waits) role.waits = waits;
  }
}

/** True if the variant breaks a claim about the end, or the claim that operations return. */
function expectsWaits({ claims }: Definition, { variants }: Draft, { variant }: Setup): boolean {
  const { breaks = [] } = variants.find(({ id }) => id === (variant ?? id)) ?? {};
  const names = claims.flatMap(({ id, title, kind }) => (kind === 'atEnd' ? [id, title] : []));
  return breaks.some(({ claim }) => claim === CALLS_RETURN || names.includes(claim));
}

type Derived = 'roles' | 'claims' | 'constraints' | 'duration' | 'downLimits';

type Writable<Type> = { -readonly [Field in keyof Type]: Type[Field] };

type Draft = Writable<Omit<Declaration, Derived>> & {
  duration: number | null;
  readonly downLimits: (() => DownLimit)[];
};

const MAIN = { id: 'main', title: 'main', line: 0, breaks: [] };

function createDraft(): Draft {
  const noBudgets = { maxCrashes: null, maxLosses: null, maxDuplicates: null };
  return {
    variants: [MAIN],
    parameters: [],
    link: 'unordered',
    network: [],
    syncLatency: null,
    faults: [],
    downLimits: [],
    clocks: [],
    byzantine: null,
    duration: null,
    linearizable: null,
    consistency: [],
    budgets: { line: 0, maxTimeouts: {}, ...noBudgets, longTimers: [] },
  };
}

type Method = (...args: unknown[]) => unknown;
type Readers = 'inFlight' | 'now' | 'happensBefore' | 'precedes';
type Declarers = Record<Exclude<keyof Sim<never>, Readers>, Method>;

function createSim(definition: Definition, draft: Draft, setup: Setup): object {
  const methods = Object.entries(createDeclarers(definition, draft, setup)).map(
    ([name, method]) => [
      name,
      (...args: unknown[]) => {
        requireDescribing(definition, `sim.${name}`);
        return method(...args);
      },
    ],
  );
  const sim: object = Object.freeze({
    ...Object.fromEntries(methods),
    happensBefore,
    precedes,
    get inFlight() {
      return readInFlight(definition);
    },
    get now() {
      return readTime(definition);
    },
  });
  API_OBJECTS.add(sim);
  return sim;
}

function createHistoryDeclarers(
  definition: Definition,
  draft: Draft,
): Pick<
  Declarers,
  'linearizable' | 'sequentiallyConsistent' | 'causallyConsistent' | 'serializable'
> {
  const listOperations = (): object => {
    const names = Object.keys(definition.model?.operations ?? {});
    const operations = Object.freeze(Object.fromEntries(names.map((name) => [name, name])));
    API_OBJECTS.add(operations);
    return operations;
  };
  const addClaim = (id: ConsistencyDeclaration['id'], method: string, args: unknown[]): object => {
    const declared = toHistoryModel(definition, method, MODELS_BY_CLAIM[id], args);
    draft.consistency = [...draft.consistency, { ...declared, id }];
    return listOperations();
  };
  return {
    linearizable(...args) {
      if (draft.linearizable)
        throw new UsageError('A protocol can call sim.linearizable only once.');
      draft.linearizable = toHistoryModel(definition, 'sim.linearizable', PUBLIC_MODELS, args);
      return listOperations();
    },
    sequentiallyConsistent: (...args) =>
      addClaim('sequentially-consistent', 'sim.sequentiallyConsistent', args),
    causallyConsistent: (...args) =>
      addClaim('causally-consistent', 'sim.causallyConsistent', args),
    serializable: (options) => addClaim('serializable', 'sim.serializable', ['database', options]),
  };
}

function createDeclarers(definition: Definition, draft: Draft, setup: Setup): Declarers {
  const claim =
    (kind: ClaimDeclaration['kind']): Method =>
    (...args) =>
      void definition.claims.push(toClaim(definition, kind, args));
  const fault =
    (type: FaultDeclaration['type']): Method =>
    (who, options) =>
      void (draft.faults = [...draft.faults, declareFault(definition, type, who, options)]);
  const clock =
    (type: 'skew' | 'drift'): Method =>
    (who, value) =>
      void (draft.clocks = [...draft.clocks, declareClock(definition, type, who, value)]);
  return {
    ...createVariantDeclarers(definition, draft, setup),
    role: (name, options) => declareRole(definition, name, options),
    machine: (...args) => declareMachine(definition, args),
    network(settings) {
      const { link, ...links } = declareLinks(definition, settings);
      draft.link = link ?? draft.link;
      draft.network = [...draft.network, links];
    },
    disk(settings) {
      const { syncLatency } = toOptions(settings, 'sim.disk', ['syncLatency']);
      draft.syncLatency = toRange(syncLatency, '“syncLatency”');
    },
    crash: fault('crash'),
    pause: fault('pause'),
    partition: fault('partition'),
    clockJump: fault('clockJump'),
    maxDown: (count, who) => void draft.downLimits.push(declareDownLimit(definition, count, who)),
    byzantine: (who, options) =>
      void (draft.byzantine = declareByzantine(definition, who, options)),
    skew: clock('skew'),
    drift: clock('drift'),
    duration: (time) => void (draft.duration = toRange(time, 'The duration').high),
    always: claim('always'),
    atEnd: claim('atEnd'),
    possible: claim('possible'),
    everyStep: claim('everyStep'),
    forAllPairs: claim('forAllPairs'),
    ...createHistoryDeclarers(definition, draft),
    explore: (budgets) => void (draft.budgets = toBudgets(definition, draft.budgets, budgets)),
    constraint: (name, condition) =>
      void definition.constraints.push(toConstraint(definition, name, condition)),
    ...createTeachingDeclarers(definition, draft),
  };
}

function createTeachingDeclarers(
  definition: Definition,
  draft: Draft,
): Pick<Declarers, 'lesson' | 'question' | 'step' | 'assignment'> {
  const requireFirst = (name: 'lesson' | 'question' | 'assignment'): void => {
    if (draft[name]) throw new UsageError(`A protocol can call sim.${name} only once.`);
  };
  return {
    lesson(options) {
      requireFirst('lesson');
      draft.lesson = declareLesson(definition, options);
    },
    question(...args) {
      requireFirst('question');
      draft.question = declareQuestion(definition, args);
    },
    step(text, event) {
      draft.steps = [...(draft.steps ?? []), declareStep(definition, text, event)];
      if (draft.steps.length > MAX_STORY_STEPS)
        throw new UsageError(`A lesson can have at most ${MAX_STORY_STEPS} steps.`);
    },
    assignment(options) {
      requireFirst('assignment');
      draft.assignment = declareAssignment(definition, options);
    },
  };
}

function createVariantDeclarers(
  definition: Definition,
  draft: Draft,
  setup: Setup,
): Pick<Declarers, 'variant' | 'defaultVariant' | 'parameter'> {
  return {
    variant(name, options) {
      const named = toNamed(definition, 'variant', name, draft.variants);
      draft.variants = [...draft.variants, { ...named, breaks: toBreaks(options) }];
      return setup.variant === named.id;
    },
    defaultVariant(name, options) {
      const [first, ...others] = draft.variants;
      if (first !== MAIN) throw new UsageError('A protocol has only one default variant.');
      const named = toNamed(definition, 'variant', name, others);
      draft.variants = [{ ...named, breaks: toBreaks(options) }, ...others];
      return setup.variant === null || setup.variant === named.id;
    },
    parameter(name, defaultValue, options) {
      const named = toNamed(definition, 'parameter', name, draft.parameters);
      const parameter = toParameter(named, setup, defaultValue, options);
      draft.parameters = [...draft.parameters, parameter];
      return parameter.value;
    },
  };
}

function toRoleDeclaration(definition: RoleDefinition): RoleDeclaration {
  const { messages, timers, hooks, commands, isEndless, waits, hasTags: _, ...role } = definition;
  const script = hooks.get('script');
  for (const name of script || commands.size > 0 || role.serves ? [SLEEP_TIMER, WAIT_TIMER] : []) {
    const handler = timers.get(name);
    if (handler)
      throw new UsageError(
        `${role.serves ? 'serve' : 'The script'} uses a timer called “${name}”. Rename this one.`,
        handler.line,
      );
  }
  const list = (handlers: Map<string, UserFunction>) =>
    [...handlers].map(([name, { line }]) => ({ name, line }));
  return {
    ...role,
    messages: list(messages),
    timers: list(timers),
    machine: role.machine?.declaration ?? null,
    script: script
      ? {
          line: script.line,
          ...(hooks.has('until') && { rounds: isEndless ? 'endless' : 'until' }),
          ...(isSilent(String(script.call)) && { isSilent: true }),
        }
      : null,
    ...(waits && !waits.isComputed && !waits.hasComputedReplies && { waitsFor: waits.types }),
    ...(waits?.mentions && { mentions: waits.mentions }),
    ...(hooks.has('onStart') && { hasOnStart: true }),
    ...(hooks.has('onRestart') && { restartLine: hooks.get('onRestart')?.line ?? 0 }),
    ...(commands.size > 0 && {
      commands: [...commands.values()].map(({ name, line, args }) => ({ name, line, args })),
    }),
  };
}
