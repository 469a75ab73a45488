/** Comparison of runs between two engines. */
import { describeDifference } from '../../sim-core/trace/words/describe-event.ts';
import { firstDifference, type ComparableRun } from '../../sim-core/trace/difference.ts';
import type { TraceEvent } from '../../sim-core/trace/event.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import type { Engine } from './engine.ts';
import type { RunFingerprint } from '../../scenarios/testing/stored/variant-runs.ts';

/** Returns the specs whose runs differ. Both lists must have the same specs in the same order. */
export function findDifferingSpecs(
  one: readonly RunFingerprint[],
  other: readonly RunFingerprint[],
): readonly RunSpec[] {
  return one
    .filter(({ fingerprint, events }, index) => {
      const there = other[index];
      return there?.fingerprint !== fingerprint || there.events !== events;
    })
    .map(({ spec }) => spec);
}

/** Repeats the run in both engines and describes the first event that differs. */
export async function describeDivergence(
  spec: RunSpec,
  one: Engine,
  other: Engine,
): Promise<string> {
  const here = await one.events(spec);
  const there = await other.events(spec);
  const difference = firstDifference(toComparable(here), toComparable(there));
  const link = writeLink({ spec, view: {} });
  const what = difference
    ? describeDifference(difference, [one.name, other.name])
    : 'The events are the same, but the random draws differ.';
  return `${link} runs differently in ${other.name} than in ${one.name}. ${what}`;
}

/**
 * Wraps a list of events as a comparable run. The wrapper has no checkpoint hashes, so the
 * comparison cannot bisect.
 */
function toComparable(events: readonly TraceEvent[]): ComparableRun {
  const event = (index: number): TraceEvent => {
    const found = events[index];
    if (!found) throw new RangeError(`There is no event ${index}.`);
    return found;
  };
  return {
    length: events.length,
    kind: (index) => event(index).kind,
    event,
    data: { marks: [] },
  };
}
