/** The story of a run that is given as steps: one beat for each step, and the verdict. */
import type { Steps } from '../../kernel/schedule/interventions.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { getActor } from '../../trace/words/facts.ts';
import { describeStepUntil } from '../steps/describe-steps.ts';
import { extractSteps } from '../steps/extract-steps.ts';
import { isFaultStep } from '../steps/witness-steps.ts';
import { addClause, toBeat, WHOLE_RUN, type LocatedBeat } from './beat.ts';
import { describeEvent, phraseToldFact } from './event-sentences.ts';
import { labelVerdict, stateVerdict, type TonedVerdict } from './verdicts.ts';

const MAX_CAPTIONS = 5;

/** Why a step has a caption, the most important last. */
const REASONS = ['witness', 'race', 'fault'] as const;

interface Caption {
  readonly label: string;
  readonly reason: (typeof REASONS)[number];
}

/**
 * Only the decisive steps have captions: the faults, the events of the lesson's story, and the
 * steps of the witness.
 * @param verdicts the most severe first
 * @param race the events that the lesson's story matches
 */
export function tellSteps(
  trace: Trace,
  { steps, goesOn }: Steps,
  verdicts: readonly TonedVerdict[],
  race: readonly number[],
): LocatedBeat[] {
  const found = extractSteps(trace);
  const lasso = verdicts.find((one) => one.lasso);
  const verdict = lasso ?? verdicts.find(({ outcome }) => outcome === 'violated');
  const witness = (verdict?.witness ?? []).filter((event) => !isLeftOpen(trace.event(event)));
  const isCause = (event: number): boolean => !isBystanderSend(trace, event, witness);
  const told = found.slice(0, steps.length).map((step, position) => {
    const next = found[position + 1];
    const isOwn = (one: number) => step.event <= one && one < (next?.event ?? Infinity);
    const cause = race.filter(isOwn).findLast(isCause);
    const news = lasso ? {} : { race: cause, witness: witness.findLast(isOwn) };
    // A lost message says more than the broken connection that loses it.
    const loss = race.find((one) => isOwn(one) && trace.kind(one) === 'lose');
    const fault = isFaultStep(trace, step) ? (loss ?? step.event) : undefined;
    const caption = chooseCaption(trace, { ...news, fault });
    return { event: step.event, sentence: describeStepUntil(trace, step, next), caption };
  });
  const captions = told.flatMap(({ caption }) => caption ?? []);
  const shown = REASONS.flatMap((reason) => captions.filter((one) => one.reason === reason))
    .filter((one, index, all) => !isRepeated(one, all.slice(index + 1)))
    .slice(-MAX_CAPTIONS);
  const beats = told.map(({ event, sentence, caption }): LocatedBeat => {
    if (!caption || !shown.includes(caption)) return { event, text: `${sentence}.` };
    return toBeat(event, { sentence, label: caption.label });
  });
  if (goesOn && !lasso) beats.push(...tellRest(trace, race, found[steps.length]?.event));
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

/** A story may set its scene with any node's message, such as the sixth request. */
function isBystanderSend(trace: Trace, event: number, witness: readonly number[]): boolean {
  const ends = [trace.lane(event), trace.peerLane(event)];
  const isApart = witness.length > 0 && witness.every((one) => !ends.includes(trace.lane(one)));
  return trace.kind(event) === 'send' && isApart;
}

/** Tells the events of the lesson's story in the part of a run that follows its listed steps. */
function tellRest(trace: Trace, race: readonly number[], from = Infinity): LocatedBeat[] {
  const events = [...new Set(race)].filter((event) => event >= from).sort((a, b) => a - b);
  return events.flatMap((event) => {
    const wording = describeEvent(trace, event);
    return wording ? toBeat(event, wording) : [];
  });
}

/** @param events the step's decisive events */
function chooseCaption(
  trace: Trace,
  events: { readonly [Reason in Caption['reason']]?: number | undefined },
): Caption | undefined {
  const captions = REASONS.flatMap((reason) => {
    const event = events[reason];
    // The arrow's label already says what a step receives.
    const isPlain = reason === 'witness' && ['step', 'deliver'].includes(trace.kind(event ?? 0));
    const label = event === undefined || isPlain ? undefined : labelEvent(trace, event);
    return label === undefined ? [] : { label, reason };
  });
  return captions.at(-1);
}

/** A caption without its subject would read as if the lane's node were the watcher or the job. */
function labelEvent(trace: Trace, index: number): string | undefined {
  const event = trace.event(index);
  const wording = describeEvent(trace, index);
  const actor = event.kind === 'fact' ? phraseToldFact(trace, event)?.actor : undefined;
  return actor === undefined || actor === getActor(event) ? wording?.label : wording?.sentence;
}

/** Two nodes may crash, but the same words for several other steps tell none of them apart. */
function isRepeated({ label, reason }: Caption, others: readonly Caption[]): boolean {
  return reason !== 'fault' && others.some((other) => other.label === label);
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
