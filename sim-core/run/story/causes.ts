/**
 * Causes in an edited story. An edit does not explain a finding that the unedited run has too, so
 * the story still tells what leads to it: the events of the author's story, or else the witness.
 */
import type { Verdict } from '../../checkers/claims/claim.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import { describeWitnessSteps } from '../steps/witness-steps.ts';
import { findTrigger } from './beat.ts';
import { findLastingFinding, type EditedTelling } from './changed-verdicts.ts';
import { isScenarioFault } from './outline.ts';
import { tellWitness } from './telling.ts';
import { findSameEvent } from './unchanged.ts';
import { isAboutTheEnd } from './verdict-moment.ts';

/** With fewer steps about its cause, a finding also gets the last fault and its witness. */
const MIN_CAUSES = 2;

/** Counts the steps that `tellCauses` is going to need. */
export function countCauses(telling: EditedTelling): number {
  const told = telling.matched.filter((beat) => beat.told);
  return told.length + listUntold(telling).length;
}

/**
 * Tells the author's sentences that are still true. If a finding lasts, the author's other events
 * get generated sentences. Returns the faults among the causes, which may have no step yet.
 */
export function tellCauses(telling: EditedTelling): number[] {
  const { trace, draft, matched, isLesson } = telling;
  const before = draft.length;
  for (const { told, place } of matched) {
    if (told) draft.add(told);
    else draft.omit(place);
  }
  const finding = findLastingFinding(telling);
  if (!finding) return [];
  if (!isLesson) tellWitness(telling, finding, Infinity);
  const untold = listUntold(telling);
  // An author may tie the sentence about a fault to one of its effects.
  const evidence = [
    ...untold.map((event) => findTrigger(trace, event)),
    ...finding.witness,
    ...listFormerSteps(telling, finding),
  ];
  const isCause = (event: number): boolean =>
    isScenarioFault(trace, event) && !draft.hasEvent(event);
  const faults = offerEvents(telling, [...evidence.filter(isCause), ...untold]);
  const isSparse = (): boolean => faults.length + draft.length - before < MIN_CAUSES;
  if (!isSparse()) return faults;
  const earlier = Array.from({ length: findEnd(telling, finding) + 1 }, (_, event) => event);
  faults.push(...offerEvents(telling, earlier.filter(isCause).slice(-1)));
  if (isLesson && isSparse()) tellWitness(telling, finding);
  return faults;
}

/** Gives the events generated sentences, except for the faults, which it returns. */
function offerEvents({ trace, draft }: EditedTelling, events: readonly number[]): number[] {
  const isFault = (event: number): boolean => isFaultEvent(trace.kind(event));
  for (const event of events) {
    if (!isFault(event)) draft.offerEvent({ event: draft.preferResult(event) }, Infinity);
  }
  return events.filter(isFault);
}

/** Lists the events of the author's story that lead to a lasting finding, and have no sentence. */
function listUntold(telling: EditedTelling): number[] {
  const finding = findLastingFinding(telling);
  if (!finding) return [];
  const end = findEnd(telling, finding);
  return telling.matched
    .filter(({ told, claim, place }) => !told && claim !== finding.claim && place.event <= end)
    .map(({ place }) => place.event);
}

/** Lists the steps of a protocol's unedited story that still occur. Edits may crowd them out. */
function listFormerSteps(telling: EditedTelling, finding: Verdict): number[] {
  const { trace, runs, former, isLesson } = telling;
  const witness = former.find(({ claim }) => claim === finding.claim)?.witness ?? [];
  if (isLesson || witness.length === 0) return [];
  return describeWitnessSteps(runs.unedited, witness).flatMap(({ event }) => {
    return findSameEvent(trace, runs.unedited.event(event)) ?? [];
  });
}

/** Returns the last event that can be a cause. */
function findEnd({ trace, claims }: EditedTelling, finding: Verdict): number {
  const last = trace.length - 1;
  return isAboutTheEnd(trace, claims, finding) ? last : (finding.witness.at(-1) ?? last);
}
