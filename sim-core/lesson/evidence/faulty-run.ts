/** The run on which an assumption is tested, and the ways to combine tests. */
import type { NodeId } from '../../base/names.ts';
import type { Judgement } from '../../checkers/claims/claim.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import type { FaultKind } from '../../network/fault-kinds.ts';
import type { Harm } from '../../trace/faults/harm.ts';
import type { Reachability } from '../../trace/faults/reachability.ts';

export interface ObservedRun {
  readonly nodes: readonly NodeId[];
  /** Every event, by its index. */
  readonly events: readonly TraceEvent[];
  /** The state of the nodes and links after the last fault or repair. */
  readonly end: Reachability;
  /** The violation to explain, if there is one. */
  readonly violation?: Pick<Judgement, 'witness' | 'subjects'>;
}

export interface FaultyRun extends ObservedRun {
  /** The user's faults that the assumption is about. */
  readonly faults: readonly Pick<Harm, 'kinds' | 'node'>[];
  /** The send events on the assumption's nodes, links and types of message. */
  readonly sends: readonly TraceEvent[];
}

/**
 * Returns a sentence that shows how the run broke an assumption, or null if the run kept it. The
 * sentence is empty if the user's edit is the whole evidence.
 */
export type EvidenceFinder = (run: FaultyRun) => string | null;

export function anyOf(...finders: readonly EvidenceFinder[]): EvidenceFinder {
  return (run) => finders.reduce<string | null>((found, find) => found ?? find(run), null);
}

/** For the faults of a node that break an assumption whenever they occur. */
export function findNodeFault(...kinds: readonly FaultKind[]): EvidenceFinder {
  return ({ faults }) => {
    const own = faults.filter(({ node }) => node !== undefined).flatMap((fault) => fault.kinds);
    return kinds.some((kind) => own.includes(kind)) ? '' : null;
  };
}

/** A pattern that ends in `*` matches by prefix. */
export function matchesName(pattern: string, name: string): boolean {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}
