/**
 * Recorders observe a run. Each receives the same events in the same order: the trace stores them,
 * the fingerprint hashes them and a monitor checks them.
 */
import type { NodeId } from '../base/names.ts';
import type { Json } from '../base/json.ts';
import type { TraceEvent } from './event.ts';
import type { SystemView } from './system-view.ts';

export interface Recorder {
  /** @param entered for a step, the states that its part newly entered */
  event(event: TraceEvent, entered?: readonly string[]): void;
  /** Called for each random draw. The draw belongs to the next event, or to the end of the run. */
  draw?(domain: string, key: string, counter: number, value: number): void;
  /** Called after a step with the node's state, which holds from that step's event on. */
  settled?(step: number, node: NodeReading): void;
  /** Called after each step, crash and action, which may have changed nodes or messages. */
  changed?(event: number, system: SystemView): void;
}

/** A view of a node's state. Read it immediately, because the kernel mutates the node later. */
export interface NodeReading {
  readonly name: NodeId;
  readonly parts: readonly PartReading[];
  /** Names of the armed timers (`part/timer`), sorted. */
  timers(): readonly string[];
}

export interface PartReading {
  readonly name: string;
  /** The state value: a name, or an object of names. */
  readonly value: Json;
  readonly context: { readonly [field: string]: Json };
  /** The durable fields as last persisted, or null if nothing was persisted. */
  readonly durable: Json;
}

/** Combines several recorders into one. */
export function combineRecorders(recorders: readonly Recorder[]): Recorder {
  const draws = recorders.filter((recorder) => recorder.draw);
  const settles = recorders.filter((recorder) => recorder.settled);
  const all: Recorder = {
    event(event, entered) {
      for (const recorder of recorders) recorder.event(event, entered);
    },
    draw(domain, key, counter, value) {
      for (const recorder of draws) recorder.draw?.(domain, key, counter, value);
    },
  };
  const watchers = recorders.filter((recorder) => recorder.changed);
  if (watchers.length > 0) {
    all.changed = (event, system) => {
      for (const recorder of watchers) recorder.changed?.(event, system);
    };
  }
  if (settles.length === 0) return all;
  return {
    ...all,
    settled(step, node) {
      for (const recorder of settles) recorder.settled?.(step, node);
    },
  };
}
