/** Comparison of a lesson's measures with their reference computations, under random faults. */
import { formatMeasurement } from '../../../sim-core/checkers/claims/measure.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { run } from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { createPicker } from '../random/pick.ts';
import { drawEdit, drawOutage } from '../random/random-edit.ts';
import { randomPlainSpec, recordContents } from '../random/random-spec.ts';
import { REFERENCES } from './references.ts';

export interface Difference {
  readonly measure: string;
  readonly shown: number | string;
  readonly expected: number | string | undefined;
  readonly spec: RunSpec;
}

/** Compares a random run of the variant, the same run with faults, and a part of the latter. */
export function compareRandomRuns(scenario: Scenario, variant: string, seed: number): Difference[] {
  const pick = createPicker(seed, `measures of ${scenario.lesson.id} ${variant}`);
  const plain = { ...randomPlainSpec(scenario.lesson, pick), variant };
  const { differences, contents } = compareRun(scenario, plain);
  const edits = Array.from({ length: 1 + pick.below(3) }, () => {
    const edit = pick([drawEdit, drawEdit, drawEdit, drawOutage])(contents, pick);
    // Without its second half, a fault is never repaired.
    return pick.below(4) === 0 ? edit.slice(0, 1) : edit;
  });
  const faulty = { ...plain, interventions: edits.flat() };
  const unfinished = { ...faulty, ends: 1 + pick(contents.moments), open: true as const };
  const valid = [faulty, unfinished].filter((spec) => prepareRun([scenario], spec).ok);
  return [...differences, ...valid.flatMap((spec) => compareRun(scenario, spec).differences)];
}

export function compareRun(scenario: Scenario, spec: RunSpec) {
  const events: TraceEvent[] = [];
  const targets = recordContents();
  const event = (one: TraceEvent): void => {
    events.push(one);
    targets.event(one);
  };
  const { ends, ended, measured } = run(scenario, spec, {
    recorder: { event },
    skipFingerprint: true,
  });
  const isAtRest = ended === 'quiet' && !spec.open;
  const transcript = { variant: spec.variant, events, ends, isAtRest };
  const pairs = measured.map((one): Difference => ({
    measure: one.name,
    shown: one.value ?? formatMeasurement(one),
    expected: REFERENCES[spec.scenario]?.[one.name]?.(transcript),
    spec,
  }));
  const differences = pairs.filter(({ shown, expected }) => shown !== expected);
  return { differences, contents: targets.finish(ends) };
}
