/**
 * State machine inspection: the structure of each part of each node, and the transitions that a
 * step took.
 *
 * A trace does not record guards or transitions. The run is therefore replayed up to the step, and
 * that step is executed again with instrumentation.
 */
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import {
  explainStep,
  buildStateDiagram,
  type StateDiagram,
  type Microstep,
} from '../../kernel/parts/state-diagram.ts';
import { standardStepper, type Stepper, type StepToExplain } from '../../kernel/parts/stepper.ts';
import { runCluster } from '../run.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { RunSpec } from '../../spec/spec.ts';

export type {
  DiagramAction,
  StateDiagram,
  Microstep,
  DiagramState,
  DiagramTransition,
} from '../../kernel/parts/state-diagram.ts';

/** The state machine of one part of one node. */
export interface NodeMachine {
  readonly node: NodeId;
  readonly diagram: StateDiagram;
}

export function listMachines({ nodes }: Pick<Cluster, 'nodes'>): readonly NodeMachine[] {
  return nodes.flatMap(({ name, parts }) =>
    parts.map((part) => ({ node: name, diagram: buildStateDiagram(part) })),
  );
}

/** A step's input and the transitions that it took. */
export interface ExplainedStep {
  /** Index of the step event. */
  readonly step: number;
  readonly microsteps: readonly Microstep[];
  /** All input fields, including those that the kernel added. Null for a start. */
  readonly input: Json;
}

/** Replays the run and explains these steps, in run order. Ignores events that are not steps. */
export function explainSteps(
  cluster: Cluster,
  spec: RunSpec,
  steps: readonly number[],
): readonly ExplainedStep[] {
  const watch = watchSteps();
  const captured: { readonly step: number; readonly was: StepToExplain }[] = [];
  const recorder = {
    event: ({ index, kind }: Pick<TraceEvent, 'index' | 'kind'>) => {
      const latestStep = kind === 'step' && steps.includes(index) ? watch.latest() : null;
      if (latestStep) captured.push({ step: index, was: latestStep });
    },
  };
  const events = Math.max(0, ...steps) + 1;
  const truncated = { ...cluster, claims: [], bounds: { ...cluster.bounds, events } };
  runCluster(truncated, spec, { stepper: watch.stepper, recorder });
  return captured.map(({ step, was }) => ({
    step,
    microsteps: explainStep(was),
    // An input is plain data.
    input: was.input as Json,
  }));
}

interface StepWatcher {
  readonly stepper: Stepper;
  /** Returns the most recent step. Its event is the next one to be emitted. */
  latest(): StepToExplain | null;
}

function watchSteps(): StepWatcher {
  const inner = standardStepper();
  const partInputs = new Map<unknown, Pick<StepToExplain, 'partInput'>>();
  let latest: StepToExplain | null = null;
  return {
    latest: () => latest,
    stepper: {
      start(machine, partInput) {
        partInputs.set(machine, { partInput });
        latest = { machine, partInput, before: null, input: null };
        return inner.start(machine, partInput);
      },
      step(machine, before, input) {
        const known = partInputs.get(machine);
        latest = known ? { machine, partInput: known.partInput, before, input } : null;
        return inner.step(machine, before, input);
      },
    },
  };
}
