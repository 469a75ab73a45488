/** Captions of Raft's snapshots: compaction, and followers that need compacted entries. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { lastIndex, snapshotIndex } from '../../protocol/nodes/log.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { findWorkingLeader, readServer } from './cluster.ts';
import type { Logs } from './logs.ts';

export class Snapshots {
  /** The last index in each server's snapshot. */
  private readonly indexes = new Map<NodeId, number>();

  constructor(private readonly logs: Logs) {}

  /** Every server compacts its log, but only the leader's snapshot affects the others. */
  tellCompaction({ node }: TraceEvent, scene: Scene): Draft | null {
    const last = readServer(scene, node)?.snapshot?.lastIndex;
    if (last === undefined || last === this.indexes.get(node)) return null;
    this.indexes.set(node, last);
    if (!readServer(scene, node, 'leader')) return null;
    return {
      kind: 'progress',
      text: `${node} compacted entries 1 to ${last} into a snapshot.`,
      reason: 'It had applied them, so it needs only their result.',
      topic: `compaction ${node}`,
    };
  }

  tellInstalled(event: TraceEvent, scene: Scene): Draft {
    const { node, data, index } = event;
    const last = Number(getFields(data)['index']);
    const leader = scene.findCause(event, 'deliver')?.peer ?? 'the leader';
    this.logs.noteInstalled(node, last);
    const need = `${node} needed entries that ${leader} had compacted`;
    return {
      kind: 'result',
      text: `${node} installed a snapshot of entries 1 to ${last}.`,
      reason: `${need}, so ${leader} sent their result instead.`,
      keepsReason: true,
      mark: { event: index, label: 'installs snapshot' },
      topic: `installed ${node}`,
    };
  }

  /** Describes the first of these members whose log ends within the leader's snapshot. */
  describeLag(scene: Scene, nodes: readonly NodeId[]): CaptionText | null {
    const leader = findWorkingLeader(scene);
    if (!leader) return null;
    const last = snapshotIndex(leader);
    const node = leader.configuration.voters.find((voter) => {
      return nodes.includes(voter) && this.getLastIndex(scene, voter) < last;
    });
    if (node === undefined) return null;
    const lacks = `${node} lacks entry ${this.getLastIndex(scene, node) + 1}`;
    return {
      text: `${node} needs a snapshot.`,
      reason: `${lacks}, but ${leader.self} has compacted entries 1 to ${last} into a snapshot.`,
    };
  }

  /** A server that resumes may append entries later in the same instant. */
  private getLastIndex(scene: Scene, node: NodeId): number {
    const server = readServer(scene, node);
    return server ? lastIndex(server) : this.logs.getLastIndex(node);
  }
}
