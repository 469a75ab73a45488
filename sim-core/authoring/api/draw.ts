/** Additions to the diagram. They change no state, so they cost the model checker nothing. */
import type { VertexStyle } from '../../kernel/parts/drawing.ts';
import type { Who } from './node.ts';

export interface Draw {
  /** Writes a value beside the current event, such as a logical clock. */
  value(value: unknown): void;
  /** Flags the current event as a milestone, such as "x is chosen". */
  flag(text: string): void;
  /** Starts a named span on this node's lane, such as "in doubt". */
  startSpan(name: string): void;
  /** Ends the span, if it is open. A crash ends all spans of its node. */
  endSpan(name: string): void;
  /** Makes the named cut cross this node's lane here. Messages that cross the cut stand out. */
  cut(name: string): void;
  /** Draws a reading of this node's clock against true time, with its error bound in ms. */
  clock(reading: number, options?: { readonly uncertainty?: number }): void;
  /** Marks a quorum that this node has just completed. Give its nodes, or their replies. */
  quorum(name: string, members: Who | readonly { readonly from: string }[]): void;
  /** Adds a vertex to the graph beside the diagram, or changes the vertex with this id. */
  vertex(id: string, options?: { readonly label?: string; readonly style?: VertexStyle }): void;
  /** Adds a directed edge to that graph, with the vertices that do not exist yet. */
  edge(from: string, to: string, label?: string): void;
}
