/** One call of a function of a user's machine. XState itself runs in `scenario/`. */
import { assert } from '../../../base/assert.ts';
import { getFields, getOwn, type Fields } from '../../../base/text/fields.ts';
import { canonical, type Json } from '../../../base/json.ts';
import { pack } from '../../program/data.ts';
import { blameMachine, describeError, UsageError } from '../../program/errors.ts';
import {
  KEYS_FIELD,
  LINKS_FIELD,
  MARKS_FIELD,
  type MachineReply,
  type MachineRequest,
  type MachineResult,
} from '../../program/machine.ts';
import { isReplyToCall } from '../../program/payload.ts';
import { GHOST_FIELD } from '../../program/program.ts';
import { checkSubstitutes, substitutes } from '../../program/substitutes.ts';
import { Activation, type Ghost, type Site } from '../../runtime/activation.ts';
import { runBoundActor } from './bound-actor.ts';
import { caught, throwCaught } from '../../runtime/environment/caught-refusals.ts';
import { NondeterminismError } from '../../runtime/environment/globals.ts';
import { guards, type MachineSources } from '../../runtime/environment/guards.ts';
import { renewContext } from './initial-context.ts';
import { adviseOnParams, refuseSpawn } from './actions.ts';
import { describeKeys, packContext, protectLiteral, widenRole } from './context.ts';
import { type MachineDefinition, type MachineFunction, getMachine } from './definition.ts';
import { Courier, unpackMessage } from './events.ts';
import { toXStateType } from './names.ts';
import { CallChecks } from './checks.ts';
import { isActorName, withReferences } from './refs.ts';
import { receiveMessage } from '../../runtime/messages.ts';
import { watchMissingFields } from './missing-fields.ts';
import { addNote } from '../../runtime/node.ts';
import { Performer } from './perform-action.ts';
import { unpackState } from '../../runtime/read-system.ts';
import { findChanges } from '../../runtime/script.ts';
import { toFieldKey } from '../../runtime/state-fields.ts';

export function callMachine(site: Site, request: MachineRequest): MachineReply {
  const { line } = site.role;
  const machine = getMachine(site.role);
  const called = machine?.functions[request.index];
  assert(machine !== null && called !== undefined, 'only a declared function is called');
  const call = new MachineCall(site, machine, request, called);
  const { activation } = call;
  guards.iterations = 0;
  caught.refusal = null;
  guards.log = (text) => addNote(activation, text);
  guards.machine = createSources(activation, request, called.kind === 'context');
  substitutes.used = machine.hasOldRules ? null : [];
  const references = {
    node: site.node,
    isName: (text: string) => isActorName(site.definition, text),
    check: (name: string, member: string) => call.checks?.checkMember(name, member),
    findSnapshot: (actor: string) => call.findSnapshot(actor),
  };
  try {
    const reply = withReferences(references, () => call.run());
    throwCaught();
    checkSubstitutes(site.definition.file, machine.ignore);
    if (activation.stopped === null) return reply;
  } catch (thrown) {
    if (activation.stopped === null) {
      const error = caught.refusal ?? thrown;
      blameMachine(error);
      if (error instanceof NondeterminismError) error.message = `${error.problem} ${NO_ME}`;
      const problem = describeError(error, site.definition.file, activation.line || line);
      const { failedParams } = call.performer;
      const advice = failedParams ? ` ${adviseOnParams(failedParams, machine.ignore)}` : '';
      return call.escalate(error) ?? { ...problem, error: problem.error + advice };
    }
  } finally {
    guards.log = guards.machine = substitutes.used = null;
  }
  const { stopped } = activation;
  assert(stopped !== null, 'only a stop interrupts a machine');
  if (stopped === 'waiting') return { ...NO_RESULT, needsSnapshot: call.wanted };
  return { ...NO_RESULT, effects: [{ type: 'request', params: stopped }] };
}

/** Replaces the advice for handlers in the errors of `globals.ts`. */
const NO_ME = 'A machine waits with “after” or “invoke”.';

/** Such an error may come from the simulator, as for a missing global. `onError` would hide it. */
const MISTAKES = [UsageError, ReferenceError, TypeError, RangeError];

const NO_RESULT: MachineResult = {
  result: null,
  changes: null,
  raised: [],
  effects: [],
  lines: [0],
};

/** All calls of a step derive their numbers from one number of the kernel. */
function createSources(
  activation: Activation,
  { serial = 0 }: MachineRequest,
  isLoading: boolean,
): MachineSources {
  const size = 0x1_0000_0000;
  activation.draws = serial * 0x1_0000;
  return {
    now: () => activation.readClock('clock') / 1000,
    random: () => activation.draw(0, size) / size,
    isLoading,
  };
}

type Changes = Pick<MachineResult, 'changes' | 'hasAssigned' | 'event' | 'touched' | 'nextLabel'>;

/** Under the old rules, a guard, a delay, an input and an output cannot change the context. */
function keepOldChanges({ kind }: MachineFunction, changes: Fields | null): Changes {
  if (changes === null || !['action', 'context', 'receive'].includes(kind))
    return { changes: null };
  return { changes, hasAssigned: true };
}

class MachineCall {
  readonly activation: Activation;
  /** The actor whose snapshot the code has stopped for. */
  wanted = '';
  private readonly courier: Courier;
  /** The context as the call got it. */
  private readonly given: object;
  readonly performer: Performer;
  /** Null under the old rules. */
  readonly checks: CallChecks | null;
  private readonly site: { -readonly [Field in keyof Site]: Site[Field] };

  constructor(
    site: Site,
    private readonly source: MachineDefinition,
    private readonly request: MachineRequest,
    private readonly called: MachineFunction,
  ) {
    const { node, actor, context: fields, input } = request;
    const state = actor ? fields : { ...source.declaration.contexts[node], ...fields };
    const base = actor ? { ...site.role, state: {}, hasTags: false } : site.role;
    this.site = { definition: site.definition, node, role: widenRole(base, Object.keys(state)) };
    // Only the kernel writes the answers, and only the runtime writes the ghost.
    this.activation = new Activation(this.site, state, Object(input['$answers']), false);
    this.activation.ghost = (state[GHOST_FIELD] ?? null) as Ghost | null;
    this.checks = source.hasOldRules
      ? null
      : new CallChecks(site.definition, source, called, request);
    const outside = this.checks?.outside ?? null;
    const courier = new Courier(this.activation, request.nextLabel ?? 0, outside);
    this.courier = courier;
    const context = unpackState(this.site.role, state);
    this.given = courier.sharing.join(this.checks?.watchContext(context) ?? context, state);
    this.performer = new Performer(
      { source, chart: called.chart, request, courier },
      this.activation,
      this.given,
      this.getEvent(),
    );
  }

  run(): MachineResult {
    const { activation, performer, site, source, called } = this;
    const { state, ghost, effects } = activation;
    if (this.hasEvent) this.courier.sharing.watch(performer.event);
    const isChild = this.request.actor !== undefined && !source.hasOldRules;
    const result =
      isChild && called.kind !== 'actor'
        ? protectLiteral(called.chart, this.given, () => this.evaluateChecked())
        : this.evaluateChecked();
    const { raised, lines, local, context } = performer;
    for (const field in context)
      if (!Object.hasOwn(site.role.state, field))
        site.role = widenRole(site.role, [toFieldKey(field)]);
    const next = activation.packState(context);
    const own = next === state ? null : findChanges(state, next);
    const rest = source.hasOldRules ? keepOldChanges(called, own) : this.share(own);
    const hasNewGhost = activation.ghost !== ghost;
    return {
      result,
      raised,
      effects,
      lines: [activation.line, ...lines],
      ...(local.length > 0 && { local }),
      ...rest,
      ...(hasNewGhost && { changes: { ...rest.changes, [GHOST_FIELD]: activation.ghost } }),
    };
  }

  /** Few functions read a snapshot, so a request has none until the code stops here. */
  findSnapshot(actor: string): object | null {
    const { snapshots = {}, node } = this.request;
    const snapshot = getOwn(snapshots, actor);
    this.wanted ||= snapshot === undefined ? actor : '';
    if (snapshot === undefined) return this.activation.stop('waiting');
    if (snapshot === null) return null;
    const initial = actor === node ? this.source.declaration.contexts[node] : null;
    return this.courier.unpackSnapshot({
      ...snapshot,
      context: { ...initial, ...getFields(snapshot['context'] ?? null) },
    });
  }

  /** As in XState, an exception in a child machine goes to its parent's `onError`. */
  escalate(error: unknown): MachineResult | null {
    const isMistake = MISTAKES.some((kind) => error instanceof kind);
    // XState replaces the exception of a guard by one of its own.
    const isGuard = this.called.kind === 'guard' && !this.source.hasOldRules;
    if (isMistake || isGuard || !this.request.actor || this.called.kind === 'actor') return null;
    const { line = 0, file } = describeError(error, this.site.definition.file);
    try {
      const local = [{ position: 0, does: 'fail', value: pack(error, 'The error') } as const];
      return { ...NO_RESULT, lines: [file ? this.activation.line : line], local };
    } catch {
      return null;
    }
  }

  /** True if the function's event is data of the node. The input of its own machine is not. */
  private get hasEvent(): boolean {
    const { called, request, source } = this;
    if (called.kind === 'actor' || called.kind === 'receive' || source.hasOldRules) return false;
    return request.event.type !== 'xstate.init' || request.actor !== undefined;
  }

  /** Adds the order of the context's fields, and the objects that it shares, to its changes. */
  private share(own: Fields | null): Changes {
    const { activation, performer, courier, request, site } = this;
    const { context, hasAssigned } = performer;
    const { sharing } = courier;
    const { line, state } = activation;
    const declared = request.actor ? {} : (this.source.declaration.contexts[request.node] ?? {});
    const mayShare = own !== null || context !== this.given || sharing.isInUse;
    let event: Json = null;
    const { links, touched } = sharing.finish(
      { context: mayShare ? context : null, event: this.hasEvent ? performer.event : null },
      () => (event = courier.pack(performer.event, 'event')),
      (one) => (activation.line = one),
    );
    activation.line = line;
    const keys = describeKeys(context, site.role, declared);
    const records = {
      [LINKS_FIELD]: links.length > 0 ? links : null,
      [KEYS_FIELD]: keys,
      ...(own !== null && { [MARKS_FIELD]: this.checks?.listMarks(context) ?? null }),
    };
    const changed = Object.entries(records).filter(
      ([field, value]) => canonical(value) !== canonical(state[field] ?? null),
    );
    return {
      changes: changed.length > 0 ? { ...own, ...Object.fromEntries(changed) } : own,
      ...(hasAssigned && { hasAssigned }),
      ...(event !== null && { event }),
      ...(touched.length > 0 && { touched }),
      ...(sharing.nextLabel > (request.nextLabel ?? 0) && { nextLabel: sharing.nextLabel }),
    };
  }

  private evaluateChecked(): Json {
    const { checks, performer, courier } = this;
    return checks ? checks.run(performer, courier, () => this.evaluate()) : this.evaluate();
  }

  private getEvent(): object {
    const { event, input, node, actor } = this.request;
    const { kind, chart } = this.called;
    if (kind === 'actor' || kind === 'receive') return {};
    if (event.type === 'xstate.init' && !actor)
      return { type: event.type, input: this.source.inputs.get(node) };
    if (!this.source.hasOldRules)
      return this.courier.unpackEvent({ ...event, type: toXStateType(chart, event.type) });
    const unpacked = this.courier.unpackEvent(event);
    if (input['args'] === undefined || input.from !== undefined) return unpacked;
    const type = this.source.commands.get(String(input['name']))?.([])['type'];
    if (!`/${String(type)}`.endsWith(`/${event.type}`)) return unpacked;
    return watchMissingFields(unpacked, (field) =>
      addNote(
        this.activation,
        `event.${field} is undefined: give an example in the option “events”`,
      ),
    );
  }

  private evaluate(): Json {
    const { called, performer, activation, request, courier } = this;
    const { actor = '', event } = request;
    switch (called.kind) {
      case 'guard':
        return performer.test(called.code);
      case 'output':
        if (actor || !this.source.hasOldRules)
          return courier.pack(performer.map(called.code), 'output');
        return pack(performer.map(called.code) ?? null, 'output');
      case 'input':
        return courier.pack(performer.map(called.code), 'input');
      case 'unused input':
        performer.map(called.code);
        return courier.pack(undefined, 'input');
      case 'actor':
        return runBoundActor(called.binding, {
          activation,
          actor,
          self: performer.self,
          courier,
          event,
          act: (one) => performer.act(one),
        });
      case 'action':
        performer.perform(called.code, called.place);
        break;
      case 'params':
        performer.runParams(called.name, called.code);
        break;
      case 'delay':
        performer.setTimer(called.code);
        break;
      case 'context':
        performer.context = this.createContext(called.code ?? {});
        break;
      default:
        this.receive();
    }
    return null;
  }

  private createContext(code: unknown): object {
    const { actor } = this.request;
    const args = {
      input: Reflect.get(this.performer.event, 'input'),
      self: this.performer.self,
      spawn: refuseSpawn,
    };
    const context: object = typeof code === 'function' ? code(args) : code;
    if (!actor) return renewContext(this.performer.context, context);
    packContext(context);
    // XState copies what the function returns.
    return { ...context };
  }

  /** Returns a command's event as a raised one. A command is from the node itself. */
  private receive(): void {
    const { input, node } = this.request;
    if (input.from === undefined) {
      const event = this.source.commands.get(String(input['name']))?.(input['args']);
      assert(event !== undefined, 'only a declared command is given');
      return this.raise(String(event['type']), { from: node, ...event });
    }
    const { type, body } = receiveMessage(this.activation, input);
    const field = ['type', 'callId'].find((one) => one in body);
    if (isReplyToCall(node, input)) return;
    if (field === undefined)
      return this.findData(type) ? this.raise(type, unpackMessage(input)) : undefined;
    throw new UsageError(
      `A machine’s event has its own “${field}”. Rename that field of “${type}”.`,
    );
  }

  /** The event's own fields win over the computed ones. */
  private raise(type: string, event: object): void {
    const { performer } = this;
    const data: object = Object(performer.evaluate(this.findData(type) ?? {}));
    const whole = Object.defineProperties({ ...data }, Object.getOwnPropertyDescriptors(event));
    const route = getOwn(this.source.declaration.routes, type);
    performer.raised.push(
      performer.packEvent(type, Object.assign(whole, route && { type: route.type }), true),
    );
  }

  private findData(type: string): unknown {
    const { events } = this.source;
    return Object.hasOwn(events, type) && typeof events[type] === 'function' ? events[type] : null;
  }
}
