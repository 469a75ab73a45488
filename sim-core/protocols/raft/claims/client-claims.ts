/** Claims about replies to clients: from a partitioned leader, and for a retried lock request. */
import type { Json } from '../../../base/json.ts';
import type { NodeId } from '../../../base/names.ts';
import {
  holds,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../../../checkers/claim.ts';
import { executedAtMostOnce } from '../../../checkers/exactly-once.ts';
import { gatherHistory, type HistoryOperation } from '../../../checkers/history.ts';
import { asData, byKey, keptUntil, keysOf } from '../../../checkers/kept.ts';
import { notYet } from '../../../checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import {
  APPLIED_TWICE,
  COMMITTED_WHILE_WALLED_OFF,
  IT_IS_FORGOTTEN,
  ITS_CLIENT_IS_TOLD_NOTHING,
  ITS_CLIENT_WAS_NOT_TOLD_OK,
  REFUSED_BY_OWN_LOCK,
} from './claim-words.ts';
import { LOG_FACTS, Logs } from './logs.ts';
import { count } from '../../../base/numbers-in-words.ts';
import { entryWords, isCommand, isFact } from './stated.ts';

const WALLS = ['partition', 'heal'] as const;

/**
 * Tracks the events at which the run's first partition started and healed. Each is -1 until it
 * happens.
 */
class Wall {
  started = -1;
  healed = -1;

  see({ kind, index }: TraceEvent): void {
    if (kind === 'partition' && this.started < 0) this.started = index;
    if (kind === 'heal' && this.started >= 0 && this.healed < 0) this.healed = index;
  }

  get isActive(): boolean {
    return this.started >= 0 && this.healed < 0;
  }

  state(): Json {
    return [this.started >= 0, this.healed >= 0];
  }
}

/** @param leader the leader on the minority side of the partition */
export function committedWhileWalledOff(leader: NodeId): Claim {
  return {
    ...COMMITTED_WHILE_WALLED_OFF,
    memory: { eventKinds: [...WALLS, 'appended', 'applied'] },
    monitor() {
      const wall = new Wall();
      const accepted = new Map<string, number>();
      let broken: Judgement | null = null;
      return {
        see(event) {
          wall.see(event);
          if (!wall.isActive || !isFact(event, event.type)) return;
          if (isAccepted(event, leader)) accepted.set(event.text, event.index);
          const from = accepted.get(event.text);
          if (event.type !== 'applied' || from === undefined) return;
          const sentence = `${event.node} applied ${entryWords(event)} during the partition.`;
          broken ??= violated(sentence, [wall.started, from, event.index], accepted.size);
        },
        state: () => keptUntil(broken, [wall, keysOf(accepted)]),
        verdict: () => broken ?? holds(acceptedWords(leader, accepted.size), accepted.size),
      };
    },
  };
}

function acceptedWords(leader: NodeId, accepted: number): string {
  if (accepted === 0) return acceptedNothing(leader);
  return `${leader} accepted ${count(accepted, 'command')} while partitioned and committed none.`;
}

function acceptedNothing(leader: NodeId): string {
  return `${leader} accepted nothing while partitioned.`;
}

function isAccepted(event: TraceEvent, leader: NodeId): boolean {
  return event.type === 'appended' && event.node === leader && isCommand(event);
}

export function itIsForgotten(leader: NodeId): Claim {
  return {
    ...IT_IS_FORGOTTEN,
    memory: { eventKinds: [...WALLS, ...LOG_FACTS, 'applied'] },
    monitor: () => new ItIsForgotten(leader),
  };
}

class ItIsForgotten implements Monitor {
  private readonly partition = new Wall();
  private readonly logs = new Logs();
  /** Entries accepted during the partition, with the events that appended and deleted them. */
  private readonly accepted = new Map<string, { readonly event: number; deleted: number }>();
  private applied: { readonly words: string; readonly event: number } | null = null;

  constructor(private readonly leader: NodeId) {}

  see(event: TraceEvent): void {
    this.partition.see(event);
    if (event.kind !== 'fact') return;
    const removed = this.logs.see(event);
    if (event.node === this.leader) {
      for (const { text } of removed) this.delete(text, event.index);
    }
    if (this.partition.isActive && isAccepted(event, this.leader)) {
      this.accepted.set(event.text, { event: event.index, deleted: -1 });
    }
    if (event.type === 'applied' && this.accepted.has(event.text)) {
      const words = `${event.node} applied ${entryWords(event)} after all.`;
      this.applied ??= { words, event: event.index };
    }
  }

  state(): Json {
    if (this.applied) return 'violated';
    const accepted = byKey(this.accepted, ({ deleted }) => deleted >= 0);
    return asData([this.partition, this.logs, accepted]);
  }

  verdict(run: RunEnd): Judgement {
    const accepted = [...this.accepted.values()];
    const places = accepted.map(({ event }) => event);
    if (this.applied) {
      const witness = [...places, this.applied.event].sort((a, b) => a - b);
      return violated(this.applied.words, witness, accepted.length);
    }
    if (accepted.length === 0) return holds(acceptedNothing(this.leader), 0);
    const deletions = accepted.map(({ deleted }) => deleted);
    if (deletions.includes(-1)) {
      const sentence = `${this.leader} still has an entry that it accepted while partitioned.`;
      return notYet(sentence, run, { witness: places, premises: accepted.length });
    }
    const witness = [...new Set([...places, ...deletions])].sort((a, b) => a - b);
    const sentence = `${this.leader} deleted the entries that it accepted while partitioned.`;
    return holds(sentence, accepted.length, witness);
  }

  private delete(text: string, event: number): void {
    const accepted = this.accepted.get(text);
    if (accepted && accepted.deleted < 0) accepted.deleted = event;
  }
}

/** @param client the client on the minority side of the partition */
export function itsClientWasNotToldOk(client: NodeId): Claim {
  return {
    ...ITS_CLIENT_WAS_NOT_TOLD_OK,
    memory: { eventKinds: [...WALLS, 'begin', 'end', 'noticed'] },
    monitor() {
      const behind = new Behind(client);
      return {
        see: (event) => behind.see(event),
        state: () => behind.state(),
        verdict() {
          const { calls, ok } = behind;
          if (ok) return violated(`${client} got an ack during the partition.`, ok, calls);
          const sent = `${client} sent ${count(calls, 'command')} during the partition`;
          return holds(`${sent} and got no ack before it healed.`, calls);
        },
      };
    },
  };
}

export function itsClientIsToldNothing(client: NodeId): Claim {
  return {
    ...ITS_CLIENT_IS_TOLD_NOTHING,
    memory: { eventKinds: [...WALLS, 'begin', 'end', 'noticed'], isAboutTheEnd: true },
    monitor() {
      const behind = new Behind(client);
      return {
        see: (event) => behind.see(event),
        state: () => behind.state(),
        verdict() {
          const { calls, replied, begun, until } = behind;
          const nothing = `${client} sent a command and waited for the rest of the partition.`;
          if (calls > 0 && !replied)
            return violated(nothing, [begun, until].filter(isEvent), calls);
          const sentence = `${client} got a reply before the partition healed.`;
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
class Behind {
  calls = 0;
  /** The event at which the first call began. */
  begun = -1;
  /** Witnesses: a call with its ack, and a call with any reply. */
  ok: readonly number[] | null = null;
  replied: readonly number[] | undefined;
  private readonly partition = new Wall();
  private readonly open = new Map<string, number>();

  constructor(private readonly client: NodeId) {}

  get until(): number {
    return this.partition.healed;
  }

  see(event: TraceEvent): void {
    this.partition.see(event);
    if (!this.partition.isActive || event.node !== this.client) return;
    if (event.kind === 'begin') this.begin(event);
    if (this.calls > 0 && isFact(event, 'noticed')) this.replied ??= [this.begun, event.index];
    const begun = event.kind === 'end' ? this.open.get(event.request) : undefined;
    if (begun === undefined || event.why === 'info') return;
    this.replied ??= [begun, event.index];
    if (event.why === 'ok') this.ok ??= [begun, event.index];
  }

  state(): Json {
    return asData([
      this.partition,
      this.calls > 0,
      this.ok !== null,
      this.replied !== undefined,
      keysOf(this.open),
    ]);
  }

  private begin({ request, index }: TraceEvent): void {
    this.calls++;
    if (this.begun < 0) this.begun = index;
    this.open.set(request, index);
  }
}

/** The claim resets when a server restarts, because the server must then replay its log. */
export function appliedTwice(): Claim {
  return executedAtMostOnce(APPLIED_TWICE, 'in one server’s life');
}

export function refusedByOwnLock(): Claim {
  return {
    ...REFUSED_BY_OWN_LOCK,
    memory: { eventKinds: ['begin', 'end'] },
    monitor() {
      const history = gatherHistory();
      let asked = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const operation = history.see(event);
          if (operation?.name !== 'acquire' || operation.outcome !== 'ok') return;
          asked++;
          if (isOwnRefusal(operation)) broken ??= refusedWords(operation);
        },
        state: () => keptUntil(broken, history),
        verdict() {
          if (broken) return { ...broken, premises: asked };
          const sentence =
            `${count(asked, 'response')} to lock requests, and no client was locked out by ` +
            'itself.';
          return holds(asked ? sentence : 'No lock request got a response.', asked);
        },
      };
    },
  };
}

function isOwnRefusal({ args, value }: HistoryOperation): boolean {
  const answer = value as { readonly granted?: Json; readonly owner?: Json } | null;
  return answer?.granted === false && answer.owner === args['owner'];
}

function refusedWords({ node, args, begun, ended }: HistoryOperation): Judgement {
  const sentence = `${node} was denied the lock because ${String(args['owner'])} holds it.`;
  return violated(sentence, [begun, ended]);
}
