/**
 * The working members, and the list that each uses.
 *
 * A member is dormant from a pause until it continues or starts a job, and its conflicts count only
 * then. Resuming between jobs is not enough, because the member first reads its backlog. There an
 * old health check may give it a job, which an overdue lease timer takes away before it starts.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { violated, type Judgement } from '../../../../sim-core/checkers/claims/claim.ts';
import { projectMap, serializeState } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

export const WORK_EVENTS = [
  'holds',
  'releases',
  'take',
  'executed',
  'crash',
  'pause',
  'resume',
] as const;

interface ListUse {
  /** The member names, separated by spaces. */
  readonly list: string;
  readonly event: number;
  /** The first event that conflicted with this use while the member was dormant. */
  overtakenBy: number | null;
}

export class ActiveMembers {
  private readonly held = new Map<NodeId, ListUse>();
  private readonly dormant = new Set<NodeId>();
  private readonly inJob = new Set<NodeId>();

  /** Returns the member's entry if the member counts as working from this event on. */
  see(event: TraceEvent): ListUse | null {
    const { kind, node, index } = event;
    if (kind === 'pause') this.dormant.add(node);
    if (kind === 'crash') this.dormant.delete(node);
    if (kind === 'crash' || readFact(event, 'releases')) this.held.delete(node);
    if (this.followJob(event) && this.dormant.delete(node)) return this.held.get(node) ?? null;
    const taken = readFact(event, 'holds');
    if (!taken) return null;
    const use = { list: taken.resource, event: index, overtakenBy: null };
    this.held.set(node, use);
    return this.dormant.has(node) ? null : use;
  }

  /** Returns true if the member starts, continues or finishes a job with this event. */
  private followJob(event: TraceEvent): boolean {
    const { kind, node, type } = event;
    const finishes = !!readFact(event, 'executed');
    if (finishes || kind === 'crash') this.inJob.delete(node);
    if (kind === 'take' && type === 'work') this.inJob.add(node);
    return finishes || ((kind === 'take' || kind === 'resume') && this.inJob.has(node));
  }

  /**
   * Returns the working members that conflict with an event, and remembers the dormant ones.
   * @param allowedList work with this list is no conflict
   */
  overtake({ index }: TraceEvent, allowedList?: string): [NodeId, ListUse][] {
    const conflicts = [...this.held].filter(([, { list }]) => list !== allowedList);
    for (const [node, use] of conflicts) if (this.dormant.has(node)) use.overtakenBy ??= index;
    return conflicts.filter(([node]) => !this.dormant.has(node));
  }

  state(): Json {
    const uses = projectMap(this.held, ({ list, overtakenBy }) => [list, overtakenBy !== null]);
    return serializeState([uses, this.dormant, this.inJob]);
  }
}

/**
 * Judges the event with which a member ends its dormancy.
 * @param conflict a clause for the event that overtook the member
 */
export function judgeLateWork(work: TraceEvent, use: ListUse, conflict: string): Judgement | null {
  if (use.overtakenBy === null) return null;
  const sentence = `${work.node} worked with the list ${use.list} after ${conflict}.`;
  return violated(sentence, [use.event, use.overtakenBy, work.index]);
}
