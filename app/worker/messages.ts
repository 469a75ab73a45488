/** Messages between the page and the worker. All of them are plain data. */
import type { Problem } from '../../sim-core/base/result.ts';
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { Accidents } from '../../sim-core/run/live/accidents.ts';
import type { LiveRequest, LiveView } from '../../sim-core/run/live/view.ts';
import type { NodeMachine, ExplainedStep } from '../../sim-core/run/display/inspect-machines.ts';
import type { CorrectionReport } from '../../sim-core/run/corrections/explain-correction.ts';
import type { CoverageByClaim } from '../../sim-core/run/display/claim-coverage.ts';
import type { Lesson } from '../../sim-core/lesson/lesson.ts';
import type { ParsedLink } from '../../sim-core/spec/link.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import type { ChallengeAnswer } from '../../sim-core/teaching/answer.ts';
import type { AttemptResult } from '../../sim-core/teaching/challenge.ts';
import type { JobMessage, JobResponse } from './job-messages.ts';
import type { HiddenSection } from '../../sim-core/teaching/pack.ts';

/** The part of a `Worker` that the page uses. A sandbox offers the same. */
export interface SimulationWorker {
  postMessage(request: WorkerRequest): void;
  addEventListener<Type extends keyof WorkerEvents>(
    type: Type,
    listener: (event: WorkerEvents[Type]) => void,
    options?: AddEventListenerOptions,
  ): void;
  terminate(): void;
}

interface WorkerEvents {
  readonly message: MessageEvent<WorkerResponse>;
  readonly error: ErrorEvent;
}

export type WorkerRequest =
  | {
      readonly type: 'run';
      readonly id: number;
      readonly spec: RunSpec;
      /** True to also return the lesson's question and its answer for this run. */
      readonly asks?: boolean;
      /** True to give the run a later end if an edit needs one. */
      readonly mayGoOn?: boolean;
    }
  /** The run of “How it works” for a lesson's system. */
  | { readonly type: 'introduction'; readonly id: number; readonly scenario: string }
  /** A view of a live run, without what a course hides. */
  | ({
      readonly type: 'live';
      readonly id: number;
      readonly hidden?: readonly HiddenSection[];
    } & LiveRequest)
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
  /** The claims for which a saved test needs an option. */
  | { readonly type: 'accidents'; readonly id: number; readonly spec: RunSpec }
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
  | { readonly type: 'live'; readonly id: number; readonly live: LiveView }
  | JobResponse
  | { readonly type: 'machines'; readonly id: number; readonly machines: readonly NodeMachine[] }
  | { readonly type: 'coverage'; readonly id: number; readonly coverage: CoverageByClaim }
  | { readonly type: 'accidents'; readonly id: number; readonly accidents: Accidents }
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

/** Result of an attempt at a challenge. */
export interface Grade extends Omit<AttemptResult, 'shownBy'> {
  /**
   * The shortest known run that shows why the attempt is wrong. No link can open this run. The
   * worker serves requests about the run until another attempt is graded.
   */
  readonly shownBy: RunPayload | null;
}

/** The first message to a sandbox. The sandbox reads it before any of the protocol's code runs. */
export interface SandboxCode {
  /** The packed source. */
  readonly code: string;
  /** The browser runs confirmed code itself, unless only QuickJS gives the reference result. */
  readonly isConfirmed: boolean;
}
