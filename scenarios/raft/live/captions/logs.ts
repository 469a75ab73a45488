/** Captions of Raft's logs: commits, repairs, catching up, and entries that a bug loses. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { majoritySize } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { configurationAt, lastIndex } from '../../protocol/nodes/log.ts';
import { snapshotIndex, termAt } from '../../protocol/nodes/log.ts';
import { requestId, type LogEntry } from '../../protocol/nodes/messages.ts';
import type { Server } from '../../protocol/nodes/server.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { listServers, readServer } from './cluster.ts';
import { describeCommitted, nameEntry } from './words.ts';

type Entry = LogEntry & { readonly index: number };

/** A log that is never compacted. Null stands for an entry that arrived within a snapshot. */
type Log = (Entry | null)[];

interface Commit extends Entry {
  /** The server that applied the entry first. */
  readonly by: NodeId;
  readonly caption: CaptionText;
}

export class Logs {
  /** The first commit of each request. */
  readonly commits = new Map<string, Commit>();
  /** The requests of which a server has deleted an entry. */
  private readonly deleted = new Set<string>();
  /** Only a bug commits several entries at one index. */
  private readonly byIndex: Commit[][] = [];
  /** The logs as of the present event. The scene has them only as of the end of its instant. */
  private readonly logs = new Map<NodeId, Log>();
  /** The servers that lack committed entries, with the length of their logs at that time. */
  private readonly behind = new Map<NodeId, number>();

  /** The latest deletion. Its caption also covers the entries that arrive with it. */
  private repair: TraceEvent | null = null;

  constructor(private readonly switches: readonly string[]) {}

  /** Called when a fault ends, for the servers that it may have kept from the leader. */
  noteBehind(nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      const { length } = this.getLog(node);
      if (length < this.byIndex.length) this.behind.set(node, length);
    }
  }

  noteInstalled(node: NodeId, length: number): void {
    this.logs.set(
      node,
      Array.from({ length }, () => null),
    );
    this.behind.delete(node);
  }

  wasDeleted(request: string): boolean {
    return this.deleted.has(request);
  }

  getLastIndex(node: NodeId): number {
    return this.getLog(node).length;
  }

  /** Returns null if only another server's snapshot could have the entry. */
  hasEntry(server: Server, { index, term }: Entry): boolean | null {
    if (index >= snapshotIndex(server)) return termAt(server, index) === term;
    const compacted = this.getLog(server.self)[index - 1];
    return compacted ? compacted.term === term : null;
  }

  tellAppended(event: TraceEvent, scene: Scene): Draft | null {
    const { node } = event;
    const entry = readEntry(event);
    const length = this.getLog(node).push(entry);
    if (entry.isGiven) return this.tellGiven(event, length, scene);
    const from = this.behind.get(node);
    if (from === undefined || length < this.byIndex.length) return null;
    this.behind.delete(node);
    const leader = readServer(scene, node)?.leaderId;
    if (!leader || leader === node || !readServer(scene, leader, 'leader')) return null;
    const missed = length - from === 1 ? `entry ${length}` : `entries ${from + 1} to ${length}`;
    return {
      kind: 'progress',
      text: `${node} has caught up with the leader, ${leader}.`,
      reason: `${node} had missed ${missed} of the log.`,
      mark: { event: event.index, label: 'caught up' },
      update: () => (readServer(scene, leader, 'leader') ? {} : null),
    };
  }

  tellTruncated(event: TraceEvent, scene: Scene): Draft | null {
    const { node, data } = event;
    const index = Number(getFields(data)['index']);
    const deleted = this.getLog(node)
      .splice(index - 1)
      .filter((entry) => entry !== null);
    const leader = scene.findCause(event, 'deliver')?.peer;
    const named = deleted.find(({ command }) => command) ?? deleted[0];
    if (!named || leader === undefined) return null;
    this.behind.delete(node);
    this.repair = event;
    const isFirst = !named.command || !this.deleted.has(requestId(named.command));
    for (const { command } of deleted) if (command) this.deleted.add(requestId(command));
    const isOther = (one: Entry) =>
      one.isGiven ? one !== named : nameEntry(one) !== nameEntry(named);
    const others = deleted.filter(isOther).length;
    const what = `${nameEntry(named)}${others > 0 ? ` and ${count(others, 'other entry')}` : ''}`;
    const commit = this.findCommit(named);
    const isTrueOfAll = others > 0 && !deleted.some((one) => this.findCommit(one));
    const conflict = `${leader} won a later term with a log that differs from entry ${index} on`;
    return {
      kind: 'result',
      text: `Log repair: ${node} deleted ${what} from its log.`,
      reason: commit
        ? `${commit.by} had committed it, but ${conflict}.`
        : `${isTrueOfAll ? 'They were' : 'That entry was'} not committed, and ${conflict}.`,
      ...(isFirst && { mark: { event: event.index, label: 'repairs its log' } }),
    };
  }

  tellApplied(event: TraceEvent, scene: Scene): Draft[] {
    const entry = readEntry(event);
    const server = readServer(scene, event.node);
    if (!server || this.findCommit(entry)) return [];
    const commit = { ...entry, by: event.node, caption: this.describeCommit(entry, server) };
    const rivals = (this.byIndex[entry.index - 1] ??= []);
    const conflict = rivals.slice(0, 1).map((rival) => this.tellConflict(rival, commit, event));
    rivals.push(commit);
    const told = this.tellCommit(commit, event, scene);
    return told ? [told, ...conflict] : conflict;
  }

  /** Words a violation of leader completeness. */
  describeLostCommit(scene: Scene): CaptionText | null {
    for (const leader of listServers(scene, 'leader')) {
      const lost = this.byIndex.flat().findLast((commit) => {
        return commit.term < leader.currentTerm && this.hasEntry(leader, commit) === false;
      });
      if (!lost) continue;
      const text = `The new leader, ${leader.self}, lacks ${nameEntry(lost)}, which was committed.`;
      return { text, reason: this.blameCommit(lost) };
    }
    return null;
  }

  blameCommit({ by, index, term }: Commit): string {
    const how = this.switches.includes('early-ack') ? ', without waiting for a majority' : '';
    return `${by} committed it as entry ${index} of term ${term}${how}.`;
  }

  /** Tells of a batch of given entries at its last one. A server's own disk is no news. */
  private tellGiven(event: TraceEvent, index: number, scene: Scene): Draft | null {
    const { node } = event;
    const leader = scene.findCause(event, 'deliver')?.peer;
    const server = readServer(scene, node);
    if (leader === undefined || !server || index < lastIndex(server)) return null;
    if (this.repair?.node === node && this.repair.at === event.at) return null;
    return {
      kind: 'progress',
      text: `${node} received the leader’s entries up to entry ${index}.`,
      reason: `${leader} went back to where their logs match, and sent its entries from there.`,
      keepsReason: true,
      mark: { event: event.index, label: 'gets entries' },
    };
  }

  private tellCommit(commit: Commit, event: TraceEvent, scene: Scene): Draft | null {
    if (!commit.command) return null;
    const request = requestId(commit.command);
    const first = this.commits.get(request);
    if (first && !commit.configuration) return this.tellRepeat(request, commit, event);
    this.commits.set(request, commit);
    const call = scene.calls.find(({ begin }) => begin.request === request);
    const mark = { event: event.index, label: 'committed' };
    return { kind: 'result', ...commit.caption, mark, topic: request, ...(call && { call }) };
  }

  private tellRepeat(request: string, commit: Commit, event: TraceEvent): Draft | null {
    if (!this.switches.includes('no-sessions')) return null;
    const first = this.getLog(commit.by).find((entry) => {
      return entry?.command && requestId(entry.command) === request;
    });
    if (!first || first.index === commit.index) return null;
    const entries = `entries ${first.index} and ${commit.index}`;
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'applied-twice',
      text: `${nameEntry(commit)} was executed again.`,
      reason: `The client retried, and without sessions ${commit.by} applied both ${entries}.`,
      mark: { event: event.index, label: 'applied again' },
      topic: `repeat ${request}`,
    };
  }

  private tellConflict(first: Commit, second: Commit, event: TraceEvent): Draft {
    const [early, late] = [first, second].map((one) => `${one.by} applied ${nameEntry(one)}`);
    const cause = this.switches.includes('early-ack') ? ' Neither waited for a majority.' : '';
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'state-machine-safety',
      text: `Two different entries were committed at index ${first.index}.`,
      reason: `${early}, and ${late}.${cause}`,
      mark: { event: event.index, label: 'conflict' },
      topic: 'conflict',
    };
  }

  private describeCommit(entry: Entry, server: Server): CaptionText {
    const text = describeCommitted(entry);
    const size = entry.configuration?.voters.length;
    if (size === undefined || this.switches.includes('early-ack'))
      return { text, reason: this.explainCommit(entry, server) };
    const majority = `a majority is ${majoritySize(size)}`;
    return {
      text,
      reason: `That made a cluster of ${count(size, 'server')}, in which ${majority}.`,
    };
  }

  private explainCommit({ term, command }: Entry, server: Server): string {
    const { self, currentTerm } = server;
    if (this.switches.includes('early-ack'))
      return `${self} did not wait for a majority to store it, which is the bug.`;
    if (term < currentTerm)
      return `${self} had the entry from term ${term}, and committed it with one of its own term.`;
    const { length } = configurationAt(server, this.getLog(self).length).voters;
    const share = `${majoritySize(length)} of ${length} servers`;
    if (command && this.deleted.has(requestId(command)))
      return `An earlier copy was deleted, but ${self} stored the client’s retry on ${share}.`;
    return `The leader, ${self}, waited until ${share} had stored it: a majority.`;
  }

  private findCommit({ index, term }: Entry): Commit | undefined {
    return this.byIndex[index - 1]?.find((commit) => commit.term === term);
  }

  private getLog(node: NodeId): Log {
    const log = this.logs.get(node) ?? [];
    this.logs.set(node, log);
    return log;
  }
}

function readEntry({ data }: TraceEvent): Entry {
  // The facts `appended` and `applied` have the fields of the entry, and its index.
  return data as Entry;
}
