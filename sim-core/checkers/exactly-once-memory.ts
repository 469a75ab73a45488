/**
 * Exactly once, with a memory. The ledger of `requests.ts` follows every message by its causes, to
 * say why; a search through states has no causes, and asks only whether. So this goes by the ids of
 * requests, and forgets what became of the messages of one that has been carried out.
 */
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { TraceEvent } from '../trace/event.ts';
import { holds, unknown, violated, type Judgement, type Monitor, type RunEnd } from './claim.ts';
import { asData } from './kept.ts';
import type { Memory } from './memory.ts';
import { stated } from './stated.ts';

/** What is not to become of a request. */
export interface Forbidden {
  readonly twice?: 'in one server’s life' | 'anywhere';
  readonly lost?: true;
  readonly answeredUnexecuted?: true;
}

export function requestsMemory(forbidden: Forbidden): Memory {
  const { lost, answeredUnexecuted } = forbidden;
  const messages = ['begin', 'end', 'send', 'duplicate', 'deliver', 'lose', 'recalled'] as const;
  return {
    looksAt: ['executed', 'crash', ...(lost || answeredUnexecuted ? messages : [])],
    monitor: () => new RequestsById(forbidden),
  };
}

/** A request that has been asked, and not carried out. */
type Asked = {
  readonly client: NodeId;
  /** Its client's last call: the node and number of one that is open, else how it ended. */
  call: readonly [NodeId, number] | 'unknown' | 'answered' | null;
  /** Whether a message about it has come back to its client, and how many are on their way out. */
  isAnswered: boolean;
  underway: number;
};

class RequestsById implements Monitor {
  private readonly asked = new Map<string, Asked>();
  /** Those that were carried out, or answered from memory. */
  private readonly done = new Set<string>();
  /** By server, since its last crash; under '' where it is all one which server. */
  private readonly executed = new Map<NodeId, Set<string>>();
  private isBroken = false;
  private executions = 0;

  constructor(private readonly forbidden: Forbidden) {}

  see(event: TraceEvent): void {
    const { kind, node, request } = event;
    const executed = stated(event, 'executed');
    const done = executed ?? stated(event, 'recalled');
    if (executed) this.execute(node, executed.request);
    if (done) this.finish(done.request);
    else if (kind === 'crash') this.executed.delete(node);
    else if (kind === 'end') this.end(event);
    else if (request !== '' && !this.done.has(request)) this.follow(event);
  }

  kept(): Json {
    if (this.isBroken) return 'violated';
    const { asked, done, executed } = this;
    return asData({ asked, done, executed });
  }

  verdict({ cut }: RunEnd): Judgement {
    if (this.isBroken) return violated('A request was not carried out exactly once.', []);
    const missing = this.forbidden.lost ? [...this.asked.values()].filter(isMissing) : [];
    const premises = Math.max(this.done.size, this.executions);
    if (missing.length === 0) return holds('No request has come to harm.', premises);
    const sentence = 'A request was never carried out.';
    const mayCome = cut || missing.every(({ underway }) => underway > 0);
    return mayCome ? unknown(sentence) : violated(sentence, []);
  }

  private execute(node: NodeId, request: string): void {
    const { twice } = this.forbidden;
    if (!twice) return;
    this.executions++;
    const where = twice === 'anywhere' ? '' : node;
    const before = this.executed.get(where) ?? new Set();
    if (before.has(request)) this.isBroken = true;
    this.executed.set(where, before.add(request));
  }

  private finish(request: string): void {
    this.asked.delete(request);
    if (this.forbidden.lost || this.forbidden.answeredUnexecuted) this.done.add(request);
  }

  /** All but a sending are told on the receiver's line. */
  private follow({ kind, node, peer, request, n }: TraceEvent): void {
    const [from, to] = kind === 'send' || kind === 'begin' ? [node, peer] : [peer, node];
    const setsOut = kind === 'send' || kind === 'duplicate';
    if (!this.asked.has(request) && (setsOut || kind === 'begin')) {
      this.asked.set(request, { client: from, call: null, isAnswered: false, underway: 0 });
    }
    const asked = this.asked.get(request);
    if (!asked) return;
    if (kind === 'begin') asked.call = [node, n];
    else if (from !== asked.client && to === asked.client) asked.isAnswered ||= kind === 'deliver';
    else asked.underway = Math.max(0, asked.underway + (setsOut ? 1 : -1));
  }

  /** A client that says by itself that it failed was not answered. */
  private end({ node, n, why }: TraceEvent): void {
    for (const asked of this.asked.values()) {
      if (!Array.isArray(asked.call) || asked.call[0] !== node || asked.call[1] !== n) continue;
      asked.call = why === 'info' ? 'unknown' : 'answered';
      const isTold = why === 'ok' || (why === 'fail' && asked.isAnswered);
      if (isTold && this.forbidden.answeredUnexecuted) this.isBroken = true;
    }
  }
}

function isMissing({ call, isAnswered }: Asked): boolean {
  return call === null ? !isAnswered : call !== 'answered';
}
