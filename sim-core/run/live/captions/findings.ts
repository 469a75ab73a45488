/** Generic captions of verdicts: violations, observations, and the outcome of a finished run. */
import { getOwn } from '../../../base/text/fields.ts';
import { capitalise, count } from '../../../base/text/format.ts';
import { isExercised, type Verdict } from '../../../checkers/claims/claim.ts';
import { getTone } from '../../../lesson/words/verdict-tone.ts';
import type { Guide } from '../../../trace/guide.ts';
import { diagnose } from '../../assumptions/diagnose.ts';
import type { PreparedRun } from '../../prepare.ts';
import type { RunResult } from '../../run.ts';
import type { Caption } from './caption.ts';
import type { Draft } from './narrator.ts';

/** A verdict's sentence of this length can be the text of its caption. */
const MAX_SENTENCE_LENGTH = 64;

/** Returns null if the verdict reports nothing that happened. */
export function tellVerdict(verdict: Verdict, prepared: PreparedRun, guide: Guide): Draft | null {
  const { lesson } = prepared.scenario;
  const variant = lesson.variants.find(({ id }) => id === prepared.spec.variant);
  if (!variant || verdict.outcome !== 'violated') return null;
  const shown = getTone(verdict, lesson, variant, guide.words?.isLiteral);
  if (shown === 'absent') return null;
  const tone = shown === 'violated' || shown === 'refused' ? shown : 'observed';
  const event = verdict.witness.at(-1);
  return {
    kind: 'finding',
    tone,
    claim: verdict.claim,
    text: `${describeVerdict(verdict, tone === 'violated', guide)}.`,
    reason: verdict.sentence,
    events: verdict.witness,
    ...(event !== undefined && {
      mark: { event, label: tone === 'violated' ? 'violation' : tone },
    }),
  };
}

/** Names the assumption that a violation broke, if there is one. This repeats the run. */
export function blameAssumption(draft: Draft, prepared: PreparedRun, result: RunResult): Draft {
  const verdicts = result.verdicts.filter(({ claim }) => claim === draft.claim);
  const [diagnosis] = diagnose({ ...prepared, spec: result.spec }, { ...result, verdicts });
  const sentence = diagnosis?.assumption?.sentence;
  if (!sentence) return draft;
  const text = draft.reason.length <= MAX_SENTENCE_LENGTH ? draft.reason : draft.text;
  return { ...draft, text, reason: `Outside the fault model. ${sentence}`, isUncut: true };
}

/** Tells the end of a run that has no violation. A finding or a race stays on the screen. */
export function tellCleanEnd({ verdicts }: RunResult, guide: Guide, shown: Caption | null): Draft {
  if (shown?.kind === 'finding' || shown?.race) {
    const { mark: _, isWait: __, ...kept } = shown;
    return { ...kept, text: `Finished. ${shown.text}` };
  }
  const text = 'The run is finished, with no violation.';
  const undecided = verdicts.find(({ outcome }) => outcome === 'unknown');
  if (undecided)
    return { kind: 'result', text, reason: `“${nameClaim(undecided, guide)}” is undecided.` };
  const { length } = verdicts.filter((one) => one.outcome === 'holds' && isExercised(one));
  const reason = length === 0 ? '' : `${count(length, 'claim')} held in this run.`;
  return { kind: 'result', text, reason };
}

export function describeVerdict(verdict: Verdict, isViolation: boolean, guide: Guide): string {
  const { claim, kind, code } = verdict;
  if (code === 'deadlock') return 'The run ends in a deadlock';
  if (code === 'handler-error') return 'The protocol’s code failed';
  if (code === 'claim-error') return `The code of “${claim}” failed`;
  const happened = getOwn(guide.happened ?? {}, claim);
  if (happened && happened === capitalise(happened)) return happened;
  const name = happened ?? nameClaim(verdict, guide);
  if (happened || kind === 'never') return `${isViolation ? 'Violation' : 'Observed'}: ${name}`;
  return `The claim “${name}” ${isViolation ? 'is violated' : 'does not hold here'}`;
}

export function nameClaim({ claim }: Verdict, { claims = {}, words }: Guide): string {
  return getOwn(claims, claim) ?? (words?.isLiteral ? claim : claim.replaceAll('-', ' '));
}
