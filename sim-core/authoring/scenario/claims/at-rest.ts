/** Runs that come to rest without a fault. Only the protocol can explain what waits in them. */
import type { RunEnd } from '../../../checkers/claims/claim.ts';
import type { Predicate } from '../../../checkers/claims/predicate.ts';
import type { NodeView, SystemView, TraceEvent } from '../../../trace/event.ts';
import { INTERRUPTIONS } from '../../../trace/faults/descriptors.ts';
import { isTraitor } from '../../program/program.ts';

/** The part of a monitor that follows the nodes and the faults of a run. */
export class RestWatcher {
  private readonly nodeCount: number;
  private system: SystemView | null = null;
  private hasFault = false;

  constructor(nodeCount: number) {
    this.nodeCount = nodeCount;
  }

  get nodes(): NodeView[] {
    return this.system ? listNodes(this.system, this.nodeCount) : [];
  }

  /** A declared skew or drift is set at time 0. A later change of a clock is a fault. */
  see({ kind, at }: TraceEvent): void {
    const isHarm = INTERRUPTIONS.has(kind) || kind === 'lose' || kind === 'duplicate';
    this.hasFault ||= isHarm || (kind === 'clock' && at > 0);
  }

  seeSystem(system: SystemView): void {
    this.system = system;
  }

  get isFaultFree(): boolean {
    return !this.hasFault && isHealthy(this.nodes);
  }

  restsWithoutFault({ isAtRest = false }: RunEnd): boolean {
    return isAtRest && this.isFaultFree;
  }
}

/** Returns the predicate with which a search tests the nodes in such runs. It adds no states. */
export function testAtRest(
  nodeCount: number,
  isViolated: (nodes: readonly NodeView[]) => boolean,
): Predicate & { readonly when: 'at rest' } {
  const test = (system: SystemView): boolean => {
    const nodes = listNodes(system, nodeCount);
    return !isHealthy(nodes) || !isViolated(nodes);
  };
  return { when: 'at rest', createTest: () => test };
}

function listNodes(system: SystemView, length: number): NodeView[] {
  return Array.from({ length }, (_, index) => system.getNode(index));
}

/** A node is also down after an error in its code. */
function isHealthy(nodes: readonly NodeView[]): boolean {
  return nodes.every((node) => node.status === 'up' && !isTraitor(node));
}
