/** What the page and the worker say to each other. Everything in it is plain data. */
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
      /** The lesson's question, and its answer in this run, are wanted too. */
      readonly asks?: boolean;
    }
  /** How the runs of these seeds end, in the words of the lesson's question. */
  | SeedsAsk<'often'>
  /** In how many of them each claim is violated. */
  | SeedsAsk<'tally'>
  /** How one claim ends in each of them. */
  | (SeedsAsk<'endings'> & { readonly claim: string })
  /** Which pairs of deliveries decide a verdict. Answered again and again, until it is over. */
  | ExploreAsk<'races'>
  /** The chance that a claim is violated, along the run. Likewise. */
  | (ExploreAsk<'chances'> & { readonly claim: string })
  | {
      readonly ask: 'check';
      readonly id: number;
      readonly scenario: string;
      /** Left out: every variant. */
      readonly variant?: string;
      /** Seeds 1 .. seeds. */
      readonly seeds: number;
    }
  /** The charts of every node, as data. */
  | { readonly ask: 'charts'; readonly id: number; readonly spec: RunSpec }
  /** What the *nevers* of its variant stand on. */
  | { readonly ask: 'footings'; readonly id: number; readonly spec: RunSpec }
  /** Which transitions these steps of this run took. */
  | {
      readonly ask: 'steps';
      readonly id: number;
      readonly spec: RunSpec;
      readonly events: readonly number[];
    }
  /** The corrections that changed the run of this link, and a seed that shows the bug. */
  | ({ readonly ask: 'correction'; readonly id: number } & ParsedLink)
  /** The recording in a file. */
  | { readonly ask: 'recording'; readonly id: number; readonly file: Blob }
  /** Whether this solves its challenge. */
  | { readonly ask: 'grade'; readonly id: number; readonly attempt: ChallengeAnswer }
  /** A search, which is answered piece by piece. It is asked of a worker of its own. */
  | { readonly ask: 'search'; readonly id: number; readonly search: SearchAsk }
  /** No answer to this question is wanted any more. */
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
  /** About how many events its runs may have in all. */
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
  /** A sentence for the visitor: what was asked for cannot be done. */
  | { readonly tell: 'wrong'; readonly id: number; readonly error: string }
  /** A broken invariant, which is a bug of ours; or charts that could not be fetched. */
  | { readonly tell: 'broken'; readonly id: number; readonly error: string };

/** A run as the page shows it. */
export interface ShownRun {
  /** Its texts come with its first run: the page has only a card of it. */
  readonly lesson: Lesson;
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measured[];
  readonly trace: TraceData;
  /** Folders of protocols in which its rules are written. */
  readonly protocols: readonly string[];
  /** Datagrams, or connections: which edits a message can have depends on it. */
  readonly links: LinkKind;
  /** The story: each beat's event in this run, or -1 where it did not come to that. */
  readonly beats: readonly BeatFound[];
  /** Whether it solves the lesson's challenge. */
  readonly solved: boolean;
  /** Sentences about interventions that found nothing. */
  readonly notApplied: readonly string[];
  /** Notices about edits of a released link that were skipped. Omitted if there are none. */
  readonly skipped?: readonly string[];
  /** What to ask before the end is shown; null where it was not wanted, or there is no moment. */
  readonly question: PosedQuestion | null;
}

/** What came of an attempt at a challenge. */
export interface Grade extends Omit<Graded, 'shownBy'> {
  /**
   * The shortest run that is known to show what is wrong with it. The worker can tell more of it,
   * as of the runs of lessons, until it has graded another attempt; no link leads to it.
   */
  readonly shownBy: ShownRun | null;
}

export interface BeatFound {
  readonly text: string;
  readonly event: number;
}
