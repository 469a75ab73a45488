/**
 * What a protocol says about itself, in words that checkers know. A closed list: a checker reads
 * facts and operations, never contexts or message names. A protocol states a fact where the
 * original would log it.
 */
import type { Json } from '../base/json.ts';

export type Fact =
  /** A store carried out a write: `key` is now at `version`, with `value` (null: removed). */
  | ({
      readonly fact: 'committed';
      readonly store: string;
      readonly key: string;
      readonly version: number;
      readonly value: Json;
    } & OnBehalf)
  /** A store answered a read of `key` out of this `version`. */
  | ({
      readonly fact: 'read';
      readonly key: string;
      readonly version: number;
      /** Left out where there is only one, and where the client named the version itself. */
      readonly store?: string;
    } & OnBehalf)
  /** A copy of a store is at this version from now on: it follows the store that commits. */
  | { readonly fact: 'adopted'; readonly store: string; readonly version: number }
  /** A request was carried out, or answered from memory without being carried out again. */
  | { readonly fact: 'executed'; readonly request: string }
  | { readonly fact: 'recalled'; readonly request: string }
  /** A server wants to lead, in this term (epoch, view): it asks the others for their votes. */
  | { readonly fact: 'stands'; readonly term: number }
  /** A server leads from now on, in this term (epoch, view). */
  | { readonly fact: 'leads'; readonly term: number }
  /** It leads no longer, in this term: it was deposed, or stepped down. */
  | { readonly fact: 'resigns'; readonly term: number }
  /** An entry is at this place of a server's log; nothing is behind it. */
  | {
      readonly fact: 'appended';
      readonly index: number;
      readonly term: number;
      readonly command: Json;
      /** Who votes from here on, where the entry changes that. */
      readonly configuration?: Json;
    }
  /** From this place on a server's log is empty: cut back, or lost with what was not synced. */
  | { readonly fact: 'truncated'; readonly index: number }
  /** A server takes the entry at this place to be committed, and applied it to its state. */
  | {
      readonly fact: 'applied';
      readonly index: number;
      readonly term: number;
      readonly command: Json;
      readonly configuration?: Json;
    }
  /** A snapshot stands for everything up to this entry, and nothing of its log is behind that. */
  | { readonly fact: 'installed'; readonly index: number; readonly term: number }
  /** The state of a server's state machine after the entry at this place. */
  | { readonly fact: 'became'; readonly index: number; readonly state: Json }
  /**
   * A message that was sent reaches no queue, or is thrown out of one: it is gone, and its sender
   * was told that all is well. `to` is what does not get it, '' where there is no receiver at all.
   */
  | ({
      readonly fact: 'dropped';
      readonly to: string;
      readonly why: 'full' | 'no peer' | 'no subscriber' | 'peer left' | 'no condition' | 'no call';
    } & OnBehalf)
  /** A resource is asked for: a lock, a slot. `by` says for whom, if not for the node itself. */
  | ({
      readonly fact: 'wants';
      /** It has it already, and has to wait all the same: perhaps for itself. */
      readonly again?: true;
      /**
       * Which requests go before this one: those of all that want it alone, or those that came
       * earlier. Left out: none, it waits for those that have it.
       */
      readonly behind?: 'writers' | 'earlier requests';
      /** It is one of several alike: each of those that have one can let this party go on. */
      readonly pool?: true;
    } & Share)
  /** It has it from now on. */
  | ({ readonly fact: 'holds' } & Share)
  /** It gives it back, or no longer asks for it: for certain so, where it asked `again`. */
  | ({ readonly fact: 'releases'; readonly again?: true } & Share)
  /**
   * A thread does nothing until this request is answered by that one: a blocking call. `of` names
   * what owes the answer as it names itself in its own facts: a node, or a thread of one (`by`),
   * since of several threads only one would answer.
   */
  | {
      readonly fact: 'awaits';
      readonly request: string;
      readonly of: string;
      readonly by?: string;
    }
  /** The call is over: the thread goes on. */
  | { readonly fact: 'resumes'; readonly request: string; readonly by?: string }
  /** A watch stands, or stands again: it is to see every change of these keys after `after`. */
  | {
      readonly fact: 'watches';
      readonly watcher: string;
      readonly store: string;
      readonly keys: WatchedKeys;
      /** The last version that it need not see; a later watch of the same watcher resumes it. */
      readonly after: number;
      /** Changes it does not want. */
      readonly without?: 'puts' | 'removals';
      /** It is told only what was appended, piece by piece. */
      readonly pieces?: true;
    }
  /** A watcher was told of a change. Changes of one response came together. */
  | {
      readonly fact: 'observed';
      readonly watcher: string;
      readonly key: string;
      readonly version: number;
      /** Null: removed. */
      readonly value: Json;
      readonly response: number;
      /** What the key held before, null for nothing; left out where the watch does not tell. */
      readonly previous?: Json;
      /** Whether it says that the key was not there before; left out where it does not say. */
      readonly creates?: boolean;
    }
  /** A watcher was told that it has seen everything up to here: a bookmark. */
  | { readonly fact: 'bookmarked'; readonly watcher: string; readonly version: number }
  /** What a client takes to be true from now on. */
  | { readonly fact: 'believes'; readonly about: string; readonly value: Json }
  /** A client saw that what it believed was wrong, or no longer true. */
  | { readonly fact: 'noticed'; readonly about: string; readonly value: Json };

/** The request it is about, if not that of the current input: it was parked, or came by a call. */
export interface OnBehalf {
  readonly for?: string;
}

/** Several may share a resource; `exclusive` asks for it alone. */
interface Share {
  readonly resource: string;
  readonly mode: 'shared' | 'exclusive';
  readonly by?: string;
  /** The system that keeps it, where there are several: none of them sees the others' locks. */
  readonly in?: string;
}

/** One key, or all that begin so. */
type WatchedKeys = { readonly key: string } | { readonly prefix: string };

export type FactName = Fact['fact'];
