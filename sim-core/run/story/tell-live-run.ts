/**
 * The story of a live run. Nothing happens in such a run without its actions, so no unedited run is
 * worth comparing with. The story tells the actions and outcomes that lead up to the violation, or
 * else the latest ones. Its conclusion says what it leaves out.
 */
import { count, formatList } from '../../base/text/format.ts';
import { formatRoundedTime } from '../../base/time.ts';
import type { Intervention } from '../../kernel/schedule/interventions.ts';
import { isLeftOpen } from '../../trace/event.ts';
import { getDescriptor } from '../../trace/faults/descriptors.ts';
import { listStanding } from '../../trace/faults/standing.ts';
import type { Trace } from '../../trace/trace.ts';
import { toBeat } from './beat.ts';
import { locateEdits, tellEdit, type LocatedEdit } from './edits.ts';
import { describeEvent } from './event-sentences.ts';
import { isMinor, listMilestones, type Milestone } from './milestones.ts';
import { fillOutline, tellVerdict, type Telling } from './telling.ts';
import { isNotable, stateVerdict } from './verdicts.ts';

const MAX_STEPS = 16;
const WITNESS_STEPS = 3;
/** Unless the run has few actions, the steps span at most this many events. */
const MAX_EVENTS = 6000;
const MIN_ACTIONS = 3;

export function tellLiveRun(telling: Telling): void {
  const { trace, draft, verdicts } = telling;
  const worst = verdicts.find((one) => isNotable(one) && one.code !== 'pending');
  const isViolated = worst?.tone === 'violated' && worst.kind !== 'eventually';
  const end = (isViolated ? worst.witness.at(-1) : undefined) ?? trace.length - 1;
  const actions = locateEdits(trace, telling.edits, null);
  const earlier = actions.filter(({ event }) => event <= end);
  const start = findStart(earlier);
  const witness = (worst?.witness ?? []).filter((event) => {
    // In a race, the moment of a delivery is the evidence.
    return trace.kind(event) === 'deliver' || !isMinor(trace.event(event));
  });
  const evidence = witness
    .slice(0, -1)
    .filter((event) => event >= start)
    .slice(-WITNESS_STEPS);
  if (worst && (worst.witness.at(-1) ?? start) >= start) tellVerdict(telling, worst);
  // A step at an old witness would stretch the figure over the whole run.
  else if (worst?.tone === 'violated')
    draft.close({ text: stateVerdict(trace, worst), claim: worst.claim });

  const outcomes = listOutcomes(trace, earlier, end).filter((event) => event >= start);
  const others = [...new Set([...outcomes, ...evidence])].map((event) => ({ event }));
  const latest = [...earlier.filter(({ event }) => event >= start), ...others]
    .sort((a, b) => a.event - b.event)
    .slice(draft.length - MAX_STEPS);
  const first = latest.find(isAction)?.event ?? start;
  for (const one of latest) {
    if (isAction(one)) draft.add(tellEdit(trace, one));
    else if (one.event >= first) tellOutcome(telling, one.event);
  }
  if (draft.length === 0) fillOutline(telling);
  const omitted = earlier.filter(({ event }) => event < first).map(({ edit }) => edit);
  const remarks = describeOmitted(omitted, actions.length - earlier.length);
  if (telling.spec.open)
    remarks.push(`The run is still going on at ${formatRoundedTime(trace.ends)}.`);
  if (remarks.length > 0) draft.conclude(remarks.join(' '));
}

function isAction(one: LocatedEdit | { readonly event: number }): one is LocatedEdit {
  return 'edit' in one;
}

/** Returns the earliest event that the story may tell. */
function findStart(actions: readonly LocatedEdit[]): number {
  const last = actions.at(-1)?.event ?? 0;
  const recent = actions.slice(-MAX_STEPS).find(({ event }, index, all) => {
    return last - event <= MAX_EVENTS || all.length - index <= MIN_ACTIONS;
  });
  return recent?.event ?? 0;
}

/**
 * Lists the results of operations, the new leaders and the marks. An action without any of these
 * gets the first fact that follows it. Only the first few outcomes of an action count, so
 * that a long idle end does not push the actions out of the story.
 */
function listOutcomes(trace: Trace, actions: readonly LocatedEdit[], end: number): number[] {
  const milestones = listMilestones(trace, actions.at(-MAX_STEPS)?.event).filter(({ event }) => {
    return event.index <= end && !isLeftOpen(event) && !isMinor(event);
  });
  return actions.slice(-MAX_STEPS).flatMap(({ event: from }, index, all) => {
    const until = all[index + 1]?.event ?? Infinity;
    const own = milestones.filter(({ event }) => from < event.index && event.index < until);
    const results = own.filter(({ kind }) => kind === 'result');
    const major = own.filter(isMajor).slice(0, 2);
    const chosen = [...results.slice(0, MAX_STEPS / 4), ...major];
    return (chosen.length > 0 ? chosen : own.filter(isFact).slice(0, 1)).map(
      ({ event }) => event.index,
    );
  });
}

function isMajor({ kind, event: { type } }: Milestone): boolean {
  return kind === 'mark' || (kind === 'role' && type !== 'stands' && type !== 'resigns');
}

function isFact({ kind }: Milestone): boolean {
  return kind === 'fact';
}

function tellOutcome({ trace, draft }: Telling, event: number): void {
  const wording = describeEvent(trace, event);
  if (wording && !draft.hasEvent(event)) draft.add(toBeat(event, wording));
}

/** Counts the actions that have no step, and names the faults that they leave behind. */
function describeOmitted(earlier: readonly Intervention[], later: number): string[] {
  const omitted = [
    ...(earlier.length > 0 ? [count(earlier.length, 'earlier action')] : []),
    ...(later > 0 ? [`${count(later, 'action')} after the violation`] : []),
  ];
  const faults = earlier.filter((one) => one.do === 'fault');
  const standing = listStanding(faults).flatMap(
    ({ fault }) => getDescriptor(fault).describeStanding?.(fault) ?? [],
  );
  return [
    ...(omitted.length > 0 ? [`The story leaves out ${formatList(omitted)}.`] : []),
    ...(standing.length > 0 ? [`At its start, ${formatList([...new Set(standing)])}.`] : []),
  ];
}
