/**
 * The actors of one node during one step: the role's own machine, its child machines, and the bound
 * actors that stand for promises and callbacks. A test compares it with XState's `createActor`.
 */
import type { AnyActorScope } from 'xstate';
import { assert } from '../../../base/assert.ts';
import { getItem } from '../../../base/checked.ts';
import { getFields, getOwn, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { formatShortData } from '../../../conventions/packed.ts';
import type { PartInput } from '../../../kernel/parts/part.ts';
import type { Input, MachineState } from '../../../kernel/parts/stepper.ts';
import { nameChild, openParcel } from '../../program/machine.ts';
import type { InvokeDeclaration, LocalAction } from '../../program/machine.ts';
import type { MachineDeclaration, MachineResult } from '../../program/machine.ts';
import { isReplyToCall } from '../../program/payload.ts';
import { RUNTIME_FIELD } from '../../program/program.ts';
import { Actor, type ActorLogic } from './actor.ts';
import { Caller, omitActors } from './caller.ts';
import type { Args, ChartCalls, Statechart } from './chart.ts';
import { DelayedEvents } from './delayed.ts';
import { Directory, ENDLESS_EVENTS } from './directory.ts';
import { cancelDelayed, takeMacrostep, type Environment } from './macrostep.ts';
import { addRestored, readSaved, restoreState, storeActors, type Invocations } from './saved.ts';
import type { MachineStep } from './step.ts';
import { nameTimer, Ties, type Timer } from './ties.ts';
import { explainUnknownEvent } from './unknown-events.ts';

export interface Statecharts {
  readonly declared: MachineDeclaration;
  readonly own: Statechart;
  readonly children: readonly Statechart[];
}

const MAX_EVENTS = 10_000;

export class ActorSystem implements ChartCalls, ActorLogic, Environment {
  readonly delayed: DelayedEvents;
  timer: MachineResult | null = null;
  private readonly directory: Directory;
  private readonly caller: Caller;
  private readonly ties: Ties;
  private readonly root: Actor;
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
    this.delayed = new DelayedEvents(step);
    this.ties = new Ties(charts.declared.results);
    this.directory = new Directory(step, charts.declared.hasOldRules);
    this.caller = new Caller(step, charts.declared, this.directory, this.delayed);
    this.current = this.root = this.add(null, null, step.site.node);
  }

  /** Starts the machine, or restores its durable state. */
  start(given: PartInput, restore: (input: PartInput) => Fields): MachineState {
    const { root, charts, step } = this;
    const input = this.renewContext(given);
    const context = restore(input);
    const saved = readSaved(context);
    this.directory.see(omitActors(context));
    if (saved?.value === undefined) {
      this.runMachine(root, (scope) => charts.own.start(scope, input));
    } else {
      root.state = restoreState(charts.own.machine, { ...saved, context });
      this.load(root, saved.invoked ?? {}, false);
      const hasTimers = this.directory.actors.some((one) =>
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
    const { root, step, directory, delayed } = this;
    const runtime = getFields(before.context[RUNTIME_FIELD] ?? null);
    root.state = before;
    if (before.status === 'active') root.resume();
    // Only `storeActors` writes this field.
    if (this.charts.declared.invokes)
      this.load(root, (runtime['invoked'] ?? {}) as Invocations, true);
    directory.sortSystem(runtime['systemIds'] ?? null);
    delayed.load(runtime['delayed'] ?? null, (name) => directory.findByName(name));
    for (const holder of [omitActors(before.context), ...delayed.listParcels()]) this.see(holder);
    this.ties.load(runtime['ties'] ?? null);
    const due = this.ties.take(step.input);
    if (due.length > 1) this.fire(due);
    else this.deliver(step.input);
    return this.finish();
  }

  call(index: number, args: Args, entering: readonly InvokeDeclaration[] = []): MachineResult {
    const actor = this.current;
    const reply = this.caller.ask(actor, index, args);
    this.perform(actor, reply, entering);
    return reply;
  }

  prepareTimer(index: number, { context, event }: Args): boolean {
    const reply = this.caller.ask(this.current, index, { context, event });
    this.timer = reply.effects.at(-1)?.type === 'setTimer' ? reply : null;
    if (this.timer === null) this.perform(this.current, reply, []);
    return this.timer !== null;
  }

  getContext(): Fields {
    return this.current.macrostep?.context ?? {};
  }

  invoke(invoke: InvokeDeclaration, args: Args): void {
    const parent = this.current;
    const input = this.call(invoke.input, args).result;
    const actor = this.expected.get(invoke) ?? this.create(parent, invoke);
    this.expected.delete(invoke);
    this.directory.register(actor);
    actor.input = input;
    parent.children.set(actor.name, actor);
    parent.defer(() => actor.launch());
    const { chart } = actor;
    if (chart === null) return;
    this.runMachine(actor, (scope) => {
      this.call(invoke.run, { context: {}, event: { type: 'xstate.init' } });
      return chart.start(scope, { context: this.getContext() });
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
    if (++this.events > MAX_EVENTS) this.step.fail(ENDLESS_EVENTS);
    const { chart } = actor;
    if (chart === null) return void this.runBound(actor, event);
    if (this.charts.declared.readsSnapshots) this.caller.expose(actor);
    const { state } = actor;
    assert(state !== null, 'a machine has a state');
    this.runMachine(actor, (scope) => chart.transition(state, event, scope));
    this.caller.labels.deliver(event);
    if (actor !== this.root || actor.outcome?.does !== 'fail') return;
    const cause = this.directory.actors.findLast(
      (one) => one !== actor && one.outcome?.does === 'fail',
    );
    const error = formatShortData(openParcel(actor.outcome.value), 200);
    this.step.fail(
      `The actor “${cause?.invoke?.actor}” fails with ${error}, and no state handles the error. ` +
        'Add onError to its invoke.',
      cause?.outcome?.line,
    );
  }

  share(actor: Actor): Json {
    this.caller.expose(actor);
    // A copy is a holder of its own.
    const context = { ...actor.state?.context };
    this.caller.labels.send(context);
    return context;
  }

  release(actor: Actor): void {
    const { name, invoke, outcome } = actor;
    this.delayed.cancel(actor);
    const timer = invoke?.timer;
    // A busy parent stops late, so its successor may already have set the same timer again.
    const isReplaced = this.directory
      .listByName(name)
      .some((one) => one.status === 'running' && one.invoke?.timer === timer);
    if (timer && !outcome && !isReplaced)
      this.step.emit({ type: 'clearTimer', params: { name: timer, key: name, fires: timer } });
  }

  private renewContext(input: PartInput): PartInput {
    const { context: index, saves } = this.charts.declared;
    if (index === null || (saves?.fields === 'all' && readSaved(input.restored ?? {})))
      return input;
    const { changes } = this.call(index, { context: {}, event: { type: 'xstate.init' } });
    return { ...input, restored: addRestored(changes ?? {}, input.restored ?? {}) };
  }

  private create(parent: Actor, invoke: InvokeDeclaration): Actor {
    const usual = nameChild(parent.reference, invoke.id);
    const isReachable = invoke.child !== null || invoke.systemId !== null;
    return this.add(parent, invoke, isReachable ? this.directory.chooseReference(usual) : usual);
  }

  private add(parent: Actor | null, invoke: InvokeDeclaration | null, reference: string): Actor {
    const name = parent && invoke ? nameChild(parent.name, invoke.id) : this.step.site.node;
    const { own, children } = this.charts;
    const child = invoke?.child ?? null;
    const chart = invoke === null ? own : child === null ? null : getItem(children, child);
    const actor = new Actor({ name, reference, parent, invoke, chart }, this);
    this.directory.add(actor);
    return actor;
  }

  /** Notes the labels and references in data from an earlier step. */
  private see(holder: Json): void {
    this.caller.labels.load(holder);
    this.directory.see(holder);
  }

  /** @param isRunning false after a crash, when each bound actor starts again */
  private load(parent: Actor, invoked: Invocations, isRunning: boolean): void {
    const find = ({ id }: InvokeDeclaration) => invoked[nameChild(parent.name, id)];
    const invokes = parent.listActiveStates().flatMap((state) => state.invoke);
    for (const invoke of invokes.sort((a, b) => (find(a)?.age ?? 0) - (find(b)?.age ?? 0))) {
      const invocation = find(invoke);
      const reference = invocation?.reference ?? nameChild(parent.name, invoke.id);
      const actor = this.add(parent, invoke, reference);
      parent.children.set(actor.name, actor);
      if (invocation === undefined) actor.status = 'stopped';
      else if (isRunning) actor.resume();
      actor.callId = invocation?.callId ?? null;
      actor.input = invocation?.input ?? null;
      if (invocation !== undefined) this.directory.register(actor);
      if (invocation === undefined || actor.chart === null) continue;
      this.see(invocation.context ?? null);
      actor.state = restoreState(actor.chart.machine, invocation);
      this.load(actor, invoked, isRunning);
    }
  }

  /** Fires timers in order, unless an earlier one cancels them. The last is the step's input. */
  private fire(timers: readonly Timer[]): void {
    const { step } = this;
    const cancelled = new Set<string>();
    for (const timer of timers) {
      if (cancelled.has(nameTimer(timer))) continue;
      if (timer !== timers.at(-1)) step.emit({ type: 'clearTimer', params: timer });
      const { length } = step.effects;
      this.deliver({ type: timer.fires, key: timer.key });
      for (const { type, params } of step.effects.slice(length))
        if (type === 'clearTimer') cancelled.add(nameTimer(params));
    }
  }

  private deliver(input: Input): void {
    const { root, directory } = this;
    const { invokes, results } = this.charts.declared;
    const delayed = this.delayed.take(input);
    if (delayed) return delayed.to?.send(delayed.event);
    if (input.from === undefined && results.includes(input.type))
      return directory.findByName(String(input['key']))?.complete(input);
    if (input.from === undefined && !('args' in input)) return root.send(input);
    const isReply = invokes && isReplyToCall(root.name, input);
    const caller = isReply
      ? directory.actors.find(({ callId }) => callId === input.request)
      : undefined;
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
    if (route === undefined) return this.sendToRoot(event);
    const { type, paths } = route;
    const child = paths
      .map((path) => this.directory.findByName(this.root.name + path))
      .find((one) => one?.status === 'running');
    if (child) child.send({ ...event, type });
    else this.discard('that child machine is not running');
  }

  /** Even an unknown event makes XState try the eventless transitions. */
  private sendToRoot(event: Input): void {
    const { root, step, charts } = this;
    const before = root.state;
    root.send(event);
    if (root.state !== before || charts.declared.hasOldRules) return;
    const why = explainUnknownEvent(step.site.role, event.type);
    if (why !== null) this.discard(why);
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
    const reply = this.caller.ask(actor, actor.invoke.run, { context: {}, event });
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
    if (action.does === 'cancel') return actor.defer(() => cancelDelayed(this, actor, action.id));
    if (action.does === 'publish') return actor.defer(() => actor.publish(action.value));
    if (action.does !== 'send') return;
    const { to, isChild, event, delay } = action;
    const receiver = isChild
      ? (this.expect(actor, to, entering) ?? actor.children.get(to))
      : this.directory.find(to, this.current);
    if (isChild && !receiver)
      this.step.fail(`The machine sends to “${to}”, which it is not invoking now.`, line);
    if (!delay) return actor.defer(() => receiver?.send(event));
    actor.defer(() => {
      this.caller.labels.deliver(event);
      this.delayed.schedule(actor, { to: receiver, event }, delay, line);
    });
  }

  private expect(
    parent: Actor,
    name: string,
    entering: readonly InvokeDeclaration[],
  ): Actor | undefined {
    const invoke = entering.find(({ id }) => nameChild(parent.name, id) === name);
    if (invoke && !this.expected.has(invoke))
      this.expected.set(invoke, this.create(parent, invoke));
    return invoke && this.expected.get(invoke);
  }

  private finish(): MachineState {
    const { root, charts, delayed, step, directory } = this;
    const systemIds = directory.listSystem().map(([id]) => id);
    const ties = charts.declared.hasOldRules ? null : this.ties.toJson(step.effects);
    return storeActors(charts.declared, root, {
      delayed,
      durable: step.site.role.durable,
      ties,
      systemIds,
      ghost: step.ghost,
    });
  }
}
