/**
 * The state machine of a role that the user wrote in XState. It has the user's states and
 * transitions, and each of its guards and actions asks the program.
 */
import { createMachine, enqueueActions } from 'xstate';
import type { AnyActorScope, AnyStateMachine, ExecutableActionObject } from 'xstate';
import type { Fields } from '../../base/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { withLine, type Problem } from '../../base/result.ts';
import type { Effect } from '../../kernel/effects.ts';
import type { PartInput } from '../../kernel/part.ts';
import { parseDelayId, readState, type Input, type MachineState } from '../../kernel/stepper.ts';
import type { RoleDeclaration } from '../program/declaration.ts';
import type { FunctionDeclaration, MachineDeclaration, MachineReply } from '../program/machine.ts';
import type { StateDeclaration, TransitionDeclaration } from '../program/machine.ts';
import { failStep, START, type Build, type StepReply } from '../program/program.ts';

export interface MachineNode {
  readonly build: Pick<Build, 'callMachine'>;
  readonly role: RoleDeclaration;
  readonly node: string;
  readonly tracer: ((reply: StepReply) => void) | null;
}

export function createUserMachine(
  site: MachineNode,
  declared: MachineDeclaration,
): AnyStateMachine {
  const runner = new StepRunner(site, declared);
  const initial = getInitialContext(site, declared);
  const restore = (input?: PartInput): Fields => ({ ...initial, ...input?.restored });
  const config = {
    id: site.role.name,
    ...toStateConfig(runner, declared.root),
    context: ({ input }: { readonly input?: PartInput }) => restore(input),
    // A finite limit also turns off the kernel's fast path, which would bypass `transition`.
    options: { maxIterations: MAX_MICROSTEPS },
  };
  // XState's types cannot describe a machine whose states are known only at run time.
  const machine: AnyStateMachine = createMachine(config as never, { delays: declared.delays });
  const { transition, getInitialSnapshot } = machine;
  machine.getInitialSnapshot = (scope, input) => {
    const start = (inner: AnyActorScope) => getInitialSnapshot(inner, input);
    const state = runner.takeStep(scope, restore(input), { type: START }, start);
    return state ?? machine.resolveState({ value: {}, context: restore(input), status: 'stopped' });
  };
  machine.transition = (before, input: Input, scope) => {
    if (before.status !== 'active') return before;
    const step = (inner: AnyActorScope) => transition(runner.receive(before), input, inner);
    return runner.takeStep(scope, before.context, input, step) ?? before;
  };
  return machine;
}

const MAX_MICROSTEPS = 1000;
const MAX_EFFECTS = 10_000;

/**
 * Leaves out the fields that differ between nodes, such as a list of peers, until they change.
 * Nodes that behave the same then have the same state, as symmetry reduction requires.
 */
function getInitialContext({ role, node }: MachineNode, { contexts }: MachineDeclaration): Fields {
  const isKept = ([field, value]: [string, Json]): boolean =>
    [...role.durable, ...role.show].includes(field) ||
    Object.values(contexts).every((other) => canonical(other[field] ?? null) === canonical(value));
  return Object.fromEntries(Object.entries(contexts[node] ?? {}).filter(isKept));
}

interface Args {
  readonly context: Fields;
  readonly event: Input;
}

/** Collects the effects of one step at a time, over all of its microsteps. */
class StepRunner {
  private input: Input = { type: START };
  private effects: Effect[] = [];
  /** The line of the step's first action, and then one line per effect. */
  private lines: number[] = [];
  private error: Problem | null = null;

  constructor(
    private readonly site: MachineNode,
    private readonly declared: MachineDeclaration,
  ) {}

  /** Passes the step's effects to the scope. Returns null if the step fails. */
  takeStep(
    scope: AnyActorScope,
    before: Fields,
    input: Input,
    step: (scope: AnyActorScope) => MachineState,
  ): MachineState | null {
    const { role, tracer } = this.site;
    [this.input, this.effects, this.lines, this.error] = [input, [], [0], null];
    let state: MachineState | null = null;
    let reply: StepReply;
    try {
      state = step({ ...scope, actionExecutor: (action) => this.runAfter(action) });
      if (state.status === 'error') throw state.error;
      reply = this.finishStep(before, state.context);
    } catch (error) {
      const problem = `XState reports: ${error instanceof Error ? error.message : String(error)}`;
      [state, reply] = [null, failStep(this.error ?? withLine(role.line, problem))];
    }
    tracer?.(reply);
    // The kernel's steppers read only an action's type and parameters.
    for (const effect of reply.effects) scope.actionExecutor(effect as ExecutableActionObject);
    return state;
  }

  receive(state: MachineState): MachineState {
    if (this.input.from === undefined) return state;
    const { context } = readState(state);
    const { changes } = this.call(this.declared.receive, { context, event: this.input });
    return changes ? { ...state, context: { ...context, ...changes } } : state;
  }

  /** Calls one of the user's functions, and keeps its effects. Throws if it fails. */
  call(index: number, args: Args, value: Json = null): Exclude<MachineReply, Problem> {
    const { build, node } = this.site;
    const event = args.event.type === 'xstate.init' ? { type: args.event.type } : args.event;
    const { input, lines } = this;
    const reply = build.callMachine({ node, index, value, context: args.context, input, event });
    if ('error' in reply) {
      this.error = reply;
      throw new Error(reply.error);
    }
    lines[0] ||= reply.lines[0] ?? 0;
    reply.effects.forEach((effect, n) => this.emit(effect, reply.lines[n + 1]));
    return reply;
  }

  private emit(effect: Effect, line = 0): void {
    if (this.effects.push(effect) > MAX_EFFECTS) throw new Error('one step has too many effects.');
    this.lines.push(line);
  }

  /** Runs the actions that XState adds for `after`. A delay's length is its function's index. */
  private runAfter({ type, params, info }: ExecutableActionObject): void {
    const { id, delay, sendId }: { id: string; delay?: number; sendId: string } = Object(params);
    if (type === 'xstate.cancel')
      this.emit({ type: 'clearTimer', params: parseDelayId(sendId, sendId) });
    if (type !== 'xstate.raise' || delay === undefined) return;
    const last = this.call(delay, info).effects.at(-1);
    if (last?.type !== 'setTimer') throw new Error('a delay must set a timer');
    this.effects.splice(-1, 1, { ...last, params: { ...last.params, ...parseDelayId(id, id) } });
  }

  /** Changed durable fields are written before the step's other effects. */
  private finishStep(before: Fields, after: Fields): StepReply {
    const { role } = this.site;
    const [first, ...lines] = this.lines;
    const line = first || role.line;
    const writes = role.durable.some(
      (field) => canonical(before[field] ?? null) !== canonical(after[field] ?? null),
    );
    return {
      changes: null,
      effects: writes ? [{ type: 'persist' }, ...this.effects] : this.effects,
      lines: writes ? [line, line, ...lines] : [line, ...lines],
    };
  }
}

function toStateConfig(runner: StepRunner, state: StateDeclaration): object {
  const { id, type, history, target, initial, output } = state;
  const toActions = (actions: readonly FunctionDeclaration[]) =>
    actions.map((action) => toAction(runner, action));
  const toTransitions = (transitions: readonly TransitionDeclaration[]) =>
    transitions.map(({ target: targets, reenter, guard, actions }) => ({
      ...(targets.length > 0 && { target: targets }),
      ...(guard && { guard: toGuard(runner, guard) }),
      reenter,
      actions: toActions(actions),
    }));
  return {
    ...(id !== null && { id }),
    type,
    history,
    ...(target.length > 0 && { target }),
    ...(initial && { initial: { target: initial.target[0], actions: toActions(initial.actions) } }),
    ...(output !== null && { output: (args: Args) => runner.call(output, args).result }),
    entry: toActions(state.entry),
    exit: toActions(state.exit),
    on: mapValues(state.on, toTransitions),
    after: mapValues(state.after, toTransitions),
    ...(state.always.length > 0 && { always: toTransitions(state.always) }),
    ...(state.onDone.length > 0 && { onDone: toTransitions(state.onDone) }),
    states: mapValues(state.states, (child) => toStateConfig(runner, child)),
  };
}

function toGuard(runner: StepRunner, { index, name }: FunctionDeclaration): object {
  const guard = createGuard((value, args) => runner.call(index, args, value).result === true);
  return Object.assign(guard, { rule: { name } });
}

function toAction(runner: StepRunner, { index, name }: FunctionDeclaration): object {
  const action = enqueueActions(({ enqueue, check }) => {
    const perform = (value: Json, args: Args): boolean => {
      const { changes, raised } = runner.call(index, args, value);
      if (changes) enqueue.assign(() => changes);
      for (const event of raised) enqueue.raise(event);
      return true;
    };
    check(createGuard(perform));
  });
  return Object.assign(action, { handler: { name } });
}

/** Only a guard's `check` method gets the state value, which the user's `stateIn` needs. */
function createGuard(test: (value: Json, args: Args) => boolean): () => boolean {
  const check = (state: MachineState, args: Args): boolean => test(readState(state).value, args);
  return Object.assign(() => false, { check });
}

function mapValues<From, To>(
  record: { readonly [key: string]: From },
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
