/** Read-only views of all nodes and messages, for claims that are predicates over states. */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';
import type { Payload } from '../parts/effects.ts';

export interface SystemView {
  /**
   * Returns the same object for as long as the node is unchanged.
   * @param index the node's index among all nodes sorted by name
   */
  getNode(index: number): NodeView;
  /** Returns the messages that were sent, and were neither lost nor handled yet, in no order. */
  listMessages(): readonly MessageView[];
  /** Returns true time, or null during model checking. */
  getTime(): Instant | null;
}

/** The state of a node that has one part. */
export interface NodeView {
  readonly name: NodeId;
  readonly status: 'not started' | 'up' | 'down';
  /** The state value, or null unless the node is up. */
  readonly value: Json;
  /** The context, or the disk image unless the node is up. */
  readonly fields: Payload;
}

export interface MessageView {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly payload: Payload;
}
