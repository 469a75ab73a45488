/**
 * Milestones: the role changes, results, marks and other facts of a run. A milestone's identity is
 * what its sentence says, so a sentence about another run's milestones is true of that run.
 */
import { getFields } from '../../base/text/fields.ts';
import type { DisplayEvent, Trace } from '../../trace/trace.ts';
import { phraseToldFact } from './event-sentences.ts';
import { nameOperations, type NamedOperation } from './operations.ts';

type MilestoneKind = 'role' | 'result' | 'mark' | 'fact';

export interface Milestone {
  readonly kind: MilestoneKind;
  readonly event: DisplayEvent;
  /** Unique in a run. */
  readonly id: string;
  /** The number of times that its sentence has been true so far. */
  readonly nth: number;
  /** Milestones of one topic are alternatives, like two leaders of one term. */
  readonly topic: string;
  /** Shared by the repeats of a milestone. A mark's repeats may have other values. */
  readonly series: string;
  readonly operation?: NamedOperation;
}

const ROLES: readonly string[] = ['stands', 'leads', 'resigns'];
/** Facts that occur on the way to other facts, and say little by themselves. */
const ROUTINE: readonly string[] = ['read', 'awaits', 'resumes', 'releases', 'wants', 'appended'];
const DRAWN_MARKS: readonly unknown[] = ['flag', 'quorum', 'cut', 'traitor'];

const MINOR_FACTS: readonly string[] = [...ROUTINE, 'observed', 'dropped', 'adopted', 'recalled'];
const MINOR_KINDS: readonly string[] = [
  ...['begin', 'timerFired', 'timerSet', 'start', 'persist', 'synced', 'linkUp', 'note'],
  ...['step', 'take', 'send', 'deliver'],
];

/** True if the event needs an author's sentence to be worth a step. */
export function isMinor({ kind, type }: Pick<DisplayEvent, 'kind' | 'type'>): boolean {
  return kind === 'fact' ? MINOR_FACTS.includes(type) : MINOR_KINDS.includes(kind);
}

/** @param from the first event to look at; repeats are counted from there */
export function listMilestones(trace: Trace, from = 0): Milestone[] {
  const operations = nameOperations(trace);
  const counts = new Map<string, number>();
  const roles = new Map<string, string>();
  const milestones: Milestone[] = [];
  for (let index = from; index < trace.length; index++) {
    const operation = trace.kind(index) === 'end' ? operations.get(index) : undefined;
    if (operation) {
      const { actor, call, place, nth } = operation;
      const event = trace.event(index);
      const topic = `${actor} ${call}${place}`;
      const id = `${topic} ${nth}`;
      milestones.push({ kind: 'result', event, id, nth, topic, series: topic, operation });
    }
    if (trace.kind(index) !== 'fact' || ROUTINE.includes(trace.type(index))) continue;
    const event = trace.event(index);
    const phrase = phraseToldFact(trace, event);
    const isRole = phrase?.byGuide === 'named' && event.type === 'believes';
    const kind = isRole ? 'role' : classify(event, phrase?.byGuide === 'named');
    if (!kind || !phrase) continue;
    const sentence = `${phrase.actor} ${phrase.action}`;
    // A node may report again the role that it already has.
    if (isRole && roles.get(getTopic(event)) === sentence) continue;
    if (event.type === 'believes') roles.set(getTopic(event), sentence);
    const nth = (counts.get(sentence) ?? 0) + 1;
    counts.set(sentence, nth);
    const topic = getTopic(event);
    const mark = event.type === 'marked' ? getFields(event.data)['label'] : undefined;
    const series = typeof mark === 'string' ? `${topic} ${mark}` : sentence;
    milestones.push({ kind, event, id: `${sentence} ${nth}`, nth, topic, series });
  }
  return milestones;
}

function classify({ type, data }: DisplayEvent, hasPhrase: boolean): MilestoneKind | null {
  if (type === 'noticed' && hasPhrase) return 'mark';
  if (type === 'drawn') return DRAWN_MARKS.includes(getFields(data)['shape']) ? 'mark' : null;
  if (type === 'marked' || type === 'failed') return 'mark';
  return ROLES.includes(type) ? 'role' : 'fact';
}

function getTopic({ type, node, data }: DisplayEvent): string {
  const { term, key, about, index, resource } = getFields(data);
  if (type === 'leads') return `leads ${String(term)}`;
  return [type, node, term, key, about, index, resource].join();
}
