/** One call of a guard, action or delay of a user's machine. XState itself runs in `scenario/`. */
import { and, matchesState, type StateValue } from 'xstate';
import { assert } from '../../base/assert.ts';
import type { Json } from '../../base/json.ts';
import type { Input } from '../../kernel/stepper.ts';
import { peekCallId, watchCallId } from '../program/call-id-reads.ts';
import { pack, unpack } from '../program/data.ts';
import { describeError, UsageError } from '../program/errors.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import type { MachineReply, MachineRequest } from '../program/machine.ts';
import { toBody } from '../program/payload.ts';
import { GHOST_FIELD } from '../program/program.ts';
import { Activation, type Ghost, type Site } from './activation.ts';
import { show, toEventType, toRange, toTitle, type Options } from './arguments.ts';
import { formatLogged } from './console.ts';
import type { MachineDefinition, MachineFunction } from './definition.ts';
import { NondeterminismError } from './globals.ts';
import { guards } from './guards.ts';
import { unpackBody } from './faithful/keeper.ts';
import { ACTION_LINES, DELAYS_DATA, findAction, getName } from './machine-actions.ts';
import { nameTimer, refuseSpawn, type BuiltInAction } from './machine-actions.ts';
import { receiveMessage, sendMessage } from './messages.ts';
import { addNote } from './node.ts';
import { unpackState } from './read-system.ts';
import { findChanges } from './script.ts';

export function callMachine(site: Site, request: MachineRequest): MachineReply {
  const { machine, line } = site.role;
  const called = machine?.functions[request.index];
  assert(machine !== null && called !== undefined, 'only a declared function is called');
  const call = new MachineCall(site, machine, request);
  guards.iterations = 0;
  guards.log = (text) => addNote(call.activation, text);
  try {
    return call.run(called);
  } catch (error) {
    if (error instanceof NondeterminismError) error.message = `${error.problem} ${NO_ME}`;
    return describeError(error, site.definition.file, call.activation.line || line);
  } finally {
    guards.log = null;
  }
}

/** Replaces the advice for handlers in the errors of `globals.ts`. */
const NO_ME = 'For a random delay, give sim.machine the option delays: { name: [low, high] }.';

/** The field that holds a raised event, packed. */
const RAISED_FIELD = '$event';

const SYSTEM = Object.freeze({ get: (name: unknown) => name });

class MachineCall {
  readonly activation: Activation;
  private readonly raised: Input[] = [];
  private readonly lines: number[] = [];
  private readonly args: { context: object; event: object; self: string; system: object };

  constructor(
    site: Site,
    private readonly source: MachineDefinition,
    private readonly request: MachineRequest,
  ) {
    const state = { ...source.declaration.contexts[site.node], ...request.context };
    this.activation = new Activation(site, state, {}, false);
    // Only the runtime writes this field.
    this.activation.ghost = (state[GHOST_FIELD] ?? null) as Ghost | null;
    const [context, event] = [unpackState(site.role, state), this.unpackEvent(request.event)];
    this.args = { context, event, self: site.node, system: SYSTEM };
  }

  run({ kind, code }: MachineFunction): MachineReply {
    const { activation, raised, lines } = this;
    const { state, ghost, effects } = activation;
    let result: Json = null;
    if (kind === 'action') this.perform(code);
    else if (kind === 'guard') result = this.test(code);
    else if (kind === 'output') result = pack(this.evaluate(code) ?? null, 'output');
    else if (kind === 'delay') this.setTimer(code, '', '');
    else this.receive();
    const next = activation.packState(this.args.context);
    let changes = next === state ? null : findChanges(state, next);
    if (activation.ghost !== ghost) changes = { ...changes, [GHOST_FIELD]: activation.ghost };
    return { result, changes, raised, effects, lines: [activation.line, ...lines] };
  }

  private unpackEvent(input: Input): object {
    const { type, from, request, [RAISED_FIELD]: raised, output } = input;
    if (raised !== undefined) return Object(unpack(raised));
    if (type === 'xstate.init') return { type, input: this.source.inputs.get(this.request.node) };
    if (from === undefined)
      return output === undefined ? { type } : { type, output: unpack(output) };
    const body = unpackBody(toBody(input), input[EXACT_FIELD]);
    const event: object = { ...Object(body), type, from };
    return request ? watchCallId(event, request) : event;
  }

  private receive(): void {
    const { type, body } = receiveMessage(this.activation, this.request.input);
    const field = ['type', 'from', 'callId'].find((one) => one in body);
    if (field === undefined) return;
    throw new UsageError(
      `A machine’s event has its own “${field}”. Rename that field of “${type}”.`,
    );
  }

  private evaluate(code: unknown, params?: unknown): unknown {
    return typeof code === 'function' ? code(this.args, params) : code;
  }

  /** Returns the parts of a snapshot that XState's guards read. */
  private getSnapshot(): object {
    const [{ machine }, { context }] = [this.source, this.args];
    // The value comes from a machine with the same states.
    const value = this.request.value as StateValue;
    return {
      machine,
      context,
      matches: (state: StateValue) => matchesState(state, value),
      get _nodes() {
        return machine.resolveState({ value, context })._nodes;
      },
    };
  }

  /** XState evaluates any kind of guard in the `check` of a built-in guard. */
  private test(guard: unknown): boolean {
    const wrapper: { check(...args: unknown[]): unknown } = Object(and([]));
    return Boolean(wrapper.check(this.getSnapshot(), this.args, { guards: [guard] }));
  }

  private perform(reference: unknown): void {
    const { activation, lines } = this;
    const action = findAction(this.source, reference, 'The machine');
    if (action === null) return;
    const outerLine = activation.line;
    const line = (activation.line = ACTION_LINES.get(action) ?? outerLine);
    const params = typeof reference === 'object' ? Object(reference).params : undefined;
    this.performBuiltIn(action, this.evaluate(params));
    while (lines.length < activation.effects.length) lines.push(line);
    activation.line = outerLine || line;
  }

  private performBuiltIn(action: BuiltInAction, params: unknown): void {
    const { activation, args } = this;
    switch (action.type) {
      case 'xstate.assign':
        return this.assign(action.assignment, params);
      case 'xstate.enqueueActions': {
        const [, , actions] = action.resolve(args, this.getSnapshot(), args, params, action);
        return actions.forEach((one) => this.perform(one));
      }
      case 'xstate.sendTo':
        return this.send(this.evaluate(action.to, params), this.getEvent(action, params));
      case 'xstate.raise':
        return this.raise(action, params);
      case 'xstate.cancel': {
        const key = String(this.evaluate(action.sendId, params));
        for (const name of this.source.timers.keys())
          activation.emit({ type: 'clearTimer', params: { name, key, fires: name } });
        return;
      }
      case 'xstate.emit':
        return addNote(activation, `emits ${getName(this.getEvent(action, params))}`);
      default: {
        const text = formatLogged(this.evaluate(action.value, params));
        return addNote(activation, action.label ? `${action.label} ${text}` : text);
      }
    }
  }

  private getEvent(action: BuiltInAction, params: unknown): Options {
    const event = this.evaluate(action.event, params);
    if (typeof event === 'object' && getName(event) !== '') return { ...event };
    throw new UsageError(`An event should be an object with a type, not ${show(event)}.`);
  }

  private assign(assignment: unknown, params: unknown): void {
    const args = { ...this.args, spawn: refuseSpawn };
    const get = (code: unknown): unknown =>
      typeof code === 'function' ? code(args, params) : code;
    const fields = Object.entries(Object(assignment)).map(([field, code]) => [field, get(code)]);
    const changes = typeof assignment === 'function' ? get(assignment) : Object.fromEntries(fields);
    this.args.context = { ...args.context, ...Object(changes) };
  }

  private send(to: unknown, { type, from, callId: given, ...body }: Options): void {
    const { node, input } = this.request;
    if (from !== undefined && from !== node) {
      const advice = 'To pass an event on, send a new one, with its origin in another field.';
      throw new UsageError(`${node} cannot send an event that is from ${show(from)}. ${advice}`);
    }
    const callId = String(
      peekCallId({ callId: given }) ?? (to === input.from ? (input.request ?? '') : ''),
    );
    sendMessage(this.activation, to, { type, body, callId, isReply: callId !== '' });
  }

  private raise(action: BuiltInAction, params: unknown): void {
    const event = this.getEvent(action, params);
    const type = toEventType(event['type']);
    if (action.delay === undefined)
      return void this.raised.push({ type, [RAISED_FIELD]: pack(event, 'event') });
    if (Object.keys(event).length > 1) throw new UsageError(`The machine ${DELAYS_DATA}`);
    const name = nameTimer(action.delay, getName(action.event));
    if (!this.source.timers.has(name)) {
      throw new UsageError('An enqueued raise needs a named delay. Add one to setup({ delays }).');
    }
    this.setTimer(action.delay, toTitle(action.id ?? type, 'An id'), type, { name, params });
  }

  private setTimer(
    delay: unknown,
    key: string,
    fires: string,
    { name, params }: { readonly name: string; readonly params?: unknown } = { name: '' },
  ): void {
    const time = this.evaluate(
      typeof delay === 'string' ? this.source.delays[delay] : delay,
      params,
    );
    const range = toRange(time, 'A delay');
    this.activation.emit({ type: 'setTimer', params: { name, key, fires, range } });
  }
}
