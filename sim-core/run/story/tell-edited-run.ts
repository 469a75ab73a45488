/** The story of an edited run: the edits, their consequences, and what is still true. */
import { formatList } from '../../base/format.ts';
import { isLeftOpen } from '../../trace/event.ts';
import { matchBeats, trustUnchangedBeats, type MatchedBeat } from './authored.ts';
import { addClause } from './beat.ts';
import { describeAbsence, findFirstChange, tellChange } from './consequences.ts';
import type { Change, Differences } from './consequences.ts';
import { MAX_STEPS } from './draft.ts';
import { tellEdit, tellRetry } from './edits.ts';
import { addFaultContext } from './fault-context.ts';
import { isMinor, MILESTONE_KINDS } from './milestones.ts';
import { describeFormerFate, tellChangedMessage, tellNewCrash } from './side-effects.ts';
import type { Comparison } from './side-effects.ts';
import { fillOutline, findWorst, isAuthored, isFiller, tellVerdict } from './telling.ts';
import { tellWitness, type Telling } from './telling.ts';
import { findTurningPoints } from './turning-points.ts';
import { describeCures, describeShiftedVerdict, describeTurn, isNotable } from './verdicts.ts';
import { rankVerdicts, type TonedVerdict } from './verdicts.ts';

interface EditedTelling {
  readonly telling: Telling;
  readonly runs: Comparison;
  readonly differences: Differences;
  /** The verdicts of the unedited run. */
  readonly former: readonly TonedVerdict[];
  readonly matched: readonly MatchedBeat[];
}

const MAX_VERDICTS = 3;

export function tellEditedRun(telling: Telling): void {
  const { scenario, spec, story, run, trace, draft } = telling;
  const unedited = telling.runUnedited();
  const points = findTurningPoints(trace, telling.edits, unedited.trace);
  const { edits, firstChanges, differences } = points;
  const yours = edits.length === 1 ? 'your edit' : 'your edits';
  const runs = { trace, unedited: unedited.trace, edits, yours };
  const former = rankVerdicts(unedited, scenario.lesson, spec.variant);
  const matched = matchBeats(story, run, trustUnchangedBeats(scenario, story, run, unedited));
  const edited = { telling, runs, differences, former, matched };

  for (const edit of edits) {
    draft.add(addClause(tellEdit(trace, edit), describeFormerFate(runs, edit)));
  }
  const absence = describeAbsences(differences, yours);
  const [lastEdit] = edits.slice(-1);
  if (absence !== null && lastEdit) draft.add({ event: lastEdit.event, text: absence });
  for (const change of firstChanges) draft.add(tellChange(differences, change, yours));
  const crash = tellNewCrash(runs);
  if (crash) draft.add(crash);
  for (const change of listKeyChanges(edited)) {
    draft.offer(tellChange(differences, change, yours), MAX_STEPS - 2);
  }
  const message = draft.length === edits.length && absence === null && tellChangedMessage(runs);
  if (message) draft.offer(message);

  const worst = findWorst(telling);
  tellVerdicts(edited, worst);
  if (draft.isClosed) tellEnding(edited);
  tellRest(edited, worst);
  const remark = crash ? null : describeNoChange(edited);
  if (remark !== null) draft.conclude(remark);
  addFaultContext(trace, draft);
}

/** Returns the changes that follow the first ones: an open operation, a mark, and so on. */
function listKeyChanges({ differences, runs: { trace, edits } }: EditedTelling): Change[] {
  const { changed, moved } = differences;
  const all = [...changed, ...moved];
  const hasMajorChange = all.some(({ now }) => now.kind !== 'fact');
  const nodes = edits.map(({ event }) => trace.event(event)).flatMap((one) => [one.node, one.peer]);
  return [
    all.find(({ now }) => now.kind === 'result' && nodes.includes(now.event.node)),
    findRetry(differences),
    changed.find(({ now }) => now.event.type === 'resigns'),
    changed.find(({ now, was }) => was !== undefined && isLeftOpen(now.event)),
    findFirstChange(differences, 'mark'),
    changed.findLast(({ now }) => now.kind === 'mark'),
    hasMajorChange ? undefined : all.find(({ now }) => !isMinor(now.event)),
  ].filter((change) => change !== undefined);
}

/** Returns the success that follows a newly failed operation, lest the client seem to give up. */
function findRetry({ changed }: Differences): Change | undefined {
  const [first, ...later] = changed.filter(({ now }) => now.kind === 'result');
  if (!first || first.now.event.why === 'ok') return undefined;
  const { node, type } = first.now.event;
  return later.find(({ now: { event } }) => {
    return event.node === node && event.type === type && event.why === 'ok';
  });
}

/** Tells something that no longer happens, unless a step tells what happens instead. */
function describeAbsences(differences: Differences, yours: string): string | null {
  const { changed } = differences;
  const untold = MILESTONE_KINDS.filter((kind) => {
    return !changed.some(({ now }) => now.kind === kind || kind === 'fact');
  });
  return untold.flatMap((kind) => describeAbsence(differences, kind, yours) ?? [])[0] ?? null;
}

/** States the most severe verdict, those that the edits change, and other violations. */
function tellVerdicts(edited: EditedTelling, worst?: TonedVerdict): void {
  const { telling, former, matched, runs } = edited;
  const { trace, verdicts, draft } = telling;
  const findFormer = (now: TonedVerdict) => former.find(({ claim }) => claim === now.claim) ?? now;
  const hasTurned = (now: TonedVerdict) => findFormer(now).outcome !== now.outcome;
  const isQuiet = (now: TonedVerdict) => now.outcome === 'holds' && !isNotable(now);
  const turned = verdicts.filter(hasTurned);
  const cured = turned.filter(isQuiet).map(findFormer).filter(isViolated).slice(0, MAX_VERDICTS);
  const violations = verdicts.filter((one) => isViolated(one) && isNotable(one));
  const others = violations.filter((one, place) => {
    const isAlike = ({ witness }: TonedVerdict) => witness.at(-1) === one.witness.at(-1);
    return one.witness.length > 0 && violations.findIndex(isAlike) === place;
  });
  const chosen = [...(worst ? [worst] : []), ...turned.filter((one) => !isQuiet(one)), ...others]
    .filter(
      ({ sentence }, place, all) => all.findIndex((one) => one.sentence === sentence) === place,
    )
    .slice(0, MAX_VERDICTS);
  const hasRoom = (): boolean => draft.length < MAX_STEPS - (cured.length > 0 ? 2 : 1);
  for (const now of chosen) {
    if (isAuthored(matched, now) || (now !== worst && !hasRoom())) continue;
    const was = findFormer(now);
    const shift = now === worst ? describeShiftedVerdict(runs, now, was) : '';
    const contrast = hasTurned(now) ? describeTurn(trace, now, was, runs.yours) : shift;
    // A difference cannot be told before the edit that causes it.
    tellVerdict(telling, postpone(edited, now), contrast, contrast ? runs.edits[0]?.event : 0);
  }
  if (cured.length > 0) draft.close({ text: describeCures(trace, cured, runs.yours) });
}

function isViolated({ outcome }: TonedVerdict): boolean {
  return outcome === 'violated';
}

/** A verdict on something that never happens comes last, and not at an unrelated result. */
function postpone({ telling: { trace } }: EditedTelling, verdict: TonedVerdict): TonedVerdict {
  const last = verdict.witness.at(-1) ?? -1;
  const isAtResult = last >= 0 && trace.kind(last) === 'end' && trace.why(last) === 'ok';
  const isMissed = isAtResult && verdict.kind === 'eventually' && isViolated(verdict);
  return isMissed ? { ...verdict, witness: [trace.length - 1] } : verdict;
}

/** A sentence about the whole run comes after the run's last milestone. */
function tellEnding({ telling: { draft }, differences: { last } }: EditedTelling): void {
  if (last > (draft.list().at(-1)?.event ?? -1)) draft.offerEvent({ event: last });
}

/** Adds the author's sentences that are still true, and what else there is room for. */
function tellRest(edited: EditedTelling, worst: TonedVerdict | undefined): void {
  const { telling, matched, runs } = edited;
  const { trace, draft } = telling;
  for (const { told, place } of matched) {
    if (told && draft.length < MAX_STEPS) draft.add(told);
    else draft.omit(place);
  }
  if (worst && !isAuthored(matched, worst)) tellWitness(telling, worst);
  for (const beat of runs.edits.flatMap((edit) => tellRetry(trace, edit))) draft.offer(beat);
  for (const { place, told, claim } of matched) {
    const event = draft.preferResult(place.event);
    // The end of a witness means nothing without its verdict.
    if (!told && claim === null && !isFiller(telling, event)) draft.offerEvent({ event });
  }
  fillOutline(telling, worst);
}

/** Says that the edits change no role, result or verdict. No other milestone may differ. */
function describeNoChange({ telling, differences, former, runs }: EditedTelling): string | null {
  const { changed, missing, moved, kinds } = differences;
  const list = (all: readonly TonedVerdict[]): string =>
    all.map((one) => [one.claim, one.tone, isNotable(one) && one.sentence]).join();
  const isSame = [...changed.map(({ now }) => now), ...missing].every(({ event }) => {
    // A log entry is applied once on each server that is up.
    return isMinor(event) || event.type === 'applied';
  });
  if (!isSame || list(telling.verdicts) !== list(former)) return null;
  const nouns = [
    ...(kinds.has('role') ? ['role changes'] : []),
    ...(kinds.has('result') ? ['results'] : []),
    'verdicts',
  ];
  const hasMoved = moved.some(({ now }) => now.kind === 'role' || now.kind === 'result');
  const subject = `${hasMoved ? 'Apart from their timing, the' : 'The'} ${formatList(nouns)}`;
  return `${subject} are the same as without ${runs.yours}.`;
}
