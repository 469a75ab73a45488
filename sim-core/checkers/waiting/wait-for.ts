/**
 * Wait-for graph (Holt, "Some Deadlock Properties of Computer Systems", 1972), updated from facts.
 * It records which party waits for which, and why.
 *
 *     A ──wants y──> B       A holds x, B holds y: a cycle, so neither can ever proceed.
 *     ^              |
 *     +───wants x────+       An awaited reply also adds an edge, to the callee.
 *
 * If a resource is a pool, any of its holders can unblock a waiter. A cycle is then a deadlock only
 * if all the holders are stuck (Holt's reduction).
 *
 * A party is named by a fact's `by` field. It is a node or something on a node (`A/worker`), and
 * defaults to the node that reports the fact. A party that wants several resources needs them all.
 *
 * Parties on one node are independent. One may reply while another waits, and their number is
 * unknown. A call therefore waits for the party with the callee's exact name (`rank2/kvs`), or else
 * for its node if the node reports facts as a whole. A call to a node whose workers all report
 * their own facts waits for none of them, so it closes no cycle.
 *
 * A crashed party stops waiting, but its locks stay held. This shows the case of a lock server that
 * has not noticed the crash. If locks live in the crashed process, use `onCrash: 'freed'`, which
 * also removes what a crashed lock server reported about others.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Instant } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { serializeState, projectMap, type MonitorState } from '../claims/monitor-state.ts';
import { readFact, type FactFields } from '../claims/stated.ts';

export type Party = string;

export interface WaitForOptions {
  /** The effect of a crash on the locks that the node held or granted. */
  readonly onCrash?: 'kept' | 'freed';
  /**
   * Selects whether a request waits only for the holders, or also for earlier requests. This
   * depends on the lock, and applies to requests that have no `behind` field. An edge to a party
   * that is not in the way would turn an ordinary queue into a false cycle.
   */
  readonly queue?: 'none' | 'first come, first served';
}

interface FactOrigin {
  readonly by: Party;
  /** The node that reported the fact. */
  readonly node: NodeId;
  readonly event: number;
  readonly at: Instant;
}

export interface ResourceRequest extends FactOrigin {
  readonly resource: string;
  readonly mode: Mode;
  /**
   * Copied from the fact. `again`: the party already holds the resource. `behind`: which requests
   * go first.
   */
  readonly again?: true;
  readonly behind?: FactFields<'wants'>['behind'];
  readonly pool?: true;
}

export interface Hold extends ResourceRequest {
  /** Index of the request event, or of the acquisition if there was no request. */
  readonly asked: number;
}

export interface BlockingCall extends FactOrigin {
  readonly request: string;
  readonly of: Party;
  /** True once the call has been executed. Only the reply is outstanding, and nothing blocks it. */
  readonly isDone?: true;
}

/** A party waits for another party's hold, earlier request or reply. */
export interface Edge {
  readonly from: Party;
  readonly to: Party;
  readonly wait: ResourceRequest | BlockingCall;
  readonly held: Hold | ResourceRequest | null;
}

/** Each edge ends where the next begins, and the last ends where the first begins. */
export type Cycle = readonly Edge[];

export type GraphChange =
  | { readonly type: 'waits'; readonly by: Party }
  | { readonly type: 'has' | 'gave back'; readonly by: Party; readonly hold: Hold };

type Mode = FactFields<'wants'>['mode'];

/** Events about resources. The next list has the events about blocking calls. */
export const RESOURCE_EVENTS = ['start', 'crash', 'wants', 'holds', 'releases'] as const;
export const CALL_EVENTS = ['awaits', 'resumes', 'executed', 'recalled'] as const;

export class WaitForGraph {
  private readonly holders = new Table<Hold>();
  private readonly waiters = new Table<ResourceRequest>();
  /** Resource requests and awaited replies, by party. */
  private readonly requests = new Table<ResourceRequest>();
  private readonly calls = new Table<BlockingCall>();
  /** Executed requests. A party may start waiting for the reply only after the execution. */
  private readonly done = new Set<string>();
  private readonly parties = new Set<Party>();
  private readonly nodes = new Set<NodeId>();

  constructor(private readonly options: WaitForOptions = {}) {}

  /** Records the event and returns the change to the graph, if any. */
  see(event: TraceEvent): GraphChange | null {
    if (event.kind === 'start') this.nodes.add(event.node);
    if (event.kind === 'crash') this.crash(event.node);
    if (event.kind !== 'fact') return null;
    const wants = readFact(event, 'wants');
    if (wants) return this.want({ ...wants, ...this.recordOrigin(event, wants) });
    const holds = readFact(event, 'holds');
    if (holds) return this.hold({ ...holds, ...this.recordOrigin(event, holds) });
    const releases = readFact(event, 'releases');
    if (releases) return this.release({ ...releases, ...this.recordOrigin(event, releases) });
    const awaits = readFact(event, 'awaits');
    if (awaits) return this.call({ ...awaits, ...this.recordOrigin(event, awaits) });
    const done = readFact(event, 'executed') ?? readFact(event, 'recalled');
    if (done) this.finish(done.request);
    const resumes = readFact(event, 'resumes');
    if (resumes) this.calls.remove(resumes.by ?? event.node, resumes.request);
    return null;
  }

  /** The state keeps the order of requests only where one must go before another. */
  state(): Json {
    const holders = this.holders.state(({ node, mode }) => ({ node, mode }));
    const waiters = this.waiters.state((request) => {
      const { node, mode, again, behind, pool, resource } = request;
      const first = this.waitersOf(resource).filter((other) => this.goesFirst(other, request));
      return { node, mode, again, behind, pool, first: new Set(first.map(({ by }) => by)) };
    });
    const calls = this.calls.state(({ node, of }) => ({ node, of }));
    return serializeState([holders, waiters, calls, this.done, this.parties, this.nodes]);
  }

  waitersOf(resource: string): ResourceRequest[] {
    return this.waiters.of(resource);
  }

  holdersOf(resource: string): Hold[] {
    return this.holders.of(resource);
  }

  /** Current holds on all resources, in order of acquisition. */
  get currentHolds(): Hold[] {
    return this.holders.all();
  }

  /** Requests that are still waiting, oldest first. */
  get pendingRequests(): ResourceRequest[] {
    return this.requests.all();
  }

  get currentCalls(): BlockingCall[] {
    return this.calls.all();
  }

  /** Returns the party with this name if a fact has mentioned it, or else the name's node. */
  private resolveParty(name: string): Party {
    return this.parties.has(name) ? name : getPartyNode(name);
  }

  edgesFrom(party: Party): Edge[] {
    const edges: Edge[] = [];
    for (const request of this.requests.of(party)) {
      for (const held of this.findBlockers(request)) {
        edges.push({ from: party, to: held.by, wait: request, held });
      }
    }
    for (const call of this.calls.of(party)) {
      if (call.isDone) continue;
      edges.push({ from: party, to: this.resolveParty(call.of), wait: call, held: null });
    }
    return edges;
  }

  /**
   * Returns a shortest cycle through this party, or null. A fact only adds edges from or to its own
   * party, so searching from that party finds a cycle as soon as it forms.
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

  /** Returns the parties that can never proceed, by repeatedly removing those that can. */
  stuckParties(): ReadonlySet<Party> {
    const stuck = new Set([...this.parties].filter((party) => this.edgesFrom(party).length > 0));
    const isStuck = (party: Party): boolean => {
      const edges = this.edgesFrom(party);
      const isFirst = ({ wait }: Edge, index: number) =>
        edges.findIndex((other) => other.wait === wait) === index;
      return edges.filter(isFirst).some(({ wait }) => {
        const blockers = edges.filter((edge) => edge.wait === wait).map(({ to }) => stuck.has(to));
        return 'pool' in wait && wait.pool ? !blockers.includes(false) : blockers.includes(true);
      });
    };
    for (let before = -1; before !== stuck.size;) {
      before = stuck.size;
      for (const party of stuck) if (!isStuck(party)) stuck.delete(party);
    }
    return stuck;
  }

  /**
   * Records a request. A repeated request keeps its position. If the party already holds the
   * resource in this mode or a stronger one, the request neither waits nor queues, unless the fact
   * sets `again`.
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

  /** Acquiring a resource ends the party's request, and replaces the mode of an earlier hold. */
  private hold(got: ResourceRequest): GraphChange {
    const { by, resource, event } = got;
    const asked = this.forget(by, resource)?.event ?? event;
    const hold = { ...got, asked };
    this.holders.put(resource, by, hold);
    return { type: 'has', by, hold };
  }

  /** A party that is upgrading a shared lock may give up either the hold or the request. */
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
    const isGone = (one: FactOrigin): boolean =>
      this.isOn(node, one) || (isFreed && one.node === node);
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

  /** True if the party is on this node. A party not named after a node is on the reporting node. */
  private isOn(node: NodeId, { by, node: reporter }: FactOrigin): boolean {
    const home = getPartyNode(by);
    return home === node || (reporter === node && !this.nodes.has(home));
  }

  private findBlockers(request: ResourceRequest): (Hold | ResourceRequest)[] {
    const all = this.holders.of(request.resource).filter((hold) => isConflicting(request, hold));
    const others = all.filter(({ by }) => by !== request.by);
    // In a pool, a party waits for itself only if it holds the whole pool.
    const isOwn = request.again === true && (!request.pool || others.length === 0);
    const holders = isOwn ? all : others;
    const first = this.waiters.of(request.resource).filter((other) => {
      return (
        other.by !== request.by && isConflicting(request, other) && this.goesFirst(other, request)
      );
    });
    return [...holders, ...first];
  }

  private goesFirst(other: ResourceRequest, request: ResourceRequest): boolean {
    if (request.behind === 'writers') return other.mode === 'exclusive';
    const isQueue = this.options.queue === 'first come, first served';
    return (isQueue || request.behind !== undefined) && other.event < request.event;
  }

  private recordOrigin(
    { node, index, at }: TraceEvent,
    { by = node }: { readonly by?: Party },
  ): FactOrigin {
    this.nodes.add(node);
    this.parties.add(by);
    return { by, node, event: index, at };
  }
}

/** Returns the node that a party is on. */
function getPartyNode(party: Party): NodeId {
  return party.split('/')[0] ?? party;
}

/** True unless both modes are shared. */
export function isConflicting(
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

/** A two-level map that preserves insertion order. */
class Table<Entry extends FactOrigin> {
  private readonly rows = new Map<string, Map<string, Entry>>();

  get(row: string, column: string): Entry | undefined {
    return this.rows.get(row)?.get(column);
  }

  of(row: string): Entry[] {
    return [...(this.rows.get(row)?.values() ?? [])];
  }

  some(matches: (entry: Entry) => boolean): boolean {
    for (const row of this.rows.values()) {
      for (const entry of row.values()) if (matches(entry)) return true;
    }
    return false;
  }

  all(): Entry[] {
    const entries = [...this.rows.keys()].flatMap((row) => this.of(row));
    return entries.sort((one, other) => one.event - other.event);
  }

  state(project: (entry: Entry) => MonitorState): MonitorState {
    return projectMap(this.rows, (row) => projectMap(row, project));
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
