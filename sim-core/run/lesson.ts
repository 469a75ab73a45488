/**
 * A lesson without its charts: what a gallery, a page or a terminal may know of a scenario before
 * anything runs. Plain data.
 */
import type { Ratio } from '../base/integers.ts';
import type { ClaimWords } from '../checkers/claim.ts';
import type { MeasureWords } from '../checkers/measure.ts';
import type { Pattern } from '../kernel/pattern.ts';

/** What a lesson is about, whichever system it shows: `consensus`. */
export type Theme = string;

export interface ThemeWords {
  readonly theme: Theme;
  readonly title: string;
  /** In a few words, under its title. */
  readonly about: string;
}

export interface Lesson {
  /** `store/put-versus-update`: the file it is in, and the place in the page's address. */
  readonly id: string;
  readonly title: string;
  /** What people call its race who learned of it elsewhere: found by it, and not shown. */
  readonly alsoCalled?: readonly string[];
  readonly theme: Theme;
  /** What the visitor would like to know: one question. */
  readonly question: string;
  readonly source: Source;
  /** Paragraphs. Words in `backquotes` are identifiers. */
  readonly text: readonly string[];
  /** Where the document is wrong, or the model leaves something out. */
  readonly footnote?: string;
  /** What the source document recommends. */
  readonly advice: string;
  /** The document gives none: this one is ours. */
  readonly isOurAdvice?: true;
  readonly challenge: string;
  /** How a run shows that the challenge is solved; null: only thinking solves it. */
  readonly goal: Goal | null;
  /** The seed a visitor meets first. */
  readonly seed: number;
  /** The first is the one a visitor meets first. */
  readonly variants: readonly Variant[];
  readonly parameters: readonly Parameter[];
  /** What matters in its picture; left out: everything alike. */
  readonly picture?: LessonPicture;
  readonly claims: readonly ClaimWords[];
  /** Numbers that tell its variants apart, where it is about cost. */
  readonly measures?: readonly MeasureWords[];
  readonly pairs?: readonly PairedClaim[];
  readonly outcomes?: OutcomeTable;
}

/**
 * In how many runs a claim is violated, as a table: a row for each choice of a parameter, a column
 * for each variant.
 */
export interface OutcomeTable {
  /** One with `choices`. */
  readonly parameter: string;
  /** Every variant expects something of it. */
  readonly claim: string;
  readonly title: string;
}

/** What a lesson is about, as far as a picture can say it. The rest stands back until asked for. */
export interface LessonPicture {
  /** Types of the messages that matter; left out: all of them. */
  readonly messages?: readonly string[];
  /** What nodes hold, written along their lanes: `car = roadster`. */
  readonly holds?: readonly HeldValue[];
}

/** A value out of a part's state. */
export interface HeldValue {
  /** What it is called on the lane; '' where the value says enough. */
  readonly name: string;
  /** The part that has it: `store`. */
  readonly part: string;
  /** Where it is in the part's context, from the outside in: `['entries', 'car', 'content']`. */
  readonly path: readonly string[];
  /** Of these nodes only; left out: of every node with such a part. */
  readonly nodes?: readonly string[];
}

export interface Goal {
  /** The variant that the challenge is about. */
  readonly variant: string;
  /**
   * What the viewer has to do: find a seed; change the run by hand, which shows nothing of it
   * before; type a text; or turn parameters, each to something from the first to the second of
   * these numbers.
   */
  readonly by:
    | 'seed'
    | 'hand'
    | 'text'
    | { readonly [parameter: string]: readonly [number, number] };
  /** All of this is seen in the run, ... */
  readonly shows?: readonly Beat['when'][];
  /** ... and these claims hold. */
  readonly keeps?: readonly string[];
  /** What has been shown by that. */
  readonly why: string;
}

/**
 * A claim about two variants under the same luck: with each seed, one has less of a measure than
 * the other.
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

/** What is known of a lesson before it is opened: all that a gallery or a link asks for. */
export interface LessonCard extends Pick<
  Lesson,
  'id' | 'title' | 'alsoCalled' | 'theme' | 'question' | 'source' | 'seed' | 'parameters'
> {
  readonly variants: readonly Pick<Variant, 'id' | 'title' | 'ends' | 'expect'>[];
  readonly claims: readonly Pick<ClaimWords, 'name' | 'kind' | 'sentence'>[];
}

/** What programs are told of a parameter: what they can set it to. */
export type ParameterCard = Omit<NumberParameter, 'title'> | Omit<TextParameter, 'title'>;

export function parameterCard({ title: _, ...card }: Parameter): ParameterCard {
  return card;
}

export function cardOf(lesson: Lesson): LessonCard {
  const { id, title, alsoCalled, theme, question, source, seed, parameters, variants, claims } =
    lesson;
  return {
    ...(alsoCalled ? { alsoCalled } : {}),
    id,
    title,
    theme,
    question,
    source,
    seed,
    parameters,
    variants: variants.map((variant) => {
      return { id: variant.id, title: variant.title, ends: variant.ends, expect: variant.expect };
    }),
    claims: claims.map(({ name, kind, sentence }) => ({ name, kind, sentence })),
  };
}

export interface Source {
  /** "wrpme manual, Concurrency (2012)" */
  readonly document: string;
  /** Lines or section. */
  readonly where: string;
}

/** One of the ways a scenario can be built, compared with the others under the same luck. */
export interface Variant {
  readonly id: string;
  readonly title: string;
  /** In a few words, how it ends: "silent", "refused". */
  readonly ends: string;
  /** By claim name. A claim that is not here is not asked of this variant. */
  readonly expect: { readonly [claim: string]: Expectation };
  readonly story: readonly Beat[];
  /** Said in the story's place when the run does not show the race. */
  readonly otherwise?: string;
}

/** What a scenario says of a claim over seeds. */
export type Expectation =
  /** Violated in none. */
  | { readonly is: 'holds' }
  /** Violated in about this share of the runs. */
  | { readonly is: 'sometimes'; readonly share: Ratio; readonly isObservation?: true }
  /** Violated in all. */
  | { readonly is: 'breaks'; readonly isObservation?: true };

/** A sentence of the story, tied to what happens and not to a time. */
export interface Beat {
  readonly when: Pattern | Violation;
  /** Where this came before, the sentence would be false: it is not told. */
  readonly unless?: Pattern;
  readonly text: string;
}

/** Where this claim is seen to be violated: the last event of its witness. */
interface Violation {
  readonly violated: string;
}

/** What the visitor may set: a number to turn, or a text to type. */
export type Parameter = NumberParameter | TextParameter;

/** Whole, in its unit. */
export interface NumberParameter {
  readonly name: string;
  readonly title: string;
  readonly unit: NumberUnit;
  readonly least: number;
  readonly most: number;
  readonly usual: number;
  /** Of a `choice`: what each number stands for, from the least on. A reader is told only that. */
  readonly choices?: readonly string[];
}

type NumberUnit =
  | 'ms'
  | 'servers'
  | 'clients'
  | 'messages'
  | 'entries'
  | 'times'
  | 'threads'
  | 'workers'
  | 'choice';

/** Its choices with their numbers: "0 (comes back)". */
export function choiceWords({ least, choices = [] }: NumberParameter): readonly string[] {
  return choices.map((name, place) => `${least + place} (${name})`);
}

/** "60 ms"; or what a choice is called. */
export function settingWords({ least, unit, choices }: NumberParameter, value: number): string {
  return choices?.[value - least] ?? `${value} ${unit}`;
}

/** On one line, and taken as it is typed. A scenario parses it, and never executes it. */
export interface TextParameter {
  readonly name: string;
  readonly title: string;
  readonly unit: 'text';
  /** Characters, up to `LONGEST_TEXT`. */
  readonly most: number;
  /** Empty: what each variant has by itself. */
  readonly usual: string;
}
