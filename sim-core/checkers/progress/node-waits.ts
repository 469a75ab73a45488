/**
 * Per-node wait tracking, for verdicts about a lack of progress. Using only events, it tracks
 * whether each node is down or paused, its outstanding requests, the messages in flight to it and
 * its running timers.
 */
import { canonical, type Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import { formatList } from '../../base/format.ts';
import { formatRoundedTime, type Instant } from '../../base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { readFact } from '../stated.ts';
import { getPartyNode } from '../waiting/wait-for.ts';

/** Something that a node waits for, with the event at which the wait began. */
export interface OpenWait {
  readonly node: NodeId;
  readonly part: string;
  readonly event: number;
  readonly at: Instant;
  /** A description, such as "put of car" or a timer's name. */
  readonly words: string;
}

/** The kinds of wait in display order, with the wording for each. */
const LISTS = {
  calls: { before: 'a response to its ', since: 'begun at', rest: 'calls' },
  awaits: { before: '', since: 'for', rest: 'replies' },
  wants: { before: '', since: 'for', rest: 'resources' },
  held: { before: '', since: 'for', rest: 'states' },
  work: { before: 'the end of its work on ', since: 'begun at', rest: 'tasks' },
  timers: { before: 'its timer ', since: 'for', rest: 'timers' },
  underway: { before: '', since: 'for', rest: 'messages' },
} as const;
type List = keyof typeof LISTS;
// The cast is safe because these are the table's own keys.
const ORDER = Object.keys(LISTS) as List[];

export class NodeWaits {
  /** Nodes that are down or paused. */
  private readonly unavailable = new Map<
    NodeId,
    { readonly words: string; readonly at: Instant }
  >();
  private readonly lists = new Map<NodeId, Record<List, Map<string, OpenWait>>>();
  private now: Instant | 0 = 0;

  see(event: TraceEvent): void {
    this.now = event.at;
    if (event.node !== '') this.ensureLists(event.node);
    this.seeNode(event);
    this.seeMessage(event);
    this.seeWork(event);
    if (event.kind === 'fact') this.seeFact(event);
  }

  /** All nodes that have had an event. */
  get nodes(): NodeId[] {
    return [...this.lists.keys()];
  }

  /** Returns the operation that this event ends, if it is still open. */
  findOperation({ node, n }: Pick<TraceEvent, 'node' | 'n'>): OpenWait | undefined {
    return this.list(node, 'calls').get(String(n));
  }

  openOperations(node: NodeId): OpenWait[] {
    return [...this.list(node, 'calls').values()];
  }

  /** Describes a node: "S1 had been down since 3 ms", "B waited for its timer retry (for 4 ms)". */
  text(node: NodeId): string {
    const out = this.unavailable.get(node);
    if (out) return `${node} had been ${out.words} since ${formatRoundedTime(out.at)}`;
    const waits = ORDER.flatMap((name) => this.describeList(node, name));
    return `${node} waited for ${formatList(waits.length === 0 ? ['nothing'] : waits)}`;
  }

  private describeList(node: NodeId, name: List): string[] {
    const { before, since, rest } = LISTS[name];
    const waits = [...this.list(node, name).values()];
    const texts = waits.slice(0, MAX_LISTED).map(({ words, at }) => {
      const time = formatRoundedTime(since === 'for' ? this.now - at : at);
      return `${before}${words} (${since} ${time})`;
    });
    const more = waits.length - MAX_LISTED;
    return more > 0 ? [...texts, `${more} more ${rest}`] : texts;
  }

  private list(node: NodeId, name: List): Map<string, OpenWait> {
    return (this.lists.get(node) ?? emptyLists())[name];
  }

  private ensureLists(node: NodeId): Record<List, Map<string, OpenWait>> {
    const known = this.lists.get(node) ?? emptyLists();
    this.lists.set(node, known);
    return known;
  }

  // Handles node lifecycle events.

  private seeNode(event: TraceEvent): void {
    const { kind, node, at, peerPart } = event;
    switch (kind) {
      case 'crash':
        this.unavailable.set(node, { words: 'down', at });
        for (const name of ORDER) {
          if (name !== 'underway') this.list(node, name).clear();
        }
        return;
      case 'pause':
        return void this.unavailable.set(node, { words: 'paused', at });
      case 'restart':
      case 'resume':
        return void this.unavailable.delete(node);
      case 'close':
        return this.close(node, peerPart);
    }
  }

  /** Removes the waits of an instance that has closed. */
  private close(node: NodeId, part: string): void {
    for (const name of ORDER) {
      const list = this.list(node, name);
      for (const [key, one] of list) if (one.part === part) list.delete(key);
    }
  }

  // Handles message events. Events after the send are on the receiver's lane, caused by the send.

  private seeMessage(event: TraceEvent): void {
    const { kind, node, peer, index, cause, copy } = event;
    switch (kind) {
      case 'send':
        return this.addInFlight(event, { to: peer, from: node, id: `${index} 0` });
      case 'duplicate':
        return this.addInFlight(event, { to: node, from: peer, id: `${cause} ${copy}` });
      case 'delay':
        return this.markHeld(event);
      case 'deliver':
      case 'lose':
        this.list(node, 'underway').delete(`${cause} ${copy}`);
    }
  }

  private addInFlight(
    { type, index, at }: TraceEvent,
    { to, from, id }: { readonly to: NodeId; readonly from: NodeId; readonly id: string },
  ): void {
    const text = `${type} from ${from}`;
    const message = { node: to, part: '', event: index, at, words: text };
    this.ensureLists(to).underway.set(id, message);
  }

  /** A delay without a duration holds the message until the obstacle is removed. */
  private markHeld({ node, cause, copy, type, peer, why, data }: TraceEvent): void {
    const id = `${cause} ${copy}`;
    const message = this.list(node, 'underway').get(id);
    if (!message || (data as { readonly by: number | null }).by !== null) return;
    const text = `${type} from ${peer}, held back by a ${why}`;
    this.list(node, 'underway').set(id, { ...message, words: text });
  }

  // Handles operations, timers, processing and blocking.

  private seeWork(event: TraceEvent): void {
    const { kind, node, part, type, peerPart } = event;
    const timer = `${part} ${type} ${peerPart}`;
    switch (kind) {
      case 'begin':
        return this.begin(event);
      case 'end':
        return this.end(event);
      case 'timerSet':
        return this.put('timers', timer, createWait(event, type));
      case 'timerFired':
      case 'timerCancelled':
        return void this.list(node, 'timers').delete(timer);
      case 'take':
        return this.put('work', part, createWait(event, type));
      case 'step':
        return void this.list(node, 'work').delete(part);
      case 'blocked':
        return this.put('held', `${part} ${event.why}`, createWait(event, describeBlocked(event)));
      case 'unblocked':
        return void this.list(node, 'held').delete(`${part} ${event.why}`);
    }
  }

  private begin(event: TraceEvent): void {
    const { key } = event.data as { readonly key: string };
    const description = `${event.type}${key === '' ? '' : ` of ${key}`}`;
    this.put('calls', String(event.n), createWait(event, description));
  }

  /**
   * An operation that the end of the run closes still counts as open. In that case, the cause of
   * its `end` event is its `begin` event.
   */
  private end({ node, n, cause }: TraceEvent): void {
    const calls = this.list(node, 'calls');
    if (calls.get(String(n))?.event !== cause) calls.delete(String(n));
  }

  private put(name: List, key: string, one: OpenWait): void {
    this.list(one.node, name).set(key, one);
  }

  // Handles the facts that a node reports.

  private seeFact(event: TraceEvent): void {
    const { node } = event;
    const awaits = readFact(event, 'awaits');
    if (awaits) {
      const text = `${awaits.of}'s reply to ${awaits.request}`;
      this.put('awaits', `${awaits.by} ${awaits.request}`, createWait(event, text));
    }
    const resumes = readFact(event, 'resumes');
    if (resumes) this.list(node, 'awaits').delete(`${resumes.by} ${resumes.request}`);
    const wants = readFact(event, 'wants');
    // A lock server also reports its clients' waits. Those do not count as waits of the server.
    if (wants && getPartyNode(wants.by ?? node) === node) {
      this.put('wants', `${wants.by} ${wants.resource}`, createWait(event, wants.resource));
    }
    const acquiredOrReleased = readFact(event, 'holds') ?? readFact(event, 'releases');
    if (acquiredOrReleased)
      this.list(node, 'wants').delete(`${acquiredOrReleased.by} ${acquiredOrReleased.resource}`);
  }
}

/** Maximum number of waits of one kind to list. */
const MAX_LISTED = 3;

function emptyLists(): Record<List, Map<string, OpenWait>> {
  const list = (): Map<string, OpenWait> => new Map();
  return {
    calls: list(),
    awaits: list(),
    wants: list(),
    held: list(),
    work: list(),
    timers: list(),
    underway: list(),
  };
}

function createWait({ node, part, index, at }: TraceEvent, text: string): OpenWait {
  return { node, part, event: index, at, words: text };
}

function describeBlocked({ why, peer, data }: TraceEvent): string {
  if (why === 'full') return `space on its link to ${peer}`;
  const { state } = data as { readonly state: Json };
  return `an input in state ${typeof state === 'string' ? state : canonical(state)}`;
}
