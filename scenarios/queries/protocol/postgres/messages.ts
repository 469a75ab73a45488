/** PostgreSQL statements and replies. Each process uses its own sessions. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { Address, NodeId } from '../../../../sim-core/base/names.ts';

/** Minimum and maximum duration, in microseconds. */
export type DurationRange = { readonly low: number; readonly high: number };

export type Statement =
  | {
      /**
       * Computes a query. The tables that it reads cannot be dropped until the transaction ends.
       */
      readonly type: 'SELECT';
      readonly query: string;
      readonly reads?: readonly string[];
      /** Running time, in microseconds. */
      readonly takes: DurationRange;
    }
  | {
      /** `CREATE TABLE … AS`. Others see the table once the transaction commits. */
      readonly type: 'CREATE TABLE';
      readonly query: string;
      readonly reads?: readonly string[];
      /** True if an earlier `SELECT` has already computed the rows. */
      readonly isWorkedOut?: true;
      /** `IF NOT EXISTS`: an existing table is not an error. */
      readonly ifNotExists?: true;
      /** Other queries that are computed as part of this one. */
      readonly includes?: readonly string[];
      readonly takes: DurationRange;
    }
  | { readonly type: 'SELECT EXISTS' | 'DROP TABLE'; readonly table: string }
  /** A row with a unique key. */
  | { readonly type: 'INSERT' | 'DELETE'; readonly row: string }
  | { readonly type: 'COMMIT' | 'ROLLBACK' };

export type StatementName = Statement['type'];

export const STATEMENTS: readonly StatementName[] = [
  ...(['SELECT', 'CREATE TABLE', 'SELECT EXISTS', 'DROP TABLE'] as const),
  ...(['INSERT', 'DELETE', 'COMMIT', 'ROLLBACK'] as const),
];

/** A statement as the server receives it. */
export type StatementRequest = Statement & {
  readonly session: string;
  /** The job or user that is reported as holding or waiting for locks. */
  readonly by: string;
  readonly from: NodeId;
  readonly replyTo: Address;
  readonly request: string;
};

/** Call from a session's backend process when its query has finished. */
export interface QueryFinished {
  readonly type: 'ran';
  readonly session: string;
}

export interface LinkChange {
  readonly type: 'link.up' | 'link.down';
  readonly peer: NodeId;
}

export interface StatementReply {
  readonly type: 'reply';
  readonly request: string;
  readonly value?: Json;
  readonly error?: string;
}

export const CONNECTION_LOST = 'OperationalError: server closed the connection unexpectedly';
