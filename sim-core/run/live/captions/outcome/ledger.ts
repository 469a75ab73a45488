/** What a run's outcome needs to know of its past: faults, results, leaders, locks and drops. */
import { getOrAdd } from '../../../../base/get-or-add.ts';
import { getFields } from '../../../../base/text/fields.ts';
import type { NodeId } from '../../../../base/names.ts';
import type { Micros } from '../../../../base/time.ts';
import { WaitForGraph } from '../../../../checkers/waiting/wait-for.ts';
import type { NodeSpec } from '../../../../kernel/parts/part.ts';
import type { TraceEvent } from '../../../../trace/event.ts';
import type { Call } from '../narrator.ts';
import { nameNode } from '../node-words.ts';
import { quoteMessage, tellFact } from '../tell-nodes.ts';
import type { Telling } from '../telling.ts';
import { Stops } from './stops.ts';

const REPORTS: readonly string[] = ['drawn', 'marked', 'believes'];

export class Ledger {
  readonly stops: Stops;
  readonly locks = new WaitForGraph();
  /** By node: its latest crash, and its latest pause. */
  readonly crashes = new Map<NodeId, TraceEvent>();
  readonly pauses = new Map<NodeId, TraceEvent>();
  /** The partitions that have not healed. */
  readonly partitions: TraceEvent[] = [];
  /** The messages that the user has dropped. */
  readonly dropped: TraceEvent[] = [];
  /** The first message that a crash or a partition has lost since the user's first fault. */
  firstLoss: TraceEvent | null = null;
  /** The times of the user's latest and first faults. */
  editedAt: Micros | null = null;
  firstEditedAt: Micros = Infinity;
  /** The time of the latest execution. */
  executedAt: Micros = 0;
  /** By node: its `leads` fact, while it believes that it leads. */
  private readonly leaders = new Map<NodeId, TraceEvent>();
  /** The `stands` facts since the latest election: their number, and each node's latest. */
  candidacies = { count: 0, byNode: new Map<NodeId, TraceEvent>() };
  /** By node and receiver: the number of messages that its queues have dropped, and the latest. */
  readonly overflows = new Map<string, { readonly count: number; readonly last: TraceEvent }>();
  /** By client and operation: the latest call that has ended. The latest of all comes last. */
  readonly results = new Map<string, Call>();
  /** By request or job: the index of its latest execution. */
  readonly executed = new Map<string, number>();
  readonly ended = { all: 0, ok: 0 };
  /** By client and operation: the number of calls that have succeeded. */
  readonly successes = new Map<string, number>();
  /** By node: the latest decision or belief that it has reported. The latest of all comes last. */
  readonly reports = new Map<NodeId, TraceEvent>();
  /** By node: the latest message of each type that it has received. The latest comes last. */
  readonly received = new Map<NodeId, Map<string, TraceEvent>>();
  /** The latest partition that has healed. */
  healed: TraceEvent | null = null;
  /** By node and receiver: the index of the latest message. */
  readonly sent = new Map<NodeId, Map<NodeId, number>>();

  /** By the index of a message: its name. */
  private readonly names = new Map<number, string>();

  constructor(
    private readonly telling: Telling,
    readonly nodes: readonly Pick<NodeSpec, 'name' | 'group'>[],
  ) {
    this.stops = new Stops(telling);
  }

  /** True for an operation that a node repeats for as long as it runs, such as `receive`. */
  isRoutine({ name, command }: Call): boolean {
    return !command && this.telling.guide.steps?.routine?.includes(name) === true;
  }

  /** "A’s “get car”". Naming is slow, and an outcome is worded at every instant. */
  nameMessage(sender: NodeId, send: number): string {
    return getOrAdd(this.names, send, () => {
      const name = quoteMessage(send, this.telling);
      return name.startsWith(`“${sender}’s `) ? name : `${nameNode(sender)}’s ${name}`;
    });
  }

  /** Returns the `leads` fact of the latest leader that is up. */
  findLeader(): TraceEvent | undefined {
    const leaders = [...this.leaders.values()].sort((a, b) => b.index - a.index);
    return leaders.find(({ node }) => this.telling.scene.getStatus(node) === 'up');
  }

  seeEdit(at: Micros): void {
    this.editedAt = at;
    this.firstEditedAt = Math.min(this.firstEditedAt, at);
  }

  see(event: TraceEvent): void {
    const { kind, node } = event;
    // An edit without a time is no action of the live run.
    if (event.why === 'you') this.seeEdit(event.at);
    this.stops.see(event);
    this.locks.see(event);
    const isLoss = kind === 'lose' && (event.why === 'down' || event.why === 'partition');
    if (isLoss && this.editedAt !== null) this.firstLoss ??= event;
    if (kind === 'fact') this.seeFact(event);
    else if (kind === 'end') this.seeResult(event);
    else if (kind === 'send')
      getOrAdd(this.sent, node, () => new Map()).set(event.peer, event.index);
    else if (kind === 'deliver')
      setLast(
        getOrAdd(this.received, node, () => new Map()),
        event.type,
        event,
      );
    else if (kind === 'lose' && event.why === 'you') this.dropped.push(event);
    else if (kind === 'partition') this.partitions.push(event);
    else if (kind === 'heal') this.healed = this.partitions.splice(0).at(-1) ?? this.healed;
    else if (kind === 'pause') this.pauses.set(node, event);
    else if (kind === 'crash') {
      this.crashes.set(node, event);
      this.leaders.delete(node);
      this.reports.delete(node);
    }
  }

  private seeFact(event: TraceEvent): void {
    const { type, node } = event;
    if (type === 'executed') {
      setLast(this.executed, String(getFields(event.data)['request']), event.index);
      this.executedAt = event.at;
    }
    if (type === 'stands' || type === 'resigns') this.leaders.delete(node);
    if (type === 'stands') {
      this.candidacies.count++;
      this.candidacies.byNode.set(node, event);
    } else if (type === 'leads') {
      this.leaders.set(node, event);
      this.candidacies = { count: 0, byNode: new Map() };
    } else if (type === 'dropped' && getFields(event.data)['why'] === 'full') {
      const key = `${node} ${String(getFields(event.data)['to'])}`;
      this.overflows.set(key, { count: (this.overflows.get(key)?.count ?? 0) + 1, last: event });
    } else if (REPORTS.includes(type) && tellFact(event, this.telling.guide)) {
      setLast(this.reports, node, event);
    }
  }

  private seeResult(end: TraceEvent): void {
    const call = this.telling.scene.findCall(end);
    if (!call) return;
    this.ended.all++;
    const key = `${call.node} ${call.name}`;
    if (!this.isRoutine(call)) setLast(this.results, key, call);
    if (end.why !== 'ok') return;
    this.ended.ok++;
    this.successes.set(key, (this.successes.get(key) ?? 0) + 1);
  }
}

/** Also moves the entry to the end. */
export function setLast<Value>(map: Map<string, Value>, key: string, value: Value): void {
  map.delete(key);
  map.set(key, value);
}
