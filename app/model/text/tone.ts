/** Verdicts as the page shows them: with their tones, in order of severity, and with labels. */
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { CycleEdge } from '../../../sim-core/checkers/claims/evidence.ts';
import type { Lesson, Variant } from '../../../sim-core/lesson/lesson.ts';
import { isObservationIn } from '../../../sim-core/lesson/observation.ts';
import { getRank, getTone, type Tone } from '../../../sim-core/lesson/words/verdict-tone.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';

export type { Tone };

export interface DisplayVerdict extends Verdict {
  readonly tone: Tone;
  /** In a recording, the event that fails. For an operation, its `begin`. */
  readonly culprit?: number;
  /** The event of the story's step that states the verdict, or -1. */
  readonly toldAt?: number;
  /** In a recording, a cycle of dependencies between transactions. */
  readonly cycle?: readonly CycleEdge[];
  /** A recording's or a lasso's own headline for the verdict. It is shown as it was written. */
  readonly title?: string;
  /** The claim is not a safety property of this variant. */
  readonly isObservation?: boolean;
  readonly refines?: string | undefined;
  /** The family's description of a violation. */
  readonly happened?: string | undefined;
  /** The family's description of a `never` claim that holds. */
  readonly didNotHappen?: string | undefined;
  /** The family's display name for the claim. */
  readonly words?: string | undefined;
  /** True for a claim of a user's protocol. Its name is shown as it was written. */
  readonly isLiteral?: boolean;
}

/**
 * Adds tones and display text to verdicts. Sorts by severity, then in the lesson's order.
 * @param guide the trace's guide, for the display text
 */
export function annotateVerdicts(
  verdicts: readonly Verdict[],
  lesson: Pick<Lesson, 'claims'>,
  variant: Pick<Variant, 'expect'>,
  guide: Pick<Guide, 'happened' | 'didNotHappen' | 'claims' | 'words'> = {},
): readonly DisplayVerdict[] {
  const isLiteral = guide.words?.isLiteral;
  return sortBySeverity(
    verdicts.map((verdict) => ({
      ...verdict,
      tone: getTone(verdict, lesson, variant, isLiteral),
      ...(isLiteral && { isLiteral }),
      ...(verdict.lasso && { title: verdict.lasso.title }),
      isObservation: isObservationIn(lesson, variant, verdict.claim, verdict.code),
      refines: lesson.claims.find(({ name }) => name === verdict.claim)?.refines,
      happened:
        guide.happened?.[`${verdict.claim} ${verdict.subjects?.[0]}`] ??
        guide.happened?.[verdict.claim],
      didNotHappen: guide.didNotHappen?.[verdict.claim],
      words: guide.claims?.[verdict.claim],
    })),
  );
}

export function sortBySeverity(verdicts: readonly DisplayVerdict[]): readonly DisplayVerdict[] {
  return verdicts.toSorted((a, b) => getRank(a) - getRank(b));
}

/**
 * True if the verdict gets a mark on the axis. Violated, unknown and observed verdicts always do.
 * Conflict outcomes and `always` claims do if they have a witness.
 */
export function isMarked({ tone, kind, witness, code }: DisplayVerdict): boolean {
  if (code === 'pending') return false;
  if (tone === 'violated' || tone === 'unknown' || tone === 'observed') return true;
  return witness.length > 0 && (tone === 'noticed' || tone === 'refused' || kind === 'always');
}

/** Returns the outcome as a short label: "happened" for `never`, "holds" for `always`. */
export function formatOutcome({
  tone,
  kind,
  isLiteral,
  code,
}: Pick<DisplayVerdict, 'tone' | 'kind' | 'isLiteral' | 'code'>): string {
  if (code === 'pending') return code;
  const words = OUTCOMES[tone];
  return typeof words === 'string'
    ? words
    : words[isLiteral && kind === 'eventually' ? 'always' : kind];
}

const OUTCOMES = {
  violated: { never: 'happened', always: 'violated', eventually: 'did not happen' },
  holds: { never: 'did not happen', always: 'holds', eventually: 'happened' },
  noticed: 'noticed',
  refused: 'rejected',
  unknown: 'unknown',
  observed: 'observed',
  absent: 'did not occur',
  untested: 'not exercised',
} as const;
