/**
 * How a trace is to be read. A protocol calls things by its own names; its author says here what
 * they are to a reader, and what its nodes keep that is worth a table. Plain data: it travels with
 * the trace, so that the page knows no protocol by name.
 */

export interface Guide {
  readonly words?: PlainWords;
  /** The first that a run has is shown. */
  readonly keeps?: readonly Kept[];
  /**
   * Types of messages and names of timers that only keep connections going. They stand back in the
   * picture, as heartbeats do.
   */
  readonly transport?: readonly string[];
  /**
   * Timers after which a question is asked again. All of it stands back as long as the answer is
   * the same.
   */
  readonly polls?: readonly string[];
  /** Groups of nodes that are about their threads: each thread has a lane of its own. */
  readonly unfolds?: readonly string[];
  /**
   * What happened where a claim is violated, by the claim's name. A sentence without its full stop,
   * `The seat was booked twice`; or what is read after "It happened:", `a deadlock`.
   */
  readonly happened?: Names;
  /**
   * The opposite of `happened`, for a claim of the kind _never_ that holds in a run. A sentence
   * without its full stop: `No seat was booked twice`.
   */
  readonly didNotHappen?: Names;
  /**
   * What a claim says, by its name, where the name with blanks for hyphens is not good English:
   * `every call is carried out exactly once`. Of a claim that something never happens this is what
   * `happened` says, if that is there.
   */
  readonly claims?: Names;
  /**
   * Names that a newcomer does not know, each with a sentence. The page explains them where they
   * stand.
   */
  readonly terms?: Names;
  /**
   * What a node does that sends or gets a message, where the steps of a run are told. By what
   * matters of the message, or its name: `{ sends: { 'vote: yes': 'votes for {peer}' } }`.
   */
  readonly steps?: { readonly sends?: Names; readonly gets?: Names };
}

/** An empty text leaves out what bears the name. What is not named is called as it is. */
export interface PlainWords {
  /** By the type of a message: `{ 'kvs.lookup': 'lookup' }`. */
  readonly messages?: Names;
  /**
   * What matters of a message, by its type: `{ RequestVoteReply: 'vote: {voteGranted}' }`. In
   * braces a field of its data, or `range.upto` inside one; true is `yes`.
   */
  readonly says?: Names;
  /**
   * The field that belongs to a message's name, where a protocol has the same in each of its
   * phases: SYNC with a `phase` of 2 is `SYNC 2`, and may be so named above.
   */
  readonly phase?: string;
  /** By a chart's state, as on a lane. Empty: a part in it does nothing that matters. */
  readonly states?: Names;
  /** Display names of timers, by name without the part: `{ patience: 'timeout' }`. */
  readonly timers?: Names;
  /**
   * Display names of string values in messages and results: `{ 'number too low': 'stale token' }`.
   */
  readonly values?: Names;
  /** What the number is called that a leader's authority goes with: `epoch`. Left out: `term`. */
  readonly term?: string;
  /** The two below are about messages that have one of these fields; left out: about all. */
  readonly of?: readonly string[];
  /** By a field of what a message bears. */
  readonly fields?: Names;
  /**
   * What stands deeper in a message, by the name it is to have. `{ key: 'ops[].key' }` reads it of
   * each change in a list, `{ value: 'ops[only].dirent' }` only where there is one. `body.payload?`
   * is left out if nothing is in it.
   */
  readonly reads?: Names;
  /** What an answer says that has a value, and that is nothing: `nil`. */
  readonly nothing?: string;
  /** Fields that hold a moment, in microseconds: 7862865 is said as 7862.865 ms. */
  readonly moments?: readonly string[];
}

export type Names = { readonly [name: string]: string };

/** What parts keep, by its shape. Its `title` is that of the table. */
export type Kept =
  /**
   * Named entries with versions: `entries`, `versions` and `copies` by alias. Where a part says at
   * which `id` of a ring its node is, each entry belongs to the node that `owns` its range.
   */
  | {
      readonly shape: 'entries';
      readonly part: string;
      readonly ring?: string;
      readonly title: string;
    }
  /** A hash tree, copied from rank to rank: `namespaces` with their roots, `cache` by hash. */
  | { readonly shape: 'tree'; readonly part: string; readonly title: string }
  /** Whatever a field holds, a row for each: the waiters of a lock, the jobs of a queue. */
  | {
      readonly shape: 'rows';
      readonly part: string;
      readonly field: string;
      readonly title: string;
      /** What there is to say where it holds nothing: "No worker is ready." */
      readonly empty?: string;
    }
  /** Sockets with their queues: whatever parts have a `type` and `pipes`. */
  | { readonly shape: 'sockets'; readonly title: string }
  /** Things that go from state to state, and the slots of those who work on them. */
  | StatesKept
  /**
   * Events that wait for messages: `events` with their conditions and queues, as MARO's register
   * table has them. It is asked by calls of `push`.
   */
  | {
      readonly shape: 'conditions';
      readonly part: string;
      readonly title: string;
      /** Tags that are nouns: three of `update` are three updates. */
      readonly nouns?: readonly string[];
    }
  /**
   * Jobs at places on a clock, shared out by a list of members: the parts that have the lists, the
   * phase and the job in hand. Jobs that were run are told by facts.
   */
  | {
      readonly shape: 'ring';
      readonly master: string;
      readonly member: string;
      readonly title: string;
    };

export interface StatesKept {
  readonly shape: 'states';
  readonly title: string;
  /** What they are called, one and many. */
  readonly things: readonly [string, string];
  /** A fact `committed` whose key ends with this says a state: `-state` of `Q1-state`. */
  readonly key: string;
  /** As they stand in the picture, from above. A thing of which nothing was said is in none. */
  readonly rows: readonly (readonly string[])[];
  readonly moves: readonly (readonly [string, string])[];
  /** The first says which runs have this table. */
  readonly slots: readonly [SlotsKept, ...SlotsKept[]];
  /** The part whose operations are the work, and what it is called. */
  readonly works: { readonly part: string; readonly title: string };
}

/** A part with so many places, and fields that say who has one and who waits. */
export interface SlotsKept {
  readonly part: string;
  readonly title: string;
  readonly size: string;
  readonly taken: string;
  readonly waiting: string;
  /** The field of each that names it. */
  readonly name: string;
}
