/**
 * Trace guide: display names for a protocol's identifiers, and the node state to show as tables.
 * The guide is plain data that travels with the trace. Each table's shape selects a panel in
 * `app/panels/systems/`. Only `rows` and `states` suit any protocol: the others read the fields of
 * one system.
 */

export interface Guide {
  readonly words?: DisplayNames;
  readonly labels?: DiagramLabels;
  /** The role below a lane's name, by node or else by group: `{ JSC: 'monitor' }`. */
  readonly lanes?: Names;
  /** State tables. The first one that applies to the run is shown. */
  readonly keeps?: readonly StateTableSpec[];
  /** Message types and timer names that only maintain connections. The diagram folds them. */
  readonly transport?: readonly string[];
  /** Node groups in which each thread gets its own lane. */
  readonly unfolds?: readonly string[];
  /**
   * Description of a violation, by claim name. Either a sentence without a full stop (`The seat was
   * booked twice`), or a phrase that can follow "Observed:" (`a deadlock`). The name may be
   * followed by a space and a verdict's first subject, for a more specific headline.
   */
  readonly happened?: Names;
  /**
   * The opposite of `happened`, for a claim of the kind _never_ that holds in a run. A sentence
   * without its full stop: `No seat was booked twice`.
   */
  readonly didNotHappen?: Names;
  /**
   * What a claim does not ask for, although its name suggests so: `interrupted clients are exempt`.
   * A result of model checking states it in place of "always".
   */
  readonly exemptions?: Names;
  /**
   * Display text of a claim whose name does not read well with spaces for hyphens: `every call is
   * executed exactly once`. For a _never_ claim, `happened` takes precedence.
   */
  readonly claims?: Names;
  /** Plain words for a claim whose sentence is only a term, for the summary of a fault model. */
  readonly guarantees?: Names;
  /**
   * One-sentence definitions of terms that a newcomer may not know. The page shows them where the
   * terms appear.
   */
  readonly terms?: Names;
  readonly steps?: StepPhrases;
  /** By role: fields that only keep records, as a grader's do. Steps and live rows omit them. */
  readonly bookkeeping?: { readonly [role: string]: readonly string[] };
}

/** Words for the generated steps of a story. */
interface StepPhrases {
  /** By the message's summary or name: `{ 'vote: yes': 'votes for {peer}' }`. */
  readonly sends?: Names;
  readonly gets?: Names;
  /**
   * Phrases for beliefs, marks, flags and cuts. A key is the fact's type, optionally with its name
   * and then its value: `{ 'drawn dawn': 'wakes', marked: 'records “{name}”' }`. An empty
   * phrase leaves the fact out of stories. A belief that has a phrase counts as a role change. The
   * name `itself` stands for the node that reports the fact. An empty phrase for `executed` also
   * folds the tags that count executions.
   */
  readonly facts?: Names;
  /** For results that say little by themselves: `{ get_version: ['returns version {result}'] }`. */
  readonly results?: LabelTemplates;
  /** Nouns for operations whose names are none: `{ Proxy: 'discovery' }`. */
  readonly calls?: Names;
  /** Operations in a loop, whose nth call in two runs need not be the same one. */
  readonly routine?: readonly string[];
  /** Parts that are threads of a client. An operation is named after the one that calls it. */
  readonly callers?: readonly string[];
}

/** Labels in the diagram. A type without a template that applies is labelled with its data. */
export interface DiagramLabels {
  /**
   * By the type of a message or of a call between threads. A template reads the payload's displayed
   * and raw fields, `sender`, `receiver`, the whole `payload`, and the same of the `request` that
   * the message answers: `{request.key} is {value}`.
   */
  readonly messages?: LabelTemplates;
  /**
   * By the name of an operation. A template reads its arguments, `key`, `result`, `error` and
   * `outcome`, which is `ok`, `fail`, `info` or, before the operation ends, `pending`.
   */
  readonly operations?: LabelTemplates;
}

/**
 * Templates, from longest to shortest. The diagram uses the first that applies and fits.
 *
 * - `{range.upto}` inserts a value, and the template applies only if there is one. In a list, `0`
 *   and `-1` select an item, `*` selects all items, and `length` counts them.
 * - `{granted=yes}` inserts nothing, and the template applies only if the value reads like that.
 *   `{error=}` requires that there is no value.
 */
export type LabelTemplates = { readonly [name: string]: readonly string[] };

/** Display names. An empty string hides the item. An item without an entry keeps its own name. */
export interface DisplayNames {
  /**
   * True for a user's protocol, whose guide is generated. Its names and values are shown as they
   * were written. They are packed (`conventions/packed.ts`), and fields that start with `$` are
   * hidden.
   */
  readonly isLiteral?: boolean;
  /** Display names of message types: `{ 'kvs.lookup': 'lookup' }`. */
  readonly messages?: Names;
  /**
   * Summary templates by message type: `{ RequestVoteReply: 'vote: {voteGranted}' }`. Braces hold a
   * payload field or a path such as `range.upto`. True is shown as `yes`.
   */
  readonly says?: Names;
  /**
   * A field to append to the message type, for protocols that reuse a type in several phases. SYNC
   * with a `phase` of 2 becomes `SYNC 2`, which can be a key in `messages` and `says`.
   */
  readonly phase?: string;
  /** Display names of states, as shown on a lane. An empty string marks an idle state. */
  readonly states?: Names;
  /** Display names of timers, by name without the part: `{ patience: 'timeout' }`. */
  readonly timers?: Names;
  /**
   * Display names of string values in messages and results: `{ 'number too low': 'stale token' }`.
   */
  readonly values?: Names;
  /** The protocol's name for a leader's term, such as `epoch`. Defaults to `term`. */
  readonly term?: string;
  /** The name on nodes that hold an election of their own, by node. */
  readonly ownTerms?: Names;
  /** The protocol's names for a leader and a follower. */
  readonly roles?: { readonly leads: string; readonly follows: string };
  /** True if a leader starts new terms itself, and so leads until it resigns. */
  readonly leadsAcrossTerms?: boolean;
  /**
   * Limits `fields` and `reads` to messages that have one of these fields. Defaults to all
   * messages.
   */
  readonly of?: readonly string[];
  /** Display names of payload fields. */
  readonly fields?: Names;
  /**
   * Nested payload values to show, by display name. `{ key: 'ops[].key' }` reads every item of a
   * list. `{ value: 'ops[only].dirent' }` reads a list only if it has exactly one item.
   * `body.payload?` is omitted if it is empty.
   */
  readonly reads?: Names;
  /** Text for a reply whose `value` is null: `nil`. */
  readonly nothing?: string;
  /** Fields that hold a time in microseconds: 7862865 is shown as 7862.865 ms. */
  readonly moments?: readonly string[];
}

export type Names = { readonly [name: string]: string };

/** A table of part state, by shape. `title` is the table's title. */
export type StateTableSpec =
  /**
   * Named, versioned entries. Reads the part's fields `entries`, `versions` and `copies`, keyed by
   * entry name (alias). If a part gives its node's `id` on a ring, each entry belongs to the node
   * that `owns` its range.
   */
  | {
      readonly shape: 'entries';
      readonly part: string;
      readonly ring?: string;
      readonly title: string;
    }
  /**
   * A hash tree replicated between nodes. Reads the part's fields `namespaces`, with
   * their roots, and `cache`, keyed by hash.
   */
  | { readonly shape: 'tree'; readonly part: string; readonly title: string }
  /** One row per item of a field, such as the waiters of a lock or the jobs of a queue. */
  | {
      readonly shape: 'rows';
      readonly part: string;
      readonly field: string;
      readonly title: string;
      /** Text to show if the field is empty: "No worker is ready." */
      readonly empty?: string;
    }
  /** Sockets with their queues. Applies to all parts that have a `type` and `pipes`. */
  | { readonly shape: 'sockets'; readonly title: string }
  /** Items that move between states, and the slots of the workers that process them. */
  | StatesTableSpec
  /**
   * Events that wait for messages, in a register table: `events` with their conditions and
   * queues. The table is queried by calls to `push`.
   */
  | {
      readonly shape: 'conditions';
      readonly part: string;
      readonly title: string;
      /** Tags that are nouns and can be pluralised: three of `update` are "three updates". */
      readonly nouns?: readonly string[];
    }
  /**
   * Jobs on a ring, divided among a list of members. Names the parts that hold the member lists,
   * the phase and the current job. Facts report the jobs that were run.
   */
  | {
      readonly shape: 'ring';
      readonly master: string;
      readonly member: string;
      readonly title: string;
    };

export interface StatesTableSpec {
  readonly shape: 'states';
  readonly title: string;
  /** Singular and plural name of the items. */
  readonly things: readonly [string, string];
  /** Key suffix of the `committed` facts that report a state: `-state` for `Q1-state`. */
  readonly key: string;
  /**
   * State names in rows, from the top of the diagram. An item with no reported state is in no row.
   */
  readonly rows: readonly (readonly string[])[];
  readonly moves: readonly (readonly [string, string])[];
  /** Parts with worker slots. The first entry determines which runs have this table. */
  readonly slots: readonly [SlotsSpec, ...SlotsSpec[]];
  /** The part whose operations represent the items' work, and the title for that work. */
  readonly works: { readonly part: string; readonly title: string };
}

/** A part with a fixed number of slots. `size`, `taken` and `waiting` name its context fields. */
export interface SlotsSpec {
  readonly part: string;
  readonly title: string;
  readonly size: string;
  readonly taken: string;
  readonly waiting: string;
  /** The field that names each item. */
  readonly name: string;
}
