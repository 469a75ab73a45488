/** The part whose statechart stands for a node. */
import type {
  DiagramState,
  NodeMachine,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { findDiagram } from './queries.ts';

/** Returns the part with the most states and transitions. Others mostly drive or serve that one. */
export function findMainPart(
  machines: readonly NodeMachine[],
  node: string,
  parts: readonly string[],
): string {
  const measure = (part: string): number => {
    const diagram = findDiagram(machines, node, part);
    return diagram ? countStates(diagram.root) + diagram.transitions.length : 0;
  };
  return parts.toSorted((a, b) => measure(b) - measure(a))[0] ?? '';
}

function countStates({ states }: DiagramState): number {
  return states.reduce((sum, state) => sum + countStates(state), 1);
}
