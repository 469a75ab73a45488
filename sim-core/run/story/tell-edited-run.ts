/** The story of an edited run: the edits, their consequences, and what is still true. */
import { formatList } from '../../base/format.ts';
import { isLeftOpen } from '../../trace/event.ts';
import { matchBeats, trustUnchangedBeats, type MatchedBeat } from './authored.ts';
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
import { describeShiftedVerdict, describeTurn, isNotable, rankVerdicts } from './verdicts.ts';
import { stateVerdictBriefly, type TonedVerdict } from './verdicts.ts';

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
    draft.add(tellEdit(trace, edit));
    const fate = describeFormerFate(runs, edit);
    if (fate !== null) draft.extend(edit.event, fate);
  }
  const absence = describeAbsences(differences, yours);
  if (absence !== null) draft.extend(edits.at(-1)?.event ?? -1, absence);
  for (const change of firstChanges) draft.add(tellChange(differences, change, yours));
  const crash = tellNewCrash(runs);
  if (crash) draft.add(crash);
  for (const change of listKeyChanges(edited)) {
    draft.offer(tellChange(differences, change, yours), MAX_STEPS - 2);
  }
  const message = draft.length === edits.length && absence === null && tellChangedMessage(runs);
  if (message) draft.offer(message);

  const worst = findWorst(telling);
  const covered = tellVerdicts(edited, worst);
  if (draft.isClosed) tellEnding(edited);
  tellRest(edited, worst, covered);
  const remark = crash ? null : describeNoChange(edited);
  if (remark !== null) addRemark(edited, remark);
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
    changed.find(({ now }) => now.event.type === 'resigns'),
    changed.find(({ now, was }) => was !== undefined && isLeftOpen(now.event)),
    findFirstChange(differences, 'mark'),
    changed.findLast(({ now }) => now.kind === 'mark'),
    hasMajorChange ? undefined : all.find(({ now }) => !isMinor(now.event)),
  ].filter((change) => change !== undefined);
}

/** Tells something that no longer happens, unless a step tells what happens instead. */
function describeAbsences(differences: Differences, yours: string): string | null {
  const { changed } = differences;
  const untold = MILESTONE_KINDS.filter((kind) => {
    return !changed.some(({ now }) => now.kind === kind || kind === 'fact');
  });
  return untold.flatMap((kind) => describeAbsence(differences, kind, yours) ?? [])[0] ?? null;
}

/**
 * States the most severe verdict, those that the edits change, and other violations. Returns those
 * that end in the handler of an authored sentence, which then states them.
 */
function tellVerdicts(edited: EditedTelling, worst?: TonedVerdict): TonedVerdict[] {
  const { telling, former, matched, runs } = edited;
  const { trace, verdicts, draft } = telling;
  const findFormer = (now: TonedVerdict) => former.find(({ claim }) => claim === now.claim);
  const hasTurned = (now: TonedVerdict) => (findFormer(now) ?? now).outcome !== now.outcome;
  const turned = verdicts.filter(hasTurned);
  const violations = verdicts.filter((one) => one.outcome === 'violated' && isNotable(one));
  const others = violations.filter((one, place) => {
    const isAlike = ({ sentence, witness }: TonedVerdict) =>
      sentence === one.sentence || witness.at(-1) === one.witness.at(-1);
    return one.witness.length > 0 && violations.findIndex(isAlike) === place;
  });
  const chosen = [...new Set([worst, ...turned, ...others])].filter((one) => one !== undefined);
  const covered: TonedVerdict[] = [];
  for (const now of chosen.slice(0, MAX_VERDICTS)) {
    if (isAuthored(matched, now) || (now !== worst && draft.length >= MAX_STEPS - 1)) continue;
    const was = findFormer(now);
    if (was && hasTurned(now)) {
      const turn = describeTurn(trace, now, was, runs.yours);
      if (now.outcome === 'holds' && !isNotable(now)) draft.close(turn);
      else tellVerdict(telling, postpone(edited, now), turn, runs.edits[0]?.event);
      continue;
    }
    const shift = describeShiftedVerdict(now, was, runs.yours);
    const isCovered = matched.some(({ told }) => told?.event === now.witness.at(-1) && told);
    if (isCovered && shift === '') covered.push(now);
    else tellVerdict(telling, postpone(edited, now), shift);
  }
  return covered;
}

/**
 * A verdict about a call that never returns is stated where the story says that it is open. One
 * about something else that never happens is stated at the end, not at an unrelated result.
 */
function postpone({ telling: { trace, draft } }: EditedTelling, verdict: TonedVerdict) {
  const last = verdict.witness.at(-1) ?? -1;
  const isAtResult = last >= 0 && trace.kind(last) === 'end' && trace.why(last) === 'ok';
  if (isAtResult && verdict.kind === 'eventually' && verdict.outcome === 'violated') {
    return { ...verdict, witness: [trace.length - 1] };
  }
  if (last < 0 || trace.kind(last) !== 'begin') return verdict;
  const { node, n } = trace.event(last);
  const ends = draft.list().map(({ event }) => trace.event(event));
  const end = ends.find((one) => isLeftOpen(one) && one.node === node && one.n === n);
  return end ? { ...verdict, witness: [end.index] } : verdict;
}

/** A sentence about the whole run comes after the run's last milestone. */
function tellEnding({ telling: { draft }, differences: { last } }: EditedTelling): void {
  if (last > (draft.list().at(-1)?.event ?? -1)) draft.offerEvent({ event: last }, MAX_STEPS + 1);
}

/** Adds the author's sentences that are still true, and what else there is room for. */
function tellRest(edited: EditedTelling, worst: TonedVerdict | undefined, covered: TonedVerdict[]) {
  const { telling, matched, runs } = edited;
  const { trace, draft } = telling;
  for (const { told, place } of matched) {
    if (told && draft.length < MAX_STEPS) draft.add(told);
    else draft.omit(place);
  }
  for (const verdict of covered) {
    const beat = draft.list().findLast(({ event }) => event === verdict.witness.at(-1));
    const [headline = ''] = stateVerdictBriefly(trace, verdict).split(/(?<=\.) (?=[A-Z])/);
    if (beat) draft.append(beat, headline, { isAboutClaim: true });
    else if (verdict === worst) tellVerdict(telling, verdict);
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

/** A remark about the whole run goes to the last step, even if that is the author's. */
function addRemark({ telling: { draft } }: EditedTelling, remark: string): void {
  const last = draft.list().at(-1);
  if (last) draft.append(last, remark);
}
