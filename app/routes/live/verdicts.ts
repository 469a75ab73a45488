/** Verdicts of a live run, in which an undecided claim is pending and no cause for alarm. */
import type { OpenRecording } from '../../model/run/open-run.ts';
import { describeVerdict } from '../../model/text/claim-text.ts';
import type { DisplayVerdict, Tone } from '../../model/text/tone.ts';
import { getChipText } from '../../panels/verdicts/VerdictChip.tsx';

export function isPending({ code }: DisplayVerdict): boolean {
  return code === 'pending';
}

/** True for a violation, a conflict, an observation or a check that gave up. */
export function isAlarm(verdict: DisplayVerdict): boolean {
  return !isPending(verdict) && !['holds', 'absent', 'untested'].includes(verdict.tone);
}

export interface VerdictSummary {
  readonly tone: Tone;
  readonly words: string;
}

/** @param isOpen false once the run is finished */
export function summariseRun(run: OpenRecording, isOpen: boolean): VerdictSummary {
  const [worst, ...others] = run.verdicts.filter(isAlarm);
  if (worst) {
    const more = others.filter(({ tone }) => tone === 'violated').length;
    return { tone: worst.tone, words: `${describeVerdict(worst)}${more > 0 ? ` +${more}` : ''}` };
  }
  if (!isOpen) return { tone: 'holds', words: getChipText(run) };
  const pending = run.verdicts.filter(isPending).length;
  return { tone: 'holds', words: `holds so far${pending > 0 ? `, ${pending} pending` : ''}` };
}
