/** The story of a run that is given as steps: one beat for each step, and the verdict. */
import type { Steps } from '../../kernel/schedule/interventions.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeStepUntil } from '../steps/describe-steps.ts';
import { extractSteps } from '../steps/extract-steps.ts';
import { isFaultStep } from '../steps/witness-steps.ts';
import { addClause, toBeat, WHOLE_RUN, type LocatedBeat } from './beat.ts';
import { describeEvent } from './event-sentences.ts';
import { labelVerdict, stateVerdict, type TonedVerdict } from './verdicts.ts';

const MAX_CAPTIONS = 5;

/**
 * Only the decisive steps have captions: the faults and the steps of the witness.
 * @param verdicts the most severe first
 */
export function tellSteps(
  trace: Trace,
  { steps, goesOn }: Steps,
  verdicts: readonly TonedVerdict[],
): LocatedBeat[] {
  const found = extractSteps(trace);
  const lasso = verdicts.find((one) => one.lasso);
  const verdict = lasso ?? verdicts.find(({ outcome }) => outcome === 'violated');
  const witness = (verdict?.witness ?? []).filter((event) => !isLeftOpen(trace.event(event)));
  const told = found.slice(0, steps.length).map((step, position) => {
    const next = found[position + 1];
    const own = witness.findLast((one) => step.event <= one && one < (next?.event ?? Infinity));
    const isFault = isFaultStep(trace, step);
    // The arrow's label already says what a step receives.
    const hasNews = own !== undefined && !lasso && !['step', 'deliver'].includes(trace.kind(own));
    const decisive = isFault ? step.event : hasNews ? own : undefined;
    const label = decisive === undefined ? undefined : describeEvent(trace, decisive)?.label;
    return { event: step.event, sentence: describeStepUntil(trace, step, next), label, isFault };
  });
  const labelled = told.filter(({ label }) => label !== undefined);
  const captioned = [...labelled.filter((one) => !one.isFault), ...labelled.filter(isFaultBeat)];
  const beats = told.map((one): LocatedBeat => {
    const { event, sentence, label } = one;
    const hasCaption = label !== undefined && captioned.slice(-MAX_CAPTIONS).includes(one);
    return hasCaption ? toBeat(event, { sentence, label }) : { event, text: `${sentence}.` };
  });
  if (!verdict) return beats;
  if (verdict.lasso) return markLoop(beats, verdict.lasso.from);
  const last = beats.at(-1);
  const end = verdict.witness.at(-1) ?? trace.length - 1;
  const statement = stateVerdict(trace, verdict);
  const closing = { label: labelVerdict(trace, verdict), isAboutClaim: true, claim: verdict.claim };
  const isLater = goesOn && end >= (found[steps.length]?.event ?? Infinity);
  const conclusion = { event: WHOLE_RUN, text: statement, isAboutClaim: true };
  // The last step may only end the run, and its node may have no part in the violation.
  const isElsewhere = last && end < last.event && trace.lane(end) !== trace.lane(last.event);
  const isBystander = isElsewhere || end < (beats.at(-2)?.event ?? 0);
  if (isBystander) return [...beats, conclusion];
  if (last && !isLater) return [...beats.with(-1, { ...last, ...closing }), conclusion];
  return end < 0 ? beats : [...beats, { ...closing, event: end, text: statement }];
}

function isFaultBeat({ isFault }: { readonly isFault: boolean }): boolean {
  return isFault;
}

function markLoop(beats: readonly LocatedBeat[], from: number): LocatedBeat[] {
  const first = beats.findIndex(({ event }) => event >= from);
  return beats.map((beat, index) => {
    const before = index === first ? '; the loop of the livelock begins here' : '';
    const isLast = first >= 0 && index === beats.length - 1;
    const after = isLast ? `; the loop returns to step ${first + 1}` : '';
    return addClause(beat, `${before}${after}`);
  });
}
