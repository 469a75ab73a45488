/**
 * Cached worker queries about a run's state machines. The machines arrive as data: the worker sends
 * their structure and, for a selected step, the transitions that it took.
 */
import { useEffect, useReducer } from 'react';
import { assert } from '../../../../sim-core/base/assert.ts';
import type { NodeChart, StepTaken } from '../../../../sim-core/run/charts.ts';
import type { RunSpec } from '../../../../sim-core/run/spec.ts';
import { useFailing } from '../../../failures/Section.tsx';
import { askCharts, askSteps, type PendingAnswer } from '../../../session/client.ts';

/** Returns the state machines of every node, or null while loading. */
export function useCharts({ scenario, variant, parameters }: RunSpec): readonly NodeChart[] | null {
  // A machine's structure does not depend on the seed or on edits.
  return useAnswer(charts, { scenario, variant, parameters, seed: 1, interventions: [] });
}

/** Returns the transitions that these steps took, or null while loading. */
export function useSteps(spec: RunSpec, events: readonly number[]): readonly StepTaken[] | null {
  const answer = useAnswer(steps, events.length === 0 ? null : { spec, events });
  return events.length === 0 ? NO_STEPS : answer;
}

interface Answers<Question, T> {
  readonly results: Map<string, T>;
  readonly send: (question: Question) => PendingAnswer<T>;
}

interface StepsAsked {
  readonly spec: RunSpec;
  readonly events: readonly number[];
}

const charts: Answers<RunSpec, readonly NodeChart[]> = { results: new Map(), send: askCharts };
const steps: Answers<StepsAsked, readonly StepTaken[]> = {
  results: new Map(),
  send: ({ spec, events }) => askSteps(spec, events),
};

const NO_STEPS: readonly StepTaken[] = [];

/** The cache is cleared when it reaches this size. */
const MOST_KEPT = 200;

function useAnswer<Question, T>(answers: Answers<Question, T>, question: Question | null) {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const fail = useFailing();
  const key = JSON.stringify(question);
  useEffect(() => {
    const { results, send } = answers;
    const asking = JSON.parse(key) as Question | null;
    if (asking === null || results.has(key)) return;
    const asked = send(asking);
    asked.answer
      .then((answer) => {
        assert(answer.ok, 'queries about an existing run succeed');
        if (results.size >= MOST_KEPT) results.clear();
        results.set(key, answer.value);
        redraw();
      })
      .catch(fail);
    return () => asked.stop();
  }, [answers, key, fail]);
  return answers.results.get(key) ?? null;
}
