/**
 * Request ledger. For each request it records the client, the outcome of every message, and the
 * nodes that executed it or sent a cached reply. A request and its replies share one id, and are
 * distinguished by their direction relative to the client:
 *
 *     client A ──out──> S1 ──on──> S2 (executes it)
 *        ^               |
 *        +─────back──────+
 *
 * The ledger processes each event once. It follows causes and never looks at message types, so it
 * works with any protocol.
 */
import type { NodeId } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';
import type { RecorderNeeds, TraceEvent } from '../../trace/event.ts';
import { createHistoryRecorder, HISTORY_EVENTS, type HistoryOperation } from './history.ts';
import { readFact } from '../claims/stated.ts';

export interface RequestRecord {
  readonly request: string;
  /**
   * The node that began the operation or first sent the request, or ''. `asked` is the index of
   * that event, or -1.
   */
  client: NodeId;
  asked: number;
  /** The client's operation, or the last one if the client called several times. */
  operation: HistoryOperation | null;
  /** All messages for the request, in send order. */
  readonly copies: RequestCopy[];
  readonly executed: Execution[];
  /** Cached replies. */
  readonly recalled: Execution[];
}

/** A message for a request: either the original or a network duplicate. */
export interface RequestCopy {
  /** Index of the event that created this copy. `sent` is the index of the original send. */
  readonly event: number;
  readonly sent: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** From the client (`out`), to the client (`back`), or between other nodes (`on`). */
  readonly direction: 'out' | 'back' | 'on';
  fate: 'underway' | 'delivered' | 'lost';
  /** The event and time of the delivery or loss, and the reason for a loss. */
  decided: number;
  at: Instant;
  why: string;
}

export interface Execution {
  readonly node: NodeId;
  /** Number of earlier crashes of the node. */
  readonly life: number;
  readonly event: number;
  /** The message that triggered the execution, if the chain of causes leads to one. */
  readonly trigger: RequestCopy | null;
}

interface Crash {
  readonly event: number;
  readonly at: Instant;
  /** Number of crashes, including this one. */
  readonly lives: number;
}

/** The kinds of events through which a message is followed within a node. */
const FOLLOWED_KINDS = ['take', 'step', 'call', 'open', 'deliver'] as const;

/** The needs of a monitor that reads events only through a ledger. */
export const LEDGER_NEEDS: RecorderNeeds = {
  eventKinds: [
    ...HISTORY_EVENTS,
    ...FOLLOWED_KINDS,
    'send',
    'duplicate',
    'lose',
    'crash',
    'recalled',
  ],
  ignoresPayloadText: true,
};

export class RequestLedger {
  private readonly records = new Map<string, RequestRecord>();
  private readonly crashes = new Map<NodeId, Crash>();
  private readonly history = createHistoryRecorder();
  /** The copies of each message, by send event and copy number. */
  private readonly copies = new Map<number, Map<number, RequestCopy>>();
  /** For each event, the message whose delivery led to it within the node. */
  private readonly trigger = new Map<number, RequestCopy>();

  /** Records the event. Returns the request that it executes, recalls or completes, if any. */
  see(event: TraceEvent): RequestRecord | null {
    const ended = this.history.see(event);
    switch (event.kind) {
      case 'begin':
        this.begin(event);
        return null;
      case 'end':
        return ended === null ? null : (this.records.get(ended.request) ?? null);
      case 'send':
      case 'duplicate':
        this.addCopy(event);
        return null;
      case 'deliver':
      case 'lose':
        this.decide(event);
        break;
      case 'crash':
        this.crash(event);
        return null;
      case 'fact':
        return this.addExecution(event);
    }
    this.follow(event);
    return null;
  }

  /** All requests, in order of first appearance. */
  get all(): RequestRecord[] {
    return [...this.records.values()];
  }

  /** Returns the last crash of a node, if any. */
  lastCrash(node: NodeId): Crash | undefined {
    return this.crashes.get(node);
  }

  private record(request: string): RequestRecord {
    const known = this.records.get(request);
    if (known) return known;
    const lists = { copies: [], executed: [], recalled: [] };
    const record = { request, client: '', asked: -1, operation: null, ...lists };
    this.records.set(request, record);
    return record;
  }

  private begin({ request, node, index }: TraceEvent): void {
    if (request === '') return;
    const record = this.record(request);
    record.operation = this.history.operations.at(-1) ?? null;
    setClient(record, node, index);
  }

  /** A duplicate is recorded on the receiver's lane, with the original send as its cause. */
  private addCopy(event: TraceEvent): void {
    const { kind, request, index, cause, copy, at } = event;
    if (request === '') return;
    const isSent = kind === 'send';
    const [from, to] = isSent ? [event.node, event.peer] : [event.peer, event.node];
    const record = this.record(request);
    setClient(record, from, index);
    const direction = from === record.client ? 'out' : to === record.client ? 'back' : 'on';
    const sent = isSent ? index : cause;
    const undecided = { fate: 'underway', decided: index, at, why: '' } as const;
    const created: RequestCopy = { event: index, sent, from, to, direction, ...undecided };
    record.copies.push(created);
    const copies = this.copies.get(sent) ?? new Map<number, RequestCopy>();
    this.copies.set(sent, copies.set(copy, created));
  }

  private decide({ kind, cause, copy, index, at, why }: TraceEvent): void {
    const decided = this.copies.get(cause)?.get(copy);
    if (!decided) return;
    Object.assign(decided, { decided: index, at, why });
    decided.fate = kind === 'deliver' ? 'delivered' : 'lost';
    if (kind === 'deliver') this.trigger.set(index, decided);
  }

  /** Follows a message within a node, as it is taken, processed and passed to another part. */
  private follow({ kind, cause, index }: TraceEvent): void {
    const trigger = FOLLOWS.has(kind) ? this.trigger.get(cause) : undefined;
    if (trigger) this.trigger.set(index, trigger);
  }

  private crash({ node, index, at }: TraceEvent): void {
    this.crashes.set(node, { event: index, at, lives: this.countCrashes(node) + 1 });
  }

  private countCrashes(node: NodeId): number {
    return this.crashes.get(node)?.lives ?? 0;
  }

  /**
   * Records an execution or a cached reply. The trigger is dropped if it belongs to another
   * request, because a step that handles one request may report a fact about another.
   */
  private addExecution(event: TraceEvent): RequestRecord | null {
    const executed = readFact(event, 'executed');
    const done = executed ?? readFact(event, 'recalled');
    if (done === null) return null;
    const record = this.record(done.request);
    const { node, index, cause } = event;
    const trigger = this.trigger.get(cause) ?? null;
    const isSameRequest = trigger !== null && record.copies.includes(trigger);
    (executed ? record.executed : record.recalled).push({
      node,
      life: this.countCrashes(node),
      event: index,
      trigger: isSameRequest ? trigger : null,
    });
    return record;
  }
}

const FOLLOWS: ReadonlySet<string> = new Set(FOLLOWED_KINDS);

function setClient(record: RequestRecord, client: NodeId, event: number): void {
  if (record.asked >= 0) return;
  record.client = client;
  record.asked = event;
}
