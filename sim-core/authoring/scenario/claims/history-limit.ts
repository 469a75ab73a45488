/** Tells whether a claim about the end may be waiting for a longer history. */
import { ERRATIC, type FieldCourse, type Observations } from '../../../conventions/courses.ts';
import type { Build, SettlingTest } from '../../program/program.ts';

/** By the second half of a run, it has at least one entry. */
const LENGTH: FieldCourse = { kind: 'size', isInside: false, low: 1, high: 1, change: 1, noise: 0 };

const POSITION: FieldCourse = { ...ERRATIC, kind: 'value', isInside: false };

const GROWING_HISTORY: Observations = {
  fields: new Map([
    ...['marks', 'operations'].map((name) => [name, [LENGTH]] as const),
    ...['time', 'startedAt', 'endedAt'].map((name) => [name, [POSITION]] as const),
  ]),
  clocks: [],
  iterations: Infinity,
  draws: Infinity,
};

const known = new WeakMap<SettlingTest, boolean>();

export function mayCountHistory({ readTests }: Build): boolean {
  if (!readTests) return false;
  const mayCount = known.get(readTests) ?? !readTests(GROWING_HISTORY).hasSettled;
  known.set(readTests, mayCount);
  return mayCount;
}
