/**
 * Network rules as data, so that they can be displayed, saved in a link and replayed. Probabilities
 * are ratios and times are integer microseconds.
 */
import type { Range, Ratio } from '../base/random/integers.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';

/** A latency distribution. */
export type Latency =
  | { readonly shape: 'fixed'; readonly micros: Micros }
  /** Uniform from `low` to `high`. */
  | ({ readonly shape: 'uniform' } & Range)
  /** `least` plus an exponential duration with this mean. */
  | { readonly shape: 'exponential'; readonly least: Micros; readonly mean: Micros }
  /** Drawn from `tail` with probability `chance`, otherwise from the other range. */
  | {
      readonly shape: 'bimodal';
      readonly usual: Range;
      readonly tail: Range;
      readonly chance: Ratio;
    };

/** Selects links by their ends. An omitted end matches every node. */
export interface LinkFilter {
  readonly from?: NodeId;
  readonly to?: NodeId;
}

/** The policy for a message that is sent on a full link. */
export type WhenFull = 'drop newest' | 'drop oldest' | 'block sender';

export type Rule =
  | ({ readonly type: 'latency'; readonly latency: Latency } & LinkFilter)
  /** Permanent extra latency, drawn once per link. */
  | ({ readonly type: 'offset'; readonly range: Range } & LinkFilter)
  | ({ readonly type: 'loss'; readonly chance: Ratio } & LinkFilter)
  | ({ readonly type: 'duplication'; readonly chance: Ratio } & LinkFilter)
  /** Delays a datagram by `by` with this probability, so that later ones overtake it. */
  | ({ readonly type: 'reordering'; readonly chance: Ratio; readonly by: Range } & LinkFilter)
  /** Messages are transmitted one at a time at this rate. */
  | ({ readonly type: 'bandwidth'; readonly bytesPerSecond: number } & LinkFilter)
  /** Maximum number of in-flight messages on a link, including those that are waiting. */
  | ({
      readonly type: 'capacity';
      readonly messages: number;
      readonly whenFull: WhenFull;
    } & LinkFilter)
  /**
   * For ordered links, the time to reconnect after a reset (`connect`) and the stall timeout after
   * which the connection breaks (`patience`).
   */
  | ({
      readonly type: 'connection';
      readonly connect: Range;
      readonly patience: Micros;
    } & LinkFilter);

/**
 * `unordered` links carry datagrams, each with its own delivery outcome. `ordered` links behave
 * like TCP. They are FIFO, retransmit a lost packet while later ones wait, hold messages during a
 * partition and never duplicate. `fifo` links keep the order, but have no connection: they lose
 * single messages like datagrams, and never duplicate.
 */
export type LinkKind = 'ordered' | 'fifo' | 'unordered';

export interface Network {
  readonly links: LinkKind;
  /** If true, a message between two running nodes reopens their broken connection at once. */
  readonly connectsOnSend?: boolean;
  /**
   * The rules for a link are tried in order. The first one that drops, delays or duplicates the
   * message decides its outcome.
   */
  readonly rules: readonly Rule[];
}

/** True if a rule applies to this link. */
export function matchesLink(
  { from, to }: LinkFilter,
  link: { readonly from: NodeId; readonly to: NodeId },
): boolean {
  return (from ?? link.from) === link.from && (to ?? link.to) === link.to;
}
