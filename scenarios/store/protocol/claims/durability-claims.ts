/** Durability claims. Acknowledged writes survive, and rejected writes never appear. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { historyClaim } from '../../../../sim-core/checkers/histories/history-claim.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import {
  projectMap,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { eachEventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getField, isFact, getVersion } from './claims.ts';
import {
  ACKNOWLEDGED_WRITE_LOST,
  ANSWERED_IN_THE_END,
  REFUSED_WRITE_NEVER_APPEARS,
} from './words/durability-claim-words.ts';

/**
 * Violated if a call finds an older version of an entry than one that was acknowledged before the
 * call began. Versions are counted per alias.
 */
export function acknowledgedWriteLost(): Claim {
  return {
    ...ACKNOWLEDGED_WRITE_LOST,
    memory: { eventKinds: ['begin', 'end', 'committed', 'read'] },
    monitor: (onBreach) => new LostMonitor(onBreach),
  };
}

interface AcknowledgedWrite {
  readonly write: HistoryOperation;
  readonly version: number;
}

class LostMonitor implements Monitor {
  private readonly history = createHistoryRecorder();
  /** The version that each request wrote. */
  private readonly made = new Map<string, number>();
  /**
   * `newest` has the newest acknowledged write of each alias. `floors` has, for each request, the
   * newest acknowledged write when that request began.
   */
  private readonly newest = new Map<string, AcknowledgedWrite>();
  private readonly floors = new Map<string, AcknowledgedWrite>();
  /** The aliases that each node has written. */
  private readonly stored = new Map<string, Set<string>>();
  /** The aliases of the node that crashed last, until a call finds one of them. */
  private unread: readonly string[] = [];
  private crash = -1;
  private writes = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind === 'crash') this.noteCrash(event);
    if (isFact(event, 'committed')) this.noteCommit(event);
    if (isFact(event, 'committed') || isFact(event, 'read')) this.compare(event);
    const ended = this.history.see(event);
    if (event.kind === 'begin') {
      const newest = this.newest.get(getField(event, 'key'));
      if (newest) this.floors.set(event.request, newest);
    }
    const version = ended?.outcome === 'ok' ? this.made.get(ended.request) : undefined;
    if (ended && version !== undefined) this.acknowledge({ write: ended, version });
  }

  state(): Json {
    const versions = [this.newest, this.floors].map((writes) =>
      projectMap(writes, ({ version }) => version),
    );
    return stateUntilDecided(this.broken, [this.history, this.made, versions]);
  }

  verdict(): Judgement {
    const summary = `${count(this.writes, 'write')} acknowledged, none lost.`;
    const sentence = this.writes === 0 ? 'No write was acknowledged.' : summary;
    const key = this.unread.find((one) => this.newest.has(one));
    const blindSpot = `No call has read “${key}” since the crash.`;
    return this.broken ?? { ...holds(sentence, this.writes), ...(key && { blindSpot }) };
  }

  private noteCrash({ index, node }: TraceEvent): void {
    this.crash = index;
    this.unread = [...(this.stored.get(node) ?? this.unread)];
  }

  private noteCommit(event: TraceEvent): void {
    this.made.set(event.request, getVersion(event));
    const keys = this.stored.get(event.node) ?? new Set();
    this.stored.set(event.node, keys.add(getField(event, 'key')));
  }

  private acknowledge(done: AcknowledgedWrite): void {
    this.writes++;
    const { key } = done.write;
    if ((this.newest.get(key)?.version ?? 0) < done.version) this.newest.set(key, done);
  }

  /** Checks the version that a call found. A write of version n found version n − 1. */
  private compare(event: TraceEvent): void {
    const floor = this.floors.get(event.request);
    const found = isFact(event, 'read') ? getVersion(event) : getVersion(event) - 1;
    if (floor && this.unread.includes(floor.write.key)) this.unread = [];
    if (!floor || floor.version <= found) return;
    const { node, name, key, ended } = floor.write;
    const acknowledged = `${node}'s ${name} of ${key} was acknowledged`;
    const sentence = `${acknowledged}, but a later call found ${event.node} without it.`;
    const crashed = this.crash > ended ? [this.crash] : [];
    const loss = violated(sentence, [ended, ...crashed, event.index], this.writes);
    this.broken = keepFirst(this.broken, loss, this.onBreach, ended);
  }
}

/**
 * Violated if a client reads a value that only rejected writes contained. Uses only the clients'
 * requests and replies.
 */
export function refusedWriteNeverAppears(): Claim {
  return historyClaim(REFUSED_WRITE_NEVER_APPEARS, (operations) => {
    const rejected = operations.filter(({ error }) => error === 'no_memory');
    for (const write of rejected) {
      const read = operations.find((operation) => returns(operation, write));
      if (!read || operations.some((operation) => mayHaveWritten(operation, write))) continue;
      const rejection = `${write.node} got no_memory for its ${write.name} of ${write.key}`;
      return violated(`${rejection}, but ${read.node} read the value.`, [write.ended, read.ended]);
    }
    const sentence = `${count(rejected.length, 'write')} rejected and never read.`;
    if (rejected.length === 0) return holds('No write was rejected.', 0);
    const isRead = rejected.some((write) => operations.some((one) => readsAfter(one, write)));
    const vacuity = 'No call has read the key of a rejected write.';
    return { ...holds(sentence, rejected.length), ...(!isRead && { vacuity }) };
  });
}

function readsAfter(read: HistoryOperation, { key, begun }: HistoryOperation): boolean {
  return read.name === 'get' && read.key === key && read.outcome !== 'info' && read.ended > begun;
}

function returns(read: HistoryOperation, { key, args }: HistoryOperation): boolean {
  return read.name === 'get' && read.key === key && read.value === args['content'];
}

function mayHaveWritten(operation: HistoryOperation, { key, args }: HistoryOperation): boolean {
  return (
    operation.outcome !== 'fail' &&
    operation.key === key &&
    operation.args['content'] === args['content']
  );
}

/** @param clients the nodes that must get a reply when they read their entry */
export function answeredInTheEnd(clients: readonly string[]): Claim {
  return eachEventually(ANSWERED_IN_THE_END, clients, () => ({
    shows: ({ name, outcome }) => name === 'get' && outcome !== 'info',
    fine: () => 'Every client got a reply.',
    otherwise: (who) => `${who} never got a reply to a read.`,
  }));
}
