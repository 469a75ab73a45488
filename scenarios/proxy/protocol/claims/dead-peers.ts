/**
 * Dead peers, as each process sees them. A restarted peer is a new process with new ports, so a
 * socket that was opened before the restart still leads to the dead one.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  projectMap,
  serializeState,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

export const DEAD_PEER_EVENTS = ['crash', 'restart', 'open'] as const;

/** Maps a dead process to the index of its crash. */
type Crashes = Map<NodeId, number>;

export class DeadPeers {
  readonly down: Crashes = new Map();
  private readonly byProcess = new Map<NodeId, Crashes>();

  see({ kind, type, node, index }: TraceEvent): void {
    if (kind === 'open' && type === 'unicast_sender') this.byProcess.set(node, new Map(this.down));
    if (kind === 'restart') this.down.delete(node);
    if (kind !== 'crash') return;
    this.byProcess.delete(node);
    for (const crashes of [this.down, ...this.byProcess.values()]) crashes.set(node, index);
  }

  /** Returns the peers that have been down since this process connected to its peers. */
  of(node: NodeId): ReadonlyMap<NodeId, number> {
    return this.byProcess.get(node) ?? this.down;
  }

  state(): Json {
    return serializeState([toKeySet(this.down), projectMap(this.byProcess, toKeySet)]);
  }
}

export function describeDeadPeer(peer: NodeId, down: ReadonlyMap<NodeId, number>): string {
  return `${peer}${down.has(peer) ? '' : '’s former process'}, which is dead`;
}
