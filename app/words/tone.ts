/**
 * How a verdict is told: not only whether the claim holds, but what that means to the lesson. A
 * conflict that was refused or noticed says so, and what was only hoped for is no alarm when it
 * stays away. What a run gave no occasion for is not exercised, and never counts as kept.
 */
import { isExercised, type Verdict } from '../../sim-core/checkers/claim.ts';
import type { Lesson, Variant } from '../../sim-core/run/lesson.ts';
import { isObservationIn } from '../../sim-core/run/observation.ts';
import type { Guide } from '../../sim-core/trace/guide.ts';

export type Tone =
  | 'violated'
  | 'unknown'
  | 'noticed'
  | 'refused'
  | 'observed'
  | 'holds'
  | 'absent'
  | 'untested';

export interface ToldVerdict extends Verdict {
  readonly tone: Tone;
  /** The claim is not a safety property of this variant. */
  readonly isObservation?: boolean;
  /** What happened where it is violated, in its family's words. */
  readonly happened?: string | undefined;
  /** What the claim says, in its family's words. */
  readonly words?: string | undefined;
}

/** From what must be seen to what may be overlooked. */
const ORDER: readonly Tone[] = [
  'violated',
  'unknown',
  'noticed',
  'refused',
  'observed',
  'holds',
  'absent',
  'untested',
];

/**
 * The verdicts of a run with their tones, the gravest first; among equals in the lesson's order.
 * @param guide the trace's, for its words
 */
export function tellVerdicts(
  verdicts: readonly Verdict[],
  lesson: Pick<Lesson, 'claims'>,
  variant: Pick<Variant, 'expect'>,
  guide: Pick<Guide, 'happened' | 'claims'> = {},
): readonly ToldVerdict[] {
  return gravestFirst(
    verdicts.map((verdict) => ({
      ...verdict,
      tone: toneOf(verdict, lesson, variant),
      isObservation: isObservationIn(lesson, variant, verdict.claim),
      happened: guide.happened?.[verdict.claim],
      words: guide.claims?.[verdict.claim],
    })),
  );
}

export function gravestFirst(told: readonly ToldVerdict[]): readonly ToldVerdict[] {
  return told.toSorted((a, b) => ORDER.indexOf(a.tone) - ORDER.indexOf(b.tone));
}

/** Whether a mark on the axis is due: alarms, what became of a conflict, and what always holds. */
export function isMarked({ tone, kind, witness }: ToldVerdict): boolean {
  if (tone === 'violated' || tone === 'unknown' || tone === 'observed') return true;
  return witness.length > 0 && (tone === 'noticed' || tone === 'refused' || kind === 'always');
}

/** Beside the claim's name: "happened", of what never should; "kept", of what always holds. */
export function outcomeWords({ tone, kind }: Pick<ToldVerdict, 'tone' | 'kind'>): string {
  const words = OUTCOMES[tone];
  return typeof words === 'string' ? words : words[kind];
}

const OUTCOMES = {
  violated: { never: 'happened', always: 'broken', eventually: 'did not happen' },
  holds: { never: 'did not happen', always: 'kept', eventually: 'happened' },
  noticed: 'noticed',
  refused: 'refused',
  unknown: 'undecided',
  observed: 'observed',
  absent: 'not this time',
  untested: 'not exercised',
} as const;

function toneOf(
  { claim, kind, outcome, premises }: Verdict,
  lesson: Pick<Lesson, 'claims'>,
  variant: Pick<Variant, 'expect'>,
): Tone {
  const sign = lesson.claims.find(({ name }) => name === claim)?.conflict;
  const shown = sign?.when === outcome && premises > 0 ? sign.is : null;
  if (shown === 'noticed' || shown === 'refused') return shown;
  if (!isExercised({ outcome, premises })) return 'untested';
  if (outcome === 'violated' && isObservationIn(lesson, variant, claim)) {
    return kind === 'eventually' ? 'absent' : 'observed';
  }
  // Where it never happens, that is what the variant shows.
  const hoped = kind === 'eventually' && variant.expect[claim]?.is === 'sometimes';
  return outcome === 'violated' && hoped ? 'absent' : outcome;
}
