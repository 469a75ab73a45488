/** The options of `sim.lesson`, `sim.question` and `sim.step`. Line breaks count as spaces. */
import type { Drawing } from '../../kernel/parts/drawing.ts';
import type { History, Mark } from './history.ts';
import type { MessageType } from './node.ts';
import type { Nodes } from './role.ts';

export interface LessonOptions {
  /** What the system is and who each node is. Students read it before the question. */
  readonly setting: string;
  /** The standard name of the subject, such as "Idempotency". */
  readonly concept?: string;
  /** Why the problem occurs. Students read it with the answer. */
  readonly explanation?: string;
  /** The variant that solves the problem. It defaults to a correct default variant. */
  readonly fix?: string | FixOptions;
  /** The seed of the first run. By default it is the first seed that shows the bug. */
  readonly seed?: number;
  /** Texts by the variant's name. The lesson lists the variants in this order. */
  readonly variants?: { readonly [name: string]: VariantText };
}

interface FixOptions {
  /** Omit it if the problem has no fix. */
  readonly variant?: string;
  /** What the fix changes and why that works, or why there is no fix. */
  readonly text?: string;
  /** The seed that shows the fix at work, if the lesson's own does not. */
  readonly seed?: number;
}

interface VariantText {
  /** A sentence that follows the setting. It states the variant's rule, but not the outcome. */
  readonly rule?: string;
  /** A `tempting` variant looks like a fix but is none, and a `correct` one shows a trade-off. */
  readonly kind?: 'buggy' | 'tempting' | 'fixed' | 'correct';
  /** The outcome in a few words. */
  readonly ends?: string;
}

/** It reads the same as a claim, when the run ends. A mark counts as true, and decides the run. */
type OutcomeCondition<Data> = (history: History<Data>) => boolean | Mark<Data> | undefined;

/** The outcomes by their text, or as a list. A stored answer names its text, or else its place. */
export type Outcomes<M, Data> =
  | { readonly [text: string]: OutcomeCondition<Data> | Outcome<M, Data> }
  | readonly (Outcome<M, Data> & { readonly text: string })[];

/**
 * A run has the outcome if it meets all of `when`, `event` and `violates`. The last outcome may
 * have none of them, and then takes the runs that have no other outcome.
 */
interface Outcome<M, Data> {
  readonly when?: OutcomeCondition<Data>;
  /** An event that occurs in the run. */
  readonly event?: RunEvent<M> | Violation;
  /** With `event`: the event does not count if this one came before it. */
  readonly unless?: RunEvent<M>;
  /** The name of a claim that the run violates. */
  readonly violates?: string;
  /** Why a student might expect this outcome. */
  readonly because?: string;
  /** The cause, for a run that has this outcome. Defaults to `because`. */
  readonly why?: string;
  /** Why the outcome cannot happen, for a variant in which it cannot. */
  readonly whyNot?: string;
  /** A second question, such as "In how many of 100 runs is the balance 20?" */
  readonly often?: string;
}

export interface QuestionOptions<M> {
  /** The lesson opens on the first of these. Defaults to the first variant that breaks a claim. */
  readonly variants?: readonly string[];
  /** The figure stops before this event. By default it stops before any message arrives. */
  readonly stop?: RunEvent<M>;
  /** The positions of the outcomes, from 0, in the order in which students see them. */
  readonly order?: readonly number[];
}

export type StepOptions<M> = (RunEvent<M> | Violation) & {
  /** A few words beside the step's number in the figure. */
  readonly label?: string;
  /** Names the latest earlier events, so that the text can say `{write.node}`. */
  readonly earlier?: { readonly [name: string]: RunEvent<M> };
  /** The step is left out if this event came before it. */
  readonly unless?: RunEvent<M>;
  /** True if the text tells of later or concurrent events. An edited run then leaves it out. */
  readonly looksBeyond?: boolean;
};

/** The event at which a run violates the claim with this name. */
interface Violation {
  readonly violated: string;
}

/** The first event of one kind. `true` in the place of a name matches every name. */
type RunEvent<M> = EventFilter<M> &
  (
    | { readonly send: MessageType<M> | true }
    | { readonly receive: MessageType<M> | true }
    | { readonly lose: MessageType<M> | true }
    | { readonly timer: string | true }
    /** A call of `me.mark` or `me.record`, by its label. */
    | { readonly mark: string | true }
    /** A call of `me.draw.flag`, by its text. */
    | { readonly flag: string | true }
    | { readonly draw: Drawing['shape'] }
    /** A call of `me.invoke` or `me.ok`, by the name of the operation. */
    | { readonly invoke: string | true }
    | { readonly ok: string | true }
    | { readonly crash: OneNode | true }
    | { readonly restart: OneNode | true }
  );

/** A node's name, or a role that has one node. */
type OneNode = string | Pick<Nodes<unknown>, 'names'>;

type Value = string | number | boolean | null;

interface EventFilter<M> {
  /** The node at which the event occurs. For a lost message it is the receiver. */
  readonly node?: OneNode;
  /** The other end of a message. */
  readonly peer?: OneNode;
  /** Fields of the message's body or of the operation, or the data of the mark. */
  readonly data?: Value | { readonly [field: string]: Value };
  /** Takes this match instead of the first. */
  readonly nth?: number;
  /** Counts only the events after this one. */
  readonly after?: RunEvent<M>;
}
