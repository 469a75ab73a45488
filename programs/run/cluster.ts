/**
 * The kernel's world for a test. The kernel supplies the network, the faults and the clocks. A
 * process is mutable, so it cannot be a pure state machine: every node has the same empty machine,
 * and a stepper of our own passes each input to the node's actor. No step is ever taken twice.
 */
import { createMachine } from 'xstate';
import { assert } from '../../sim-core/base/assert.ts';
import type { Choices } from '../../sim-core/base/random/choices.ts';
import { at, type Micros } from '../../sim-core/base/time.ts';
import { wallClock } from '../../sim-core/kernel/world/clock.ts';
import type { Effect, Payload } from '../../sim-core/kernel/parts/effects.ts';
import { receive } from '../../sim-core/kernel/world/inbox.ts';
import { injectFault } from '../../sim-core/kernel/world/inject-fault.ts';
import { defineNode, definePart } from '../../sim-core/kernel/parts/part.ts';
import { finishAction } from '../../sim-core/kernel/world/perform.ts';
import type { Recorder } from '../../sim-core/kernel/events/recorder.ts';
import { loop, newWorld } from '../../sim-core/kernel/run-world.ts';
import type { Input, Stepper } from '../../sim-core/kernel/parts/stepper.ts';
import type { NodeState, World } from '../../sim-core/kernel/world/world.ts';
import type { Fault } from '../../sim-core/network/faults.ts';
import type { Rule } from '../../sim-core/network/rules.ts';

/** One life of a node. The first input has the type `START`. A message has `from` and `line`. */
export type Actor = (input: Input) => readonly Effect[];

export const START = 'start';
const PART = 'main';

const MACHINE = createMachine({ id: PART });
const PARTS = [definePart({ name: PART, machine: MACHINE, durable: [], timers: {} })];
/** `Run` has its own limits, which name a node. */
const UNBOUNDED = {
  time: Infinity,
  events: Infinity,
  bytes: Infinity,
  instances: Infinity,
  repeats: Infinity,
};

export interface ClusterSpec {
  readonly choices: Choices;
  /** Creates a node's actor, at its start and after each restart. */
  readonly actors: ReadonlyMap<string, () => Actor>;
  readonly rules: readonly Rule[];
  readonly recorder: Recorder | null;
}

export class Cluster {
  private readonly world: World;
  private shouldStop = (): boolean => false;

  constructor({ choices, actors, rules, recorder }: ClusterSpec) {
    this.world = newWorld({
      nodes: [...actors.keys()].map((name) => defineNode(name, '', PARTS)),
      network: { links: 'unordered', rules },
      script: [],
      interventions: [],
      bounds: UNBOUNDED,
      choices,
      stepper: createStepper(actors),
      recorder,
      skipPayloadText: true,
      afterStep: () => !this.shouldStop(),
    });
  }

  get now(): Micros {
    return this.world.now;
  }

  /** The time of the next delivery or timer. */
  get next(): Micros {
    return this.world.queue.earliest() ?? Infinity;
  }

  listInFlight(): Payload[] {
    const pending = this.world.queue.pending();
    return pending.flatMap(({ action }) => (action.happens === 'deliver' ? [action.payload] : []));
  }

  readWallClock(node: string): Micros {
    return wallClock(this.getNode(node).clock, this.world.now);
  }

  /** Runs until the given time, and returns false if it was stopped earlier. */
  advance(until: Micros, shouldStop: () => boolean): boolean {
    this.shouldStop = shouldStop;
    if (loop(this.world, until) === 'order') return false;
    this.world.now = at(Math.max(until, this.world.now));
    return true;
  }

  inject(fault: Fault): void {
    injectFault(this.world, fault);
    finishAction(this.world);
  }

  /** Gives a node an input from outside the network. A paused node takes it when it resumes. */
  notify(name: string, type: string): void {
    const { parts, running } = this.getNode(name);
    const [part] = parts;
    if (!part || !running) return;
    const mail = {
      part,
      input: { type },
      type,
      cause: -1,
      replyTo: null,
      request: '',
      timer: null,
    };
    receive(this.world, part.thread, mail);
    finishAction(this.world);
  }

  private getNode(name: string): NodeState {
    const node = this.world.byName.get(name);
    assert(node !== undefined, 'a test uses only its own nodes');
    return node;
  }
}

const ADDRESSES = new Map<string, string>();

/** The kernel looks an address up, which is slow for a string that was just built. */
export function toAddress(node: string): string {
  return ADDRESSES.get(node) ?? ADDRESSES.set(node, `${node}/${PART}`).get(node) ?? '';
}

export function setTimer(name: string, after: Micros): Effect {
  return {
    type: 'setTimer',
    params: { name, key: '', fires: name, range: { low: after, high: after } },
  };
}

export function clearTimer(name: string): Effect {
  return { type: 'clearTimer', params: { name, key: '', fires: name } };
}

function createStepper(actors: ClusterSpec['actors']): Stepper {
  return {
    start(_, { self }) {
      const actor = actors.get(self.node)?.();
      assert(actor !== undefined, 'every node has an actor');
      const state = MACHINE.resolveState({ value: {}, context: { actor } });
      return { state, effects: actor({ type: START }) };
    },
    step: (_, state, input) => ({ state, effects: state.context.actor(input) }),
  };
}
