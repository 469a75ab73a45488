/** Sketched Raft logs. Sections and figures are those of the Raft paper's extended version. */

export const MAX_SERVERS = 9;
/** In one row. */
export const MAX_ENTRIES = 24;
/** The largest term or index. */
export const MAX_NUMBER = 999;

/** Stands in a log where an entry is missing. It is never a log's last element. */
export const HOLE = 0;

/** The terms of a log's entries. */
export type Log = readonly number[];

export interface Logs {
  readonly kind: 'logs';
  readonly servers: readonly Server[];
  /** The index of each log's first element. All servers have the same entries before it. */
  readonly firstIndex: number;
  /** The leader of the latest term, as a position in `servers`, if the text names one. */
  readonly leader: number | null;
  /** The latest term that any server has reached, if the text gives it. */
  readonly term: number | null;
  readonly asked: readonly Topic[];
  readonly warnings: readonly string[];
}

interface Server {
  readonly name: string;
  readonly log: Log;
  /** One for each element of `log`. It is '' where the text gives none. */
  readonly commands: readonly string[];
  readonly isDown: boolean;
}

/** The questions, by their names in the row `ask`. */
export const TOPICS = ['votes', 'safe', 'possible', 'each'] as const;
export type Topic = (typeof TOPICS)[number];

/** One element of one log. Both numbers count from 0. */
export interface Place {
  readonly server: number;
  readonly offset: number;
}

export type LogsFocus =
  /** The candidate's last entry against each voter's. */
  | { readonly on: 'candidate'; readonly server: number }
  /** The safe entries, and the server that can overwrite the next one. */
  | { readonly on: 'safe' }
  /** The servers that a question is about, and those of their entries that break a rule. */
  | { readonly on: 'rule'; readonly servers: readonly number[]; readonly places: readonly Place[] };

/** Returns 0 for an empty log. */
export function getLastTerm(log: Log): number {
  return log.at(-1) ?? 0;
}

/** The election restriction (section 5.4.1). The result is positive if `a` is more up to date. */
export function compareLogs(a: Log, b: Log): number {
  return getLastTerm(a) - getLastTerm(b) || a.length - b.length;
}

/** Returns the length of the longest common prefix. */
export function countShared(a: Log, b: Log): number {
  const offset = a.findIndex((term, at) => term !== b[at]);
  return offset < 0 ? a.length : offset;
}

export function isPrefix(prefix: Log, log: Log): boolean {
  return countShared(prefix, log) === prefix.length;
}

/** Returns the latest term that the text mentions. */
export function getLatestTerm({ servers, term }: Logs): number {
  return Math.max(term ?? 0, ...servers.flatMap(({ log }) => log));
}
