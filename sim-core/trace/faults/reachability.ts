/** Reachability: the nodes that are running, and the links that work, after a list of faults. */
import type { NodeId } from '../../base/names.ts';
import type { Fault } from '../../network/faults.ts';
import { separates } from '../../network/partitions.ts';
import { matchesLink } from '../../network/rules.ts';
import type { TraceEvent } from '../event.ts';
import { readFault } from './descriptors.ts';
import { listStanding } from './standing.ts';

export const REACHABILITY_EVENTS = [
  'crash',
  'restart',
  'pause',
  'resume',
  'partition',
  'heal',
  'clog',
  'unclog',
] as const;

export class Reachability {
  /** The faults that have not ended. */
  standing: readonly Fault[] = [];

  see(event: TraceEvent): void {
    const fault = readFault(event);
    if (fault && REACHABILITY_EVENTS.some((kind) => kind === event.kind)) this.add(fault);
  }

  add(next: Fault): void {
    const all = [...this.standing, next].map((fault) => ({ fault }));
    this.standing = listStanding(all).map(({ fault }) => fault);
  }

  isDown(node: NodeId): boolean {
    return this.standing.some((one) => one.type === 'crash' && one.node === node);
  }

  isPaused(node: NodeId): boolean {
    return this.standing.some((one) => one.type === 'pause' && one.node === node);
  }

  isRunning(node: NodeId): boolean {
    return !this.isDown(node) && !this.isPaused(node);
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return (
      from !== to &&
      this.standing.some((one) => {
        if (one.type === 'clog') return matchesLink(one, { from, to });
        return (
          one.type === 'partition' && one.wall.type !== 'drawn' && separates(one.wall, from, to)
        );
      })
    );
  }

  /** True if messages pass in both directions. */
  isConnected(a: NodeId, b: NodeId): boolean {
    return !this.isBlocked(a, b) && !this.isBlocked(b, a);
  }

  /** Returns the most running nodes that are all connected. The cost is exponential. */
  findLargestGroup(nodes: readonly NodeId[]): NodeId[] {
    const [first, ...rest] = nodes.filter((node) => this.isRunning(node));
    if (first === undefined) return [];
    const peers = rest.filter((node) => this.isConnected(first, node));
    const withFirst = [first, ...this.findLargestGroup(peers)];
    const without = peers.length < rest.length ? this.findLargestGroup(rest) : [];
    return without.length > withFirst.length ? without : withFirst;
  }
}
