/** A lesson with its charts: what can be run. */
import type { Range } from '../base/integers.ts';
import type { NodeId } from '../base/names.ts';
import type { Micros } from '../base/time.ts';
import type { Claim } from '../checkers/claim.ts';
import type { Measure } from '../checkers/measure.ts';
import type { NodeSpec } from '../kernel/part.ts';
import type { ScriptedFault } from '../kernel/script.ts';
import type { Bounds } from '../kernel/world.ts';
import type { Network } from '../network/rules.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Budgets } from './budgets.ts';
import type { Family } from './family.ts';
import type { Lesson } from './lesson.ts';
import type { Question } from './question.ts';
import type { SearchedLessons, SearchedVariants } from './searched.ts';
import type { Intervention } from './spec.ts';

export interface Scenario {
  readonly lesson: Lesson;
  /** Left out where it stands alone, as in a test. */
  readonly family?: Family;
  /** What its visitors predict before they see it; every lesson of this repository has one. */
  readonly question?: Question;
  /** What solves the lesson's challenge, where that is a change by hand or a text: one known to. */
  readonly solution?:
    | { readonly seed: number; readonly change: Intervention }
    | { readonly seed: number; readonly texts: Texts };
  /**
   * A variant as it is to be run. Only asked for variants and parameters that the lesson has, and
   * given all of these: see `builtOf`.
   */
  build(variant: string, parameters: Parameters, texts: Texts): Built;
  /**
   * The smallest configuration of a variant: all its states can be tried, and all its orders unless
   * it says `onlyStates`. Left out where there is none; null for single variants that have none.
   */
  readonly smallest?: (variant: string) => Smallest | null;
  /**
   * Why a *never* stands on seeds alone, as a sentence: asked where a variant has no smallest
   * configuration, or that leaves the claim out.
   */
  readonly whyNoSmallest?: string | ((variant: string, claim: string) => string | null);
  /** What a search found of its smallest configurations; left out: none is on record. */
  readonly searched?: SearchedVariants;
}

export interface Smallest extends Built {
  /** Its states come to an end, within its budgets, but its orders do not, or are too many. */
  readonly onlyStates?: true;
  /**
   * Timers that never run out while orders or states are tried, `part/timer`: there no time passes.
   * Also messages that never arrive: those of a type on a link, `S1>S2:ping`, or on all, `>:ping`.
   */
  readonly endless: readonly string[];
  /**
   * What happens as soon as it can, since another order of it would make no difference to other
   * nodes: messages of a link, `server>B`, or only those of a type, `server>B:ready`, timers,
   * `part/timer`, and what the threads of a node call each other, `call server`. Not where a fault
   * could strike such a message.
   */
  readonly prompt?: readonly string[];
  /**
   * Left out: a search through states tries the other orders of what is `prompt` too, and so does
   * not rest on their making no difference. Where that is too much, it says that it has not.
   */
  readonly keepsPrompt?: true;
  /** Timers that run out only when nothing else can happen: waits longer than everything else. */
  readonly patient?: readonly string[];
  /** What may go wrong while all its states are tried, and how often; left out: `NO_FAULTS`. */
  readonly budgets?: Partial<Budgets>;
  /** Groups of nodes that differ in their names alone, of which no claim names one. */
  readonly alike?: readonly (readonly NodeId[])[];
  /**
   * Left out: a message that has arrived is gone. *kept*: messages are a set that is only added to,
   * as in most TLA+ specifications, so each can arrive any number of times. *queued*: an ordered
   * link is a queue that is there from the start, so whether its connection has been made tells no
   * states apart. Not where a connection can break.
   */
  readonly messages?: 'kept' | 'queued';
  /**
   * For a port of a specification: a search through states takes back each step that has such an
   * event, as one that is not enabled or leaves a state constraint. Its message stays underway.
   */
  readonly takesBack?: (event: TraceEvent) => boolean;
}

/**
 * A family's scenarios in the order of its lessons, each knowing its family. What is missing or too
 * much is told by `check-family.ts`.
 * @param searched the stored search results, by lesson
 * @public
 */
export function scenariosOf(
  family: Family,
  scenarios: readonly Scenario[],
  searched: SearchedLessons = {},
): readonly Scenario[] {
  const placeOf = ({ lesson }: Scenario) => family.lessons.indexOf(lesson);
  return scenarios
    .map((scenario) => ({ ...scenario, family, searched: searched[scenario.lesson.id] ?? {} }))
    .sort((a, b) => placeOf(a) - placeOf(b));
}

/** By name; whole numbers within the lesson's bounds. */
export type Parameters = { readonly [name: string]: number };

/** By name; each as it was typed. */
export type Texts = { readonly [name: string]: string };

export interface Built {
  /** In the order in which their lanes are shown. */
  readonly nodes: readonly NodeSpec[];
  readonly network: Network;
  /** The faults of the run: by the clock, or in answer to what happens. */
  readonly script: readonly ScriptedFault[];
  readonly claims: readonly Claim[];
  /** What is measured: each measure that the lesson names. */
  readonly measures?: readonly Measure[];
  readonly bounds?: Partial<Bounds>;
  /** When the run is over, if it does not end by itself. It is complete then, not cut off. */
  readonly ends?: Micros;
  /** How long it is watched even if nothing more happens: those who wait go on waiting. */
  readonly lasts?: Micros;
  /** How long a disk takes to sync; left out: no time. */
  readonly disks?: Range;
  /** Whether luck decides what happens first of two things at one instant; left out: names do. */
  readonly ties?: boolean;
}
