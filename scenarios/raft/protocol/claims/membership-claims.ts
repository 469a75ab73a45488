/**
 * Claims about membership changes: there is at most one majority at a time, and always at least
 * one.
 */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { stateUntilDecided, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { COMMITTED_ON_BOTH_SIDES, NOTHING_COMMITS_MEANWHILE } from './claim-words.ts';
import { COMMIT_EVENTS, Commits } from './commits.ts';
import { hasEntry, LOG_FACTS, Logs, serializeLog, type Branch } from './logs.ts';
import { describeEntry, getField, getNumber, isCommand } from './facts.ts';

export function committedOnBothSides(): Claim {
  return {
    ...COMMITTED_ON_BOTH_SIDES,
    memory: { eventKinds: ['partition', 'heal', ...LOG_FACTS, ...COMMIT_EVENTS] },
    monitor: (onBreach) => new CommittedOnBothSides(onBreach),
  };
}

/**
 * Violated if the sides of a partition commit commands on diverging logs. Commits on one log are
 * harmless: a leader may count acknowledgements from before the partition. An entry counts as
 * committed only by the first server that applies it.
 */
class CommittedOnBothSides implements Monitor {
  private readonly commits = new Commits();
  private readonly logs = new Logs();
  private partitions: ActivePartition[] = [];
  /** Commands that were appended during a partition. */
  private readonly taken = new Set<string>();
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind === 'partition')
      this.partitions.push({ started: event.index, sides: getSides(event) });
    if (event.kind === 'heal') this.partitions = [];
    if (event.kind !== 'fact' && event.kind !== 'crash') return;
    this.logs.see(event);
    const isCommitted = this.commits.see(event) !== null;
    if (this.partitions.length === 0 || !isClientCommand(event)) return;
    if (event.type === 'appended') this.taken.add(event.text);
    if (isCommitted) for (const partition of this.partitions) this.commit(event, partition);
  }

  state(): Json {
    const partitions = this.partitions.map(({ sides }) =>
      sides.map(({ nodes, commits }) => [
        new Set(nodes),
        commits.map(({ log }) => serializeLog(log)),
      ]),
    );
    return stateUntilDecided(this.broken, [this.commits, this.logs, partitions]);
  }

  verdict(): Judgement {
    const taken = this.taken.size;
    if (this.broken) return { ...this.broken, premises: Math.max(1, taken) };
    const commands = count(taken, 'command');
    const sentence = `${commands} accepted during a partition, with no rival commits.`;
    return holds(taken ? sentence : 'No server accepted a command during a partition.', taken);
  }

  private commit(event: TraceEvent, { started, sides }: ActivePartition): void {
    const side = sides.find(({ nodes }) => nodes.includes(event.node));
    const log = this.logs.upTo(event.node, getNumber(event, 'index'));
    if (!side || !log) return;
    side.commits.push({ event, log });
    const others = sides.flatMap((one) => (one === side ? [] : one.commits));
    const first = others.find((other) => isDiverging(log, other.log))?.event;
    if (!first) return;
    const one = `${first.node} committed ${describeEntry(first)}`;
    const sentence =
      `${one}, and ${event.node} committed ` + `${describeEntry(event)} on the other side.`;
    const found = violated(sentence, [started, first.index, event.index]);
    this.broken = keepFirst(this.broken, found, this.onBreach, started);
  }
}

interface ActivePartition {
  readonly started: number;
  readonly sides: readonly { readonly nodes: readonly NodeId[]; readonly commits: Commit[] }[];
}

interface Commit {
  readonly event: TraceEvent;
  /** The log up to the committed entry. */
  readonly log: Branch;
}

function isDiverging(one: Branch, other: Branch): boolean {
  return !hasEntry(one, other.index, other.text) && !hasEntry(other, one.index, one.text);
}

function getSides(event: TraceEvent): ActivePartition['sides'] {
  const groups = (getField(event, 'groups') ?? []) as readonly (readonly NodeId[])[];
  return groups.map((nodes) => ({ nodes, commits: [] }));
}

/** True for a client's command. Operator requests are in the log too, but do not count. */
function isClientCommand(event: TraceEvent): boolean {
  return isCommand(event) && getField(event, 'configuration') === null;
}

export function nothingCommitsMeanwhile(): Claim {
  return {
    ...NOTHING_COMMITS_MEANWHILE,
    memory: { eventKinds: ['begin', ...LOG_FACTS, ...COMMIT_EVENTS] },
    monitor: () => new NothingCommitsMeanwhile(),
  };
}

/**
 * Violated if a commit has to wait for the new server after a crash. Checks commands that are
 * pending at the crash, or that arrive before the new server has the log.
 */
class NothingCommitsMeanwhile implements Monitor {
  private readonly commits = new Commits();
  private readonly logs = new Logs();
  private newServer: NodeId | null = null;
  /** The commit index when the new server was added. */
  private lacked = 0;
  private committed = 0;
  /** True if the new server became a voter while it lacked the log. */
  private votesEarly = false;
  private readonly clients = new Set<NodeId>();
  private hasCommittedSinceCrash = false;
  private crash: TraceEvent | null = null;
  /** The event in which the leader accepted each command, by entry text. */
  private readonly taken = new Map<string, TraceEvent>();
  private readonly open = new Set<string>();
  private without = 0;
  private broken: Judgement | null = null;

  see(event: TraceEvent): void {
    if (event.kind === 'begin') this.clients.add(event.node);
    if (event.kind === 'begin' && this.newServer === null) this.add(getNewServer(event));
    if (event.kind !== 'fact' && event.kind !== 'crash') return;
    this.logs.see(event);
    const commit = this.commits.see(event);
    const { newServer } = this;
    const isOldServer = event.node !== newServer && !this.clients.has(event.node);
    if (event.type === 'appended' && hasVoter(event, newServer) && this.isBehind())
      this.votesEarly = true;
    if (event.kind === 'crash' && isOldServer && this.isBehind()) this.crash ??= event;
    if (event.type === 'appended' && isClientCommand(event)) this.take(event);
    if (commit) this.commit(event, commit.index);
  }

  state(): Json {
    const { commits, logs, newServer, lacked, committed, crash, votesEarly, clients } = this;
    const entries = [toKeySet(this.taken), this.open];
    const since = [newServer, lacked, committed, crash !== null, this.hasCommittedSinceCrash];
    return stateUntilDecided(this.broken, [commits, logs, since, entries, votesEarly, clients]);
  }

  verdict(run: RunEnd): Judgement {
    const { crash, without, open } = this;
    if (!crash) return holds('No server crashed while a new one lacked the log.', 0);
    if (this.broken) return this.broken;
    const words = count(without, 'command');
    const done = `After ${crash.node} crashed, ${words} committed without ${this.newServer ?? ''}.`;
    if (!this.votesEarly || this.hasCommittedSinceCrash || open.size === 0)
      return holds(done, without);
    const sentence = `No command was committed after ${crash.node} crashed.`;
    return judgeMissingEvent(sentence, run, { witness: [crash.index], premises: open.size });
  }

  private add(newServer: NodeId | null): void {
    this.newServer = newServer;
    this.lacked = this.committed;
  }

  private isBehind(): boolean {
    return this.newServer !== null && this.logs.of(this.newServer).index < this.lacked;
  }

  /** Records only the first append, which is the leader's. */
  private take(event: TraceEvent): void {
    if (this.taken.has(event.text)) return;
    this.taken.set(event.text, event);
    if (!this.crash || this.isBehind()) this.open.add(event.text);
  }

  private commit(event: TraceEvent, index: number): void {
    const { newServer, crash } = this;
    this.committed = Math.max(this.committed, index);
    if (crash && isClientCommand(event)) this.hasCommittedSinceCrash = true;
    if (!this.open.delete(event.text) || !crash || !newServer) return;
    const taken = this.taken.get(event.text) ?? event;
    if (!hasEntry(this.logs.of(newServer), index, event.text)) this.without++;
    else if (this.votesEarly) {
      const time = formatRoundedTime(event.at - taken.at);
      const wait = `a command took ${time} to commit, by when ${newServer} had it`;
      const sentence = `${crash.node} crashed, and ${wait}.`;
      const witness = [crash.index, taken.index, event.index].sort((a, b) => a - b);
      this.broken ??= violated(sentence, witness);
    }
  }
}

function hasVoter(event: TraceEvent, server: NodeId | null): boolean {
  const { voters } = getFields(getField(event, 'configuration'));
  return Array.isArray(voters) && voters.includes(server);
}

function getNewServer(event: TraceEvent): NodeId | null {
  const args = getField(event, 'args') as { readonly newServer?: NodeId } | null;
  return args?.newServer ?? null;
}
