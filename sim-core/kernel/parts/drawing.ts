/**
 * Drawings: what a user's protocol adds to its diagram with `me.draw`. A drawing is a fact, so it
 * changes neither a node's state nor the fingerprint.
 */
import type { Micros } from '../../base/time.ts';

export type Drawing =
  /** A value beside this event, such as a logical clock. */
  | { readonly shape: 'value'; readonly text: string }
  /** A milestone on the lane, such as the moment at which a value is chosen. */
  | { readonly shape: 'flag'; readonly text: string }
  /** The ends of a named span on the lane. A crash also ends one. `role.serve` draws requests. */
  | { readonly shape: 'span start' | 'span end'; readonly name: string; readonly isRequest?: true }
  /** The point at which the named cut crosses this node's lane. */
  | { readonly shape: 'cut'; readonly name: string }
  /** A reading of the node's clock. True time is believed to be within `uncertainty` of it. */
  | { readonly shape: 'clock'; readonly reading: Micros; readonly uncertainty: Micros }
  /** The node has just completed a quorum of these nodes. */
  | { readonly shape: 'quorum'; readonly name: string; readonly nodes: readonly string[] }
  /** The node is Byzantine in this run. */
  | { readonly shape: 'traitor' }
  /** The node's next message is a lie. `truth` describes the body that its code gave. */
  | { readonly shape: 'lie'; readonly truth: string }
  /** A vertex of the run's graph. A later vertex with the same id replaces it. */
  | {
      readonly shape: 'vertex';
      readonly id: string;
      readonly label: string;
      readonly style: VertexStyle;
    }
  /** A directed edge of the run's graph. It adds the vertices that do not exist yet. */
  | { readonly shape: 'edge'; readonly from: string; readonly to: string; readonly label: string };

export const VERTEX_STYLES = ['plain', 'strong', 'faint', 'bad'] as const;

export type VertexStyle = (typeof VERTEX_STYLES)[number];
