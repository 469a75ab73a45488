/** A sketched space-time diagram: processes, events, messages and cuts. */

export interface Diagram {
  readonly kind: 'diagram';
  readonly processes: readonly string[];
  /** Row by row, from left to right. Other fields refer to an event by its index in this list. */
  readonly events: readonly DiagramEvent[];
  readonly messages: readonly Message[];
  readonly cuts: readonly Cut[];
  readonly asked: Asked;
  readonly warnings: readonly string[];
}

export interface DiagramEvent {
  /** Unique. An event that the text does not name is called "send m1" or "receive m1". */
  readonly name: string;
  /** False if the figure should not write the name, because the message's name says as much. */
  readonly isNamed: boolean;
  /** An index into `processes`. */
  readonly process: number;
  readonly lamport: number;
  /** Its entry for its own process is its position in that row, from 1. */
  readonly vector: readonly number[];
}

/** One arrow. A message with several receivers has one arrow for each. */
export interface Message {
  /** It is '' for an arrow that was typed as `a->b`. */
  readonly name: string;
  readonly send: number;
  /** Null if no row receives the message. */
  readonly receive: number | null;
}

export interface Cut {
  /** It is '' for a bare `|`. */
  readonly name: string;
  /** For each process, the number of its events that precede the cut. */
  readonly counts: readonly number[];
}

/** The questions that the `ask` row selects. */
export interface Asked {
  readonly clocks: readonly Clock[];
  /** The events whose concurrent events are wanted. */
  readonly concurrent: readonly number[];
  /** Pairs of events. The question is whether the first happens before the second. */
  readonly pairs: readonly (readonly [number, number])[];
  readonly cuts: boolean;
}

export type Clock = 'lamport' | 'vector';

export type DiagramFocus =
  /** The event, with the earlier event of its process and the sends that its stamp comes from. */
  | { readonly on: 'stamp'; readonly clock: Clock; readonly event: number }
  /** The event's light cone. */
  | { readonly on: 'event'; readonly event: number }
  /** The messages that cross the cut. */
  | { readonly on: 'cut'; readonly cut: number };
