/**
 * Models: small protocols without a lesson, written for model checking. Most are ports of published
 * specifications whose states another checker has counted, and our search must reach the same
 * count.
 *
 * The count depends on every detail, so a port keeps the specification's names, variables and
 * message semantics. An action that needs no message is a timer with the action's name.
 */
import type { Range } from '../../sim-core/base/integers.ts';
import { ms } from '../../sim-core/base/time.ts';
import type { MinimalModel } from '../../sim-core/lesson/scenario.ts';
import { reliableNetwork, within } from '../vocabulary.ts';

export interface Model {
  /** For example, `models/two-phase`. */
  readonly id: string;
  readonly about: string;
  readonly source: string;
  /** The first variant is the correct protocol. Each of the others has a planted bug. */
  readonly variants: readonly [ModelVariant, ...ModelVariant[]];
  /** The unit of `size` and its default value, or null if the model has a fixed size. */
  readonly size: { readonly of: string; readonly usual: number } | null;
  /**
   * Published count for the first variant at the default size, or null if no other checker has
   * counted this exact model.
   */
  readonly published: PublishedCounts | null;
  /** Called only with one of the model's variants and a size of at least 1. */
  build(variant: string, size?: number): MinimalModel;
}

interface ModelVariant {
  readonly id: string;
  readonly about: string;
  /** The claim that the planted bug violates. */
  readonly violates?: string;
}

interface PublishedCounts extends StateCount {
  /**
   * Number of steps to the farthest state. TLC reports one more, because it counts the initial
   * state. Omitted if it is not published, or if the port's steps do not match the original's one
   * for one.
   */
  readonly depth?: number;
  readonly larger?: readonly (StateCount & { readonly size: number })[];
}

export interface StateCount {
  /** Number of distinct states, without symmetry reduction. */
  readonly states: number;
  /** The checker and the source of the count. */
  readonly by: string;
}

/** Settings shared by all models: messages may be reordered, and there are no scripted faults. */
export const MODEL_DEFAULTS: Omit<MinimalModel, 'nodes' | 'claims'> = {
  network: { ...reliableNetwork, links: 'unordered' },
  script: [],
  disabled: [],
  ends: ms(1000),
};

/** Creates timers for actions that need no message. Their durations matter only in a timed run. */
export function spontaneous(...actions: readonly string[]): Record<string, Range> {
  return Object.fromEntries(actions.map((action) => [action, within(1, 40)]));
}

/** Returns the names r1, r2 and so on. */
export function numberedNames(letter: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, n) => `${letter}${n + 1}`);
}

/** A set of nodes. It is an object so that insertion order is not part of the state. */
export type NodeSet = { readonly [node: string]: true };

export const EXAMPLES = 'github.com/tlaplus/Examples';
