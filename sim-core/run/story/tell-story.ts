/**
 * The story of a run, told from its trace. `docs/stories.md` has the rules. An edited run is
 * compared with the unedited run, which costs one more simulation.
 */
import { formatList } from '../../base/format.ts';
import type { Intervention } from '../../kernel/interventions.ts';
import { isModelId } from '../../lesson/model-id.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { PROTOCOL_ID } from '../../spec/protocol-code.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeStepUntil } from '../describe-steps.ts';
import { extractSteps } from '../extract-steps.ts';
import { findSteps } from '../steps.ts';
import { describeWitnessSteps } from '../witness-steps.ts';
import { matchBeats, trustUnchangedBeats, type MatchedBeat } from './authored.ts';
import { addSentence, toBeat, type LocatedBeat, type WatchedRun } from './beat.ts';
import { describeAbsence, findFirstChange, isUnchanged, tellChange } from './consequences.ts';
import type { Change, Differences } from './consequences.ts';
import { tellSteps } from './counterexample.ts';
import { MAX_STEPS, StoryDraft } from './draft.ts';
import { tellEdit, tellRetry } from './edits.ts';
import { describeEvent } from './event-sentences.ts';
import { MILESTONE_KINDS } from './milestones.ts';
import { listOutline } from './outline.ts';
import { findTurningPoints } from './turning-points.ts';
import { describeTurn, isNotable, labelVerdict, rankVerdicts } from './verdicts.ts';
import { stateVerdict, type TonedVerdict } from './verdicts.ts';

export interface StorySource {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  /** The interventions that applied. */
  readonly edits: readonly Intervention[];
  readonly run: WatchedRun;
  /** Called at most once, and only if an edit applied. */
  readonly runUnedited: () => WatchedRun;
}

/** Returns the beats in the order of their events. */
export function tellStory(source: StorySource): LocatedBeat[] {
  const { scenario, spec, edits, run } = source;
  const verdicts = rankVerdicts(run, scenario.lesson, spec.variant);
  const steps = findSteps(spec);
  const isLesson = scenario.lesson.id !== PROTOCOL_ID && !isModelId(scenario.lesson.id);
  const story = scenario.lesson.variants.find(({ id }) => id === spec.variant)?.story ?? [];
  const draft = new StoryDraft(run.trace);
  const telling = { ...source, trace: run.trace, verdicts, isLesson, story, draft };
  if (steps) for (const beat of tellSteps(run.trace, steps, verdicts)) draft.add(beat);
  else if (edits.length > 0) tellEditedRun(telling);
  else tellUneditedRun(telling);
  return isLesson ? draft.finish().map(disarmMarkup) : draft.finish();
}

interface Telling extends StorySource {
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

function tellUneditedRun(telling: Telling): void {
  const { story, run, draft, isLesson } = telling;
  const matched = matchBeats(story, run, () => true);
  for (const { told } of matched) if (told) draft.add(told);
  const isSparse = draft.length < 2;
  const worst = findWorst(telling);
  if (!isLesson) tellWitness(telling, worst);
  const end = worst?.witness.at(-1);
  const rival = end === undefined ? undefined : draft.findInHandler(end);
  const isStated = rival?.authored !== undefined || (end === undefined && !isSparse);
  if (worst && !isStated && !isAuthored(matched, worst)) tellVerdict(telling, worst);
  replaceBeats(telling, matched);
  if (!isSparse) return;
  if (isLesson) tellWitness(telling, worst);
  fillOutline(telling, worst);
}

function tellEditedRun(telling: Telling): void {
  const { scenario, spec, story, run, trace, verdicts, draft } = telling;
  const unedited = telling.runUnedited();
  const { edits, firstChanges, differences } = findTurningPoints(
    trace,
    telling.edits,
    unedited.trace,
  );
  const yours = edits.length === 1 ? 'your edit' : 'your edits';
  const former = rankVerdicts(unedited, scenario.lesson, spec.variant);
  const matched = matchBeats(story, run, trustUnchangedBeats(scenario, story, run, unedited));
  const tell = (change: Change): LocatedBeat => tellChange(differences, change, yours);

  for (const edit of edits) draft.add(tellEdit(trace, edit));
  const remark =
    describeAbsences(differences, yours) ?? describeNoChange(differences, verdicts, former, yours);
  if (remark !== null) draft.extend(edits.at(-1)?.event ?? -1, remark);
  for (const change of firstChanges) draft.add(tell(change));
  for (const change of listKeyChanges(differences)) draft.offer(tell(change), MAX_STEPS - 2);

  const worst = findWorst(telling);
  const findFormer = (now: TonedVerdict): TonedVerdict | undefined =>
    former.find(({ claim, outcome }) => claim === now.claim && outcome !== now.outcome);
  const state = (now: TonedVerdict): void => {
    const was = findFormer(now);
    const turn = was ? describeTurn(trace, now, was, yours) : '';
    if (was && now.outcome === 'holds' && !isNotable(now)) draft.close(turn);
    else tellVerdict(telling, now, turn, was ? edits[0]?.event : 0);
  };
  if (worst && !isAuthored(matched, worst)) state(worst);
  const turned = verdicts.find((one) => one !== worst && findFormer(one));
  if (turned && draft.length < MAX_STEPS - 1) state(turned);

  for (const { told } of matched) if (told && draft.length < MAX_STEPS) draft.add(told);
  tellWitness(telling, worst);
  for (const beat of edits.flatMap((edit) => tellRetry(trace, edit))) draft.offer(beat);
  replaceBeats(telling, matched);
  fillOutline(telling, worst);
}

/** A protocol without a violation tells the first possibility that occurred. */
function findWorst({ verdicts, isLesson }: Telling): TonedVerdict | undefined {
  return (isLesson ? verdicts.slice(0, 1) : verdicts).find(isNotable);
}

function isAuthored(matched: readonly MatchedBeat[], { claim }: TonedVerdict): boolean {
  return matched.some((beat) => beat.told !== null && beat.claim === claim);
}

/** Returns the changes that follow the first ones: a new leader, an open operation, and so on. */
function listKeyChanges(differences: Differences): Change[] {
  const { changed, moved } = differences;
  const hasMajorChange = [...changed, ...moved].some(({ now }) => now.kind !== 'fact');
  const marks = changed.filter(({ now }) => now.kind === 'mark');
  return [
    changed.find(({ now }) => now.event.type === 'leads'),
    changed.find(({ now, was }) => was !== undefined && isLeftOpen(now.event)),
    findFirstChange(differences, 'mark'),
    marks.at(-1),
    hasMajorChange ? undefined : changed[0],
  ].filter((change) => change !== undefined);
}

const MAJOR_KINDS = MILESTONE_KINDS.filter((kind) => kind !== 'fact');

/** Tells something that no longer happens, unless a step tells what happens instead. */
function describeAbsences(differences: Differences, yours: string): string | null {
  const untold = MAJOR_KINDS.filter(
    (kind) => !differences.changed.some(({ now }) => now.kind === kind),
  );
  return untold.flatMap((kind) => describeAbsence(differences, kind, yours) ?? [])[0] ?? null;
}

/** Says that the edits change no role, result or verdict, or returns null if they do. */
function describeNoChange(
  differences: Differences,
  verdicts: readonly TonedVerdict[],
  former: readonly TonedVerdict[],
  yours: string,
): string | null {
  const list = (all: readonly TonedVerdict[], hasDetails: boolean): string =>
    all.map((one) => [one.claim, one.tone, hasDetails && isNotable(one) && one.sentence]).join();
  const isSame = MAJOR_KINDS.every((kind) => isUnchanged(differences, kind));
  if (!isSame || list(verdicts, false) !== list(former, false)) return null;
  const nouns = [
    ...(differences.kinds.has('role') ? ['role changes'] : []),
    ...(differences.kinds.has('result') ? ['results'] : []),
    ...(list(verdicts, true) === list(former, true) ? ['verdicts'] : []),
  ];
  if (nouns.length === 0) return `The same claims hold as without ${yours}.`;
  const hasMoved = differences.moved.some(
    ({ now }) => now.kind === 'role' || now.kind === 'result',
  );
  const subject = `${hasMoved ? 'Apart from their timing, the' : 'The'} ${formatList(nouns)}`;
  return `${subject} are the same as without ${yours}.`;
}

/**
 * States a verdict at the end of its witness. A verdict without a witness, or with one that ends
 * before the edit that changed the verdict, closes the story instead.
 */
function tellVerdict(telling: Telling, verdict: TonedVerdict, turn = '', since = 0): void {
  const { trace, draft } = telling;
  const event = verdict.witness.at(-1) ?? -1;
  const text = `${stateVerdict(trace, verdict)} ${turn}`.trimEnd();
  if (event < since) {
    if (event >= 0) draft.offerEvent({ event }, Infinity);
    draft.close(text);
    return;
  }
  const fields = { isAboutClaim: true };
  if (draft.extend(event, text, fields)) return;
  // The witness of an event that never happens is wherever the run ends.
  const isArbitrary = verdict.kind === 'eventually' && verdict.outcome !== 'holds';
  const wording = isArbitrary || draft.hasEvent(event) ? null : describeEvent(trace, event);
  const beat = wording
    ? addSentence(toBeat(event, wording), text)
    : { event, text, label: labelVerdict(trace, verdict) };
  draft.add({ ...beat, ...fields });
}

/** A protocol's step shows the changes of state, because those are what its claims read. */
function tellWitness({ trace, draft, isLesson }: Telling, verdict?: TonedVerdict): void {
  const witness = verdict?.witness ?? [];
  if (isLesson) {
    for (const event of witness.slice(-WITNESS_STEPS).reverse()) draft.offerEvent({ event });
  } else if (witness.length > 0) {
    for (const { sentence, event } of describeWitnessSteps(trace, witness).reverse()) {
      draft.offer(tellStep(trace, event, sentence));
    }
  }
}

/** Generates sentences for the story's events whose authored sentences cannot be trusted. */
function replaceBeats({ draft }: Telling, matched: readonly MatchedBeat[]): void {
  for (const { place, told } of matched) if (!told) draft.offerHandler(place);
}

/** A protocol's witness tells enough, unless it is very short. */
function fillOutline({ trace, draft, isLesson }: Telling, verdict?: TonedVerdict): void {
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
  return toBeat(event, { sentence, label: describeEvent(trace, event)?.label ?? sentence });
}

/** A lesson's sentences are read as markup, but the values in a generated one are not. */
function disarmMarkup(beat: LocatedBeat): LocatedBeat {
  if (beat.authored !== undefined) return beat;
  return { ...beat, text: beat.text.replaceAll('*', '∗').replaceAll('`', '’') };
}
