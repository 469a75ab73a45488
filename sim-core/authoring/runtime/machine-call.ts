/** One call of a function of a user's machine. XState itself runs in `scenario/`. */
import { assert } from '../../base/assert.ts';
import { getFields, getOwn, type Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { pack } from '../program/data.ts';
import { blameMachine, describeError, UsageError } from '../program/errors.ts';
import type { MachineReply, MachineRequest, MachineResult } from '../program/machine.ts';
import { isReplyToCall } from '../program/payload.ts';
import { GHOST_FIELD } from '../program/program.ts';
import { Activation, type Ghost, type Site } from './activation.ts';
import { runBoundActor } from './bound-actor.ts';
import { NondeterminismError } from './globals.ts';
import { guards, type MachineSources } from './guards.ts';
import { renewContext } from './initial-context.ts';
import { refuseSpawn } from './machine-actions.ts';
import { packContext, widenRole } from './machine-context.ts';
import type { MachineDefinition, MachineFunction } from './machine-definition.ts';
import {
  packEvent,
  packValue,
  unpackEvent,
  unpackSnapshot,
  watchMissingFields,
} from './machine-events.ts';
import { references } from './machine-refs.ts';
import { receiveMessage } from './messages.ts';
import { addNote } from './node.ts';
import { Performer } from './perform-action.ts';
import { unpackState } from './read-system.ts';
import { findChanges } from './script.ts';
import { toFieldKey } from './state-fields.ts';

export function callMachine(site: Site, request: MachineRequest): MachineReply {
  const { machine, line } = site.role;
  const called = machine?.functions[request.index];
  assert(machine !== null && called !== undefined, 'only a declared function is called');
  const call = new MachineCall(site, machine, request, called);
  const { activation } = call;
  guards.iterations = 0;
  guards.log = (text) => addNote(activation, text);
  guards.machine = createSources(activation, request, called.kind === 'context');
  references.nodes = site.definition.roleByNode;
  references.node = site.node;
  references.findSnapshot = (actor) => call.findSnapshot(actor);
  try {
    const reply = call.run();
    if (activation.stopped === null) return reply;
  } catch (error) {
    if (activation.stopped === null) {
      blameMachine(error);
      if (error instanceof NondeterminismError) error.message = `${error.problem} ${NO_ME}`;
      return (
        call.escalate(error) ?? describeError(error, site.definition.file, activation.line || line)
      );
    }
  } finally {
    guards.log = guards.machine = references.nodes = references.findSnapshot = null;
  }
  const { stopped } = activation;
  assert(stopped !== null, 'only a stop interrupts a machine');
  if (stopped === 'waiting') return { ...NO_RESULT, needsSnapshots: true };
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

class MachineCall {
  readonly activation: Activation;
  private readonly missing: string[] = [];
  private readonly performer: Performer;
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
    const [context, event] = [unpackState(this.site.role, state), this.getEvent()];
    this.performer = new Performer(
      { source, chart: called.chart, request },
      this.activation,
      context,
      event,
    );
  }

  run(): MachineResult {
    const { activation, performer, site, missing } = this;
    const { state, ghost, effects } = activation;
    const result = this.evaluate();
    const { raised, lines, local, skipped, context } = performer;
    for (const field in context)
      if (!Object.hasOwn(site.role.state, field))
        site.role = widenRole(site.role, [toFieldKey(field)]);
    const next = activation.packState(context);
    let changes: Fields | null = next === state ? null : findChanges(state, next);
    if (activation.ghost !== ghost) changes = { ...changes, [GHOST_FIELD]: activation.ghost };
    return {
      result,
      changes,
      raised,
      effects,
      lines: [activation.line, ...lines],
      ...(local.length > 0 && { local }),
      ...(skipped.length > 0 && { skipped }),
      ...(performer.hasStoredNothing && missing.length > 0 && { missing }),
    };
  }

  /** Few functions read a snapshot, so a request has none until the code stops here. */
  findSnapshot(actor: string): object | null {
    const { snapshots = this.activation.stop('waiting'), node } = this.request;
    const snapshot = getOwn(snapshots, actor);
    if (snapshot === undefined) return null;
    const initial = actor === node ? this.source.declaration.contexts[node] : null;
    return unpackSnapshot({
      ...snapshot,
      context: { ...initial, ...getFields(snapshot['context'] ?? null) },
    });
  }

  /** As in XState, an exception in a child machine goes to its parent's `onError`. */
  escalate(error: unknown): MachineResult | null {
    const isMistake = MISTAKES.some((kind) => error instanceof kind);
    if (isMistake || !this.request.actor || this.called.kind === 'actor') return null;
    const { line = 0, file } = describeError(error, this.site.definition.file);
    try {
      const local = [{ position: 0, does: 'fail', value: pack(error, 'The error') } as const];
      return { ...NO_RESULT, lines: [file ? this.activation.line : line], local };
    } catch {
      return null;
    }
  }

  private getEvent(): object {
    const { event, input, node, actor } = this.request;
    const { kind } = this.called;
    if (kind === 'actor' || kind === 'receive') return {};
    if (event.type === 'xstate.init' && !actor)
      return { type: event.type, input: this.source.inputs.get(node) };
    const unpacked = unpackEvent(event);
    if (this.request.watchesFields)
      return watchMissingFields(unpacked, (path) => this.missing.push(path));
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
    const { called, performer, activation, request } = this;
    const { actor = '', event } = request;
    switch (called.kind) {
      case 'guard':
        return performer.test(called.code);
      case 'output':
        if (actor) return packValue(performer.evaluate(called.code), 'output', activation);
        return pack(performer.evaluate(called.code) ?? null, 'output');
      case 'input':
        return packValue(performer.evaluate(called.code), 'input', activation);
      case 'actor':
        return runBoundActor(called.binding, {
          activation,
          actor,
          event,
          act: (one) => performer.act(one),
        });
      case 'action':
        performer.perform(called.code, called.place);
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
    const { actor, node } = this.request;
    const args = {
      input: Reflect.get(this.getEvent(), 'input'),
      self: actor ?? node,
      spawn: refuseSpawn,
    };
    const context: object = typeof code === 'function' ? code(args) : code;
    if (!actor) return renewContext(this.performer.context, context);
    packContext(context);
    return context;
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
      return this.findData(type) ? this.raise(type, unpackEvent(input)) : undefined;
    throw new UsageError(
      `A machine’s event has its own “${field}”. Rename that field of “${type}”.`,
    );
  }

  /** The event's own fields win over the computed ones. */
  private raise(type: string, event: object): void {
    const { performer } = this;
    const data: object = Object(performer.evaluate(this.findData(type) ?? {}));
    const whole = Object.defineProperties({ ...data }, Object.getOwnPropertyDescriptors(event));
    performer.raised.push(packEvent(type, whole));
  }

  private findData(type: string): unknown {
    const { events } = this.source;
    return Object.hasOwn(events, type) && typeof events[type] === 'function' ? events[type] : null;
  }
}
