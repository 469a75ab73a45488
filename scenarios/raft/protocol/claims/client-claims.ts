/** Claims about replies to clients: from a partitioned leader, and for a retried lock request. */
import { canonical, type Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Micros } from '../../../../sim-core/base/time.ts';
import {
  holds,
  keepFirst,
  reportFirst,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { executedAtMostOnce } from '../../../../sim-core/checkers/exactly-once.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import {
  serializeState,
  projectMap,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { bySession } from './by-session.ts';
import {
  APPLIED_TWICE,
  COMMITTED_IN_MINORITY,
  MINORITY_ENTRY_DELETED,
  MINORITY_CLIENT_GETS_NO_REPLY,
  MINORITY_CLIENT_NOT_ACKED,
  REFUSED_BY_OWN_LOCK,
} from './claim-words.ts';
import { LOG_FACTS, Logs } from './logs.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { describeEntry, getField, getNumber, isCommand, isFact } from './facts.ts';

const PARTITION_EVENTS = ['partition', 'heal'] as const;
const PROCESS_EVENTS = ['crash', 'pause', 'resume'] as const;
const CLIENT_EVENTS = [...PARTITION_EVENTS, ...PROCESS_EVENTS, 'begin', 'end', 'noticed'] as const;

/** The groups of the partition that a claim is about. By default, it is about the first one. */
type Sides = readonly (readonly NodeId[])[];

/** Tracks the events at which the partition started and healed. Each is -1 until it happens. */
class PartitionTracker {
  started = -1;
  healed = -1;

  constructor(private readonly sides?: Sides) {}

  see(event: TraceEvent): void {
    const { kind, index } = event;
    if (kind === 'partition' && this.started < 0 && this.hasSides(event)) this.started = index;
    if (kind === 'heal' && this.started >= 0 && this.healed < 0) this.healed = index;
  }

  get isActive(): boolean {
    return this.started >= 0 && this.healed < 0;
  }

  state(): Json {
    return [this.started >= 0, this.healed >= 0];
  }

  private hasSides(event: TraceEvent): boolean {
    return !this.sides || canonical(getField(event, 'groups')) === canonical(this.sides);
  }
}

/** Recognises the commands that a server accepts as leader, rather than copies as a follower. */
class OwnCommands {
  term = 0;

  constructor(private readonly leader: NodeId) {}

  /** Returns true if the event appends such a command. */
  see(event: TraceEvent): boolean {
    if (event.node !== this.leader) return false;
    if (isFact(event, 'leads')) this.term = getNumber(event, 'term');
    return isFact(event, 'appended') && isCommand(event) && getNumber(event, 'term') === this.term;
  }

  state(): Json {
    return this.term;
  }
}

/** @param leader the leader on the minority side of the partition */
export function committedInMinority(leader: NodeId, sides?: Sides): Claim {
  return {
    ...COMMITTED_IN_MINORITY,
    memory: { eventKinds: [...PARTITION_EVENTS, 'appended', 'leads', 'applied'] },
    monitor(onBreach) {
      const partition = new PartitionTracker(sides);
      const commands = new OwnCommands(leader);
      const accepted = new Map<string, number>();
      let broken: Judgement | null = null;
      return {
        see(event) {
          partition.see(event);
          const isAccepted = commands.see(event);
          if (!partition.isActive || !isFact(event, event.type)) return;
          if (isAccepted) accepted.set(event.text, event.index);
          const from = accepted.get(event.text);
          if (event.type !== 'applied' || from === undefined) return;
          const sentence = `${event.node} applied ${describeEntry(event)} during the partition.`;
          const found = violated(sentence, [partition.started, from, event.index], accepted.size);
          broken = keepFirst(broken, found, onBreach, event.text);
        },
        state: () => stateUntilDecided(broken, [partition, commands, toKeySet(accepted)]),
        verdict: () => broken ?? holds(describeAccepted(leader, accepted.size), accepted.size),
      };
    },
  };
}

function describeAccepted(leader: NodeId, accepted: number): string {
  if (accepted === 0) return describeNoneAccepted(leader);
  return `${leader} accepted ${count(accepted, 'command')} while partitioned and committed none.`;
}

function describeNoneAccepted(leader: NodeId): string {
  return `${leader} accepted nothing while partitioned.`;
}

export function minorityEntryDeleted(leader: NodeId, sides?: Sides): Claim {
  return {
    ...MINORITY_ENTRY_DELETED,
    memory: { eventKinds: [...PARTITION_EVENTS, ...LOG_FACTS, 'leads', 'applied'] },
    monitor: () => new MinorityEntryDeleted(leader, new PartitionTracker(sides)),
  };
}

class MinorityEntryDeleted implements Monitor {
  private readonly commands: OwnCommands;
  private readonly logs = new Logs();
  /** Entries accepted during the partition, with the events that appended and deleted them. */
  private readonly accepted = new Map<string, { readonly event: number; deleted: number }>();
  private applied: { readonly words: string; readonly event: number } | null = null;
  /** Until a later term commits an entry, the leader may still commit its own after the heal. */
  private isDoomed = false;

  constructor(
    private readonly leader: NodeId,
    private readonly partition: PartitionTracker,
  ) {
    this.commands = new OwnCommands(leader);
  }

  see(event: TraceEvent): void {
    this.partition.see(event);
    if (event.kind !== 'fact') return;
    const removed = this.logs.see(event);
    if (event.node === this.leader) {
      for (const { text } of removed) this.delete(text, event.index);
    }
    if (this.commands.see(event) && this.partition.isActive) {
      this.accepted.set(event.text, { event: event.index, deleted: -1 });
    }
    if (event.type !== 'applied' || this.applied) return;
    const isOwn = this.accepted.has(event.text);
    this.isDoomed ||= isOwn
      ? this.partition.isActive
      : getNumber(event, 'term') > this.commands.term;
    if (isOwn) {
      const words = `${event.node} applied ${describeEntry(event)} after all.`;
      this.applied = { words, event: event.index };
    }
  }

  state(): Json {
    if (this.applied) return this.isDoomed ? 'violated' : 'holds';
    const accepted = projectMap(this.accepted, ({ deleted }) => deleted >= 0);
    return serializeState([this.partition, this.commands, this.logs, accepted, this.isDoomed]);
  }

  verdict(run: RunEnd): Judgement {
    const judgement = this.judgeEntries(run);
    if (judgement.outcome !== 'violated' || this.isDoomed) return judgement;
    return holds(
      `No other leader committed an entry first, so ${this.leader} may keep its own.`,
      0,
    );
  }

  private judgeEntries(run: RunEnd): Judgement {
    const accepted = [...this.accepted.values()];
    const appends = accepted.map(({ event }) => event);
    if (this.applied) {
      const witness = [...appends, this.applied.event].sort((a, b) => a - b);
      return violated(this.applied.words, witness, accepted.length);
    }
    if (accepted.length === 0) return holds(describeNoneAccepted(this.leader), 0);
    const deletions = accepted.map(({ deleted }) => deleted);
    if (deletions.includes(-1)) {
      const sentence = `${this.leader} still has an entry that it accepted while partitioned.`;
      return judgeMissingEvent(sentence, run, { witness: appends, premises: accepted.length });
    }
    const witness = [...new Set([...appends, ...deletions])].sort((a, b) => a - b);
    const sentence = `${this.leader} deleted the entries that it accepted while partitioned.`;
    return holds(sentence, accepted.length, witness);
  }

  private delete(text: string, event: number): void {
    const accepted = this.accepted.get(text);
    if (accepted && accepted.deleted < 0) accepted.deleted = event;
  }
}

/** @param client the client on the minority side of the partition */
export function minorityClientNotAcked(client: NodeId, sides?: Sides): Claim {
  return {
    ...MINORITY_CLIENT_NOT_ACKED,
    memory: { eventKinds: CLIENT_EVENTS },
    monitor(onBreach) {
      const tracker = new MinorityClient(client, new PartitionTracker(sides));
      return {
        see: (event) => tracker.see(event),
        state: () => tracker.state(),
        verdict() {
          const { calls, acks } = tracker;
          const first = reportFirst(acks, onBreach, (ack) =>
            violated(`${client} got an ack during the partition.`, ack, calls),
          );
          if (first) return first;
          const sent = `${client} sent ${count(calls, 'command')} during the partition`;
          return holds(`${sent} and got no ack while it lasted.`, calls);
        },
      };
    },
  };
}

/** @param grace the time that a leader needs to notice the partition and reply */
export function minorityClientGetsNoReply(client: NodeId, sides?: Sides, grace: Micros = 0): Claim {
  return {
    ...MINORITY_CLIENT_GETS_NO_REPLY,
    memory:
      grace > 0 ? NEEDS_TIME : { eventKinds: [...CLIENT_EVENTS, 'send'], isAboutTheEnd: true },
    monitor() {
      const tracker = new MinorityClient(client, new PartitionTracker(sides));
      const across = sides?.filter((side) => !side.includes(client)).flat() ?? [];
      let asked = '';
      return {
        see(event) {
          tracker.see(event);
          if (event.kind === 'send' && event.node === client && tracker.calls > 0)
            asked ||= event.peer;
        },
        state: () => [tracker.state(), across.includes(asked)],
        verdict() {
          const { calls, replied, begun, until, hasCrashed } = tracker;
          if (hasCrashed && !replied) return holds(`${client} crashed during the partition.`, 0);
          if (calls > 0 && !replied && tracker.isPaused)
            return holds(`${client} was paused, so it could not read a reply.`, 0);
          if (calls > 0 && !replied && tracker.waited < grace)
            return holds(`The partition healed before ${client} could expect a reply.`, 0);
          if (!replied && across.includes(asked))
            return holds(`${client} asked ${asked}, on the other side of the partition.`, 0);
          const noReplyText = `${client} sent a command, and got no reply to it while partitioned.`;
          if (calls > 0 && !replied)
            return violated(noReplyText, [begun, until].filter(isEvent), calls);
          const sentence = `${client} got a reply during the partition.`;
          return holds(
            replied ? sentence : `${client} sent nothing during the partition.`,
            calls,
            replied,
          );
        },
      };
    },
  };
}

function isEvent(index: number): boolean {
  return index >= 0;
}

/** Tracks the requests and replies of the minority's client during the partition. */
class MinorityClient {
  calls = 0;
  /** True if the client has crashed since its last call, and so no longer waits. */
  hasCrashed = false;
  /** Keeps its value once the partition has healed. */
  isPaused = false;
  /** The event at which the first call began. */
  begun = -1;
  /** The time from that call to the heal. */
  waited: Micros = Infinity;
  private begunAt: Micros = 0;
  /** Witnesses: each call with its ack, and a call with any reply. */
  readonly acks: (readonly number[])[] = [];
  replied: readonly number[] | undefined;
  private readonly open = new Map<string, number>();

  constructor(
    private readonly client: NodeId,
    private readonly partition: PartitionTracker,
  ) {}

  get until(): number {
    return this.partition.healed;
  }

  see(event: TraceEvent): void {
    this.partition.see(event);
    if (event.index === this.until) this.waited = event.at - this.begunAt;
    if (!this.partition.isActive || event.node !== this.client) return;
    if (event.kind === 'begin') this.begin(event);
    if (event.kind === 'crash') this.hasCrashed = true;
    if (PROCESS_EVENTS.some((kind) => kind === event.kind)) this.isPaused = event.kind === 'pause';
    if (this.calls > 0 && isFact(event, 'noticed')) this.replied ??= [this.begun, event.index];
    const begun = event.kind === 'end' ? this.open.get(event.request) : undefined;
    if (begun === undefined || event.why === 'info') return;
    this.replied ??= [begun, event.index];
    if (event.why === 'ok') this.acks.push([begun, event.index]);
  }

  state(): Json {
    return serializeState([
      this.partition,
      this.calls > 0,
      this.hasCrashed,
      this.isPaused,
      this.acks.length > 0,
      this.replied !== undefined,
      toKeySet(this.open),
    ]);
  }

  private begin({ request, index, at }: TraceEvent): void {
    this.calls++;
    this.hasCrashed = false;
    if (this.begun < 0) {
      this.begun = index;
      this.begunAt = at;
    }
    this.open.set(request, index);
  }
}

/**
 * Violated if a server executes a request twice. A restart resets the check, because the server
 * must then replay its log.
 */
export function appliedTwice(): Claim {
  const claim = executedAtMostOnce(APPLIED_TWICE, 'in one server’s life');
  return { ...claim, monitor: (onBreach) => bySession(claim.monitor(onBreach)) };
}

export function refusedByOwnLock(): Claim {
  return {
    ...REFUSED_BY_OWN_LOCK,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      /** Clients that an earlier request may have given the lock. A crash can lose a release. */
      const mayHold = new Set<NodeId>();
      let responses = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const operation = history.see(event);
          if (operation?.name === 'release' && operation.outcome === 'ok')
            mayHold.delete(event.node);
          if (operation?.name !== 'acquire') return;
          const wasReleased = !mayHold.has(event.node);
          mayHold.add(event.node);
          if (operation.outcome !== 'ok') return;
          responses++;
          if (wasReleased && isSelfLockout(operation))
            broken = keepFirst(broken, reportLockout(operation), onBreach);
        },
        state: () => stateUntilDecided(broken, [history, mayHold]),
        verdict() {
          if (broken) return { ...broken, premises: responses };
          const sentence =
            `${count(responses, 'response')} to lock requests, and no client was locked out by ` +
            'itself.';
          return holds(responses ? sentence : 'No lock request got a response.', responses);
        },
      };
    },
  };
}

function isSelfLockout({ args, value }: HistoryOperation): boolean {
  const response = value as { readonly granted?: Json; readonly owner?: Json } | null;
  return response?.granted === false && response.owner === args['owner'];
}

function reportLockout({ node, args, begun, ended }: HistoryOperation): Judgement {
  const sentence = `${node} was denied the lock because ${String(args['owner'])} holds it.`;
  return violated(sentence, [begun, ended]);
}
