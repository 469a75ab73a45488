/** The shared state of a run: its messages' count and hash, its warnings, and its first error. */
import { createHash } from 'node:crypto';
import { formatNumber } from '../../sim-core/base/text/format.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type { Warning } from '../../sim-core/checkers/workloads/workload.ts';
import type { Effect } from '../../sim-core/kernel/parts/effects.ts';
import { toAddress } from './cluster.ts';
import type { Lives } from './lives.ts';
import { SECOND } from './plan.ts';
import { addId, type WrittenMessage } from './wire.ts';

export type NodeErrorType =
  | 'crash'
  | 'not-json'
  | 'invalid-message'
  | 'invalid-reply'
  | 'no-set-up-reply'
  | 'slow-set-up'
  | 'endless-loop'
  | 'flood'
  | 'unsupported'
  | 'large-integer';

/** A node's misbehaviour, which ends the run. */
export interface NodeError {
  readonly type: NodeErrorType;
  readonly node: string;
  readonly sentence: string;
  /** Equal for two errors that have the same cause, so that shrinking keeps the cause. */
  readonly signature: string;
}

/** What one node has done, to find the source of a flood. */
export interface Activity {
  messages: number;
  timers: number;
  logLines: number;
  characters: number;
}

/** A timer or a line of a log costs less than a message. A long line costs more. */
const COSTS: Activity = { messages: 1, timers: 1 / 4, logLines: 1 / 8, characters: 1 / 1000 };
const NOUNS = [
  ['messages', 'sent', 'messages'],
  ['timers', 'fired', 'timers'],
  ['logLines', 'logged', 'lines'],
  ['characters', 'printed', 'characters'],
] as const;
export const STALE_NOTE = 'answers from an old state';
const MAX_WARNINGS = 5;
const MAX_UNHASHED = 8000;

export class RunState {
  error: NodeError | null = null;
  requests = 0;
  messages = 0;
  /** Messages that no client sent or received. */
  serverMessages = 0;
  /** Steps of all processes. */
  steps = 0;
  /** By service. */
  readonly staleReplies = new Map<string, number>();
  /** Stale replies to a node that owed its client a reply. */
  staleAnswers = 0;
  /** True if lines that a process got one by one might have had another effect as one chunk. */
  couldJoin = false;
  /** What the nodes have done so far, in messages. */
  cost = 0;
  /** Raises the limit on that cost. */
  allowance = 0;
  readonly warnings = new Map<string, Warning>();
  readonly activities = new Map<string, Activity>();
  private readonly hash = createHash('sha256');
  /** Hashing many messages at once is faster. */
  private unhashed = '';

  constructor(
    private readonly nodeCount: number,
    readonly readClock: () => Micros,
    /** Null in a run without kills. */
    readonly lives: Lives | null,
  ) {}

  get fingerprint(): string {
    return this.hash.copy().update(this.unhashed).digest('hex').slice(0, 16);
  }

  /** `sender` differs from `src` if a node forwards a client's message unchanged. */
  send(sender: string, { dest, text }: WrittenMessage): Effect {
    this.unhashed += `${this.readClock()} ${sender} ${text}\n`;
    if (this.unhashed.length > MAX_UNHASHED) {
      this.hash.update(this.unhashed);
      this.unhashed = '';
    }
    if (!isClient(sender) && !isClient(dest)) this.serverMessages++;
    const line = addId(text, this.messages++);
    const payload = this.lives ? { line, ...this.lives.stamp(sender, this.readClock()) } : { line };
    return { type: 'send', params: [{ to: toAddress(dest), type: 'message', payload }] };
  }

  /** @param cause tells errors of one type apart, and is the same in a shrunk run */
  fail(type: NodeErrorType, node: string, sentence: string, cause = ''): void {
    this.error ??= { type, node, sentence, signature: `${type} ${cause}` };
  }

  /** Keeps the first warning of each kind. */
  warn(kind: string, describe: () => string): void {
    if (this.warnings.size < MAX_WARNINGS && !this.warnings.has(kind))
      this.warnings.set(kind, { kind, sentence: describe() });
  }

  /**
   * Ends the run if the nodes have done too much. The limit grows with the requests and the time,
   * and allows every node to pass every request to every other node, with retries.
   */
  charge(activity: Activity, kind: keyof Activity, amount: number): void {
    activity[kind] += amount;
    this.cost += COSTS[kind] * amount;
    const pairs = this.nodeCount * this.nodeCount;
    const seconds = this.readClock() / SECOND;
    const limit = 250_000 + (500 + 4 * pairs) * this.requests + 200 * pairs * seconds;
    if (this.cost > limit + this.allowance) this.reportFlood(seconds);
  }

  private reportFlood(seconds: number): void {
    const shares = [...this.activities].flatMap(([node, activity]) =>
      NOUNS.map(([kind, verb, noun]) => ({
        node,
        cost: COSTS[kind] * activity[kind],
        text: `${verb} ${formatNumber(activity[kind])} ${noun}`,
      })),
    );
    const { node, text } = shares.reduce((most, one) => (one.cost > most.cost ? one : most));
    const sentence =
      `${node} floods the run: it ${text} in ${seconds.toFixed(2)} s, ` +
      `for ${formatNumber(this.requests)} ${this.requests === 1 ? 'request' : 'requests'}. ` +
      'Look for a loop, or for messages that cause each other without end.';
    this.fail('flood', node, sentence);
  }
}

export function isClient(name: string): boolean {
  return name.startsWith('c');
}
