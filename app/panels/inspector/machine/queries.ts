/**
 * Cached worker queries about a run's state machines. The worker sends plain data: the structure of
 * each machine and the transitions that a selected step took.
 */
import { useEffect, useReducer } from 'react';
import type {
  NodeMachine,
  ExplainedStep,
  StateDiagram,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { withoutEdits, type RunSpec } from '../../../../sim-core/spec/spec.ts';
import { useReportError } from '../../../ui/failures/Section.tsx';
import { requestMachines, requestSteps, type PendingRequest } from '../../../session/client.ts';

/** Returns the state machines of every node, or null while loading. */
export function useMachines(spec: RunSpec): readonly NodeMachine[] | null {
  // A machine's structure does not depend on the seed or on edits.
  return useQuery(machines, { ...withoutEdits(spec), seed: 1 });
}

/** An instance such as `watcher#7` uses the state machine of its part. */
export function findDiagram(
  machines: readonly NodeMachine[],
  node: string,
  part: string,
): StateDiagram | undefined {
  const [name] = part.split('#');
  return machines.find((one) => one.node === node && one.diagram.part === name)?.diagram;
}

/** Returns the transitions that these steps took, or null while loading. */
export function useSteps(
  spec: RunSpec,
  events: readonly number[],
): readonly ExplainedStep[] | null {
  const answer = useQuery(steps, events.length === 0 ? null : { spec, events });
  return events.length === 0 ? NO_STEPS : answer;
}

interface QueryCache<Query, T> {
  readonly results: Map<string, T>;
  readonly send: (query: Query) => PendingRequest<T>;
}

interface StepsQuery {
  readonly spec: RunSpec;
  readonly events: readonly number[];
}

const machines: QueryCache<RunSpec, readonly NodeMachine[]> = {
  results: new Map(),
  send: requestMachines,
};
const steps: QueryCache<StepsQuery, readonly ExplainedStep[]> = {
  results: new Map(),
  send: ({ spec, events }) => requestSteps(spec, events),
};

const NO_STEPS: readonly ExplainedStep[] = [];

/** The cache is cleared when it reaches this size. */
const MAX_CACHED = 200;

function useQuery<Query, T>(cache: QueryCache<Query, T>, query: Query | null) {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const fail = useReportError();
  const key = JSON.stringify(query);
  const result = cache.results.get(key) ?? null;
  useEffect(() => {
    const { results, send } = cache;
    const parsed = JSON.parse(key) as Query | null;
    if (parsed === null || result !== null) return;
    // Another component's request can be answered between the render and this effect.
    if (results.has(key)) return redraw();
    const pending = send(parsed);
    pending.answer
      .then((answer) => {
        // Only a sandbox can fail a query about an existing run.
        if (!answer.ok) throw new Error(answer.error);
        if (results.size >= MAX_CACHED) results.clear();
        results.set(key, answer.value);
        redraw();
      })
      .catch(fail);
    return () => pending.stop();
  }, [cache, key, result, fail]);
  return result;
}
