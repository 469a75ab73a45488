/** Calls of the functions of a node's actors: what each call gets, and what it changes. */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import { LINKS_FIELD, SAVED_FIELD } from '../../program/machine.ts';
import type { MachineDeclaration, MachineRequest, MachineResult } from '../../program/machine.ts';
import { RUNTIME_FIELD } from '../../program/program.ts';
import type { Actor } from './actor.ts';
import type { Args } from './chart.ts';
import type { DelayedEvents } from './delayed.ts';
import type { Directory } from './directory.ts';
import { Labels, listHolders } from './labels.ts';
import type { MachineStep } from './step.ts';

type Asked = Omit<MachineRequest, 'node' | 'input'>;

const INIT = 'xstate.init';
const MAX_SNAPSHOTS = 1000;

const CHANGES_SHARED =
  'This code changes an object in place that another actor or a waiting event also holds. ' +
  'Replace the object by a changed copy instead, as in { ...item, isDone: true }.';

const HIDDEN_SNAPSHOT =
  'This code reads the snapshot of a machine that is in the middle of a step. ' +
  'Call getSnapshot in the action itself, and not in a function that the action calls.';

export class Caller {
  readonly labels = new Labels();

  constructor(
    private readonly step: MachineStep,
    private readonly declared: MachineDeclaration,
    private readonly directory: Directory,
    private readonly delayed: DelayedEvents,
  ) {}

  /** Calls a function, and applies its changes if the actor is in a macrostep. */
  ask(actor: Actor, index: number, args: Args): MachineResult {
    const { macrostep, name, reference, parent } = actor;
    const { next } = this.labels;
    const context = macrostep?.context ?? args.context;
    const system = this.directory.listSystem();
    const event = this.findEvent(actor, args.event);
    const reply = this.callWithSnapshots(actor, {
      index,
      value: args.value ?? null,
      context: this.toRequested(context),
      event,
      ...(parent && { actor: name }),
      ...(reference !== name && { self: reference }),
      ...(system.length > 0 && { system }),
      ...(args.isEntering && !this.declared.hasOldRules && { isEntering: true }),
      ...(next > 0 && { nextLabel: next }),
    });
    if (reply.touched) this.checkHolders(actor, reply, listHolders(event));
    this.record(reply);
    if (macrostep && reply.changes) macrostep.context = { ...context, ...reply.changes };
    if (macrostep && reply.event) macrostep.event = { type: event.type, $event: reply.event };
    const last = reply.local?.at(-1);
    if (!parent || (last?.does !== 'finish' && last?.does !== 'fail')) return reply;
    actor.outcome = { does: last.does, value: last.value, line: reply.lines[0] ?? 0 };
    if (actor.chart === null) return reply;
    throw new Error('The child machine has thrown.');
  }

  /** Labels the objects of an actor's context, before another function reads its snapshot. */
  expose(actor: Actor): void {
    const { state } = actor;
    if (state === null || this.declared.hasOldRules) return;
    const initial = actor.parent ? null : this.declared.contexts[actor.name];
    const whole = { ...initial, ...state.context };
    const exposed = this.labels.expose(whole);
    if (exposed === whole) return;
    if (actor.macrostep && actor.macrostep.context !== state.context)
      this.step.fail(HIDDEN_SNAPSHOT);
    actor.state = { ...state, context: { ...state.context, [LINKS_FIELD]: exposed[LINKS_FIELD] } };
    if (actor.macrostep) actor.macrostep.context = actor.state.context;
  }

  /** The first call after a start takes the exact values from the disk. */
  private toRequested(context: Fields): Fields {
    const saved = EXACT_FIELD in context || this.declared.hasOldRules ? null : context[SAVED_FIELD];
    return saved ? { ...omitActors(context), [SAVED_FIELD]: saved } : omitActors(context);
  }

  /** An earlier call may have packed the event again. */
  private findEvent(actor: Actor, given: Input): Input {
    const { macrostep, parent, input } = actor;
    const event = given.type === INIT ? { type: INIT, ...(parent && { input }) } : given;
    this.labels.deliver(event);
    if (macrostep === null) return event;
    const original = given.type === INIT ? INIT : given;
    if (macrostep.original !== original) Object.assign(macrostep, { original, event });
    return macrostep.event ?? event;
  }

  /** A function that needs a second snapshot gets those of the whole system. */
  private callWithSnapshots(actor: Actor, asked: Asked): MachineResult {
    const snapshots: Record<string, Fields | null> = {};
    let reply = this.step.call(asked);
    let rounds = 0;
    for (let wanted = reply.needsSnapshot; wanted !== undefined; wanted = reply.needsSnapshot) {
      if (++rounds > MAX_SNAPSHOTS) throw new Error('one function reads over 1,000 snapshots.');
      const others = rounds === 2 ? (asked.system ?? []).map(([, reference]) => reference) : [];
      for (const one of [wanted, ...others]) snapshots[one] = this.takeSnapshot(one, actor);
      const context = this.toRequested(actor.macrostep?.context ?? asked.context);
      reply = this.step.call({ ...asked, context, snapshots, nextLabel: this.labels.next });
    }
    return reply;
  }

  /** An actor that is taking a macrostep still has the state from before it, as in XState. */
  private takeSnapshot(reference: string, reader: Actor): Fields | null {
    const actor = this.directory.find(reference, reader);
    if (actor) this.expose(actor);
    if (!actor?.state) return null;
    const { status, value, context } = actor.state;
    const isStopped = actor.status === 'stopped' && status === 'active';
    const ended = actor.outcome ? 'error' : 'stopped';
    const shown = isStopped && !this.declared.hasOldRules ? ended : status;
    return { status: shown, value, context: omitActors(context) };
  }

  private checkHolders(actor: Actor, reply: MachineResult, own: readonly Json[]): void {
    const others = this.directory.actors.filter((one) => one !== actor && one.status !== 'stopped');
    const holders = others.flatMap(({ macrostep, state }) => [
      macrostep?.context ?? state?.context ?? null,
      ...(macrostep?.event ? listHolders(macrostep.event) : []),
    ]);
    if (this.labels.isHeld(reply.touched ?? [], [...holders, ...this.delayed.listParcels()], own))
      this.step.fail(CHANGES_SHARED, reply.lines[0]);
  }

  private record({ changes, raised, result, event = null, local = [], nextLabel }: MachineResult) {
    const { labels, directory } = this;
    labels.next = Math.max(labels.next, nextLabel ?? 0);
    const sent = local.map((one) =>
      one.does === 'send' ? one.event.$event : one.does === 'cancel' ? null : one.value,
    );
    const parcels = [result, ...raised.flatMap(listHolders), ...sent];
    for (const parcel of parcels) labels.send(parcel);
    directory.see([changes, event, parcels]);
  }
}

/** The program needs neither field, and in a sandbox each call would copy them. */
export function omitActors(context: Fields): Fields {
  if (!(RUNTIME_FIELD in context || SAVED_FIELD in context)) return context;
  const { [RUNTIME_FIELD]: _, [SAVED_FIELD]: __, ...own } = context;
  return own;
}
