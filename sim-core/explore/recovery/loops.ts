/** The parts of a calm run that look like fair loops. `run/lasso/` must still verify each one. */
import { getItem } from '../../base/checked.ts';
import { canonical } from '../../base/json.ts';
import { compareStates, getShape } from '../../run/lasso/counters.ts';
import type { CalmRun, CalmStep } from './calm-run.ts';

/** A step of a calm run, with the state before it. */
export interface RecordedStep extends CalmStep {
  /** The texts of the state's nodes, environment and messages. */
  readonly pieces: readonly string[];
  /** The texts of the moves that were possible. */
  readonly pending: readonly string[];
}

/** The steps from `from` up to but excluding `to`. */
export interface Loop {
  readonly from: number;
  readonly to: number;
}

/** Continues a run to its rest, or for this many steps. */
export function recordSteps(run: CalmRun, limit: number): RecordedStep[] {
  const { space, enabled } = run;
  const steps: RecordedStep[] = [];
  while (steps.length < limit) {
    const { values, length } = run.row;
    const pieces = [
      ...values.subarray(0, space.surroundings + 1),
      ...values.subarray(space.messages, length),
    ].map((value) => space.values.textOf(value));
    const step = run.advance();
    if (!step) break;
    const pending = enabled.moves.slice(0, enabled.count).map(({ text }) => text);
    steps.push({ ...step, pieces, pending });
  }
  return steps;
}

/** Yields the shortest fair loop that ends at each step, the earliest first. */
export function* listLoops(steps: readonly RecordedStep[]): Generator<Loop> {
  const starts = new Map<string, number[]>();
  for (const [to, { pieces }] of steps.entries()) {
    const shape = pieces.map(getShape).sort().join();
    const earlier = starts.get(shape) ?? [];
    const from = earlier.findLast(
      (one) =>
        isFair(steps.slice(one, to)) &&
        compareStates(getItem(steps, one).pieces, pieces) !== 'different',
    );
    if (from !== undefined) yield { from, to };
    starts.set(shape, [...earlier, to]);
  }
}

/** True if the steps postpone nothing, repair nothing, and take each option of their choices. */
function isFair(loop: readonly RecordedStep[]): boolean {
  if (loop.some(({ move }) => 'fault' in move.does)) return false;
  const isServed = (text: string): boolean =>
    loop.some(
      ({ move, step, pending }) =>
        move.text === text || step.timers.includes(text) || !pending.includes(text),
    );
  if (!getItem(loop, 0).pending.every(isServed)) return false;
  const options = new Map<string, { readonly width: number; readonly picked: Set<string> }>();
  for (const { move, step } of loop) {
    const { choices = [], widths = [] } = step.decided ?? {};
    choices.forEach((choice, index) => {
      const key = canonical([getShape(move.text), ...choices.slice(0, index)]);
      const known = options.get(key) ?? { width: getItem(widths, index), picked: new Set() };
      options.set(key, { ...known, picked: known.picked.add(choice) });
    });
  }
  return [...options.values()].every(({ width, picked }) => picked.size >= width);
}
