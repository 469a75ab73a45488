/**
 * Consequences of edits: the milestones that differ from those of the unedited run. All edits are
 * compared together, so a sentence never says which of several edits was the cause.
 */
import { getFields } from '../../base/fields.ts';
import { formatTime } from '../../base/time.ts';
import { isLeftOpen } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { toBeat, toClause, type LocatedBeat, type Wording } from './beat.ts';
import { describeEvent, wordFact } from './event-sentences.ts';
import { isMinor, listMilestones, type Milestone, type MilestoneKind } from './milestones.ts';
import { describeOutcome, formatOperation, formatPosition } from './operations.ts';

export interface Change {
  readonly now: Milestone;
  /** The same milestone in the unedited run, if it occurs there. */
  readonly was: Milestone | undefined;
  /** For a new leader: the one that the unedited run has at this place in the succession. */
  readonly instead?: Milestone | undefined;
}

export interface Differences {
  readonly trace: Trace;
  readonly unedited: Trace;
  /** Milestones that are new, and results with another outcome. */
  readonly changed: readonly Change[];
  /** Milestones that differ only in their time. */
  readonly moved: readonly Change[];
  /** Milestones of the unedited run that do not occur. */
  readonly missing: readonly Milestone[];
  /** The first leader that differs from the unedited run's succession of leaders. */
  readonly leader: Change | undefined;
  /** The run's last milestone that is not the end of an open operation, or -1. */
  readonly last: number;
  /** The kinds of milestones that either run has. */
  readonly kinds: ReadonlySet<MilestoneKind>;
  /** Series that both runs have, and one repeats. Only a count or a value pairs their members. */
  readonly repeated: ReadonlySet<string>;
}

export function findDifferences(trace: Trace, unedited: Trace): Differences {
  const [own, others] = [listMilestones(trace), listMilestones(unedited)];
  const unpaired = new Map(others.map((one) => [one.id, one]));
  const [changed, moved]: [Change[], Change[]] = [[], []];
  for (const now of own) {
    const was = unpaired.get(now.id);
    unpaired.delete(now.id);
    if (!was || (now.kind === 'result' && !isSameResult(now, was))) changed.push({ now, was });
    else if (now.event.at !== was.event.at && !isLeftOpen(now.event)) moved.push({ now, was });
  }
  const kinds = new Set([...own, ...others].map(({ kind }) => kind));
  const [missing, leader] = [[...unpaired.values()], findNewLeader(own, others)];
  const last = own.findLast(({ event }) => !isLeftOpen(event) && !isMinor(event))?.event.index;
  const repeated = findRepeatedSeries(own, others);
  return { trace, unedited, changed, moved, missing, leader, last: last ?? -1, kinds, repeated };
}

function findRepeatedSeries(own: Milestone[], others: Milestone[]): Set<string> {
  const countSeries = (milestones: Milestone[]): Map<string, number> => {
    const counts = new Map<string, number>();
    for (const { series } of milestones) counts.set(series, (counts.get(series) ?? 0) + 1);
    return counts;
  };
  const former = countSeries(others);
  const repeated = [...countSeries(own)].filter(([series, n]) => n * (former.get(series) ?? 0) > 1);
  return new Set(repeated.map(([series]) => series));
}

function findNewLeader(own: Milestone[], others: Milestone[]): Change | undefined {
  const isLeader = ({ event }: Milestone): boolean => event.type === 'leads';
  const [leaders, former] = [own.filter(isLeader), others.filter(isLeader)];
  const place = leaders.findIndex(({ id }, position) => id !== former[position]?.id);
  const now = leaders[place];
  return now && { now, was: undefined, instead: former[place] };
}

/** Returns the first milestone of a kind that is new or different, or else the first that moved. */
export function findFirstChange({ changed, moved }: Differences, kind: MilestoneKind) {
  return [...changed, ...moved].find(({ now }) => now.kind === kind);
}

/** @param edits "your edit" or "your edits" */
export function tellChange(differences: Differences, change: Change, edits: string): LocatedBeat {
  const { now, was } = change;
  const { sentence, label } = describeMilestone(differences.trace, now, was);
  const contrast = describeContrast(differences, change, `without ${edits}`);
  return toBeat(now.event.index, { sentence: `${sentence}${contrast}`, label });
}

/** Returns a sentence about the first milestone of a kind that no longer occurs, or null. */
export function describeAbsence(differences: Differences, kind: MilestoneKind, edits: string) {
  const missing = differences.missing
    .filter((one) => one.kind === kind && !isMinor(one.event))
    .filter(({ operation, series }) => operation || !differences.repeated.has(series));
  const first = missing.find(({ event }) => event.type === 'leads') ?? missing[0];
  if (!first) return null;
  const { sentence } = describeMilestone(differences.unedited, first);
  const here = first.operation ? 'it is not called' : 'that does not happen';
  const when = isLeftOpen(first.event) ? '' : ` at ${formatTime(first.event.at)}`;
  return `Without ${edits}, ${toClause(sentence)}${when}; here ${here} before the run ends.`;
}

function isSameResult({ event: a }: Milestone, { event: b }: Milestone): boolean {
  return a.why === b.why && a.text === b.text;
}

function describeMilestone(trace: Trace, milestone: Milestone, other?: Milestone): Wording {
  const { event, operation, nth } = milestone;
  const wording = operation ? describeEvent(trace, event.index) : wordFact(trace, event);
  const { sentence = '', label = '' } = wording ?? {};
  if (!operation) {
    return {
      sentence: nth > 1 ? `${sentence}, for the ${formatPosition(nth)} time` : sentence,
      label,
    };
  }
  // The name must also identify the operation in the other run.
  const isRepeated = operation.isRepeated || (other?.operation?.isRepeated ?? false);
  const name = formatOperation({ ...operation, isRepeated });
  return { sentence: `${name} ${describeOutcome(event)}`, label };
}

function describeContrast(differences: Differences, change: Change, without: string): string {
  const { now, was, instead } = change;
  if (instead) {
    const { node, data } = instead.event;
    return `; ${without} the next leader is ${node}, in term ${String(getFields(data)['term'])}`;
  }
  if (was && now.operation && !isSameResult(now, was)) {
    const outcome = describeOutcome(was.event);
    const isAlike = outcome === describeOutcome(now.event);
    return `; ${without} ${isAlike ? 'the details of its result differ' : `it ${outcome}`}`;
  }
  const isRepeated = differences.repeated.has(now.series);
  if (was) return isRepeated ? '' : describeShift(now.event.at - was.event.at, without);
  // A retry makes a planned call the third instead of the second.
  if (now.operation?.isRepeated) return `; ${without} there are fewer such calls`;
  if (now.operation) return `; ${without} it is never called`;
  const rival = findRival(differences, now);
  if (!rival) return now.kind === 'role' || isRepeated ? '' : `; ${without} it does not`;
  return `; ${without}, ${toClause(describeMilestone(differences.unedited, rival).sentence)}`;
}

/** ", 5 ms later than without your edit" */
export function describeShift(by: number, without: string): string {
  return `, ${formatTime(Math.abs(by))} ${by > 0 ? 'later' : 'earlier'} than ${without}`;
}

/** Returns what the unedited run has in place of a new milestone. A mark prefers its own label. */
function findRival({ missing, changed }: Differences, now: Milestone): Milestone | undefined {
  const getLabel = ({ event }: Milestone) => getFields(event.data)['label'];
  const rivals = missing.filter(({ topic }) => topic === now.topic);
  const labels = new Set(changed.map((one) => one.now.topic === now.topic && getLabel(one.now)));
  return (
    rivals.find((rival) => getLabel(rival) === getLabel(now)) ??
    rivals.find((rival) => !labels.has(getLabel(rival)))
  );
}
