/** Verdicts of a live run, in which an undecided claim is pending and no cause for alarm. */
import type { Micros } from '../../../sim-core/base/time.ts';
import type { LiveView } from '../../../sim-core/run/live/view.ts';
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

/** Verdicts describe the whole run. Returns a verdict's time if it is after the playhead. */
function findLaterTime(view: LiveView, { claim }: DisplayVerdict): Micros | null {
  const at = view.verdicts.find((one) => one.claim === claim)?.at ?? view.ends;
  return at > view.at ? at : null;
}

export interface VerdictSummary {
  readonly tone: Tone;
  readonly words: string;
}

/** @param isOpen false once the run is finished */
export function summariseRun(run: OpenRecording, view: LiveView, isOpen: boolean): VerdictSummary {
  const [worst, ...others] = run.verdicts.filter(isAlarm);
  if (worst) {
    const more = others.filter(({ tone }) => tone === 'violated').length;
    const words = `${describeVerdict(worst)}${more > 0 ? ` +${more}` : ''}`;
    const isLater = [worst, ...others].every((one) => {
      return one.tone !== worst.tone || findLaterTime(view, one) !== null;
    });
    return { tone: worst.tone, words: isLater ? `Later: ${words}` : words };
  }
  const { stall } = view.narration;
  if (stall !== undefined) return { tone: 'unknown', words: stall };
  if (!isOpen) return { tone: 'holds', words: getChipText(run) };
  return { tone: 'holds', words: 'No violation so far' };
}
