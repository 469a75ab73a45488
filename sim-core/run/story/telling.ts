/** The parts that the stories of edited and unedited runs share: verdicts, witnesses, outlines. */
import type { Claim } from '../../checkers/claims/claim.ts';
import type { Intervention } from '../../kernel/schedule/interventions.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeStepUntil } from '../steps/describe-steps.ts';
import { extractSteps } from '../steps/extract-steps.ts';
import { describeWitnessSteps } from '../steps/witness-steps.ts';
import type { MatchedBeat } from './authored.ts';
import { toBeat, toLabel, type LocatedBeat, type WatchedRun } from './beat.ts';
import { MAX_STEPS, type StoryDraft } from './draft.ts';
import { describeEvent } from './event-sentences.ts';
import { listOutline } from './outline.ts';
import { isNotable, labelVerdict, omitValues, stateVerdict } from './verdicts.ts';
import type { TonedVerdict } from './verdicts.ts';
import { isLiveSpec } from '../../lesson/live.ts';
import { findMarkedEvent } from './marked-event.ts';
import { describeSoFar, isAboutTheEnd } from './verdict-moment.ts';

export interface StorySource {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  readonly claims: readonly Claim[];
  /** The interventions that applied. */
  readonly edits: readonly Intervention[];
  readonly run: WatchedRun;
  /** Called at most once, and only if an edit applied. */
  readonly runUnedited: () => WatchedRun;
}

export interface Telling extends StorySource {
  readonly trace: Trace;
  /** The most severe first. */
  readonly verdicts: readonly TonedVerdict[];
  readonly isLesson: boolean;
  readonly story: Scenario['lesson']['variants'][number]['story'];
  readonly draft: StoryDraft;
}

/** The outline fills a story up to this many steps. */
const OUTLINE_STEPS = { lesson: 5, protocol: 8, witness: 3 } as const;
/** In an outline, a longer description of a protocol's step is cut down to its message. */
const MAX_STEP_LENGTH = 160;
/** The number of a witness's last events that a lesson's generated story tells. */
const WITNESS_STEPS = 6;

/** A protocol without a violation tells the first possibility that occurred. */
export function findWorst({ verdicts, isLesson }: Telling): TonedVerdict | undefined {
  return (isLesson ? verdicts.slice(0, 1) : verdicts).find(isNotable);
}

export function isAuthored(matched: readonly MatchedBeat[], { claim }: TonedVerdict): boolean {
  return matched.some((beat) => beat.told !== null && beat.claim === claim);
}

/** True if an author's sentence tells the step at which the verdict would stand. */
export function isStatedByAuthor(
  { trace, claims, draft }: Telling,
  verdict: TonedVerdict,
): boolean {
  const event = isAboutTheEnd(trace, claims, verdict) ? trace.length - 1 : verdict.witness.at(-1);
  return event !== undefined && draft.findInHandler(event)?.authored !== undefined;
}

/**
 * States a verdict in a step of its own: at the end of its witness, or at the end of the run if
 * only that shows it. If the witness ends before the edit that changed the verdict, the verdict
 * closes the story instead.
 */
export function tellVerdict(telling: Telling, verdict: TonedVerdict, contrast = '', since = 0) {
  const { trace, draft, isLesson, claims } = telling;
  const { claim } = verdict;
  const event = findMarkedEvent(trace, verdict);
  // A lesson's checker says what happens at the event, but a protocol's only lists values. The
  // witness of an event that never happens is wherever the run ends.
  const isArbitrary = verdict.kind === 'eventually' && verdict.outcome !== 'holds';
  const needsEvent = event < since || (trace.data.guide?.words?.isLiteral && !isArbitrary);
  const isCall = event >= 0 && trace.kind(event) === 'begin';
  // An edited story has no step for an event that is only evidence.
  const isPlain = telling.edits.length === 0 || !isLesson || isLiveSpec(telling.spec);
  if (event >= 0 && isPlain && (needsEvent || isCall)) draft.offerEvent({ event }, MAX_STEPS - 1);
  const openEnd = isCall ? findOpenEnd(trace, event) : undefined;
  const end = openEnd ?? (isAboutTheEnd(trace, claims, verdict) ? trace.length - 1 : undefined);
  const isLate = end !== undefined || event < since;
  const told = isLate ? verdict : { ...verdict, sentence: describeSoFar(trace, claims, verdict) };
  const text = stateVerdict(
    trace,
    isLesson ? omitValues(told, isPlain ? undefined : 0) : told,
    contrast,
  );
  const place = end ?? event;
  if (place < since) return draft.close({ text, claim });
  const wording = verdict.outcome === 'holds' ? describeEvent(trace, event) : null;
  const label = wording ? toLabel(wording.label) : labelVerdict(trace, verdict);
  draft.add({ event: place, text, label, isAboutClaim: true, claim });
}

/** Only the end of the run shows that a call never returns. */
function findOpenEnd(trace: Trace, begin: number): number | undefined {
  const { node, part, n } = trace.event(begin);
  for (let index = trace.length - 1; index > begin; index--) {
    const end = trace.event(index);
    if (!isLeftOpen(end)) break;
    if (end.node === node && end.part === part && end.n === n) return index;
  }
  return undefined;
}

/** A protocol's step shows the changes of state, because those are what its claims read. */
export function tellWitness(telling: Telling, verdict?: TonedVerdict, limit = MAX_STEPS): void {
  const { trace, draft, isLesson } = telling;
  const witness = verdict?.witness ?? [];
  if (isLesson) {
    for (const event of witness.slice(-WITNESS_STEPS).reverse()) draft.offerEvent({ event }, limit);
  } else if (witness.length > 0) {
    for (const { sentence, event } of describeWitnessSteps(trace, witness).reverse()) {
      draft.offer(tellStep(trace, event, sentence), limit);
    }
  }
}

/** A protocol's witness tells enough, unless it is very short. */
export function fillOutline(telling: Telling, verdict?: TonedVerdict): void {
  const { trace, draft, isLesson } = telling;
  const hasWitness = verdict !== undefined && verdict.witness.length > 0;
  const limit = OUTLINE_STEPS[isLesson ? 'lesson' : hasWitness ? 'witness' : 'protocol'];
  if (draft.length >= limit) return;
  const steps = trace.data.guide?.words?.isLiteral ? extractSteps(trace) : [];
  for (const event of listOutline(trace)) {
    if (draft.length >= limit) return;
    const position = steps.findIndex((step) => step.event === event);
    const step = trace.kind(event) === 'deliver' ? steps[position] : undefined;
    const whole = step ? describeStepUntil(trace, step, steps[position + 1]) : '';
    const isBrief = whole !== '' && whole.length <= MAX_STEP_LENGTH;
    const sentence = isBrief ? whole : describeEvent(trace, event)?.sentence;
    if (sentence && !draft.hasText(`${sentence}.`)) draft.offer(tellStep(trace, event, sentence));
  }
}

function tellStep(trace: Trace, event: number, sentence: string): LocatedBeat {
  return toBeat(event, { label: sentence, ...describeEvent(trace, event), sentence });
}
