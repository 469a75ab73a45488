/**
 * Evidence that the diagram draws for a verdict, in addition to the witness. Evidence is plain
 * data, so the worker can post it to the page unchanged.
 */

/**
 * Sequential orders of operations. A valid history has a complete order. An invalid history has
 * partial orders, each with the operation that cannot come next.
 */
export interface Evidence {
  readonly kind: 'orders';
  /** Key of the object that the operations belong to, or '' for all objects. */
  readonly key: string;
  readonly orders: readonly EvidenceOrder[];
}

/** An order, drawn as a path through the operations' bars. */
export interface EvidenceOrder {
  /** Says what the order shows, unless it tries to explain every response. */
  readonly title?: string;
  readonly steps: readonly PlacedOperation[];
  /** Null if the order is complete. */
  readonly stuck: StuckOperation | null;
}

/** One operation of an order. */
export interface PlacedOperation {
  /** Index of the operation's `begin` event. */
  readonly begun: number;
  /** Describes the operation: "A's write of 2". */
  readonly words: string;
  /** Describes the object's state after the operation: "car holds 2". */
  readonly leaves: string;
  /**
   * Index of the event at which the store executed the operation. Omitted for a hypothetical order.
   */
  readonly point?: number;
}

export interface StuckOperation extends Pick<PlacedOperation, 'begun' | 'words'> {
  /** Describes the state that rules the operation out: "car holds 2". */
  readonly because: string;
}

/** An edge in a cycle of transactions. Each edge ends where the next one starts. */
export interface CycleEdge {
  /** The `begin` event of the transaction that must come first, and its name, such as "T3". */
  readonly from: number;
  readonly name: string;
  /** The `begin` event of the transaction that must come later. */
  readonly to: number;
  /** The dependency and its key, such as "rw x", or "real time". */
  readonly label: string;
  /** Says why the one must precede the other. */
  readonly sentence: string;
}
