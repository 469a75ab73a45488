/** Messages that have not got through, and requests that have no answer yet. */
import { getFields } from '../../../../base/text/fields.ts';
import type { NodeId } from '../../../../base/names.ts';
import { isHoldReason, type TraceEvent } from '../../../../trace/event.ts';
import type { Telling } from '../telling.ts';

/** The messages of one type on one link, since the last that its receiver could handle. */
export interface Stop {
  /** The first and the latest `lose`, `delay`, or `deliver` to a paused node. */
  readonly first: TraceEvent;
  readonly last: TraceEvent;
}

export class Stops {
  private readonly byRoute = new Map<string, Stop>();
  /** By link: its latest message, until the sender hears from the receiver. */
  private readonly requests = new Map<string, TraceEvent>();

  constructor(private readonly telling: Telling) {}

  /** The oldest comes first. */
  get all(): Stop[] {
    return [...this.byRoute.values()];
  }

  listUnanswered(node: NodeId): TraceEvent[] {
    return [...this.requests.values()].filter((send) => send.node === node);
  }

  see(event: TraceEvent): void {
    const { kind, node, peer, type } = event;
    if (kind === 'resume') return this.resume(node);
    if (node === peer || this.telling.guide.transport?.includes(type)) return;
    if (kind === 'send') this.requests.set(`${node} ${peer}`, event);
    if (kind !== 'deliver' && kind !== 'lose' && kind !== 'delay') return;
    const route = `${peer} ${node} ${type}`;
    if (this.isStopped(event)) {
      const { first = event } = this.byRoute.get(route) ?? {};
      // A held message may still be lost.
      this.byRoute.set(route, { first: first.cause === event.cause ? event : first, last: event });
    } else if (kind === 'deliver' || event.why === 'you') {
      this.byRoute.delete(route);
      if (kind === 'deliver') this.requests.delete(`${node} ${peer}`);
    }
  }

  private isStopped({ kind, node, why, data }: TraceEvent): boolean {
    if (kind === 'deliver') return this.telling.scene.getStatus(node) === 'paused';
    // A reply to a call that has ended is no loss.
    if (kind === 'lose') return why !== 'closed';
    return isHoldReason(why) || (why === 'you' && getFields(data)['by'] === null);
  }

  private resume(node: NodeId): void {
    for (const [route, { last }] of this.byRoute) {
      if (last.kind !== 'deliver' || last.node !== node) continue;
      this.byRoute.delete(route);
      this.requests.delete(`${node} ${last.peer}`);
    }
  }
}
