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
import { findSteps } from '../steps.ts';
import { describeWitnessSteps } from '../witness-steps.ts';
import { matchBeats, trustUnchangedBeats, type MatchedBeat } from './authored.ts';
import { toBeat, toLabel, type LocatedBeat, type WatchedRun } from './beat.ts';
import { describeAbsence, findFirstChange, isUnchanged, tellChange } from './consequences.ts';
import type { Change, Differences } from './consequences.ts';
import { tellSteps } from './counterexample.ts';
import { MAX_STEPS, StoryDraft } from './draft.ts';
import { tellEdit, tellRetry } from './edits.ts';
import { describeEvent } from './event-sentences.ts';
import { MILESTONE_KINDS } from './milestones.ts';
import { listOutline } from './outline.ts';
import { findTurningPoints } from './turning-points.ts';
import { describeFormerVerdict, isNotable, labelVerdict, rankVerdicts } from './verdicts.ts';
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
const OUTLINE_STEPS = { lesson: 5, protocol: 8 } as const;
/** The number of a witness's last events that a lesson's generated story tells. */
const WITNESS_STEPS = 4;

function tellUneditedRun(telling: Telling): void {
  const { story, run, draft, isLesson } = telling;
  const matched = matchBeats(story, run, () => true);
  for (const { told } of matched) if (told) draft.add(told);
  const isSparse = draft.length < 2 || (draft.length < 3 && draft.length < story.length);
  const worst = findWorst(telling);
  if (!isLesson) tellWitness(telling, worst);
  const end = worst?.witness.at(-1);
  const rival = end === undefined ? undefined : draft.findInHandler(end);
  const isStated = rival?.authored !== undefined || (end === undefined && !isSparse);
  if (worst && !isStated && !isAuthored(matched, worst)) tellVerdict(telling, worst, '');
  replaceBeats(telling, matched);
  if (!isSparse) return;
  if (isLesson) tellWitness(telling, worst);
  fillOutline(telling);
}

function tellEditedRun(telling: Telling): void {
  const { scenario, spec, story, run, trace, verdicts, draft } = telling;
  const unedited = telling.runUnedited();
  const points = findTurningPoints(trace, telling.edits, unedited.trace);
  const { edits, differences } = points;
  const yours = edits.length === 1 ? 'your edit' : 'your edits';
  const former = rankVerdicts(unedited, scenario.lesson, spec.variant);
  const findFormer = ({ claim }: TonedVerdict) => former.find((one) => one.claim === claim);
  const matched = matchBeats(story, run, trustUnchangedBeats(scenario, story, run, unedited));
  const tell = (change: Change): LocatedBeat => tellChange(differences, change, yours);

  for (const edit of edits) draft.add(tellEdit(trace, edit));
  const isSame = verdicts.length === former.length && verdicts.every(isAsBefore);
  const remark = describeRest(differences, isSame, yours);
  if (remark !== null) draft.extend(edits.at(-1)?.event ?? -1, remark);
  for (const change of points.firstChanges) draft.add(tell(change));
  for (const change of listKeyChanges(differences)) draft.offer(tell(change), MAX_STEPS - 2);

  const worst = findWorst(telling);
  const turned = verdicts.filter(
    (one) => one !== worst && one.outcome !== findFormer(one)?.outcome,
  );
  const stated = [...(worst && !isAuthored(matched, worst) ? [worst] : []), ...turned.slice(0, 1)];
  for (const verdict of stated) {
    const was = isAsBefore(verdict) ? undefined : findFormer(verdict);
    if (verdict !== worst && draft.length >= MAX_STEPS) break;
    const contrast = was ? ` ${describeContrast(trace, verdict, was, yours)}` : '';
    tellVerdict(telling, verdict, contrast, isAsBefore(verdict) ? 0 : edits[0]?.event);
  }

  for (const { told } of matched) if (told && draft.length < MAX_STEPS) draft.add(told);
  tellWitness(telling, worst);
  for (const beat of edits.flatMap((edit) => tellRetry(trace, edit))) draft.offer(beat);
  replaceBeats(telling, matched);
  fillOutline(telling);

  function isAsBefore(verdict: TonedVerdict): boolean {
    return verdict.tone === findFormer(verdict)?.tone;
  }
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
  const { changed } = differences;
  const hasMajorChange = changed.some(({ now }) => now.kind !== 'fact');
  const marks = changed.filter(({ now }) => now.kind === 'mark');
  return [
    changed.find(({ now }) => now.event.type === 'leads'),
    changed.find(({ now, was }) => was !== undefined && isLeftOpen(now.event)),
    findFirstChange(differences, 'mark'),
    marks.at(-1),
    hasMajorChange ? undefined : changed[0],
  ].filter((change) => change !== undefined);
}

/** Says what no step can show: that something no longer happens, or that nothing changes. */
function describeRest(differences: Differences, hasSameVerdicts: boolean, yours: string) {
  const major = MILESTONE_KINDS.filter((kind) => kind !== 'fact');
  for (const kind of major) {
    const isTold = differences.changed.some(({ now }) => now.kind === kind);
    const absence = isTold ? null : describeAbsence(differences, kind, yours);
    if (absence !== null) return absence;
  }
  if (!major.every((kind) => isUnchanged(differences, kind))) return null;
  const nouns = [
    ...major.filter((kind) => kind !== 'mark' && differences.kinds.has(kind)),
    ...(hasSameVerdicts ? ['verdict'] : []),
  ];
  if (nouns.length === 0) return null;
  const list = formatList(nouns.map((noun) => `${noun}s`));
  return `The ${list.replace('roles', 'role changes')} are the same as without ${yours}.`;
}

function describeContrast(trace: Trace, now: TonedVerdict, was: TonedVerdict, yours: string) {
  if (now.outcome === 'holds' || was.outcome !== 'holds')
    return describeFormerVerdict(trace, was, yours);
  const isEvent = now.outcome === 'violated' && now.kind === 'never';
  if (isEvent) return `Without ${yours}, that does not happen.`;
  return `Without ${yours}, the claim ${was.premises > 0 ? 'holds' : 'is not exercised'}.`;
}

/**
 * States a verdict at the end of its witness. A verdict without a witness, or with one that ends
 * before the edit that changed the verdict, closes the story instead.
 */
function tellVerdict(telling: Telling, verdict: TonedVerdict, contrast: string, since = 0): void {
  const { trace, draft } = telling;
  const end = verdict.witness.at(-1) ?? -1;
  const event = end >= since ? end : (draft.finish().at(-1)?.event ?? trace.length - 1);
  if (event < 0) return;
  const text = `${stateVerdict(trace, verdict)}${contrast}`;
  const fields = { isAboutClaim: true };
  if (end >= since && draft.extend(event, text, fields)) return;
  if (end >= 0 && end < since) draft.offerEvent({ event: end }, Infinity);
  const isTold = draft.finish().some((beat) => beat.event === event);
  const wording = isTold ? null : describeEvent(trace, event);
  if (wording)
    draft.add({ ...toBeat(event, wording), ...fields, text: `${wording.sentence}. ${text}` });
  else
    draft.add({ event, text, ...fields, ...(!isTold && { label: labelVerdict(trace, verdict) }) });
}

/** A protocol's step shows the changes of state, because those are what its claims read. */
function tellWitness({ trace, draft, isLesson }: Telling, verdict?: TonedVerdict): void {
  const witness = verdict?.witness ?? [];
  if (isLesson) {
    for (const event of witness.slice(-WITNESS_STEPS).reverse()) draft.offerEvent({ event });
  } else if (witness.length > 0) {
    for (const { sentence, event } of describeWitnessSteps(trace, witness).reverse()) {
      const label = describeEvent(trace, event)?.label;
      draft.offer({ event, text: `${sentence}.`, ...(label && { label: toLabel(label) }) });
    }
  }
}

/** Generates sentences for the story's events whose authored sentences cannot be trusted. */
function replaceBeats({ draft }: Telling, matched: readonly MatchedBeat[]): void {
  for (const { place, told } of matched) if (!told) draft.offerEvent(place);
}

function fillOutline({ trace, draft, isLesson }: Telling): void {
  const limit = OUTLINE_STEPS[isLesson ? 'lesson' : 'protocol'];
  if (draft.length >= limit) return;
  for (const event of listOutline(trace)) {
    if (draft.length >= limit) return;
    draft.offerEvent({ event }, limit);
  }
}

/** A lesson's sentences are read as markup, but the values in a generated one are not. */
function disarmMarkup(beat: LocatedBeat): LocatedBeat {
  if (beat.authored !== undefined) return beat;
  return { ...beat, text: beat.text.replaceAll('*', '∗').replaceAll('`', '’') };
}
