/** The scene that narrators read, which follows the events of a run. */
import { getFields } from '../../../base/text/fields.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Micros } from '../../../base/time.ts';
import type { PartReading } from '../../../kernel/events/recorder.ts';
import { separates, type Partition } from '../../../network/partitions.ts';
import type { Command } from '../../../spec/spec.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import { CallTracker } from './calls.ts';
import type { Call, Scene } from './narrator.ts';

type Status = ReturnType<Scene['getStatus']>;

const RECENT_EVENTS = 4096;
/** A periodic timer has a chain of causes as long as the run. */
const MAX_CAUSES = 64;

export class RunScene implements Scene {
  now: Micros = 0;
  held: readonly TraceEvent[] = [];
  readonly tracker: CallTracker;
  readonly parts = new Map<NodeId, readonly PartReading[]>();
  private readonly statuses = new Map<NodeId, Status>();
  private partitions: Partition[] = [];
  /** In liveness mode: the nodes between which no partition applies. */
  private core: readonly unknown[] = [];
  private readonly recent: TraceEvent[] = [];

  /** @param readEvent reads an old event from the trace, which is slow */
  constructor(
    readonly nodes: readonly NodeId[],
    private readonly readEvent: (index: number) => TraceEvent,
    isProtocol: boolean,
  ) {
    const readState = (node: NodeId) => this.listParts(node)[0]?.context ?? {};
    this.tracker = new CallTracker(isProtocol ? readState : null);
  }

  get calls(): readonly Call[] {
    return this.tracker.open;
  }

  get queued(): readonly Command[] {
    return this.tracker.listQueued();
  }

  see(event: TraceEvent): void {
    const { kind, node, data } = event;
    this.now = event.at;
    this.recent[event.index % RECENT_EVENTS] = event;
    this.tracker.see(event);
    if (kind === 'crash') this.statuses.set(node, 'down');
    else if (kind === 'pause') this.statuses.set(node, 'paused');
    else if (kind === 'restart' || kind === 'resume') this.statuses.set(node, 'up');
    // The kernel recorded this data.
    else if (kind === 'partition') this.partitions.push(data as Partition);
    else if (kind === 'heal') this.partitions = [];
    else if (kind === 'liveness') this.core = [getFields(data)['core']].flat();
    else if (kind === 'lose' || kind === 'deliver') this.release(event);
    else if (kind === 'delay' && event.why === 'you') {
      const sent = getFields(data)['by'] === null && this.findEvent(event.cause);
      if (sent) this.held = [...this.held, sent];
      else this.release(event);
    }
  }

  getStatus(node: NodeId): Status {
    return this.statuses.get(node) ?? 'up';
  }

  listParts(node: NodeId): readonly PartReading[] {
    return this.parts.get(node) ?? [];
  }

  isCut(from: NodeId, to: NodeId): boolean {
    if (this.core.includes(from) && this.core.includes(to)) return false;
    return this.partitions.some((partition) => separates(partition, from, to));
  }

  canReach(from: NodeId, to: NodeId): boolean {
    const areUp = this.getStatus(from) === 'up' && this.getStatus(to) === 'up';
    return areUp && !this.isCut(from, to) && !this.isCut(to, from);
  }

  findEvent(index: number): TraceEvent | undefined {
    const event = this.recent[index % RECENT_EVENTS];
    if (!event || event.index < index) return undefined;
    return event.index === index ? event : this.readEvent(index);
  }

  /** Lists the events of the present instant that follow one of them. */
  listAfter({ index }: TraceEvent): TraceEvent[] {
    const events: TraceEvent[] = [];
    for (let one = this.findEvent(index + 1); one; one = this.findEvent(one.index + 1))
      events.push(one);
    return events;
  }

  findCause(event: TraceEvent, kind: EventKind): TraceEvent | undefined {
    let cause = this.findEvent(event.cause);
    for (let depth = 0; cause && depth < MAX_CAUSES; depth++) {
      if (cause.kind === kind) return cause;
      cause = this.findEvent(cause.cause);
    }
    return undefined;
  }

  findCall(event: TraceEvent): Call | undefined {
    return this.tracker.find(event);
  }

  private release({ cause }: TraceEvent): void {
    if (this.held.length > 0) this.held = this.held.filter(({ index }) => index !== cause);
  }
}
