/** Messages between the page and the worker. All of them are plain data. */
import type { Recording } from '../../sim-core/exchange/recording/recording.ts';
import type { TraceData } from '../../sim-core/trace/columns.ts';
import type { Measured } from '../../sim-core/checkers/measure.ts';
import type { Verdict } from '../../sim-core/checkers/claim.ts';
import type { NodeChart, StepTaken } from '../../sim-core/run/charts.ts';
import type { CorrectionReport } from '../../sim-core/run/explain-correction.ts';
import type { Footings } from '../../sim-core/run/footings.ts';
import type { Lesson } from '../../sim-core/run/lesson.ts';
import type { ParsedLink } from '../../sim-core/run/link.ts';
import type { PosedQuestion } from '../../sim-core/run/question.ts';
import type { SeedOutcome } from '../../sim-core/explore/often.ts';
import type { Chances } from '../../sim-core/explore/chance.ts';
import type { Races } from '../../sim-core/explore/races.ts';
import type { Endings } from '../../sim-core/explore/seeds.ts';
import type { SeedRange, Tally } from '../../sim-core/explore/tally.ts';
import type { LinkKind, RunSpec } from '../../sim-core/run/spec.ts';
import type { CheckRow } from '../../sim-core/run/check-row.ts';
import type { ChallengeAnswer } from '../../sim-core/teaching/answer.ts';
import type { Graded } from '../../sim-core/teaching/challenge.ts';
import type { Found, SearchAsk } from './search-messages.ts';

export type Ask =
  | {
      readonly ask: 'run';
      readonly id: number;
      readonly spec: RunSpec;
      /** True to also return the lesson's question and its answer for this run. */
      readonly asks?: boolean;
    }
  /** The outcome of each seed's run, as an answer to the lesson's question. */
  | SeedsAsk<'often'>
  /** The number of runs that violate each claim. */
  | SeedsAsk<'tally'>
  /** The outcome of one claim in each run. */
  | (SeedsAsk<'endings'> & { readonly claim: string })
  /**
   * The pairs of deliveries that decide a verdict. The worker responds repeatedly until it is done.
   */
  | ExploreAsk<'races'>
  /** The probability of a violation along the run. The worker also responds repeatedly. */
  | (ExploreAsk<'chances'> & { readonly claim: string })
  | {
      readonly ask: 'check';
      readonly id: number;
      readonly scenario: string;
      /** Omit to check every variant. */
      readonly variant?: string;
      /** Checks seeds 1 to `seeds`. */
      readonly seeds: number;
    }
  /** The state machines of every node, as data. */
  | { readonly ask: 'charts'; readonly id: number; readonly spec: RunSpec }
  /** The coverage of the variant's safety claims. */
  | { readonly ask: 'footings'; readonly id: number; readonly spec: RunSpec }
  /** The transitions that these steps took. */
  | {
      readonly ask: 'steps';
      readonly id: number;
      readonly spec: RunSpec;
      readonly events: readonly number[];
    }
  /** The corrections that changed the run of this link, and a seed that shows the bug. */
  | ({ readonly ask: 'correction'; readonly id: number } & ParsedLink)
  /** Parses a recording file. */
  | { readonly ask: 'recording'; readonly id: number; readonly file: Blob }
  /** Grades an attempt at a challenge. */
  | { readonly ask: 'grade'; readonly id: number; readonly attempt: ChallengeAnswer }
  /** A search, which responds in chunks. It runs in a dedicated worker. */
  | { readonly ask: 'search'; readonly id: number; readonly search: SearchAsk }
  /** Cancels the request with this id. */
  | { readonly ask: 'stop'; readonly id: number };

interface SeedsAsk<Kind> {
  readonly ask: Kind;
  readonly id: number;
  readonly spec: RunSpec;
  readonly seeds: SeedRange;
}

interface ExploreAsk<Kind> {
  readonly ask: Kind;
  readonly id: number;
  readonly spec: RunSpec;
  /** Approximate limit on the total number of events in all runs. */
  readonly most: number;
}

export type Tell =
  | { readonly tell: 'run'; readonly id: number; readonly run: ShownRun }
  | { readonly tell: 'progress'; readonly id: number; readonly done: number; readonly of: number }
  | { readonly tell: 'check'; readonly id: number; readonly rows: readonly CheckRow[] }
  | { readonly tell: 'often'; readonly id: number; readonly outcomes: readonly SeedOutcome[] }
  | { readonly tell: 'tally'; readonly id: number; readonly tally: Tally }
  | { readonly tell: 'endings'; readonly id: number; readonly endings: Endings }
  | { readonly tell: 'races'; readonly id: number; readonly report: Races }
  | { readonly tell: 'chances'; readonly id: number; readonly report: Chances }
  | { readonly tell: 'recording'; readonly id: number; readonly recording: Recording }
  | { readonly tell: 'charts'; readonly id: number; readonly charts: readonly NodeChart[] }
  | { readonly tell: 'footings'; readonly id: number; readonly footings: Footings }
  | { readonly tell: 'steps'; readonly id: number; readonly steps: readonly StepTaken[] }
  | {
      readonly tell: 'correction';
      readonly id: number;
      readonly correction: CorrectionReport | null;
    }
  | { readonly tell: 'grade'; readonly id: number; readonly grade: Grade }
  | {
      readonly tell: 'search';
      readonly id: number;
      readonly found: Found;
      readonly isOver: boolean;
    }
  /** An error message for the user. The request is invalid or cannot be served. */
  | { readonly tell: 'wrong'; readonly id: number; readonly error: string }
  /** An internal error: a broken invariant, or a protocol module that failed to load. */
  | { readonly tell: 'broken'; readonly id: number; readonly error: string };

/** A run with everything that the page needs to display it. */
export interface ShownRun {
  /** The full lesson. Before the first run, the page has only its card. */
  readonly lesson: Lesson;
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measured[];
  readonly trace: TraceData;
  /** Protocol folders that contain the run's rules. */
  readonly protocols: readonly string[];
  /** Datagrams or connections. Determines which edits a message allows. */
  readonly links: LinkKind;
  /** Each story beat with its event in this run, or -1 if it did not occur. */
  readonly beats: readonly BeatFound[];
  /** True if the run solves the lesson's challenge. */
  readonly solved: boolean;
  /** Messages about interventions that matched nothing. */
  readonly notApplied: readonly string[];
  /** Notices about edits of a released link that were skipped. Omitted if there are none. */
  readonly skipped?: readonly string[];
  /**
   * The question to ask before the end is shown. Null if not requested or if the run has no point
   * to ask it.
   */
  readonly question: PosedQuestion | null;
}

/** Result of an attempt at a challenge. */
export interface Grade extends Omit<Graded, 'shownBy'> {
  /**
   * The shortest known run that shows why the attempt is wrong. It has no link. The worker serves
   * requests about it until it grades another attempt.
   */
  readonly shownBy: ShownRun | null;
}

export interface BeatFound {
  readonly text: string;
  readonly event: number;
}
