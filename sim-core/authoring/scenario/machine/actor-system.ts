/**
 * The actors of one node during one step: the role's own machine, its child machines, and the bound
 * actors that stand for promises and callbacks. A test compares it with XState's `createActor`.
 */
import type { AnyActorScope } from 'xstate';
import { assert } from '../../../base/assert.ts';
import { getItem } from '../../../base/checked.ts';
import { getFields, getOwn, type Fields } from '../../../base/fields.ts';
import type { Json } from '../../../base/json.ts';
import { formatShortData } from '../../../base/packed.ts';
import type { PartInput } from '../../../kernel/part.ts';
import type { Input, MachineState } from '../../../kernel/stepper.ts';
import { nameChild, SAVED_FIELD } from '../../program/machine.ts';
import type { InvokeDeclaration, LocalAction } from '../../program/machine.ts';
import type { MachineDeclaration, MachineResult } from '../../program/machine.ts';
import { isReplyToCall } from '../../program/payload.ts';
import { RUNTIME_FIELD } from '../../program/program.ts';
import { Actor, type ActorLogic } from './actor.ts';
import type { Args, ChartCalls, Statechart } from './chart.ts';
import { DelayedEvents } from './delayed.ts';
import { takeMacrostep, type Environment } from './macrostep.ts';
import { readSaved, restoreState, storeActors, type Invocations } from './saved.ts';
import type { MachineStep } from './step.ts';

export interface Statecharts {
  readonly declared: MachineDeclaration;
  readonly own: Statechart;
  readonly children: readonly Statechart[];
}

const MAX_DEPTH = 20;
const MAX_EVENTS = 10_000;

export class ActorSystem implements ChartCalls, ActorLogic, Environment {
  readonly delayed: DelayedEvents;
  private readonly root: Actor;
  /** Every actor of this step, oldest first. */
  private readonly actors: Actor[] = [];
  /** The actor whose macrostep is in progress. */
  private current: Actor;
  /** The actors to which an entry action has sent, before their state invokes them. */
  private readonly expected = new Map<InvokeDeclaration, Actor>();
  private events = 0;

  constructor(
    readonly step: MachineStep,
    private readonly charts: Statecharts,
    readonly scope: AnyActorScope,
  ) {
    this.current = this.root = this.add(null, null);
    this.delayed = new DelayedEvents(step);
  }

  /** Starts the machine, or restores its durable state. */
  start(given: PartInput, restore: (input: PartInput) => Fields): MachineState {
    const { root, charts, step } = this;
    const input = this.renewContext(given);
    const context = restore(input);
    const saved = readSaved(context);
    if (saved?.value === undefined) {
      this.runMachine(root, (scope) => charts.own.start(scope, input));
    } else {
      root.state = restoreState(charts.own.machine, { ...saved, context });
      this.load(root, saved.invoked ?? {}, false);
      const hasTimers = this.actors.some((one) =>
        one.listActiveStates().some(({ after }) => Object.keys(after).length > 0),
      );
      const text = `restores ${formatShortData(saved.value)}`;
      step.emit({ type: 'note', params: hasTimers ? `${text}, but not its timers` : text });
    }
    root.launch();
    return this.finish();
  }

  /** Gives the step's input to the actor that it is for. */
  receive(before: MachineState): MachineState {
    const { root, step } = this;
    const runtime = getFields(before.context[RUNTIME_FIELD] ?? null);
    root.state = before;
    if (before.status === 'active') root.resume();
    // Only `storeActors` writes this field.
    if (this.charts.declared.invokes)
      this.load(root, (runtime['invoked'] ?? {}) as Invocations, true);
    this.delayed.load(runtime['delayed'] ?? null, (name) => this.find(name));
    this.deliver(step.input);
    return this.finish();
  }

  call(
    index: number,
    args: Args,
    value: Json = null,
    entering: readonly InvokeDeclaration[] = [],
  ): MachineResult {
    const actor = this.current;
    const reply = this.ask(actor, index, args, value);
    this.perform(actor, reply, entering);
    return reply;
  }

  invoke(invoke: InvokeDeclaration, args: Args): void {
    const parent = this.current;
    const input = this.call(invoke.input, args).result;
    const actor = this.expected.get(invoke) ?? this.add(parent, invoke);
    this.expected.delete(invoke);
    if (
      invoke.systemId !== null &&
      this.listSystem().some(([id, one]) => id === invoke.systemId && one !== actor)
    )
      this.step.fail(`Two actors have the systemId “${invoke.systemId}”.`);
    actor.input = input;
    parent.children.set(actor.name, actor);
    parent.defer(() => actor.launch());
    const { chart } = actor;
    if (chart === null) return;
    this.runMachine(actor, (scope) => {
      const { changes } = this.call(invoke.run, { context: {}, event: { type: 'xstate.init' } });
      return chart.start(scope, { context: changes ?? {} });
    });
  }

  cancelInvoke({ id }: InvokeDeclaration): void {
    const child = this.current.children.get(nameChild(this.current.name, id));
    if (child) this.current.stopChild(child);
  }

  begin(actor: Actor): void {
    if (actor.chart !== null) return;
    const { result } = this.runBound(actor, { type: 'xstate.init' });
    actor.callId = typeof result === 'string' ? result : null;
  }

  handle(actor: Actor, event: Input): void {
    this.count();
    const { state, chart } = actor;
    if (chart === null || state === null) return void this.runBound(actor, event);
    this.runMachine(actor, (scope) => chart.transition(state, event, scope));
    if (actor !== this.root || actor.outcome?.does !== 'fail') return;
    const cause = this.actors.findLast((one) => one !== actor && one.outcome?.does === 'fail');
    const error = formatShortData(actor.outcome.value, 200);
    this.step.fail(
      `The actor “${cause?.invoke?.actor}” fails with ${error}, and no state handles the error. ` +
        'Add onError to its invoke.',
      cause?.outcome?.line,
    );
  }

  release(actor: Actor): void {
    const { name, invoke, outcome } = actor;
    this.delayed.cancel(actor);
    const timer = invoke?.timer;
    // A busy parent stops late, so its successor may already have set the same timer again.
    const isReplaced = this.actors.some(
      (one) => one.status === 'running' && one.name === name && one.invoke?.timer === timer,
    );
    if (timer && !outcome && !isReplaced)
      this.step.emit({ type: 'clearTimer', params: { name: timer, key: name, fires: timer } });
  }

  ask(actor: Actor, index: number, args: Args, value: Json = null): MachineResult {
    const { [RUNTIME_FIELD]: runtime, [SAVED_FIELD]: saved } = args.context;
    const context =
      runtime === undefined && saved === undefined ? args.context : omitActors(args.context);
    const { type } = args.event;
    const event =
      type === 'xstate.init' ? { type, ...(actor.parent && { input: actor.input }) } : args.event;
    const system = this.actors.length > 1 ? this.listSystem() : [];
    const request = {
      index,
      value,
      context,
      event,
      ...(actor.parent && { actor: actor.name }),
      ...(system.length > 0 && {
        system: Object.fromEntries(system.map(([id, one]) => [id, one.name])),
      }),
    };
    const first = this.step.call(request);
    const reply = first.needsSnapshots
      ? this.step.call({ ...request, snapshots: listSnapshots(this.actors) })
      : first;
    const last = reply.local?.at(-1);
    if (!actor.parent || (last?.does !== 'finish' && last?.does !== 'fail')) return reply;
    actor.outcome = { does: last.does, value: last.value, line: reply.lines[0] ?? 0 };
    if (actor.chart === null) return reply;
    throw new Error('The child machine has thrown.');
  }

  private renewContext(input: PartInput): PartInput {
    const { context: index, saves } = this.charts.declared;
    if (index === null || (saves?.fields === 'all' && readSaved(input.restored ?? {})))
      return input;
    const { changes } = this.call(index, { context: {}, event: { type: 'xstate.init' } });
    return { ...input, restored: { ...changes, ...input.restored } };
  }

  private count(): void {
    if (++this.events > MAX_EVENTS)
      this.step.fail('The actors send each other events without end.');
  }

  private add(parent: Actor | null, invoke: InvokeDeclaration | null): Actor {
    const name = parent && invoke ? nameChild(parent.name, invoke.id) : this.step.site.node;
    const { own, children } = this.charts;
    const child = invoke?.child ?? null;
    const chart = invoke === null ? own : child === null ? null : getItem(children, child);
    const actor = new Actor({ name, parent, invoke, chart }, this);
    if (name.split('/').length > MAX_DEPTH)
      this.step.fail('The machines invoke each other without end.');
    this.count();
    this.actors.push(actor);
    return actor;
  }

  /** @param isRunning false after a crash, when each bound actor starts again */
  private load(parent: Actor, invoked: Invocations, isRunning: boolean): void {
    for (const invoke of parent.listActiveStates().flatMap((state) => state.invoke)) {
      const actor = this.add(parent, invoke);
      const invocation = invoked[actor.name];
      parent.children.set(actor.name, actor);
      if (invocation === undefined) actor.status = 'stopped';
      else if (isRunning) actor.resume();
      [actor.callId, actor.input] = [invocation?.callId ?? null, invocation?.input ?? null];
      if (invocation === undefined || actor.chart === null) continue;
      actor.state = restoreState(actor.chart.machine, invocation);
      this.load(actor, invoked, isRunning);
    }
  }

  private deliver(input: Input): void {
    const { root } = this;
    const { invokes, results } = this.charts.declared;
    const delayed = this.delayed.take(input);
    if (delayed) return delayed.to?.send(delayed.event);
    if (input.from === undefined && results.includes(input.type))
      return this.find(String(input['key']))?.complete(input);
    if (input.from === undefined && !('args' in input)) return root.send(input);
    const isReply = invokes && isReplyToCall(root.name, input);
    const caller = isReply ? this.actors.find(({ callId }) => callId === input.request) : undefined;
    if (caller) return caller.complete(input);
    const { state } = root;
    assert(state !== null, 'a machine has a state');
    const { changes, raised } = this.call(this.charts.declared.receive, {
      context: state.context,
      event: input,
    });
    if (changes && Object.keys(changes).length > 0)
      root.state = { ...state, context: { ...state.context, ...changes } };
    if (isReply) this.discard('it has left the state that invoked it');
    else if (state.status === 'active') this.route(raised[0] ?? input);
  }

  private route(event: Input): void {
    const route = getOwn(this.charts.declared.routes, event.type);
    if (route === undefined) return this.root.send(event);
    const { type, paths } = route;
    const child = paths
      .map((path) => this.find(this.root.name + path))
      .find((one) => one?.status === 'running');
    const packed = '$event' in event && { $event: { ...getFields(event['$event'] ?? null), type } };
    if (child) child.send({ ...event, type, ...packed });
    else this.discard('that child machine is not running');
  }

  private discard(why: string): void {
    const { type, from, name = type } = this.step.input;
    const text = `ignores ${from === undefined ? String(name) : `${type} from ${from}`}: ${why}`;
    this.step.emit({ type: 'note', params: { text, why: 'discard' } });
  }

  private runMachine(actor: Actor, compute: (scope: AnyActorScope) => MachineState): void {
    const outer = this.current;
    this.current = actor;
    takeMacrostep(this, actor, compute);
    this.current = outer;
  }

  private runBound(actor: Actor, event: Input): MachineResult {
    assert(actor.invoke !== null, 'only an invoked actor is bound');
    const reply = this.ask(actor, actor.invoke.run, { context: {}, event });
    this.perform(actor, reply, []);
    return reply;
  }

  /** Defers a function's effects and local actions, in their order. */
  private perform(
    actor: Actor,
    reply: MachineResult,
    entering: readonly InvokeDeclaration[],
  ): void {
    const { effects, lines, local = [] } = reply;
    for (let position = 0; position <= effects.length; position++) {
      for (const action of local)
        if (action.position === position) this.performLocal(actor, action, entering, lines[0] ?? 0);
      const effect = effects[position];
      if (effect) actor.defer(() => this.step.emit(effect, lines[position + 1]));
    }
  }

  private performLocal(
    actor: Actor,
    action: LocalAction,
    entering: readonly InvokeDeclaration[],
    line: number,
  ): void {
    if (action.does === 'cancel') return actor.defer(() => this.delayed.cancel(actor, action.id));
    if (action.does === 'publish') return actor.defer(() => actor.publish(action.value));
    if (action.does !== 'send') return;
    const { to, isChild, event, delay } = action;
    const receiver = isChild
      ? (this.expect(actor, to, entering) ?? actor.children.get(to))
      : this.find(to);
    if (isChild && !receiver)
      this.step.fail(`The machine sends to “${to}”, which it is not invoking now.`, line);
    if (!delay) return actor.defer(() => receiver?.send(event));
    actor.defer(() => this.delayed.schedule(actor, { to: receiver, event }, delay, line));
  }

  private expect(
    parent: Actor,
    name: string,
    entering: readonly InvokeDeclaration[],
  ): Actor | undefined {
    const invoke = entering.find(({ id }) => nameChild(parent.name, id) === name);
    if (invoke && !this.expected.has(invoke)) this.expected.set(invoke, this.add(parent, invoke));
    return invoke && this.expected.get(invoke);
  }

  private find(name: string): Actor | undefined {
    const { current } = this;
    for (let one: Actor | null = current; one; one = one.parent) if (one.name === name) return one;
    return this.actors.findLast((one) => one.name === name);
  }

  private listSystem(): [systemId: string, actor: Actor][] {
    return this.actors.flatMap((one): [string, Actor][] => {
      const { invoke, isRegistered, status, outcome, parent, name } = one;
      const isLive = isRegistered && status !== 'stopped' && (status === 'running' || !outcome);
      return invoke?.systemId && isLive && parent?.children.get(name) === one
        ? [[invoke.systemId, one]]
        : [];
    });
  }

  private finish(): MachineState {
    const { root, charts, delayed, step } = this;
    return storeActors(charts.declared, root, { delayed: delayed.toJson(), ghost: step.ghost });
  }
}

/** The program needs neither field, and in a sandbox each call would copy them. */
function omitActors({ [RUNTIME_FIELD]: _, [SAVED_FIELD]: __, ...context }: Fields): Fields {
  return context;
}

/** An actor that is taking a macrostep still has the state from before it, as in XState. */
function listSnapshots(actors: readonly Actor[]): Record<string, Fields> {
  const entries = actors.flatMap(({ name, state }) =>
    state
      ? [[name, { status: state.status, value: state.value, context: omitActors(state.context) }]]
      : [],
  );
  return Object.fromEntries(entries);
}
