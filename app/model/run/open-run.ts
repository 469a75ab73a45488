/**
 * The page's model of a run: its trace, its spans and, if known, the spec that produced it.
 *
 * Views that only display a run take an `OpenRecording`. A run simulated by the page also has a
 * spec (`hasSpec`). A file from another program has no spec, so the page hides every feature that
 * needs a rerun.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import {
  classifyConflict,
  type ClaimInfo,
  type ConflictOutcome,
  type HistoryModel,
} from '../../../sim-core/checkers/claims/claim.ts';
import type { Recording as Recorded } from '../../../sim-core/formats/exchange/recording/recording.ts';
import type { Measurement } from '../../../sim-core/checkers/claims/measure.ts';
import type { Lesson, Variant } from '../../../sim-core/lesson/lesson.ts';
import { isLiveSpec } from '../../../sim-core/lesson/live.ts';
import type { LocatedBeat, RunPayload } from '../../../sim-core/run/display/display-run.ts';
import type { NotApplied } from '../../../sim-core/spec/intervention-key.ts';
import type { LinkKind, RunSpec } from '../../../sim-core/spec/spec.ts';
import { findSteps } from '../../../sim-core/spec/steps.ts';
import { openMoments, type MomentAt } from '../../../sim-core/trace/moment.ts';
import { computeSpans, type Spans } from '../../../sim-core/trace/spans.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { explainNoRace } from './race.ts';
import { attachFigure } from '../figure/figure.ts';
import { annotateVerdicts, type DisplayVerdict } from '../text/tone.ts';

/** Everything needed to display a run, whether it was simulated here or loaded from a file. */
export interface OpenRecording {
  readonly title: string;
  /** Datagrams or connections. */
  readonly links: LinkKind;
  readonly trace: Trace;
  readonly spans: Spans;
  readonly momentAt: MomentAt;
  /** Most severe first. */
  readonly verdicts: readonly DisplayVerdict[];
  readonly measured: readonly Measurement[];
  /** The statement of each verdict's claim, where one is available. */
  readonly claims: readonly ClaimInfo[];
  /** Outcome of the conflict, or null if there was none. */
  readonly conflict: ConflictOutcome | null;
  /**
   * The lesson's story beats (its narrated key events) in this run. Empty for an imported
   * recording.
   */
  readonly beats: readonly LocatedBeat[];
  /** Explanation of why the run solves the lesson's challenge, or null if it does not. */
  readonly solved: string | null;
  /** Null for an imported recording. */
  readonly fingerprint: string | null;
  /** The imported file's content, or null for a run simulated here. */
  readonly recorded: Recorded | null;
}

/** A recording with its spec, so that it can be rerun or edited. */
export interface OpenRun
  extends OpenRecording, Pick<RunPayload, 'tolerates' | 'diagnoses' | 'alternative'> {
  readonly spec: RunSpec;
  readonly lesson: Lesson;
  readonly variant: Variant;
  readonly fingerprint: string;
  /** Protocol folders that contain the run's rules. */
  readonly protocols: readonly string[];
  readonly notApplied: readonly NotApplied[];
  /** True for a live run, whose figure shows only a part of it. */
  readonly isLive?: boolean;
  /** The model of the operations, if a claim declares one. */
  readonly historyModel?: HistoryModel;
  /** For a user's protocol, the source line of each event. */
  readonly lines?: readonly number[];
}

/** True if the recording can be rerun. Features that need a rerun are hidden otherwise. */
export function hasSpec(recording: OpenRecording): recording is OpenRun {
  return 'spec' in recording;
}

/**
 * True if the user can edit the run. A run given as a list of steps cannot be edited, because the
 * list determines every event.
 */
export function isEditable(recording: OpenRecording): recording is OpenRun {
  return hasSpec(recording) && findSteps(recording.spec) === null;
}

/** Returns the parts of a file name for the recording. */
export function getFileNameParts(recording: OpenRecording): readonly (string | number)[] {
  if (!hasSpec(recording)) return [recording.title];
  const { scenario, variant, seed } = recording.spec;
  return [scenario, variant, seed];
}

export interface ShownPayload extends RunPayload {
  /** The events of the beats, if a course hides any. The figure still shows these events. */
  readonly hiddenEvents?: readonly number[];
}

export function openRun(payload: ShownPayload): OpenRun {
  const { lesson, spec, fingerprint, links, measured, beats, notApplied } = payload;
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  assert(variant !== undefined, "the run's variant must exist in its lesson");
  const trace = openTrace(payload.trace);
  const spans = computeSpans(trace);
  const momentAt = openMoments(trace, spans);
  const verdicts = annotateVerdicts(payload.verdicts, lesson, variant, payload.trace.guide).map(
    (verdict) => ({
      ...verdict,
      toldAt: beats.find(({ claim }) => claim === verdict.claim)?.event ?? -1,
    }),
  );
  const conflict = classifyConflict(lesson.claims, payload.verdicts);
  const isLive = isLiveSpec(spec);
  const { hiddenEvents = [] } = payload;
  const lacksRace = explainNoRace({ lesson, variant, verdicts, beats, spec }) !== null;
  const source = { trace, spans, beats, verdicts, isLive, hiddenEvents, lacksRace };
  attachFigure(source, lesson.picture ?? null);
  return {
    title: `${lesson.title}: ${variant.title}`,
    claims: lesson.claims,
    protocols: payload.protocols,
    recorded: null,
    ...(isLive && { isLive }),
    spec,
    lesson,
    variant,
    fingerprint,
    links,
    trace,
    spans,
    momentAt,
    verdicts,
    measured,
    conflict,
    beats,
    solved: payload.solved ? (lesson.goal?.why ?? null) : null,
    notApplied,
    ...(payload.historyModel && { historyModel: payload.historyModel }),
    ...(payload.tolerates && { tolerates: payload.tolerates }),
    ...(payload.diagnoses && { diagnoses: payload.diagnoses }),
    ...(payload.alternative && { alternative: payload.alternative }),
    ...(payload.lines && { lines: payload.lines }),
  };
}
