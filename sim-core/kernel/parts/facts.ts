/**
 * Facts: the closed vocabulary in which protocols report to checkers. A checker reads facts and
 * operations, never contexts or message names. A protocol records a fact where the original system
 * would write a log line.
 */
import type { Json } from '../../base/json.ts';
import type { Drawing } from './drawing.ts';

export type Fact =
  /** A store applied a write. `key` is now at `version` with `value` (null if removed). */
  | ({
      readonly fact: 'committed';
      readonly store: string;
      readonly key: string;
      readonly version: number;
      readonly value: Json;
    } & OnBehalf)
  /** A store served a read of `key` from this `version`. */
  | ({
      readonly fact: 'read';
      readonly key: string;
      readonly version: number;
      /** Omitted if there is only one store, or if the client chose the version. */
      readonly store?: string;
    } & OnBehalf)
  /** A replica of a store has advanced to this version. */
  | { readonly fact: 'adopted'; readonly store: string; readonly version: number }
  /** A request was executed, or (`recalled`) got a cached reply without being executed again. */
  | { readonly fact: 'executed'; readonly request: string }
  | { readonly fact: 'recalled'; readonly request: string }
  /** A server becomes a candidate in this term (epoch, view) and requests votes. */
  | { readonly fact: 'stands'; readonly term: number }
  /** A server becomes leader in this term (epoch, view). */
  | { readonly fact: 'leads'; readonly term: number }
  /** The leader of this term was deposed or stepped down. */
  | { readonly fact: 'resigns'; readonly term: number }
  /** An entry was appended at this index and is now the last in the server's log. */
  | {
      readonly fact: 'appended';
      readonly index: number;
      readonly term: number;
      readonly command: Json;
      /** The new voting members, if the entry changes them. */
      readonly configuration?: Json;
      /** True if a server was started with the entry, whose command is unknown. */
      readonly isGiven?: true;
    }
  /** A server's log is empty from this index on, after truncation or loss of unsynced writes. */
  | {
      readonly fact: 'truncated';
      readonly index: number;
      /** After a restart: the term of the last entry on disk, which a lost write may restore. */
      readonly lastTerm?: number;
    }
  /** A server considers the entry at this index committed and has applied it. */
  | {
      readonly fact: 'applied';
      readonly index: number;
      readonly term: number;
      readonly command: Json;
      readonly configuration?: Json;
    }
  /** A snapshot replaces the log up to this entry, and no later entries remain. */
  | { readonly fact: 'installed'; readonly index: number; readonly term: number }
  /** The state of a server's state machine after applying the entry at this index. */
  | { readonly fact: 'became'; readonly index: number; readonly state: Json }
  /**
   * A message was silently dropped from a queue or before entering one, although the send
   * succeeded. `to` is the intended receiver, or '' if there is none.
   */
  | ({
      readonly fact: 'dropped';
      readonly to: string;
      readonly why: 'full' | 'no peer' | 'no subscriber' | 'peer left' | 'no condition' | 'no call';
    } & OnBehalf)
  /**
   * A party requests a resource, such as a lock or a slot. `by` names the party if it is not the
   * node itself.
   */
  | ({
      readonly fact: 'wants';
      /** The party already holds the resource but must still wait, possibly for itself. */
      readonly again?: true;
      /**
       * Requests that take priority: all exclusive ones, or all earlier ones. If omitted, the party
       * waits only for the holders.
       */
      readonly behind?: 'writers' | 'earlier requests';
      /** The resource is a pool, so a release by any holder can unblock this party. */
      readonly pool?: true;
    } & ResourceAccess)
  /** The party now holds the resource. */
  | ({ readonly fact: 'holds' } & ResourceAccess)
  /**
   * The party releases the resource or withdraws its request. With `again`, it only withdraws the
   * repeated request.
   */
  | ({ readonly fact: 'releases'; readonly again?: true } & ResourceAccess)
  /**
   * A thread blocks until this request gets a reply. `of` names the party that owes the reply,
   * using the name in that party's own facts. The party is a node, or one of its threads (`by`) if
   * only that thread would reply.
   */
  | {
      readonly fact: 'awaits';
      readonly request: string;
      readonly of: string;
      readonly by?: string;
    }
  /** The blocking call returns and the thread resumes. */
  | { readonly fact: 'resumes'; readonly request: string; readonly by?: string }
  /** A watch starts or resumes. It must see every change to these keys after version `after`. */
  | {
      readonly fact: 'watches';
      readonly watcher: string;
      readonly store: string;
      readonly keys: WatchedKeys;
      /**
       * The last version that the watch may skip. A later watch by the same watcher resumes this
       * watch.
       */
      readonly after: number;
      /** Changes that the watch filters out. */
      readonly without?: 'puts' | 'removals';
      /** The watcher receives only the appended pieces. */
      readonly pieces?: true;
    }
  /** A watcher was notified of a change. Changes with the same `response` arrived together. */
  | {
      readonly fact: 'observed';
      readonly watcher: string;
      readonly key: string;
      readonly version: number;
      /** Null if the key was removed. */
      readonly value: Json;
      readonly response: number;
      /** The previous value, or null if there was none. Omitted if the watch does not report it. */
      readonly previous?: Json;
      /**
       * True if the notification says that the key is new. Omitted if the watch does not report it.
       */
      readonly creates?: boolean;
    }
  /** A watcher received a bookmark, which says that it has seen every change up to this version. */
  | { readonly fact: 'bookmarked'; readonly watcher: string; readonly version: number }
  /** A user's protocol marked an event for its claims. `past` counts the earlier marks by node. */
  | {
      readonly fact: 'marked';
      readonly label: string;
      readonly data: Json;
      readonly past: Json;
      readonly $exact?: Json;
    }
  /** A user's protocol added something to its diagram. */
  | ({ readonly fact: 'drawn' } & Drawing)
  /** The code of a user's protocol threw an exception or broke a rule. The process then exits. */
  | {
      readonly fact: 'failed';
      readonly code?: 'script-limit';
      readonly error: string;
      readonly line?: number;
      readonly file?: string;
    }
  /** A client now believes this value. */
  | ({ readonly fact: 'believes'; readonly about: string; readonly value: Json } & OnBehalf)
  /** A client noticed that its belief was wrong or out of date. */
  | { readonly fact: 'noticed'; readonly about: string; readonly value: Json };

/**
 * The request that a fact refers to, if it is not the current input's (for example a parked
 * request, or one passed on by a call).
 */
export interface OnBehalf {
  readonly for?: string;
}

/** Access to a resource, either shared or exclusive. */
interface ResourceAccess {
  readonly resource: string;
  readonly mode: 'shared' | 'exclusive';
  readonly by?: string;
  /**
   * The system that manages the resource, if there are several. They do not see each other's locks.
   */
  readonly in?: string;
}

/** One key, or all keys with a prefix. */
type WatchedKeys = { readonly key: string } | { readonly prefix: string };

export type FactName = Fact['fact'];
