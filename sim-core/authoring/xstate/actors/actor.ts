/**
 * The life of one actor, as in XState's class `Actor`. The details decide the order of events, so
 * they are kept: a step's effects wait until its macrostep has ended, a receiver that is not busy
 * handles an event at once, and a stop is an event in the mailbox.
 */
import { isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { LITERAL } from '../../../conventions/packed.ts';
import { readState, type Input, type MachineState } from '../../../kernel/parts/stepper.ts';
import type { InvokeDeclaration, StateDeclaration } from '../../program/machine.ts';
import type { Statechart } from './chart.ts';

/** What an actor does. The system implements it. */
export interface ActorLogic {
  begin(actor: Actor): void;
  handle(actor: Actor, event: Input): void;
  /** Returns the context for a snapshot that goes to the parent. */
  share(actor: Actor): Json;
  /** Releases the actor's timers. */
  release(actor: Actor): void;
}

type Outcome = {
  readonly does: 'finish' | 'fail';
  readonly value: Json;
  readonly line: number;
};

/** XState lets any function change the context or the event in place, so they are kept here. */
export interface Macrostep {
  /** Null until the first call of a start. */
  context: Fields | null;
  /** The current event as XState has it, and as the functions get it. */
  original?: Input | string;
  event?: Input;
}

const STOP: Input = { type: 'xstate.stop' };

type ActorIdentity = Pick<Actor, 'name' | 'reference' | 'parent' | 'invoke' | 'chart'>;

export class Actor {
  readonly name: string;
  /** What the user's code gets for it. See `Directory.chooseReference`. */
  readonly reference: string;
  /** These two are null for the role's own machine. */
  readonly parent: Actor | null;
  readonly invoke: InvokeDeclaration | null;
  /** Null for a bound actor. */
  readonly chart: Statechart | null;
  status: 'new' | 'running' | 'stopped' = 'new';
  /** By name. An actor that has ended stays until its state is left. */
  readonly children = new Map<string, Actor>();
  state: MachineState | null = null;
  macrostep: Macrostep | null = null;
  /** Packed. */
  input: Json = null;
  /** The call that a bound actor awaits. */
  callId: string | null = null;
  outcome: Outcome | null = null;
  /** False once its parent has left the invoking state. */
  isRegistered = true;
  private readonly deferred: (() => void)[] = [];
  /** The first event is the one that the actor is handling, if it is busy. */
  private mailbox: Input[] = [];
  private isOpen = false;

  constructor(
    identity: ActorIdentity,
    private readonly logic: ActorLogic,
  ) {
    this.name = identity.name;
    this.parent = identity.parent;
    this.reference = identity.reference;
    this.invoke = identity.invoke;
    this.chart = identity.chart;
  }

  /** Outermost first. */
  listActiveStates(): StateDeclaration[] {
    const { chart, state } = this;
    return chart && state ? listActive(chart.root, readState(state).value) : [];
  }

  /** Continues an actor that an earlier step has started. */
  resume(): void {
    this.status = 'running';
    this.isOpen = true;
  }

  launch(): void {
    if (this.status !== 'new') return;
    this.status = 'running';
    if (this.outcome?.does === 'fail') return this.end(this.outcome);
    if (this.outcome === null) {
      this.logic.begin(this);
      for (const child of this.children.values()) if (child.outcome === null) child.launch();
    }
    this.update();
    if (this.chart === null) this.publish({ [LITERAL]: 'undefined' });
    this.isOpen = true;
    this.flush();
  }

  send(event: Input): void {
    if (this.status !== 'stopped' && this.mailbox.push(event) === 1 && this.isOpen) this.flush();
  }

  /** Gives a bound actor its reply. A callback's `sendBack` does not make the callback busy. */
  complete(input: Input): void {
    if (this.status !== 'running') return;
    this.logic.handle(this, input);
    this.update();
  }

  publish(context: Json, fields: Fields = {}): void {
    const { invoke, parent } = this;
    if (invoke?.hasOnSnapshot)
      parent?.send({ type: `xstate.snapshot.${invoke.id}`, snapshot: { context, ...fields } });
  }

  defer(work: () => void): void {
    this.deferred.push(work);
  }

  /** Discards the effects of a macrostep that has thrown. */
  discardDeferred(): void {
    this.deferred.length = 0;
  }

  stopChild(child: Actor): void {
    this.children.delete(child.name);
    child.unregister();
    if (child.status === 'running') this.defer(() => child.stop());
    else child.status = 'stopped';
  }

  stopChildren(): void {
    for (const child of this.children.values()) this.stopChild(child);
  }

  private unregister(): void {
    this.isRegistered = false;
    for (const child of this.children.values()) child.unregister();
  }

  private stop(): void {
    this.mailbox.length = Math.min(1, this.mailbox.length);
    this.send(STOP);
  }

  private flush(): void {
    for (let [event] = this.mailbox; event; [event] = this.mailbox) {
      if (event === STOP) this.stopChildren();
      else this.logic.handle(this, event);
      this.update(event === STOP);
      this.mailbox.shift();
    }
  }

  private update(isStopping = false): void {
    for (let work = this.deferred.shift(); work; work = this.deferred.shift()) work();
    const { outcome, state } = this;
    if (isStopping || outcome) return this.end(outcome);
    if (state && this.invoke?.hasOnSnapshot)
      this.publish(this.logic.share(this), { value: state.value });
  }

  private end(outcome: Outcome | null): void {
    this.status = 'stopped';
    this.mailbox = [];
    this.logic.release(this);
    if (outcome === null || this.invoke === null) return;
    const { id: actorId } = this.invoke;
    this.parent?.send(
      outcome.does === 'finish'
        ? { type: `xstate.done.actor.${actorId}`, output: outcome.value, actorId }
        : { type: `xstate.error.actor.${actorId}`, error: outcome.value, actorId },
    );
  }
}

export function listActive(state: StateDeclaration, value: Json): StateDeclaration[] {
  const children = isObject(value) ? Object.entries(value) : [[String(value), {}] as const];
  const below = children.flatMap(([key, within]) => {
    const child = state.states[key];
    return child ? listActive(child, within) : [];
  });
  return [state, ...below];
}
