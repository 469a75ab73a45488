/** The commits of the live KVS, and when each broker heard of them. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { parentOf } from '../../protocol/flux/nodes/tree.ts';
import type { Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import { isSeparated } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { withVerb } from '../../../shared/live/captions/phrases.ts';

export const LEADER = 'rank0';
export const CLIENTS: readonly NodeId[] = ['A', 'B'];

/** One key of a commit. */
export interface Commit {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  readonly client: NodeId;
  readonly event: TraceEvent;
  /** By broker: the event at which it adopted this version. */
  readonly adoptions: Map<NodeId, TraceEvent>;
}

export class CommitLog {
  /** The commits that restarts of rank0 have lost. */
  readonly lost: Commit[] = [];
  private readonly byKey = new Map<string, Commit[]>();
  private readonly adoptions = new Map<number, Commit['adoptions']>();
  private readonly lostAnnouncements: TraceEvent[] = [];

  constructor(private readonly size: number) {}

  /** Returns the commit that the event reports, if any. */
  see(event: TraceEvent): Commit | null {
    const adopted = this.adoptions.get(readFact(event, 'adopted')?.version ?? -1);
    if (adopted && !adopted.has(event.node)) adopted.set(event.node, event);
    const fact = readFact(event, 'committed');
    if (!fact) return null;
    const { key, version } = fact;
    const [client = ''] = event.request.split('#');
    const adoptions = this.adoptions.get(version) ?? new Map<NodeId, TraceEvent>();
    const commit = { key, version, value: String(fact.value), client, event, adoptions };
    this.adoptions.set(version, adoptions);
    this.byKey.set(key, [...this.list(key), commit]);
    return commit;
  }

  seeLoss(event: TraceEvent): void {
    if (event.type.endsWith('-setroot')) this.lostAnnouncements.push(event);
  }

  /** Returns a clause if a commit's announcement was lost on its way to a client, or ''. */
  explainUnannounced(client: NodeId, { version }: Commit): string {
    const path = this.listPath(client);
    const lost = this.lostAnnouncements.find(({ node, data }) => {
      return path.includes(node) && getFields(data)['rootseq'] === version;
    });
    return lost ? `the announcement of version ${version} to ${lost.node} was lost` : '';
  }

  /** Returns the number of versions that are lost. */
  loseAll(): number {
    const versions = this.adoptions.size;
    this.lost.push(...[...this.byKey.values()].flat());
    this.lostAnnouncements.length = 0;
    this.byKey.clear();
    this.adoptions.clear();
    return versions;
  }

  /** Oldest first. */
  list(key: string): readonly Commit[] {
    return this.byKey.get(key) ?? [];
  }

  /** Lists the brokers from a client's own up to rank0. */
  listPath(client: NodeId): NodeId[] {
    const tree = { size: this.size, fanout: 2 };
    const climb = (rank: number | null): NodeId[] =>
      rank === null ? [] : [`rank${rank}`, ...climb(parentOf(tree, rank))];
    return climb(client === 'A' ? 1 : this.size - 1);
  }

  getBroker(client: NodeId): NodeId {
    return this.listPath(client)[0] ?? LEADER;
  }

  /** Returns a clause with every sort of fault between the clients and rank0, or ''. */
  findObstacle(clients: NodeId | readonly NodeId[], scene: Scene, verb: 'is' | 'was'): string {
    // By node: the broker above it.
    const links = new Map<NodeId, NodeId>();
    for (const client of [clients].flat()) {
      const path = this.listPath(client);
      for (const [index, broker] of path.entries()) links.set(path[index - 1] ?? client, broker);
    }
    const clauses = ['down', 'paused'].flatMap((status) => {
      const brokers = [...new Set(links.values())].filter((one) => scene.getStatus(one) === status);
      const subject = withVerb(brokers, verb, verb === 'is' ? 'are' : 'were');
      return brokers.length > 0 ? `${subject} ${status}` : [];
    });
    const [cut, another] = [...links].filter((link) => isSeparated(scene, ...link));
    if (another || (cut && clauses.length > 0)) clauses.push(`a partition ${verb} in the way`);
    else if (cut) clauses.push(cut.join(` ${verb} cut off from `));
    const held = scene.held.find(
      ({ node, peer }) => links.get(node) === peer || links.get(peer) === node,
    );
    if (held) clauses.push(`a message to ${held.peer} ${verb} held`);
    return formatList(clauses);
  }
}

/** Returns the job whose state a key holds, or null. */
export function findJob(key: string): string | null {
  return /^job\.([^.]+)\.state$/.exec(key)?.[1] ?? null;
}
