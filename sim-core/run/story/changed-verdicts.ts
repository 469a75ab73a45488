/** The verdicts of an edited run's story: those that the edits change, and the worst one. */
import { isExercised } from '../../checkers/claims/claim.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import { Reachability } from '../../trace/faults/reachability.ts';
import type { Trace } from '../../trace/trace.ts';
import type { MatchedBeat } from './authored.ts';
import type { Comparison } from './comparison.ts';
import { MAX_STEPS } from './draft.ts';
import { findWorst, isAuthored, isStatedByAuthor, tellVerdict, type Telling } from './telling.ts';
import {
  nameFinding,
  describeCure,
  describeExcuse,
  describeTurn,
  isNotable,
  type TonedVerdict,
} from './verdicts.ts';
import { findTrigger } from './beat.ts';

export interface EditedTelling extends Telling {
  readonly runs: Comparison;
  /** The verdicts of the unedited run. */
  readonly former: readonly TonedVerdict[];
  readonly matched: readonly MatchedBeat[];
}

/**
 * Tells at most one lasting finding, one new one about safety, one about progress, and one cure.
 * @param isConcluded true if the story's conclusion says that no verdict changes
 */
export function tellVerdicts(telling: EditedTelling, isConcluded: boolean): void {
  const { trace, verdicts, draft, runs, matched } = telling;
  const turned = verdicts.filter(
    (now) => (isNotable(now) || now.outcome === 'violated') && hasTurned(telling, now),
  );
  const findings = [turned.find((one) => !isAboutProgress(one)), turned.find(isAboutProgress)];
  const worst = findWorst(telling);
  const cured = findCure(telling);
  const lasting = findLastingFinding(telling);
  const standing = worst?.outcome === 'holds' ? undefined : worst;
  for (const now of new Set([standing, lasting, ...findings])) {
    if (!now || isAuthored(matched, now)) continue;
    if (now.outcome === 'holds' && (now === lasting || draft.hasEvent(now.witness.at(-1) ?? -1)))
      continue;
    if (now === lasting && isStatedByAuthor(telling, now)) continue;
    if (now !== worst && now !== lasting && draft.length >= MAX_STEPS - 1) continue;
    if (now.headline !== undefined && !isAboutProgress(now)) tellEvidence(telling, now);
    // A difference cannot be told before the edit that causes it.
    const since = turned.includes(now) ? runs.edits[0]?.event : 0;
    tellVerdict(telling, now, describeContrast(telling, now, isConcluded), since);
  }
  const excused = verdicts.find(({ code }) => code === 'node-absent');
  if (excused && !standing) draft.conclude(describeExcuse(trace, excused));
  if (cured) draft.conclude(describeCure(trace, cured, runs.yours));
}

/** Returns the most severe violation, observation or stall that the unedited run has too. */
export function findLastingFinding(telling: EditedTelling): TonedVerdict | undefined {
  return telling.verdicts.find((now) => isNotable(now) && !hasTurned(telling, now));
}

/** Returns a verdict which says that the edits keep the run from making progress. */
export function findStall(telling: EditedTelling): TonedVerdict | undefined {
  return telling.verdicts.find((now) => {
    return isAboutProgress(now) && now.outcome !== 'holds' && hasTurned(telling, now);
  });
}

/** The most severe first. */
export function listNewViolations(telling: EditedTelling): TonedVerdict[] {
  return telling.verdicts.filter((now) => now.tone === 'violated' && hasTurned(telling, now));
}

export function hasSameVerdicts(telling: EditedTelling): boolean {
  const { verdicts, former } = telling;
  return verdicts.length === former.length && !verdicts.some((now) => hasTurned(telling, now));
}

/** A lesson leaves out the values that a claim read, and tells the last marks of its witness. */
function tellEvidence(
  { trace, runs, draft, isLesson, matched }: EditedTelling,
  { witness }: TonedVerdict,
): void {
  if (!isLesson) return;
  const handlers = new Set(witness.map((event) => findTrigger(trace, event)));
  for (const { told } of matched) if (told) handlers.delete(findTrigger(trace, told.event));
  const events = runs.pairs.map(({ now }) => now.event.index);
  const byHandler = new Map(events.toReversed().map((event) => [findTrigger(trace, event), event]));
  const evidence = [...handlers].flatMap((handler) => byHandler.get(handler) ?? []);
  for (const event of evidence.slice(-2)) draft.offerEvent({ event }, MAX_STEPS - 3);
}

function findFormer({ former }: EditedTelling, now: TonedVerdict): TonedVerdict | undefined {
  return former.find(({ claim }) => claim === now.claim);
}

function hasTurned(telling: EditedTelling, now: TonedVerdict): boolean {
  const was = findFormer(telling, now);
  return was?.outcome !== now.outcome || was.tone !== now.tone;
}

function isAboutProgress({ kind, outcome, claim }: TonedVerdict): boolean {
  return kind === 'eventually' || outcome === 'unknown' || claim === 'run-is-bounded';
}

function describeContrast(telling: EditedTelling, now: TonedVerdict, isConcluded: boolean): string {
  const { trace, runs } = telling;
  const was = findFormer(telling, now);
  if (!was || now.outcome === 'holds') return '';
  if (was.outcome !== now.outcome) return describeTurn(trace, now, was, runs.yours);
  return isConcluded ? '' : `the unedited run has this ${nameFinding(now)} too`;
}

/** A run that stalls before a violation, or fails in another way, has not cured it. */
function findCure(telling: EditedTelling): TonedVerdict | undefined {
  const { verdicts, former, runs } = telling;
  const isBroken = verdicts.some(({ tone }) => tone === 'violated');
  if (isBroken || findStall(telling) || hasAbandonedCall(runs) || hasNewOutage(runs))
    return undefined;
  return former.find((was) => {
    const now = verdicts.find(({ claim }) => claim === was.claim);
    if (was.outcome !== 'violated' || !isNotable(was)) return false;
    return now?.outcome === 'holds' && isExercised(now);
  });
}

/** True if only the edited run ends with some crash, pause or partition. */
function hasNewOutage({ trace, unedited }: Comparison): boolean {
  const listOutages = (run: Trace): string[] => {
    const end = new Reachability();
    for (let event = 0; event < run.length; event++)
      if (isFaultEvent(run.kind(event))) end.see(run.event(event));
    return end.standing.map((fault) => JSON.stringify(fault));
  };
  const former = listOutages(unedited);
  return listOutages(trace).some((fault) => !former.includes(fault));
}

/** True if a call fails or now gets no answer, and its client makes no later one. */
function hasAbandonedCall({ pairs }: Comparison): boolean {
  const results = pairs.filter(({ now }) => now.kind === 'result');
  const latest = new Map(results.map((pair) => [pair.now.operation?.actor, pair]));
  return [...latest.values()].some(({ now, was }) => {
    if (now.event.why === 'fail') return true;
    return now.event.why !== 'ok' && was !== undefined && now.event.text !== was.event.text;
  });
}
