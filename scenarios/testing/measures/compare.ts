/** Comparison of a lesson's measures and quantities with their references, under random faults. */
import { formatMeasurement } from '../../../sim-core/checkers/claims/measure.ts';
import { poseQuestion } from '../../../sim-core/lesson/question.ts';
import { recordRunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { buildCluster, getParameters, run } from '../../../sim-core/run/run.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { createPicker } from '../random/pick.ts';
import { drawEdit, drawOutage } from '../random/random-edit.ts';
import { randomPlainSpec, recordContents } from '../random/random-spec.ts';
import { OTHER_QUANTITIES } from './other-quantities.ts';
import { REFERENCES } from './references.ts';
import { KVS_QUANTITIES, STORE_QUANTITIES } from './store-quantities.ts';

const QUANTITIES = { ...STORE_QUANTITIES, ...KVS_QUANTITIES, ...OTHER_QUANTITIES };

/** Stands for a question's quantity among the names of a lesson's measures. */
const QUANTITY = 'the question’s quantity';

export interface Difference {
  readonly measure: string;
  readonly shown: number | string | null;
  readonly expected: number | string | null | undefined;
  readonly spec: RunSpec;
}

/** Lists the numbers that the runs of a variant show. */
export function listShown(scenario: Scenario, variant: string): string[] {
  const { measures = [] } = buildCluster(scenario, { variant, parameters: {} });
  return [
    ...measures.map(({ name }) => name),
    ...(hasQuantity(scenario, variant) ? [QUANTITY] : []),
  ];
}

/** Lists the numbers of a lesson that have a reference computation. */
export function listChecked(lesson: string): string[] {
  return [...Object.keys(REFERENCES[lesson] ?? {}), ...(lesson in QUANTITIES ? [QUANTITY] : [])];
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
  const specs = scenario.lesson.measures ? [faulty, unfinished] : [faulty];
  const valid = specs.filter((spec) => prepareRun([scenario], spec).ok);
  return [...differences, ...valid.flatMap((spec) => compareRun(scenario, spec).differences)];
}

function compareRun(scenario: Scenario, spec: RunSpec) {
  const recorder = recordRunHistory();
  const { variant, open } = spec;
  const events: TraceEvent[] = [];
  const { ends, ended, measured, verdicts } = run(scenario, spec, {
    recorder: {
      ...recorder,
      event(event, entered) {
        events.push(event);
        recorder.event(event, entered);
      },
    },
    skipFingerprint: true,
  });
  const parameters = getParameters(scenario, spec);
  const history = recorder.played({ variant, parameters, verdicts, measured });
  const transcript = { variant, events, ends, isAtRest: ended === 'quiet' && !open };
  const pairs = measured.map((one): Difference => ({
    measure: one.name,
    shown: one.value ?? formatMeasurement(one),
    expected: REFERENCES[spec.scenario]?.[one.name]?.(transcript),
    spec,
  }));
  const question = !open && hasQuantity(scenario, variant) && scenario.question;
  // A long run has no history, and gets no question.
  const posed = question && history && poseQuestion(question, history);
  if (posed) {
    const expected = QUANTITIES[spec.scenario]?.(transcript);
    pairs.push({ measure: QUANTITY, shown: posed.answer.measure, expected, spec });
  }
  const targets = recordContents();
  for (const event of events) targets.event(event);
  const differences = pairs.filter(({ shown, expected }) => shown !== expected);
  return { differences, contents: targets.finish(ends) };
}

function hasQuantity({ question }: Scenario, variant: string): boolean {
  if (!question || question.variants?.includes(variant) === false) return false;
  const { often } = question;
  return (typeof often === 'function' ? often(variant) : often)?.by !== undefined;
}
