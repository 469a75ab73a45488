/**
 * Lesson metadata. This is plain data without state machines, so the gallery, the page and the
 * terminal can use it before anything runs.
 */
import type { Assignment } from '../conventions/assignment.ts';
import type { Ratio } from '../base/random/integers.ts';
import type { ClaimInfo } from '../checkers/claims/claim.ts';
import type { MeasureInfo } from '../checkers/claims/measure.ts';
import type { Pattern } from '../kernel/events/pattern.ts';
import type { DiagramLabels, Guide } from '../trace/guide.ts';
import type { HeldValue } from '../trace/value-intervals.ts';
import type { FaultModel } from './fault-model.ts';

/** A lesson's topic, independent of the system: `consensus`. */
export type Theme = string;

export interface ThemeInfo {
  readonly theme: Theme;
  readonly title: string;
  /** Short subtitle. */
  readonly about: string;
}

export interface Lesson {
  /** `store/put-versus-update`: both the lesson's folder and its route on the page. */
  readonly id: string;
  /** For a user's protocol that was loaded from source, the packed source. */
  readonly code?: string;
  /** For a user's protocol that calls `sim.assignment`. */
  readonly assignment?: Assignment;
  /** For a user's protocol that calls `sim.question`. Its first variant and its seed ask it. */
  readonly hasQuestion?: true;
  /** The wordings of that question's choices, which the course editor compares. */
  readonly choices?: readonly string[];
  /** For a user's lesson: the protocol's default variant, which an assignment is about. */
  readonly defaultVariant?: string;
  readonly title: string;
  /** The standard name of the lesson's subject: "Lost update". Every built-in lesson has one. */
  readonly concept?: string;
  /** Other names for the subject, and former titles. They are searchable but not displayed. */
  readonly alsoCalled?: readonly string[];
  readonly theme: Theme;
  readonly level?: Level;
  /**
   * What the system is and who each lane is, in one or two sentences. The variant's `rule` follows
   * them.
   */
  readonly setting?: string;
  /** Why the concept occurs, in general terms. It is shown with the answer. */
  readonly explanation?: string;
  readonly reading?: Reading;
  readonly fix?: Fix;
  /** Replaces the family's fault model, for a lesson about another system. */
  readonly faultModel?: FaultModel;
  /** The question that the lesson answers. */
  readonly question: string;
  readonly source: Source;
  /** Paragraphs. Words in `backquotes` are identifiers. */
  readonly text: readonly string[];
  /** Notes errors in the source document, or omissions in the model. */
  readonly footnote?: string;
  /** The source document's recommendation. */
  readonly advice: string;
  /** True if the advice is Lightcone's own, because the document gives none. */
  readonly isOurAdvice?: true;
  readonly challenge: string;
  /** Condition for solving the challenge, or null if no run can show the solution. */
  readonly goal: Goal | null;
  /** Default seed. */
  readonly seed: number;
  /** The first variant is the default. */
  readonly variants: readonly Variant[];
  /** The variant that the catalogue opens, if released links keep another as the default. */
  readonly featured?: string;
  readonly parameters: readonly Parameter[];
  /** Diagram emphasis. If omitted, everything is drawn with equal weight. */
  readonly picture?: DiagramOptions;
  readonly claims: readonly ClaimInfo[];
  /** Measurements that distinguish the variants, for lessons about cost. */
  readonly measures?: readonly MeasureInfo[];
  readonly pairs?: readonly PairedClaim[];
  readonly outcomes?: OutcomeTable;
}

export type Level = 'beginner' | 'intermediate' | 'advanced';

/** A public text about the lesson's concept. */
export interface Reading {
  /** Author or project, and title. */
  readonly title: string;
  readonly url: string;
}

export interface Fix {
  /** The variant that *See the fix* opens. Omitted if there is no fix, or none is needed. */
  readonly variant?: string;
  /** What the fix changes and why that works, or else why the lesson has no fix. */
  readonly text: string;
  /** The seed to show, if the lesson's own seed does not exercise the fix. */
  readonly seed?: number;
}

/**
 * A table of violation counts for one claim, with a row per parameter choice and a column per
 * variant.
 */
export interface OutcomeTable {
  /** Name of a parameter that has `choices`. */
  readonly parameter: string;
  /** Name of a claim for which every variant has an expectation. */
  readonly claim: string;
  readonly title: string;
}

/**
 * The messages and values that the diagram emphasises. Everything else is dimmed until the user
 * chooses to show it.
 */
export interface DiagramOptions extends Pick<Guide, 'lanes'> {
  /**
   * Types of the messages and calls that the folding rule may add to those of the steps. Defaults
   * to all, which suits most lessons.
   */
  readonly messages?: readonly string[];
  /** Values to write along the lanes: `car = roadster`. */
  readonly holds?: readonly HeldValue[];
  /** Steps at which to draw all servers' logs, side by side. They replace the logs on the lanes. */
  readonly logs?: readonly LogStep[];
  /** Labels that replace those of the family's guide. */
  readonly labels?: DiagramLabels;
  /** Opens the lesson on true time instead of the Elastic axis. For lessons about durations. */
  readonly axis?: 'physical';
}

/** A story step at which the replicated logs are drawn, if the step occurs in the run. */
export interface LogStep {
  readonly step: Beat;
  /** A few words. Like the step's text, they must be true wherever the step occurs. */
  readonly caption: string;
}

export type { HeldValue };

export interface Goal {
  /** The variant that the challenge is about. */
  readonly variant: string;
  /**
   * The required method: find a seed, edit a run that does not already meet the goal, type a text,
   * or set each listed parameter within its inclusive range. Only `hand` allows edits, and the
   * other methods also allow no change to any other parameter.
   */
  readonly by:
    | 'seed'
    | 'hand'
    | 'text'
    | { readonly [parameter: string]: readonly [number, number] };
  /** The edits that the task allows. By default it allows any. */
  readonly edits?: GoalEdits;
  /** Events that must all occur in the run. */
  readonly shows?: readonly Beat['when'][];
  /** Claims that must hold. */
  readonly keeps?: readonly string[];
  /** Explanation of what the solution demonstrates. */
  readonly why: string;
}

export type EditKind = 'drop' | 'reset' | 'delay' | 'deliver' | 'timer' | 'crash' | 'partition';

export interface GoalEdits {
  readonly kinds?: readonly EditKind[];
  /** The largest number of edits. A fault and its repair count as one. */
  readonly most?: number;
  /** Each edit must be at one of these nodes, or of a message that one of them sends. */
  readonly at?: readonly string[];
  /** No edit may be at these nodes. */
  readonly spares?: readonly string[];
  /** The partitions must separate each of these nodes from all the others. */
  readonly separates?: readonly string[];
}

/**
 * A claim that compares two variants on the same seed: for every seed, the variant `less` has a
 * lower measurement than the variant `than`.
 */
export interface PairedClaim {
  /** `fewer-messages` */
  readonly name: string;
  readonly sentence: string;
  readonly measure: string;
  readonly less: string;
  readonly than: string;
  readonly expect: Expectation;
}

/** The subset of a lesson that the gallery and link resolution need before the lesson is loaded. */
export interface LessonCard extends Pick<
  Lesson,
  | 'id'
  | 'code'
  | 'title'
  | 'concept'
  | 'alsoCalled'
  | 'theme'
  | 'level'
  | 'setting'
  | 'question'
  | 'source'
  | 'seed'
  | 'featured'
  | 'parameters'
> {
  /** Only the first variant has its `rule`. */
  readonly variants: readonly Pick<Variant, 'id' | 'title' | 'ends' | 'expect' | 'rule'>[];
  readonly claims: readonly Pick<ClaimInfo, 'name' | 'kind' | 'sentence'>[];
}

/** A parameter as described to programs: its name and valid values. */
export type ParameterCard = Omit<NumberParameter, 'title'> | Omit<TextParameter, 'title'>;

export function toParameterCard({ title: _, ...card }: Parameter): ParameterCard {
  return card;
}

export function toLessonCard(lesson: Lesson): LessonCard {
  const { id, title, theme, question, source, seed, parameters, variants, claims } = lesson;
  const { code, concept, alsoCalled, level, setting, featured } = lesson;
  return {
    ...(code ? { code } : {}),
    ...(concept ? { concept } : {}),
    ...(alsoCalled ? { alsoCalled } : {}),
    ...(level ? { level } : {}),
    ...(setting ? { setting } : {}),
    ...(featured ? { featured } : {}),
    id,
    title,
    theme,
    question,
    source,
    seed,
    parameters,
    variants: variants.map(({ ends, expect, rule, ...variant }, index) => {
      const card = { id: variant.id, title: variant.title, ends, expect };
      return index === 0 && rule ? { ...card, rule } : card;
    }),
    claims: claims.map(({ name, kind, sentence }) => ({ name, kind, sentence })),
  };
}

/** Returns a variant's whole setting, or '' if the lesson has none. */
export function describeSetting(
  { setting, variants }: Pick<LessonCard, 'setting' | 'variants'>,
  variant: Pick<Variant, 'rule'> | undefined = variants[0],
): string {
  return [setting ?? [], variant?.rule ?? []].flat().join(' ');
}

/** A lesson's subject as described to programs. A lesson from an outside family may have none. */
export interface LessonSubject {
  readonly concept: string | null;
  /** The setting of the default variant. */
  readonly setting: string | null;
}

export function toLessonSubject(
  lesson: Pick<LessonCard, 'concept' | 'setting' | 'variants'>,
): LessonSubject {
  return { concept: lesson.concept ?? null, setting: describeSetting(lesson) || null };
}

export interface Source {
  /** "wrpme manual, Concurrency (2012)" */
  readonly document: string;
  /** Lines or section. */
  readonly where: string;
}

/** One configuration of a scenario. Variants are compared on the same seed. */
export interface Variant {
  readonly id: string;
  /** The standard name of the technique or bug: "fencing tokens". */
  readonly title: string;
  /** It is shown only after the lesson's question has been answered. */
  readonly kind?: VariantKind;
  /**
   * The last sentence of the setting, which states this variant's rule but not the outcome: "This
   * Raft has one bug: `votedFor` is not saved to disk."
   */
  readonly rule?: string;
  /** The outcome in a few words, such as "silent" or "rejected". */
  readonly ends: string;
  /** Expectations by claim name. A claim without an entry is not checked in this variant. */
  readonly expect: { readonly [claim: string]: Expectation };
  readonly story: readonly Beat[];
  /** Text shown instead of the story if the race does not occur in the run. */
  readonly otherwise?: string;
  /** The variant that fixes this one, if that is not the lesson's `fix.variant`. */
  readonly fix?: string;
  /** A variant whose run ends in another way. `picture.logs` also draws the logs of that ending. */
  readonly alternative?: string;
}

/**
 * *buggy*: has the lesson's problem. *tempting*: looks like a fix, but is not one. *fixed*: solves
 * the problem. *correct*: works as designed, and shows a limit or a trade-off.
 */
export type VariantKind = 'buggy' | 'tempting' | 'fixed' | 'correct';

/** The expected result of a claim over many seeds. */
export type Expectation =
  /** Never violated. */
  | { readonly is: 'holds' }
  /**
   * Violated in about this fraction of runs. A user's protocol may give no `share`. At least one
   * run must then violate the claim, unless `isOptional` is set.
   */
  | {
      readonly is: 'sometimes';
      readonly share?: Ratio;
      readonly isObservation?: true;
      readonly isOptional?: true;
    }
  /** Violated in every run. */
  | { readonly is: 'breaks'; readonly isObservation?: true };

/** One sentence of the story. It is tied to an event and not to a time. */
export interface Beat {
  readonly when: Pattern | Violation;
  /** Narrows `when` to the events that pass this comparison. */
  readonly where?: FieldComparison;
  /** The sentence is skipped if this pattern matched earlier, because it would then be false. */
  readonly unless?: Pattern;
  /** `{node}`, `{peer}`, `{part}` and `{field}`, for a field of the event's data, are filled in. */
  readonly text: string;
  /**
   * Names for other events, so that the text can say `{write.peer}`. Each is the latest match up to
   * the beat's own event. Only a pattern's fields count, not its `nth`, `after` or `enters`.
   */
  readonly earlier?: { readonly [name: string]: Pattern };
  /**
   * True if the text or the label tells more than the event and its causal past: later events,
   * concurrent ones, or that something never happens. An edited run does not show such a sentence.
   */
  readonly looksBeyond?: true;
  /** The sentence for a live run, if the text or the label tells what happens after the event. */
  readonly soFar?: string;
  /** True for a step that also occurs in runs without the race, and so is no sign of it. */
  readonly isContext?: true;
  /** Caption of a few words beside the step's number in the diagram: `A’s lease expires`. */
  readonly label?: string;
  /**
   * Messages or calls that the step is about, besides the one that caused its event. Each pattern
   * matches the send, delivery or loss of one message. The figure always shows these messages.
   */
  readonly messages?: readonly Pattern[];
}

/**
 * Compares a field of an event with the same field of an earlier event. For example, an
 * entry's `term` is `lower` than that of the latest election.
 */
export interface FieldComparison {
  /** `node`, or a field of the event's data. */
  readonly field: string;
  readonly is: 'equal' | 'lower';
  /** The earlier event is the latest one that matches this pattern. */
  readonly latest: Pattern;
}

/** Matches the last event of the witness of this claim's violation. */
interface Violation {
  readonly violated: string;
}

/** A number or text that the user can set. */
export type Parameter = NumberParameter | TextParameter;

/** An integer in the given unit. */
export interface NumberParameter {
  readonly name: string;
  readonly title: string;
  readonly unit: NumberUnit;
  readonly least: number;
  readonly most: number;
  readonly usual: number;
  /** For a `choice`: the name of each value, starting at `least`. The user sees only the names. */
  readonly choices?: readonly string[];
}

const SINGULAR_UNITS = {
  ms: 'ms',
  servers: 'server',
  clients: 'client',
  messages: 'message',
  entries: 'entry',
  times: 'time',
  threads: 'thread',
  workers: 'worker',
  choice: 'choice',
  '': '',
} as const;

type NumberUnit = keyof typeof SINGULAR_UNITS;

/** Lists the choices with their values: "0 (restarts)". */
export function describeChoices({ least, choices = [] }: NumberParameter): readonly string[] {
  return choices.map((name, index) => `${least + index} (${name})`);
}

/** Returns "60 ms", "1 server", "2 servers", or the name of a choice. */
export function formatSetting({ least, unit, choices }: NumberParameter, value: number): string {
  return (
    choices?.[value - least] ?? `${value} ${value === 1 ? SINGULAR_UNITS[unit] : unit}`.trimEnd()
  );
}

/** A single line of text, used exactly as typed. A scenario parses it and never executes it. */
export interface TextParameter {
  readonly name: string;
  readonly title: string;
  readonly unit: 'text';
  /** Maximum number of characters, up to `MAX_TEXT_LENGTH`. */
  readonly most: number;
  /** Default value. If it is empty, each variant uses its own default text. */
  readonly usual: string;
}
