/**
 * Exactly-once monitor for model checking. The ledger in `requests.ts` follows every message by its
 * causes in order to explain a violation. The model checker has no causes and needs only the
 * outcome. This monitor therefore tracks request ids, and forgets a request's messages once the
 * request has been executed.
 */
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { TraceEvent } from '../trace/event.ts';
import {
  holds,
  unknown,
  violated,
  type Judgement,
  type Monitor,
  type RunEnd,
} from './claims/claim.ts';
import { serializeState } from './claims/monitor-state.ts';
import type { ClaimMemory } from './claims/memory.ts';
import { readFact } from './claims/stated.ts';

/** Outcomes of a request that violate the claim. */
export interface ForbiddenOutcomes {
  readonly twice?: 'in one server’s life' | 'anywhere';
  readonly lost?: true;
  readonly earlyReply?: true;
}

export function createRequestMemory(forbidden: ForbiddenOutcomes): ClaimMemory {
  const { lost, earlyReply } = forbidden;
  const messages = ['begin', 'end', 'send', 'duplicate', 'deliver', 'lose', 'recalled'] as const;
  return {
    eventKinds: ['executed', 'crash', ...(lost || earlyReply ? messages : [])],
    monitor: () => new RequestMonitor(forbidden),
  };
}

/** A request that has been issued but not executed. */
type PendingRequest = {
  readonly client: NodeId;
  /**
   * The client's last call: node and number while the call is open, otherwise how the call ended.
   */
  call: readonly [NodeId, number] | 'unknown' | 'answered' | null;
  /** True once a reply has reached the client. The next field counts request messages in flight. */
  hasReply: boolean;
  inFlight: number;
};

class RequestMonitor implements Monitor {
  private readonly asked = new Map<string, PendingRequest>();
  /** Requests that were executed or got a cached reply. */
  private readonly done = new Set<string>();
  /** Requests executed by each server since its last crash. The key '' stands for any server. */
  private readonly executed = new Map<NodeId, Set<string>>();
  private isBroken = false;
  private executions = 0;

  constructor(private readonly forbidden: ForbiddenOutcomes) {}

  see(event: TraceEvent): void {
    const { kind, node, request } = event;
    const executed = readFact(event, 'executed');
    const done = executed ?? readFact(event, 'recalled');
    if (executed) this.execute(node, executed.request);
    if (done) this.finish(done.request);
    else if (kind === 'crash') this.executed.delete(node);
    else if (kind === 'end') this.end(event);
    else if (request !== '' && !this.done.has(request)) this.follow(event);
  }

  state(): Json {
    if (this.isBroken) return 'violated';
    const { asked: pending, done, executed } = this;
    return serializeState({ asked: pending, done, executed });
  }

  verdict({ cut }: RunEnd): Judgement {
    if (this.isBroken) return violated('A request was not executed exactly once.', []);
    const missing = this.forbidden.lost ? [...this.asked.values()].filter(isMissing) : [];
    const premises = Math.max(this.done.size, this.executions);
    if (missing.length === 0) return holds('No request was mishandled.', premises);
    const sentence = 'A request was never executed.';
    const mayArrive = cut || missing.every(({ inFlight }) => inFlight > 0);
    return mayArrive ? unknown(sentence) : violated(sentence, []);
  }

  private execute(node: NodeId, request: string): void {
    const { twice } = this.forbidden;
    if (!twice) return;
    this.executions++;
    const scope = twice === 'anywhere' ? '' : node;
    const before = this.executed.get(scope) ?? new Set();
    if (before.has(request)) this.isBroken = true;
    this.executed.set(scope, before.add(request));
  }

  private finish(request: string): void {
    this.asked.delete(request);
    if (this.forbidden.lost || this.forbidden.earlyReply) this.done.add(request);
  }

  /** Message events other than `send` are recorded on the receiver's lane. */
  private follow({ kind, node, peer, request, n }: TraceEvent): void {
    const [from, to] = kind === 'send' || kind === 'begin' ? [node, peer] : [peer, node];
    const isDeparture = kind === 'send' || kind === 'duplicate';
    if (!this.asked.has(request) && (isDeparture || kind === 'begin')) {
      this.asked.set(request, { client: from, call: null, hasReply: false, inFlight: 0 });
    }
    const pending = this.asked.get(request);
    if (!pending) return;
    if (kind === 'begin') pending.call = [node, n];
    else if (from !== pending.client && to === pending.client)
      pending.hasReply ||= kind === 'deliver';
    else pending.inFlight = Math.max(0, pending.inFlight + (isDeparture ? 1 : -1));
  }

  /** A failure that the client reports on its own does not count as a reply. */
  private end({ node, n, why }: TraceEvent): void {
    for (const pending of this.asked.values()) {
      if (!Array.isArray(pending.call) || pending.call[0] !== node || pending.call[1] !== n)
        continue;
      pending.call = why === 'info' ? 'unknown' : 'answered';
      const hasReply = why === 'ok' || (why === 'fail' && pending.hasReply);
      if (hasReply && this.forbidden.earlyReply) this.isBroken = true;
    }
  }
}

function isMissing({ call, hasReply }: PendingRequest): boolean {
  return call === null ? !hasReply : call !== 'answered';
}
