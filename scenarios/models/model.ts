/**
 * A model: a small protocol that is there to be searched, without a lesson. Most are published
 * specifications, whose states another checker has counted: the search has to count as many.
 *
 * Such a count hangs on every detail, so a port keeps the specification's names, variables and
 * model of messages. An action that needs no message is a timer, under the action's name.
 */
import type { Range } from '../../sim-core/base/integers.ts';
import { ms } from '../../sim-core/base/time.ts';
import type { Smallest } from '../../sim-core/run/scenario.ts';
import { calmConnections, within } from '../vocabulary.ts';

export interface Model {
  /** `models/two-phase` */
  readonly id: string;
  readonly about: string;
  readonly source: string;
  /** The first is the protocol as it should be; each other has a planted mistake. */
  readonly variants: readonly [ModelVariant, ...ModelVariant[]];
  /** What `size` counts, and how many there are if it is left out; null: it has one size. */
  readonly size: { readonly of: string; readonly usual: number } | null;
  /** Of the first variant at its usual size; null: no other checker has counted this very model. */
  readonly published: Published | null;
  /** Only asked for variants that it has, and for a size of 1 or more. */
  build(variant: string, size?: number): Smallest;
}

interface ModelVariant {
  readonly id: string;
  readonly about: string;
  /** The claim that its mistake violates. */
  readonly violates?: string;
}

interface Published extends Counted {
  /**
   * Steps to the farthest state: TLC says one more, as it counts the first state. Left out where it
   * is not published, and where the port's steps are not the original's one for one.
   */
  readonly depth?: number;
  readonly larger?: readonly (Counted & { readonly size: number })[];
}

export interface Counted {
  /** Distinct states, without symmetry. */
  readonly states: number;
  /** The checker, and where it says so. */
  readonly by: string;
}

/** What all models have in common: messages overtake each other, and no script strikes. */
export const PLAIN: Omit<Smallest, 'nodes' | 'claims'> = {
  network: { ...calmConnections, links: 'unordered' },
  script: [],
  endless: [],
  ends: ms(1000),
};

/** Timers for actions that need no message. How long they run matters only in a run with time. */
export function spontaneous(...actions: readonly string[]): Record<string, Range> {
  return Object.fromEntries(actions.map((action) => [action, within(1, 40)]));
}

/** r1, r2 and so on. */
export function named(letter: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, n) => `${letter}${n + 1}`);
}

/** A set of nodes, as an object: it has no order in which its members came. */
export type NodeSet = { readonly [node: string]: true };

export const EXAMPLES = 'github.com/tlaplus/Examples';
