/** Belief tracking. Claims use it to read what the Master and the members believe to be true. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

/** True if the event reports such a belief. @param value matches any value if omitted */
export function isBelief(event: TraceEvent, about: string, value?: string): boolean {
  const believes = readFact(event, 'believes');
  return believes?.about === about && (value === undefined || believes.value === value);
}

/**
 * The terms of the Masters. A Master that has been replaced may not know it yet, but the record
 * and the members ignore its decisions.
 */
export class MasterTerms {
  private readonly terms = new Map<NodeId, number>();

  see(event: TraceEvent): void {
    const leads = readFact(event, 'leads');
    if (leads && event.part === 'master') this.terms.set(event.node, leads.term);
  }

  isReplaced(node: NodeId): boolean {
    const term = this.terms.get(node);
    return term !== undefined && term < Math.max(...this.terms.values());
  }

  state(): Json {
    return serializeState(this.terms);
  }
}

interface Belief {
  readonly value: Json;
  readonly event: TraceEvent;
}

/** The current belief of each running node about one subject, and the event that reported it. */
export class Beliefs {
  private readonly last = new Map<NodeId, Belief>();

  constructor(private readonly about: string) {}

  see(event: TraceEvent): void {
    if (event.kind === 'crash') this.last.delete(event.node);
    const believes = readFact(event, 'believes');
    if (believes?.about === this.about) {
      this.last.set(event.node, { value: believes.value, event });
    }
  }

  state(): Json {
    return serializeState(projectMap(this.last, ({ value }) => value));
  }

  of(node: NodeId): Belief | undefined {
    return this.last.get(node);
  }

  /** Returns the belief events with this value, ordered by each node's first belief. */
  findBelievers(value: Json): readonly TraceEvent[] {
    return [...this.last.values()]
      .filter((belief) => belief.value === value)
      .map(({ event }) => event);
  }
}
