/** Messages between the page and the worker. All of them are plain data. */
import type { Problem } from '../../sim-core/base/result.ts';
import type { TraceData } from '../../sim-core/trace/columns.ts';
import type { Measurement } from '../../sim-core/checkers/measure.ts';
import type { HistoryModel, Verdict } from '../../sim-core/checkers/claim.ts';
import type { NodeMachine, ExplainedStep } from '../../sim-core/run/inspect-machines.ts';
import type { CorrectionReport } from '../../sim-core/run/explain-correction.ts';
import type { CoverageByClaim } from '../../sim-core/run/claim-coverage.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { ParsedLink } from '../../sim-core/spec/link.ts';
import type { PosedQuestion } from '../../sim-core/lesson/question.ts';
import type { LinkKind, RunSpec } from '../../sim-core/spec/spec.ts';
import type { ChallengeAnswer } from '../../sim-core/teaching/answer.ts';
import type { AttemptResult } from '../../sim-core/teaching/challenge.ts';
import type { JobMessage, JobResponse } from './job-messages.ts';

/** The part of a `Worker` that the page uses. A sandbox offers the same. */
export interface SimulationWorker {
  postMessage(request: WorkerRequest): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<WorkerResponse>) => void): void;
  addEventListener(type: 'error', listener: (event: ErrorEvent) => void): void;
  terminate(): void;
}

export type WorkerRequest =
  | {
      readonly type: 'run';
      readonly id: number;
      readonly spec: RunSpec;
      /** True to also return the lesson's question and its answer for this run. */
      readonly asks?: boolean;
    }
  | JobMessage
  /** The lesson of a user's protocol, which has no card. */
  | {
      readonly type: 'lesson';
      readonly id: number;
      readonly scenario: string;
      readonly code: string;
    }
  /** The state machines of every node, as data. */
  | { readonly type: 'machines'; readonly id: number; readonly spec: RunSpec }
  /** The coverage of the variant's safety claims. */
  | { readonly type: 'coverage'; readonly id: number; readonly spec: RunSpec }
  /** The transitions that these steps took. */
  | {
      readonly type: 'steps';
      readonly id: number;
      readonly spec: RunSpec;
      readonly events: readonly number[];
    }
  /** The corrections that changed the run of this link, and a seed that shows the bug. */
  | ({ readonly type: 'correction'; readonly id: number } & ParsedLink)
  /** Grades an attempt at a challenge. */
  | { readonly type: 'grade'; readonly id: number; readonly attempt: ChallengeAnswer }
  /** Cancels the request with this id. */
  | { readonly type: 'stop'; readonly id: number };

export type WorkerResponse =
  | { readonly type: 'run'; readonly id: number; readonly run: RunPayload }
  | { readonly type: 'lesson'; readonly id: number; readonly lesson: Lesson }
  | JobResponse
  | { readonly type: 'machines'; readonly id: number; readonly machines: readonly NodeMachine[] }
  | { readonly type: 'coverage'; readonly id: number; readonly coverage: CoverageByClaim }
  | { readonly type: 'steps'; readonly id: number; readonly steps: readonly ExplainedStep[] }
  | {
      readonly type: 'correction';
      readonly id: number;
      readonly correction: CorrectionReport | null;
    }
  | { readonly type: 'grade'; readonly id: number; readonly grade: Grade }
  /** An error message for the user. The request is invalid or cannot be served. */
  | ({ readonly type: 'inputError'; readonly id: number } & Problem)
  /** An internal error: a broken invariant, or a protocol module that failed to load. */
  | { readonly type: 'internalError'; readonly id: number; readonly error: string };

/** A run with everything that the page needs to display it. */
export interface RunPayload {
  /** The full lesson. Before the first run, the page has only its card. */
  readonly lesson: Lesson;
  readonly spec: RunSpec;
  readonly fingerprint: string;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measurement[];
  /** The model of the operations, if a claim declares one. */
  readonly historyModel?: HistoryModel;
  readonly trace: TraceData;
  /** For a user's protocol, the source line of each event (`Scenario.findSourceLines`). */
  readonly lines?: readonly number[];
  /** Protocol folders that contain the run's rules. */
  readonly protocols: readonly string[];
  /** Datagrams or connections. Determines which edits a message allows. */
  readonly links: LinkKind;
  /** Each story beat with its event in this run, or -1 if it did not occur. */
  readonly beats: readonly LocatedBeat[];
  /** True if the run solves the lesson's challenge. */
  readonly solved: boolean;
  /** Messages about interventions that matched nothing. */
  readonly notApplied: readonly string[];
  /** Notices about edits of a released link that were skipped. Omitted if there are none. */
  readonly skipped?: readonly string[];
  /**
   * The question to ask before the end is shown. Null if it was not requested, or if the run has no
   * suitable point at which to ask.
   */
  readonly question: PosedQuestion | null;
}

/** Result of an attempt at a challenge. */
export interface Grade extends Omit<AttemptResult, 'shownBy'> {
  /**
   * The shortest known run that shows why the attempt is wrong. No link can open this run. The
   * worker serves requests about the run until another attempt is graded.
   */
  readonly shownBy: RunPayload | null;
}

export interface LocatedBeat {
  readonly text: string;
  readonly event: number;
  /** Caption in the diagram. */
  readonly label?: string;
  /** True if the beat is triggered by a claim's violation. */
  readonly isAboutClaim?: boolean;
  /** Events of the messages that the beat names. */
  readonly messages?: readonly number[];
}
