/** Race rates as text. The rates come from the lesson's definition, so nothing is simulated. */
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';

type CardVariant = LessonCard['variants'][number];

/**
 * Returns the variant's main claim: the first safety claim that is violated in some run. If no
 * variant violates a safety claim, a claim about the end of a run counts instead.
 */
export function findMainClaim(lesson: LessonCard, variant: CardVariant): string | null {
  const safety = lesson.claims.filter(({ kind }) => kind !== 'eventually');
  const isAboutSafety = lesson.variants.some((one) => safety.some((claim) => fails(one, claim)));
  return (isAboutSafety ? safety : lesson.claims).find((one) => fails(variant, one))?.name ?? null;
}

function fails({ expect }: CardVariant, { name }: { readonly name: string }): boolean {
  return (expect[name]?.is ?? 'holds') !== 'holds';
}

/** Formats the stated violation rate: "4 runs in 5", "every run", "no run". */
export function describeRaceRate(lesson: LessonCard, variant: CardVariant): string {
  const claim = findMainClaim(lesson, variant);
  const expected = claim === null ? undefined : variant.expect[claim];
  if (!expected || expected.is === 'holds') return 'no run';
  if (expected.is === 'breaks') return 'every run';
  if (!expected.share) return 'some runs';
  return formatRateAsFraction(expected.share.num / expected.share.of);
}

/** Formats a rate as the nearest simple fraction. */
export function formatRateAsFraction(rate: number): string {
  if (rate < 0.02) return `1 run in ${Math.round(1 / Math.max(rate, 1e-6))}`;
  const [runs, of] = FRACTIONS.reduce((best, next) =>
    Math.abs(next[0] / next[1] - rate) < Math.abs(best[0] / best[1] - rate) ? next : best,
  );
  return `${runs} ${runs === 1 ? 'run' : 'runs'} in ${of}`;
}

const FRACTIONS: readonly (readonly [number, number])[] = [
  ...[50, 40, 30, 25, 20, 15, 12, 10, 8, 7, 6, 5, 4].map((of) => [1, of] as const),
  ...([
    [1, 3],
    [2, 5],
    [1, 2],
    [3, 5],
    [2, 3],
    [3, 4],
    [4, 5],
    [9, 10],
    [19, 20],
  ] as const),
];
