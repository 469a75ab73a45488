/**
 * Bugs from real Raft implementations, each a switch on the same core. A server has at most one of
 * them. Non-default behaviour that the paper allows is a separate option instead.
 */
export type Mistake =
  /** AppendEntries deletes everything after prevLogIndex, even without a conflict. */
  | 'truncates without a conflict'
  /** The server compacts its log but cannot send a snapshot instead of the discarded entries. */
  | 'sends no snapshots'
  /** InstallSnapshot always replaces the log, whatever it contains. */
  | 'installs every snapshot'
  /** Snapshots omit the session table. */
  | 'snapshots without sessions'
  /** A client gets an ack when its index is applied, whichever entry is there by then. */
  | 'answers by index'
  /** A heartbeat round is identified by the read that requested it, as in etcd until 2026. */
  | 'names rounds after reads'
  /** Each server expires sessions by its own clock, and then treats their clients as new. */
  | 'expires sessions by its own clock'
  /** A command from an expired session is executed in a new session. */
  | 'makes sessions anew';
