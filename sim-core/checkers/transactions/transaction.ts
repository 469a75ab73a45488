/** Transactions on lists and registers, their dependencies and their anomalies. */
import type { Json } from '../../base/json.ts';
import type { OperationOutcome } from '../../trace/event.ts';
import type { CycleType, Level } from './levels.ts';

export interface Step {
  readonly is: 'read' | 'write' | 'append';
  readonly key: string;
  readonly value: Json;
}

export interface Transaction {
  /** Its index in the history. */
  readonly id: number;
  readonly outcome: OperationOutcome;
  /** Reads are known only if the outcome is `ok`, so other transactions list none. */
  readonly steps: readonly Step[];
  /** Positions in real time. `begun` is -1 if unknown, and `ended` is `Infinity` unless `ok`. */
  readonly begun: number;
  readonly ended: number;
}

/** A step with its transaction. */
export interface Access {
  readonly by: Transaction;
  readonly step: Step;
}

/** The first transaction must precede the second one, because of these two steps on one key. */
export interface Dependency {
  readonly kind: 'ww' | 'wr' | 'rw';
  readonly from: Access;
  readonly to: Access;
  /** How the order of the two versions is known. */
  readonly basis: Basis;
}

/**
 * - `read`: a read shows it.
 * - `unseen`: a read has the earlier element of a list, and not the later one.
 * - `read-first`: the later writer read the earlier version.
 * - `inferred`: no read shows it, and the opposite order leads to a cycle too.
 */
export type Basis = 'read' | 'unseen' | 'read-first' | 'inferred';

/** The first transaction completed before the second one began, in any process or in the same. */
interface TimeOrder {
  readonly kind: 'real-time' | 'process';
  readonly from: { readonly by: Transaction };
  readonly to: { readonly by: Transaction };
}

export type Cycle = readonly (Dependency | TimeOrder)[];

export type Anomaly = (CycleAnomaly | ReadAnomaly) & {
  /** True if values repeat, and other choices of the reads' sources give other anomalies. */
  readonly isOneOfMany?: true;
};

export interface CycleAnomaly {
  readonly type:
    | CycleType
    | `${CycleType}-${'realtime' | 'process'}`
    | 'lost-update'
    | 'no-serial-order';
  /** The weakest level that forbids it. */
  readonly level: Level;
  readonly cycle: Cycle;
}

/** A read that is wrong in itself, or together with one other step. */
export interface ReadAnomaly {
  readonly type: keyof typeof READ_LEVELS;
  readonly level: Level;
  readonly read: Access;
  readonly other: Access | null;
  /** The element of a list that is at fault. */
  readonly element?: Json;
}

/** The weakest level that forbids each kind of wrong read. */
export const READ_LEVELS = {
  'garbage-read': 'read-uncommitted',
  'duplicate-element': 'read-uncommitted',
  'missed-own-write': 'read-uncommitted',
  'future-read': 'read-uncommitted',
  G1a: 'read-committed',
  G1b: 'read-committed',
  'incompatible-order': 'read-committed',
  'reordered-appends': 'read-committed',
  'non-repeatable-read': 'snapshot-isolation',
  'no-real-time-order': 'strict-serializable',
} as const satisfies Record<string, Level>;
