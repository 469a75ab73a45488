/** Conversion of a lesson's run to a recording. Only the lesson data needed for display is kept. */
import type { Verdict } from '../../../checkers/claims/claim.ts';
import type { Measurement } from '../../../checkers/claims/measure.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import { isObservation } from '../../../lesson/observation.ts';
import type { LinkKind } from '../../../spec/spec.ts';
import type { TraceData } from '../../../trace/columns.ts';
import type { RecordedVerdict, Recording } from './recording.ts';

/** A recorded run, with its lesson. */
export interface LessonRun {
  readonly lesson: Pick<Lesson, 'title' | 'claims' | 'variants'>;
  readonly spec: { readonly variant: string };
  readonly links: LinkKind;
  readonly trace: TraceData;
  readonly verdicts: readonly Verdict[];
  readonly measured: readonly Measurement[];
}

export function toRecording(run: LessonRun): Recording {
  const { lesson, spec, links, trace, verdicts, measured } = run;
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  return {
    title: variant ? `${lesson.title}: ${variant.title}` : lesson.title,
    links,
    begins: 0,
    trace,
    verdicts: verdicts.map((verdict) => toRecordedVerdict(verdict, run)),
    measured,
    notices: [],
  };
}

function toRecordedVerdict(
  {
    headline: _headline,
    subjects: _subjects,
    blindSpot: _blindSpot,
    vacuity: _vacuity,
    ...verdict
  }: Verdict,
  { lesson, spec }: LessonRun,
): RecordedVerdict {
  const { claim, kind, outcome, premises } = verdict;
  const definition = lesson.claims.find(({ name }) => name === claim);
  const conflictRule = definition?.conflict;
  const expected = lesson.variants.find(({ id }) => id === spec.variant)?.expect[claim];
  const isOptional = kind === 'eventually' && expected?.is !== 'holds';
  return {
    ...verdict,
    ...(definition ? { promise: definition.sentence, source: definition.source } : {}),
    ...(conflictRule && conflictRule.when === outcome && premises > 0
      ? { conflict: conflictRule.is }
      : {}),
    ...(isOptional || isObservation(lesson, spec.variant, claim) ? { hoped: true as const } : {}),
  };
}
