/**
 * Runs of code with an old mark (`hasOldRules`). Such a run is replayed by the rules of its
 * release. This file tells the user where today's rules give another verdict.
 */
import { NO_ERRORS } from '../../conventions/no-errors.ts';
import { shorten } from '../../conventions/packed.ts';
import type { Result } from '../../base/result.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { getTone, type Tone } from '../../lesson/words/verdict-tone.ts';
import { writeLink, type LinkView } from '../../spec/link.ts';
import { upgradeSpec } from '../../spec/protocol-link.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { CURRENT_STAMP } from '../../spec/stamp.ts';
import type { Guide } from '../../trace/guide.ts';
import type { CorrectionReport } from './explain-correction.ts';

export interface JudgedRun {
  readonly lesson: Lesson;
  readonly spec: RunSpec;
  readonly verdicts: readonly Verdict[];
  /** It has the titles of the claims. */
  readonly guide?: Guide | undefined;
}

const MAX_CAUSE_LENGTH = 240;
const OLD_RULES = 'This run follows the rules of an earlier release.';

/**
 * Returns null if both runs have the same verdicts.
 * @param today the same spec under today's rules, or why they refuse it
 * @param view that of the offered link
 */
export function compareRules(
  old: JudgedRun,
  today: Result<JudgedRun>,
  view: LinkView = {},
): CorrectionReport | null {
  const changes = today.ok ? listChanges(old, today.value) : [];
  if (today.ok && changes.length === 0) return null;
  const causes = today.ok
    ? changes.map(({ sentence }) => sentence)
    : [`Today’s rules refuse it. ${today.error}`];
  const { variant, seed } = old.spec;
  const claim = changes[0]?.claim ?? '';
  const linked = { ...view, ...(claim !== '' && { claim }) };
  const link = writeLink({ spec: upgradeSpec(old.spec), view: linked, ...CURRENT_STAMP });
  return {
    sentence: OLD_RULES,
    causes,
    claims: today.ok ? changes.map((one) => one.claim) : old.verdicts.map((one) => one.claim),
    showsBug: old.verdicts.some((one) => readTone(old, one) === 'violated'),
    advice: causes.join(' '),
    offer: { variant, seed, claim, link },
  };
}

interface Change {
  readonly claim: string;
  readonly tone: Tone;
  readonly sentence: string;
}

/** Violations come first. A claim that only today's rules have counts if it fails. */
function listChanges(old: JudgedRun, today: JudgedRun): Change[] {
  const changes = today.verdicts.flatMap((verdict): Change[] => {
    const { claim, code } = verdict;
    const before = old.verdicts.find((one) => one.claim === claim);
    const tone = readTone(today, verdict);
    if (before ? readTone(old, before) === tone : tone !== 'violated') return [];
    const title = today.guide?.claims?.[claim] ?? claim;
    const outcome = code === 'pending' ? 'is still pending' : OUTCOMES[tone];
    // The user has not written this claim, so its name explains nothing.
    const cause = claim === NO_ERRORS && tone === 'violated' ? ` ${verdict.sentence}` : '';
    const sentence = `By today’s rules, “${title}” ${outcome}.${shorten(cause, MAX_CAUSE_LENGTH)}`;
    return [{ claim, tone, sentence }];
  });
  return changes.sort((a, b) => Number(b.tone === 'violated') - Number(a.tone === 'violated'));
}

const OUTCOMES: Readonly<Record<Tone, string>> = {
  violated: 'is violated',
  unknown: 'is unknown',
  noticed: 'has a conflict',
  refused: 'has a conflict',
  observed: 'happens',
  holds: 'holds',
  absent: 'does not happen',
  untested: 'is not exercised',
};

function readTone({ lesson, spec }: JudgedRun, verdict: Verdict): Tone {
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  return getTone(verdict, lesson, variant ?? { expect: {} }, true);
}
