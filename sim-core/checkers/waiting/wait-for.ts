/**
 * The wait-for graph (Holt, "Some Deadlock Properties of Computer Systems", 1972), kept as facts
 * come: which party waits for which, and because of what.
 *
 *     A ──wants y──> B       A holds x, B holds y: a cycle, and neither will ever go on.
 *     ^              |
 *     +───wants x────+       An awaited answer makes an edge as well: to what owes it.
 *
 * Where a resource is a pool, any of its holders can let a party go on: then a cycle is one only if
 * all of them are stuck (Holt's reduction).
 *
 * A party is what a fact names with `by`, a node or something on one (`A/worker`), else the node
 * that states it. One that wants several things needs them all. Parties
 * of one node are independent: while one of them waits, another may answer, and their number is
 * unknown. So a call waits for a party that calls itself so (`rank2/kvs`), or else for its node, if
 * that speaks for all of itself. A call to a node whose workers all state their own facts waits for
 * none of them: it closes no cycle.
 *
 * A party that dies waits no longer. What it held stays held: a lock server that has not heard of
 * the death keeps the lock for it, and that is worth seeing. Where locks live in the process that
 * died, say that they are freed: then what a lock server said of others is gone with it as well.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { asData, byKey, type Keepable } from '../kept.ts';
import { stated, type Stated } from '../stated.ts';

export type Party = string;

export interface WaitForOptions {
  /** What happens to locks when a node dies: those that it held, and those that it gave. */
  readonly onCrash?: 'kept' | 'freed';
  /**
   * Whether a request waits only for the holders of the resource, or also for earlier requests, as
   * in a queue. That depends on the lock, and where no request says `behind` which ones go first
   * this does; an edge to a party that is not in the way would make a cycle of a mere queue.
   */
  readonly queue?: 'none' | 'first come, first served';
}

interface Mark {
  readonly by: Party;
  /** The node that stated it. */
  readonly node: NodeId;
  readonly event: number;
  readonly at: Instant;
}

export interface ResourceRequest extends Mark {
  readonly resource: string;
  readonly mode: Mode;
  /** As its fact said: it has the resource already, and which requests go before it. */
  readonly again?: true;
  readonly behind?: Stated<'wants'>['behind'];
  readonly pool?: true;
}

export interface Hold extends ResourceRequest {
  /** The event with which it asked; without a request, the one with which it got it. */
  readonly asked: number;
}

export interface BlockingCall extends Mark {
  readonly request: string;
  readonly of: Party;
  /** It has been carried out: only the answer is still to come, and that waits for nothing. */
  readonly isDone?: true;
}

/** A party waits for another: for what it holds, or requested before; or for its answer. */
export interface Edge {
  readonly from: Party;
  readonly to: Party;
  readonly wait: ResourceRequest | BlockingCall;
  readonly held: Hold | ResourceRequest | null;
}

/** Each edge leads to where the next one begins, and the last to where the first does. */
export type Cycle = readonly Edge[];

export type GraphChange =
  | { readonly type: 'waits'; readonly by: Party }
  | { readonly type: 'has' | 'gave back'; readonly by: Party; readonly hold: Hold };

type Mode = Stated<'wants'>['mode'];

/** What tells of resources, and what of calls that block. */
export const SHARING = ['start', 'crash', 'wants', 'holds', 'releases'] as const;
export const CALLING = ['awaits', 'resumes', 'executed', 'recalled'] as const;

export class WaitFor {
  private readonly holders = new Table<Hold>();
  private readonly waiters = new Table<ResourceRequest>();
  /** By party: what it wants, and the answers that it awaits. */
  private readonly requests = new Table<ResourceRequest>();
  private readonly calls = new Table<BlockingCall>();
  /** Requests that were carried out: one may be asked for its answer only afterwards. */
  private readonly done = new Set<string>();
  private readonly parties = new Set<Party>();
  private readonly nodes = new Set<NodeId>();

  constructor(private readonly options: WaitForOptions = {}) {}

  /** Takes the event in; says what is new. */
  see(event: TraceEvent): GraphChange | null {
    if (event.kind === 'start') this.nodes.add(event.node);
    if (event.kind === 'crash') this.crash(event.node);
    if (event.kind !== 'fact') return null;
    const wants = stated(event, 'wants');
    if (wants) return this.want({ ...wants, ...this.markOf(event, wants) });
    const holds = stated(event, 'holds');
    if (holds) return this.hold({ ...holds, ...this.markOf(event, holds) });
    const releases = stated(event, 'releases');
    if (releases) return this.release({ ...releases, ...this.markOf(event, releases) });
    const awaits = stated(event, 'awaits');
    if (awaits) return this.call({ ...awaits, ...this.markOf(event, awaits) });
    const done = stated(event, 'executed') ?? stated(event, 'recalled');
    if (done) this.finish(done.request);
    const resumes = stated(event, 'resumes');
    if (resumes) this.calls.remove(resumes.by ?? event.node, resumes.request);
    return null;
  }

  /** Of the order of requests, only which ones go first. */
  kept(): Json {
    const holders = this.holders.kept(({ node, mode }) => ({ node, mode }));
    const waiters = this.waiters.kept((request) => {
      const { node, mode, again, behind, pool, resource } = request;
      const first = this.waitersOf(resource).filter((other) => this.goesFirst(other, request));
      return { node, mode, again, behind, pool, first: new Set(first.map(({ by }) => by)) };
    });
    const calls = this.calls.kept(({ node, of }) => ({ node, of }));
    return asData([holders, waiters, calls, this.done, this.parties, this.nodes]);
  }

  waitersOf(resource: string): ResourceRequest[] {
    return this.waiters.of(resource);
  }

  holdersOf(resource: string): Hold[] {
    return this.holders.of(resource);
  }

  /** Of all resources, in the order in which they were got. */
  get standingHolds(): Hold[] {
    return this.holders.all();
  }

  /** In the order in which they began. */
  get pendingRequests(): ResourceRequest[] {
    return this.requests.all();
  }

  get standingCalls(): BlockingCall[] {
    return this.calls.all();
  }

  /** The party that a name means: one that facts have named, or else the node that it is on. */
  private partyNamed(name: string): Party {
    return this.parties.has(name) ? name : nodeOf(name);
  }

  edgesFrom(party: Party): Edge[] {
    const edges: Edge[] = [];
    for (const request of this.requests.of(party)) {
      for (const held of this.inTheWayOf(request)) {
        edges.push({ from: party, to: held.by, wait: request, held });
      }
    }
    for (const call of this.calls.of(party)) {
      if (call.isDone) continue;
      edges.push({ from: party, to: this.partyNamed(call.of), wait: call, held: null });
    }
    return edges;
  }

  /**
   * A shortest cycle through this party, or null. A fact makes edges only from or to the party that
   * it is about: looking from there finds a cycle as soon as there is one.
   */
  cycleThrough(start: Party): Cycle | null {
    const stuck = this.requests.some(({ pool }) => pool === true) ? this.stuckParties() : null;
    if (stuck && !stuck.has(start)) return null;
    const reached = new Map<Party, Edge | null>([[start, null]]);
    for (const party of reached.keys()) {
      for (const edge of this.edgesFrom(party)) {
        if (stuck && !stuck.has(edge.to)) continue;
        if (edge.to === start) return pathTo(edge, reached);
        if (!reached.has(edge.to)) reached.set(edge.to, edge);
      }
    }
    return null;
  }

  /** Those that nothing can let go on any more: all others are taken away, one after the other. */
  stuckParties(): ReadonlySet<Party> {
    const stuck = new Set([...this.parties].filter((party) => this.edgesFrom(party).length > 0));
    const isStuck = (party: Party): boolean => {
      const edges = this.edgesFrom(party);
      const isFirst = ({ wait }: Edge, place: number) =>
        edges.findIndex((other) => other.wait === wait) === place;
      return edges.filter(isFirst).some(({ wait }) => {
        const ways = edges.filter((edge) => edge.wait === wait).map(({ to }) => stuck.has(to));
        return 'pool' in wait && wait.pool ? !ways.includes(false) : ways.includes(true);
      });
    };
    for (let before = -1; before !== stuck.size;) {
      before = stuck.size;
      for (const party of stuck) if (!isStuck(party)) stuck.delete(party);
    }
    return stuck;
  }

  /**
   * A party that repeats its request keeps its place. One that asks for no more than it has waits
   * for no other and stands in no queue, unless the lock says that it does.
   */
  private want(request: ResourceRequest): GraphChange | null {
    if (this.waiters.get(request.resource, request.by)?.mode === request.mode) return null;
    const held = request.again ? undefined : this.holders.get(request.resource, request.by);
    if (held && (held.mode === 'exclusive' || held.mode === request.mode)) {
      this.forget(request.by, request.resource);
      return null;
    }
    this.waiters.put(request.resource, request.by, request);
    this.requests.put(request.by, request.resource, request);
    return { type: 'waits', by: request.by };
  }

  /** Having it, a party wants it no longer; if it shared it before, it has it in the new mode. */
  private hold(got: ResourceRequest): GraphChange {
    const { by, resource, event } = got;
    const asked = this.forget(by, resource)?.event ?? event;
    const hold = { ...got, asked };
    this.holders.put(resource, by, hold);
    return { type: 'has', by, hold };
  }

  /** A party that shares a resource and wants it alone may give up the one or the other. */
  private release({ by, resource, mode, again }: ResourceRequest): GraphChange | null {
    const hold = this.holders.get(resource, by);
    const request = this.waiters.get(resource, by);
    if (!hold || (request && (again || hold.mode !== mode))) {
      this.forget(by, resource);
      return null;
    }
    this.holders.remove(resource, by);
    return { type: 'gave back', by, hold };
  }

  private call(call: BlockingCall): GraphChange {
    const isDone = this.done.has(call.request);
    this.calls.put(call.by, call.request, isDone ? { ...call, isDone } : call);
    return { type: 'waits', by: call.by };
  }

  private finish(request: string): void {
    this.done.add(request);
    for (const call of this.calls.all()) {
      if (call.request === request) this.calls.put(call.by, request, { ...call, isDone: true });
    }
  }

  private forget(by: Party, resource: string): ResourceRequest | undefined {
    const request = this.waiters.get(resource, by);
    this.waiters.remove(resource, by);
    this.requests.remove(by, resource);
    return request;
  }

  private crash(node: NodeId): void {
    const isFreed = this.options.onCrash === 'freed';
    const isGone = (one: Mark): boolean => this.isOn(node, one) || (isFreed && one.node === node);
    for (const request of this.requests.all()) {
      if (isGone(request)) this.forget(request.by, request.resource);
    }
    for (const call of this.calls.all()) {
      if (this.isOn(node, call)) this.calls.remove(call.by, call.request);
    }
    if (!isFreed) return;
    for (const hold of this.holders.all()) {
      if (isGone(hold)) this.holders.remove(hold.resource, hold.by);
    }
  }

  /** A party that is not named after a node is on the node that states facts about it. */
  private isOn(node: NodeId, { by, node: speaker }: Mark): boolean {
    const home = nodeOf(by);
    return home === node || (speaker === node && !this.nodes.has(home));
  }

  private inTheWayOf(request: ResourceRequest): (Hold | ResourceRequest)[] {
    const all = this.holders.of(request.resource).filter((hold) => conflict(request, hold));
    const others = all.filter(({ by }) => by !== request.by);
    // Of a pool it waits for itself only if it has all there is.
    const isOwn = request.again === true && (!request.pool || others.length === 0);
    const holders = isOwn ? all : others;
    const first = this.waiters.of(request.resource).filter((other) => {
      return other.by !== request.by && conflict(request, other) && this.goesFirst(other, request);
    });
    return [...holders, ...first];
  }

  private goesFirst(other: ResourceRequest, request: ResourceRequest): boolean {
    if (request.behind === 'writers') return other.mode === 'exclusive';
    const isQueue = this.options.queue === 'first come, first served';
    return (isQueue || request.behind !== undefined) && other.event < request.event;
  }

  private markOf({ node, index, at }: TraceEvent, { by = node }: { readonly by?: Party }): Mark {
    this.nodes.add(node);
    this.parties.add(by);
    return { by, node, event: index, at };
  }
}

/** The node that a party is, or is on. */
export function nodeOf(party: Party): NodeId {
  return party.split('/')[0] ?? party;
}

/** Parties that share a resource do not wait for each other. */
export function conflict(
  one: Pick<ResourceRequest, 'mode'>,
  other: Pick<ResourceRequest, 'mode'>,
): boolean {
  return one.mode === 'exclusive' || other.mode === 'exclusive';
}

function pathTo(last: Edge, reached: ReadonlyMap<Party, Edge | null>): Cycle {
  const path = [last];
  for (let edge = reached.get(last.from); edge; edge = reached.get(edge.from)) path.unshift(edge);
  return path;
}

/** Rows and columns, in the order in which they came. */
class Table<Entry extends Mark> {
  private readonly rows = new Map<string, Map<string, Entry>>();

  get(row: string, column: string): Entry | undefined {
    return this.rows.get(row)?.get(column);
  }

  of(row: string): Entry[] {
    return [...(this.rows.get(row)?.values() ?? [])];
  }

  some(isMeant: (entry: Entry) => boolean): boolean {
    for (const row of this.rows.values()) {
      for (const entry of row.values()) if (isMeant(entry)) return true;
    }
    return false;
  }

  all(): Entry[] {
    const entries = [...this.rows.keys()].flatMap((row) => this.of(row));
    return entries.sort((one, other) => one.event - other.event);
  }

  kept(matters: (entry: Entry) => Keepable): Keepable {
    return byKey(this.rows, (row) => byKey(row, matters));
  }

  put(row: string, column: string, entry: Entry): void {
    const entries = this.rows.get(row) ?? new Map<string, Entry>();
    this.rows.set(row, entries);
    entries.delete(column);
    entries.set(column, entry);
  }

  remove(row: string, column: string): void {
    const entries = this.rows.get(row);
    entries?.delete(column);
    if (entries?.size === 0) this.rows.delete(row);
  }
}
