/**
 * Declared clocks in a step-driven run. A skew or drift is one of the first steps, at time 0. If
 * shrinking moved that step, a constant offset would become a jump that no seeded run can have.
 */
import type { Step } from '../../../kernel/schedule/interventions.ts';
import type { ClockDeclaration, Declaration } from '../../program/declaration.ts';

/** True if each node starts with a clock in its declared range, and does not get it later. */
export function hasDeclaredClocks({ clocks }: Declaration, steps: readonly Step[]): boolean {
  const settings = steps.map(toSetting);
  const firstLate = settings.findIndex((one, index) => one === null || steps[index]?.at !== 0);
  return clocks.every(({ type, nodes, range }) => {
    const isInRange = (value: number): boolean => range.low <= value && value <= range.high;
    return nodes.every((node) => {
      const index = settings.findIndex(
        (one) => one?.type === type && one.node === node && isInRange(one.value),
      );
      return index < 0 ? isInRange(0) : firstLate < 0 || index < firstLate;
    });
  });
}

interface ClockSetting {
  readonly type: ClockDeclaration['type'];
  readonly node: string;
  readonly value: number;
}

function toSetting(step: Step): ClockSetting | null {
  const fault = 'fault' in step ? step.fault : null;
  if (fault?.type === 'clockStep' && !fault.timers)
    return { type: 'skew', node: fault.node, value: fault.by };
  if (fault?.type === 'clockDrift') return { type: 'drift', node: fault.node, value: fault.ppm };
  return null;
}
