/**
 * Models: small protocols without a lesson, written for model checking. Most are ports of published
 * specifications whose states another checker has counted, and our search must reach the same
 * count.
 *
 * The count depends on every detail, so a port keeps the specification's names, variables and
 * message semantics. An action that needs no message is a timer with the action's name.
 */
import type { Range } from '../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import type { PublishedCounts } from '../../../sim-core/lesson/published.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { reliableNetwork, within } from '../../shared/vocabulary.ts';

export interface Model {
  /** For example, `models/two-phase`. */
  readonly id: string;
  /** Defaults to the words of the id. */
  readonly title?: string;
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
  /** The default seed. Its timed run should show the planted bug, if any seed does. */
  readonly seed?: number;
  /** Display names. Defaults to those of the family whose claims the model uses. */
  readonly guide?: Guide;
  /** True if the model has random faults and too many states, so that only seeds test it. */
  readonly isSampled?: true;
  readonly faultModel?: FaultModel;
  readonly picture?: DiagramOptions;
  /** The end of a timed run, if that differs from the end of a counterexample's replay. */
  readonly timedEnd?: Micros;
  /** Called only with one of the model's variants and a size of at least 1. */
  build(variant: string, size?: number): MinimalModel;
}

export interface ModelVariant {
  readonly id: string;
  readonly about: string;
  /** The claim that the planted bug violates. */
  readonly violates?: string;
  /** The percentage of timed runs that violate it. Omitted if seeds rarely or never do. */
  readonly percent?: number;
}

/** The largest size that a command or a link may ask for. */
export const MAX_SIZE = 12;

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
