/**
 * The working members, and the list that each uses. A paused member does no work, so it conflicts
 * with the rest of the ring only if it resumes.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { violated, type Judgement } from '../../checkers/claim.ts';
import { projectMap, serializeState } from '../../checkers/monitor-state.ts';
import { readFact } from '../../checkers/stated.ts';
import type { TraceEvent } from '../../trace/event.ts';

export const WORK_EVENTS = ['holds', 'releases', 'crash', 'pause', 'resume'] as const;

interface ListUse {
  /** The member names, separated by spaces. */
  readonly list: string;
  readonly event: number;
  isPaused: boolean;
  /** The first event that conflicted with this use during a pause. */
  overtakenBy: number | null;
}

export class ActiveMembers {
  private readonly held = new Map<NodeId, ListUse>();

  /** Returns the member's entry if it starts work with this event. */
  see(event: TraceEvent): ListUse | null {
    const { kind, node, index } = event;
    if (kind === 'crash' || readFact(event, 'releases')) this.held.delete(node);
    const use = this.held.get(node);
    if (use && (kind === 'pause' || kind === 'resume')) use.isPaused = kind === 'pause';
    const taken = readFact(event, 'holds');
    if (!taken) return null;
    const entry = { list: taken.resource, event: index, isPaused: false, overtakenBy: null };
    this.held.set(node, entry);
    return entry;
  }

  /**
   * Returns the running members whose work conflicts with an event, and remembers the paused ones.
   * @param allowedList work with this list is no conflict
   */
  overtake({ index }: TraceEvent, allowedList?: string): [NodeId, ListUse][] {
    const conflicts = [...this.held].filter(([, { list }]) => list !== allowedList);
    for (const [, use] of conflicts) if (use.isPaused) use.overtakenBy ??= index;
    return conflicts.filter(([, { isPaused }]) => !isPaused);
  }

  /** @param conflict a clause for the event that overtook the member */
  judgeResume({ node, index }: TraceEvent, conflict: string): Judgement | null {
    const use = this.held.get(node);
    if (!use || use.overtakenBy === null) return null;
    const sentence = `${node} resumed work with the list ${use.list} after ${conflict}.`;
    return violated(sentence, [use.event, use.overtakenBy, index]);
  }

  state(): Json {
    return serializeState(
      projectMap(this.held, ({ list, isPaused, overtakenBy }) =>
        isPaused ? [list, overtakenBy !== null] : list,
      ),
    );
  }
}
