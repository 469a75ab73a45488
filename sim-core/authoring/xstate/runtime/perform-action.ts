/** Performs XState's built-in actions and guards, for one call of a machine's function. */
import { and, matchesState, type AnyStateMachine, type StateValue } from 'xstate';
import type { Range } from '../../../base/random/integers.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import { peekCallId } from '../../program/call-id-reads.ts';
import { UsageError } from '../../program/errors.ts';
import {
  nameChild,
  ROUTE,
  type LocalAction,
  type LocalActionBody,
  type LocalDelay,
  type MachineRequest,
  type PackedEvent,
} from '../../program/machine.ts';
import type { Activation } from '../../runtime/activation.ts';
import { toEventType, toRange, toTitle, type Options } from '../../runtime/arguments.ts';
import { show } from '../../runtime/environment/show.ts';
import { formatLogged } from '../../runtime/environment/console.ts';
import { guards } from '../../runtime/environment/guards.ts';
import {
  ACTION_LINES,
  findAction,
  getName,
  nameAction,
  nameTimer,
  COMPUTED_DELAY,
  findParams,
  refusePlain,
  refuseSpawn,
  type BuiltInAction,
} from './actions.ts';
import type { Chart, MachineSource } from './definition.ts';
import type { Courier } from './events.ts';
import { toKernelType } from './names.ts';
import { getNode, getParent } from './refs.ts';
import { sendMessage } from '../../runtime/messages.ts';
import { isNothing } from './missing-fields.ts';
import { addNote } from '../../runtime/node.ts';

interface CallSite {
  readonly source: MachineSource;
  readonly chart: Chart;
  readonly request: MachineRequest;
  readonly courier: Courier;
}

/** An action with the value of its `params`. */
interface Invoked {
  readonly action: BuiltInAction;
  readonly params: unknown;
}

/** XState evaluates any kind of guard in the `check` of a built-in guard. */
const ANY_GUARD: { check(...args: unknown[]): unknown } = Object(and([]));

/** The parts of a snapshot that XState's guards read. */
class GuardSnapshot {
  constructor(
    readonly machine: AnyStateMachine,
    readonly context: object,
    private readonly value: StateValue,
    private readonly isEntering: boolean,
  ) {}

  get _nodes(): unknown {
    if (this.isEntering) return [this.machine.root];
    return this.machine.resolveState({ value: this.value, context: this.context })._nodes;
  }

  matches(state: StateValue): boolean {
    return matchesState(state, this.value);
  }
}

export class Performer {
  readonly raised: Input[] = [];
  readonly local: LocalAction[] = [];
  /** One per effect. */
  readonly lines: number[] = [];
  /** True once an `assign` has stored undefined or NaN. */
  hasStoredNothing = false;
  hasAssigned = false;
  /** The ignored action whose `params` have not returned. */
  failedParams: string | null = null;
  readonly self: string;
  private readonly system: object;

  constructor(
    private readonly site: CallSite,
    private readonly activation: Activation,
    public context: object,
    readonly event: object,
  ) {
    const get = (name: string) => this.findInSystem(name);
    const getAll = () => Object.fromEntries(site.request.system ?? []);
    this.system = site.source.hasOldRules ? { get } : { get, getAll };
    this.self = site.request.self ?? site.request.actor ?? site.request.node;
  }

  evaluate(code: unknown, params?: unknown): unknown {
    return typeof code === 'function' ? code(this.args, params) : code;
  }

  /** Evaluates an `input` or an `output`, to which XState does not give the system. */
  map(code: unknown): unknown {
    if (this.site.source.hasOldRules) return this.evaluate(code);
    const { context, event, self } = this;
    return typeof code === 'function' ? code({ context, event, self }) : code;
  }

  test(guard: unknown): boolean {
    return Boolean(ANY_GUARD.check(this.getSnapshot(), this.args, { guards: [guard] }));
  }

  perform(reference: unknown, place: string): void {
    const { activation, lines } = this;
    const { source, chart } = this.site;
    const name = getName(reference);
    if (source.ignore.includes(name)) return this.runParams(name, findParams(source, reference));
    const action = findAction(chart, reference);
    const outerLine = activation.line;
    const line = (activation.line = (action && ACTION_LINES.get(action)) ?? outerLine);
    const params = typeof reference === 'object' ? Object(reference).params : undefined;
    if (action === null) this.skip(nameAction(reference, place));
    else this.performBuiltIn({ action, params: this.evaluate(params) }, place);
    while (lines.length < activation.effects.length) lines.push(line);
    activation.line = outerLine || line;
  }

  /** Evaluates the `params` of an ignored action, which does not need their fields. */
  runParams(name: string, code: unknown): void {
    const { missing, outside } = this.site.courier;
    const missingInside = outside?.missing ?? [];
    const lengths = [missing.length, missingInside.length] as const;
    this.failedParams = name;
    this.evaluate(code);
    this.failedParams = null;
    [missing.length, missingInside.length] = lengths;
  }

  act(action: LocalActionBody): void {
    this.local.push({ ...action, position: this.activation.effects.length });
  }

  /** Sets the timer of an `after`. The caller knows its name. */
  setTimer(delay: unknown): void {
    const range = this.toRange(delay);
    if (range === null) return;
    this.activation.emit({ type: 'setTimer', params: { name: '', key: '', fires: '', range } });
  }

  packEvent(type: string, event: object, isExternal?: boolean): PackedEvent {
    return { type, $event: this.site.courier.pack(event, 'event', isExternal) };
  }

  private get args(): { context: object; event: object; self: string; system: object } {
    return { context: this.context, event: this.event, self: this.self, system: this.system };
  }

  /** A name that is no `systemId` may be that of a node. */
  private findInSystem(name: string): string | undefined {
    const { source, request } = this.site;
    if (source.systemIds.has(name)) return request.system?.find(([id]) => id === name)?.[1];
    return source.hasOldRules || this.activation.site.definition.roleByNode.has(name)
      ? name
      : undefined;
  }

  private getSnapshot(): GuardSnapshot {
    const { chart, request } = this.site;
    const { value, isEntering = false } = request;
    // The value comes from a machine with the same states.
    return new GuardSnapshot(chart.machine, this.context, value as StateValue, isEntering);
  }

  private skip(name: string): void {
    const { ignore, hasOldRules } = this.site.source;
    if (ignore.includes(name)) return;
    if (!hasOldRules) throw refusePlain([name], ignore);
    addNote(this.activation, `skips ${name}`);
  }

  private performBuiltIn(invoked: Invoked, place: string): void {
    const { activation, args } = this;
    const { action, params } = invoked;
    switch (action.type) {
      case 'xstate.assign':
        return this.assign(action.assignment, params);
      case 'xstate.enqueueActions': {
        const [, , actions] = action.resolve(args, this.getSnapshot(), args, params, action);
        return actions.forEach((one) => this.perform(one, `${place}.enqueued`));
      }
      case 'xstate.sendTo':
        return this.send(invoked);
      case 'xstate.raise':
        return this.raise(invoked);
      case 'xstate.cancel':
        return this.cancel(String(this.evaluate(action.sendId, params)));
      case 'xstate.spawnChild':
      case 'xstate.stopChild':
        return refuseSpawn();
      case 'xstate.emit':
        return addNote(activation, `emits ${getName(this.getEvent(invoked))}`);
      default: {
        const text = formatLogged(this.evaluate(action.value, params));
        return addNote(activation, action.label ? `${action.label} ${text}` : text);
      }
    }
  }

  private getEvent({ action, params }: Invoked): Options {
    const event = this.evaluate(action.event, params);
    if (typeof event === 'object' && getName(event) !== '') return Object(event);
    throw new UsageError(`An event should be an object with a type, not ${show(event)}.`);
  }

  private assign(assignment: unknown, params: unknown): void {
    const args = { ...this.args, spawn: refuseSpawn };
    const get = (code: unknown): unknown =>
      typeof code === 'function' ? code(args, params) : code;
    const fields = Object.entries(Object(assignment)).map(([field, code]) => [field, get(code)]);
    const changes = typeof assignment === 'function' ? get(assignment) : Object.fromEntries(fields);
    this.context = { ...args.context, ...Object(changes) };
    this.hasAssigned = true;
    const isComputed = (field: string): boolean =>
      typeof assignment === 'function' || typeof Object(assignment)[field] === 'function';
    for (const [field, value] of Object.entries(changes ?? {}))
      this.hasStoredNothing ||= isNothing(value) && isComputed(field);
  }

  private send(invoked: Invoked): void {
    const { hasOldRules } = this.site.source;
    const given = this.evaluate(invoked.action.to, invoked.params);
    // XState sends to the actor itself if there is no receiver.
    const to = given || given === '' || hasOldRules ? given : this.self;
    const event = this.getEvent(invoked);
    const delay = this.toDelay(invoked);
    const target = this.findLocalTarget(to, delay !== null);
    if (target === null && delay !== null) throw new UsageError(DELAYED_MESSAGE);
    if (target === null) return this.sendToNode(to, event);
    const type = getName(event);
    if (COMMANDS.includes(type) && !hasOldRules) toEventType(type);
    this.act({ does: 'send', ...target, event: this.packEvent(type, event), delay });
  }

  private findLocalTarget(
    to: unknown,
    isDelayed: boolean,
  ): { to: string; isChild: boolean } | null {
    const { self } = this;
    const { source, chart, request } = this.site;
    if (typeof to !== 'string') return null;
    if (to === '#_internal') return { to: self, isChild: false };
    if (to === '#_parent') {
      if (request.actor) return { to: getParent(self), isChild: false };
      throw new UsageError(
        'The machine sends to its parent. A node has none, so invoke it from another machine.',
      );
    }
    const id = to.replace(/^#_/, '');
    if (chart.childIds.has(id)) return { to: nameChild(request.actor ?? self, id), isChild: true };
    const usesNetwork = source.hasOldRules && to === request.node && to === self && !isDelayed;
    return getNode(to) === request.node && !usesNetwork ? { to, isChild: false } : null;
  }

  private sendToNode(to: unknown, event: Options): void {
    const { node, input } = this.site.request;
    const given = peekCallId(event);
    const { type, from, callId: _, ...fields } = event;
    const body = from === undefined || from === node ? fields : { ...fields, from };
    const callId = String(given ?? (to === input.from ? (input.request ?? '') : ''));
    const isForwarded = event === this.event && given !== undefined && to !== from;
    // The id in the reply to an invocation is the node's own.
    const isReply =
      callId !== '' && !isForwarded && (to === node || !callId.startsWith(`${node}#`));
    sendMessage(this.activation, to, {
      type,
      body,
      callId: isReply || isForwarded ? callId : '',
      isReply,
    });
  }

  private raise(invoked: Invoked): void {
    const event = this.getEvent(invoked);
    const isRoute = event['type'] === ROUTE && !this.site.source.hasOldRules;
    const type = isRoute ? ROUTE : toEventType(event['type']);
    const delay = this.toDelay(invoked);
    if (delay === null) return void this.raised.push(this.packEvent(type, event));
    if (this.hasPlainTimers && Object.keys(event).length <= 1) {
      const params = { name: delay.timer, key: delay.id ?? type, fires: type, range: delay.range };
      return this.activation.emit({ type: 'setTimer', params });
    }
    const packed = this.packEvent(type, event);
    this.act({ does: 'send', to: this.self, isChild: false, event: packed, delay });
  }

  private cancel(id: string): void {
    this.act({ does: 'cancel', id: toKernelType(this.site.chart, id) });
    if (!this.hasPlainTimers) return;
    for (const name of this.site.chart.timers.keys())
      this.activation.emit({ type: 'clearTimer', params: { name, key: id, fires: name } });
  }

  /** Under the old rules, a delayed event without data is only a timer. */
  private get hasPlainTimers(): boolean {
    return this.site.source.hasOldRules && !this.site.request.actor;
  }

  /** Returns null if the event is sent at once. */
  private toDelay({ action, params }: Invoked): LocalDelay | null {
    if (action.delay === undefined) return null;
    const { source, chart } = this.site;
    const own = nameTimer(action.delay, getName(action.event));
    const isComputed = typeof action.delay !== 'string' && !source.hasOldRules;
    const timer = chart.timers.has(own) || !isComputed ? own : COMPUTED_DELAY;
    if (!chart.timers.has(timer))
      throw new UsageError('An enqueued delay needs to be named. Add it to setup({ delays }).');
    const id = action.id === undefined ? null : toTitle(action.id, 'An id');
    const range = this.toRange(action.delay, params);
    return range && { timer, id, range };
  }

  /** A random delay would keep the model checker from proving anything, and a range does not. */
  private toRange(delay: unknown, params?: unknown): Range | null {
    const sources = guards.machine;
    guards.machine = sources && { now: sources.now, random: refuseRandomDelay };
    const time = this.evaluate(
      typeof delay === 'string' ? this.site.chart.delays[delay] : delay,
      params,
    );
    guards.machine = sources;
    if (this.site.source.hasOldRules) return toRange(time, 'A delay');
    if (time === undefined || time === null) return null;
    return toRange(typeof time === 'number' ? Math.max(0, time) : time, 'A delay');
  }
}

const DELAYED_MESSAGE = 'The machine sends with a delay to a node. Wait with “after” instead.';

/** XState's actors treat these events specially. */
const COMMANDS = ['xstate.init', 'xstate.stop', 'xstate.error'];

function refuseRandomDelay(): never {
  throw new UsageError(
    'Math.random in a delay would stop the model checker. Give sim.machine the option ' +
      'delays: { name: [low, high] }.',
  );
}
