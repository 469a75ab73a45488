/**
 * Synthetic traces of any size, for measuring how drawing scales. Clients call a leader, which
 * replicates to its followers and sends heartbeats. Messages are lost, the network partitions, and
 * processes crash and pause, in the proportions of a real run of that length.
 */
import { xorshiftRng } from './xorshift.ts';
import type { Instant } from '../../../sim-core/base/time.ts';
import type { TraceData } from '../../../sim-core/trace/columns.ts';
import { recordTrace, type TraceRecorder } from '../../../sim-core/trace/recorder/record.ts';
import type { EventKind, TraceEvent } from '../../../sim-core/trace/event.ts';

export interface SyntheticOptions {
  readonly events: number;
  /** Number of nodes, three of which are clients. */
  readonly nodes: number;
}

/** Generates a deterministic trace with about this many events. */
export function syntheticTrace({ events, nodes }: SyntheticOptions): TraceData {
  const names = Array.from({ length: nodes }, (_, i) => (i < CLIENTS ? 'ABC'[i] : `S${i - 2}`));
  const run = new Run(names.map((name) => name ?? ''));
  run.runUntil(events);
  return run.finish();
}

const CLIENTS = 3;
const MILLI = 1000;
/** Client timeout, heartbeat interval and election timeout. */
const CLIENT_TIMEOUT = 60 * MILLI;
const HEARTBEAT = 15 * MILLI;
const ELECTION = 150 * MILLI;

interface ScheduledAction {
  readonly at: number;
  readonly act: () => void;
}

type EventFields = Partial<Omit<TraceEvent, 'at' | 'index' | 'kind' | 'node'>>;

/** Delivery callback. It receives the indices of the delivery and step events. */
type DeliveryCallback = (delivery: number, step: number) => void;

/** A node's log progress. */
type Context = { readonly [field: string]: number };

interface Message {
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly request?: string;
}

class Run {
  private readonly rng = xorshiftRng(1);
  private readonly queue: ScheduledAction[] = [];
  private readonly recorder: TraceRecorder;
  private readonly clients: readonly string[];
  private readonly followers: readonly string[];
  private readonly leader: string;
  private readonly stopped = new Set<string>();
  private readonly timers = new Map<string, number>();
  private isolated = '';
  private now = 0;
  private index = 0;
  private calls = 0;

  constructor(names: readonly string[]) {
    this.recorder = recordTrace(
      names.map((name, i) => {
        const group = i < CLIENTS ? 'clients' : 'servers';
        return { name, group, parts: ['part'], threads: [''] };
      }),
    );
    this.clients = names.slice(0, CLIENTS);
    const [leader = '', ...followers] = names.slice(CLIENTS);
    this.leader = leader;
    this.followers = followers;
    for (const name of names) this.emit('start', name);
    this.recordState(leader, 'leader', this.emit('step', leader));
    for (const client of this.clients) this.think(client);
    this.scheduleHeartbeat(this.emit('timerSet', leader, { type: 'heartbeat' }));
    this.scheduleFault();
  }

  runUntil(events: number): void {
    while (this.index < events) {
      const next = this.queue.shift();
      if (!next) break;
      this.now = next.at;
      next.act();
    }
  }

  finish(): TraceData {
    return this.recorder.finish(this.now as Instant, []);
  }

  private think(client: string): void {
    this.schedule(2 * MILLI + this.rng(20 * MILLI), () => this.call(client));
  }

  private call(client: string): void {
    const n = ++this.calls;
    const request = `${client}#${n}`;
    const args = { value: `v${n % 50}` };
    const begun = this.emit('begin', client, {
      type: 'write',
      n,
      data: { key: 'x', args, process: 0 },
    });
    this.recordState(client, 'waiting', begun);
    const timer = this.emit('timerSet', client, { type: 'giveUp', cause: begun });
    let open = true;
    const end = (why: string, cause: number, value: string): void => {
      if (!open) return;
      open = false;
      this.emit('end', client, { type: 'write', n, why, cause, data: { value } });
      this.recordState(client, 'thinking', this.emit('step', client, { cause }));
      this.think(client);
    };
    this.schedule(CLIENT_TIMEOUT, () => {
      if (open) end('info', this.emit('timerFired', client, { type: 'giveUp', cause: timer }), '');
    });
    this.send({ from: client, to: this.leader, type: 'write', request }, begun, (delivery) => {
      this.replicate(delivery, n, () => {
        const reply = { from: this.leader, to: client, type: 'writeReply', request };
        this.send(reply, delivery, (replyDelivery) => {
          if (open) this.emit('timerCancelled', client, { type: 'giveUp', cause: timer });
          end('ok', replyDelivery, 'ok');
        });
      });
    });
  }

  /**
   * Sends an entry to all followers. The second acknowledgement makes a majority.
   * @param entry 0 for a heartbeat, which changes nothing
   */
  private replicate(cause: number, entry: number, done: () => void): void {
    let acks = 0;
    for (const follower of this.followers) {
      const message = { from: this.leader, to: follower, type: 'AppendEntries' };
      this.send(message, cause, (received, step) => {
        this.resetElectionTimer(follower, received);
        if (entry > 0) this.recordState(follower, 'follower', step, { entry });
        const reply = { from: follower, to: this.leader, type: 'AppendEntriesReply' };
        this.send(reply, received, (_heard, counted) => {
          if (entry > 0) this.recordState(this.leader, 'leader', counted, { [follower]: entry });
          if (++acks === 2) done();
        });
      });
    }
  }

  private scheduleHeartbeat(timer: number): void {
    this.schedule(HEARTBEAT, () => {
      const fired = this.emit('timerFired', this.leader, { type: 'heartbeat', cause: timer });
      this.replicate(fired, 0, () => {});
      this.scheduleHeartbeat(
        this.emit('timerSet', this.leader, { type: 'heartbeat', cause: fired }),
      );
    });
  }

  /** Resets a follower's election timer, which fires if no message arrives in time. */
  private resetElectionTimer(follower: string, cause: number): void {
    const before = this.timers.get(follower);
    const fields = { type: 'election' };
    if (before !== undefined) this.emit('timerCancelled', follower, { ...fields, cause: before });
    const set = this.emit('timerSet', follower, { ...fields, cause });
    this.timers.set(follower, set);
    this.schedule(ELECTION, () => {
      if (this.timers.get(follower) !== set) return;
      this.timers.delete(follower);
      this.emit('timerFired', follower, { ...fields, cause: set });
    });
  }

  /** Repeatedly injects a temporary partition, crash or pause. */
  private scheduleFault(): void {
    this.schedule(200 * MILLI + this.rng(300 * MILLI), () => {
      const node = this.followers[this.rng(this.followers.length)] ?? '';
      const kind = (['partition', 'crash', 'pause'] as const)[this.rng(3)] ?? 'partition';
      if (this.stopped.has(node) || this.isolated !== '') return this.scheduleFault();
      if (kind === 'partition') this.isolate(node);
      else this.stopNode(node, kind);
      this.schedule(80 * MILLI, () => {
        if (kind === 'partition') this.isolate('');
        else this.recoverNode(node, kind);
        this.scheduleFault();
      });
    });
  }

  private isolate(node: string): void {
    this.isolated = node;
    if (node === '') this.emit('heal', '');
    else this.emit('partition', '', { data: { type: 'isolate', node } });
  }

  private stopNode(node: string, kind: 'crash' | 'pause'): void {
    this.stopped.add(node);
    if (kind === 'crash') this.timers.delete(node);
    this.emit(kind, node);
  }

  private recoverNode(node: string, kind: 'crash' | 'pause'): void {
    this.stopped.delete(node);
    this.emit(kind === 'crash' ? 'restart' : 'resume', node);
  }

  private send(message: Message, cause: number, arrive: DeliveryCallback): void {
    const { from, to, type, request = '' } = message;
    const sent = this.emit('send', from, { peer: to, type, request, cause });
    this.schedule(MILLI + this.rng(6 * MILLI), () => {
      const why = this.whyLost(message);
      const fields = { peer: from, type, request, why, cause: sent };
      if (why !== '') return void this.emit('lose', to, fields);
      const delivery = this.emit('deliver', to, fields);
      arrive(delivery, this.emit('step', to, { type, cause: delivery }));
    });
  }

  private whyLost({ from, to }: Message): string {
    if (this.stopped.has(to)) return 'down';
    if (from === this.isolated || to === this.isolated) return 'partition';
    return this.rng(40) === 0 ? 'loss' : '';
  }

  private recordState(name: string, value: string, step: number, context: Context = {}): void {
    const part = { name: 'part', value, context, durable: null };
    this.recorder.settled?.(step, { name, parts: [part], timers: () => [] });
  }

  private emit(kind: EventKind, node: string, fields: EventFields = {}): number {
    const { peer = '', type = '', cause = -1, n = 0, request = '', why = '', data = null } = fields;
    const text = data === null ? '' : JSON.stringify(data);
    const part = node === '' ? '' : 'part';
    const { index } = this;
    const at = this.now as Instant;
    const where = { node, part, peer, peerPart: 'part' };
    this.recorder.event({
      index,
      at,
      kind,
      type,
      cause,
      n,
      copy: 0,
      request,
      why,
      data,
      text,
      ...where,
    });
    return this.index++;
  }

  private schedule(after: number, act: () => void): void {
    const at = this.now + after;
    let position = this.queue.length;
    while (position > 0 && (this.queue[position - 1]?.at ?? 0) > at) position--;
    this.queue.splice(position, 0, { at, act });
  }
}

/** Repeats a trace, which produces a million events quickly. */
export function repeatTrace(data: TraceData, times: number): TraceData {
  const { length, ends, states } = data;
  const repeatColumn = <T extends Column>(column: T, by = 0): T => {
    const of = column.constructor as new (size: number) => T;
    const repeated = new of(column.length * times);
    repeated.forEach((_none, i) => {
      const value = column[i % column.length] ?? 0;
      repeated[i] = value < 0 ? value : value + by * Math.floor(i / column.length);
    });
    return repeated;
  };
  const usedPart = (column: Column): Column => column.subarray(0, length);
  return {
    ...data,
    length: length * times,
    ends: (ends * times) as Instant,
    at: repeatColumn(data.at.subarray(0, length), ends),
    kind: repeatColumn(data.kind.subarray(0, length)),
    place: repeatColumn(usedPart(data.place)) as TraceData['place'],
    peer: repeatColumn(usedPart(data.peer)) as TraceData['peer'],
    type: repeatColumn(usedPart(data.type)) as TraceData['type'],
    n: repeatColumn(usedPart(data.n)) as TraceData['n'],
    cause: repeatColumn(data.cause.subarray(0, length), length),
    detail: repeatColumn(data.detail.subarray(0, length)),
    states: {
      ...states,
      node: repeatColumn(states.node),
      step: repeatColumn(states.step, length),
      slot: repeatColumn(states.slot),
      value: repeatColumn(states.value),
    },
  };
}

type Column = Float64Array | Uint8Array | Uint16Array | Uint32Array | Int32Array;
