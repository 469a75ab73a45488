/**
 * The story of a run, told from its trace. `docs/internals/stories.md` has the rules. An edited run
 * is compared with the unedited run, which costs one more simulation.
 */
import { isLiveId, isLiveSpec } from '../../lesson/live.ts';
import { isModelId } from '../../spec/model-id.ts';
import { PROTOCOL_ID } from '../../spec/protocol-link.ts';
import { findSteps } from '../../spec/steps.ts';
import { matchBeats } from './authored.ts';
import { disarmMarkup, type LocatedBeat } from './beat.ts';
import { tellSteps } from './counterexample.ts';
import { StoryDraft } from './draft.ts';
import { tellEditedRun } from './tell-edited-run.ts';
import { tellLiveRun } from './tell-live-run.ts';
import {
  fillOutline,
  findWorst,
  isAuthored,
  isStatedByAuthor,
  tellVerdict,
  tellWitness,
} from './telling.ts';
import type { StorySource, Telling } from './telling.ts';
import { rankVerdicts } from './verdicts.ts';
import { joinLines } from '../../trace/words/values.ts';

/** Returns the beats in the order of their events, and then the conclusion, if there is one. */
export function tellStory(source: StorySource): LocatedBeat[] {
  const { scenario, spec, run } = source;
  const verdicts = rankVerdicts(run, scenario.lesson, spec.variant);
  const steps = findSteps(spec);
  const isBuiltIn = scenario.lesson.id !== PROTOCOL_ID && !isModelId(scenario.lesson.id);
  const story = scenario.lesson.variants.find(({ id }) => id === spec.variant)?.story ?? [];
  const isLesson = isBuiltIn || story.length > 0;
  const draft = new StoryDraft(run.trace);
  const telling = { ...source, trace: run.trace, verdicts, isLesson, story, draft };
  const race = run.watch.found([]).filter((event) => event >= 0);
  const beats = (steps ? tellSteps(run.trace, steps, verdicts, race) : tellRun(telling)).map(
    toOneLine,
  );
  return isBuiltIn && !isLiveId(spec.scenario) ? beats.map(disarm) : beats;
}

function tellRun(telling: Telling): LocatedBeat[] {
  if (isLiveSpec(telling.spec)) tellLiveRun(telling);
  else if (telling.edits.length > 0) tellEditedRun(telling);
  else tellUneditedRun(telling);
  return telling.draft.finish();
}

function tellUneditedRun(telling: Telling): void {
  const { story, run, draft, isLesson } = telling;
  const matched = matchBeats(story, run, () => 'text');
  for (const { told } of matched) if (told) draft.add(told);
  const isSparse = draft.length < 2;
  const worst = findWorst(telling);
  if (!isLesson) tellWitness(telling, worst);
  const end = worst?.witness.at(-1);
  const rival = end === undefined ? undefined : draft.findInHandler(end);
  const isStated = rival?.authored !== undefined || (end === undefined && !isSparse);
  if (worst && !isStated && !isAuthored(matched, worst) && !isStatedByAuthor(telling, worst))
    tellVerdict(telling, worst);
  for (const { place, told } of matched) {
    if (!told) draft.offerEvent({ ...place, event: draft.preferResult(place.event) });
  }
  if (!isSparse) return;
  if (isLesson) tellWitness(telling, worst);
  fillOutline(telling, worst);
}

function toOneLine(beat: LocatedBeat): LocatedBeat {
  if (beat.authored !== undefined) return beat;
  const { text, label } = beat;
  return { ...beat, text: joinLines(text), ...(label && { label: joinLines(label) }) };
}

function disarm(beat: LocatedBeat): LocatedBeat {
  return beat.authored === undefined ? { ...beat, text: disarmMarkup(beat.text) } : beat;
}
