/** Playhead time formatting, with one decimal and a suitable unit. */
import { DAY, HOUR } from '../../../../sim-core/base/time.ts';
import { toStep } from '../../../../sim-core/trace/annotations.ts';

interface Unit {
  readonly name: string;
  readonly micros: number;
}

const MICROSECOND: Unit = { name: 'µs', micros: 1 };
const UNITS: readonly Unit[] = [
  { name: 'days', micros: DAY },
  { name: 'h', micros: HOUR },
  { name: 's', micros: 1_000_000 },
  { name: 'ms', micros: 1000 },
  MICROSECOND,
];

/** Returns "40.4 / 60.0 ms", "73.8 ms / 60.1 s" while the end is far away, or "step 4 / 86". */
export function formatPosition(at: number, ends: number, isLogical = false): string {
  if (isLogical) return `step ${toStep(at)} / ${toStep(ends)}`;
  const endUnit = unitFor(ends / 3);
  const isEndFar = ends > 100 * at && at > 0;
  const playheadUnit = isEndFar ? unitFor(at) : endUnit;
  const unit = playheadUnit === endUnit ? '' : ` ${playheadUnit.name}`;
  return `${inUnit(at, playheadUnit)}${unit} / ${inUnit(ends, endUnit)} ${endUnit.name}`;
}

function unitFor(micros: number): Unit {
  return UNITS.find((unit) => micros >= unit.micros) ?? MICROSECOND;
}

function inUnit(micros: number, unit: Unit): string {
  return (micros / unit.micros).toFixed(1);
}
