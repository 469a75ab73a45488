/**
 * State machine inspection: the structure of each part of each node, and the transitions that a
 * step took.
 *
 * A trace does not record guards or transitions. The run is therefore replayed up to the step, and
 * that step is executed again with instrumentation.
 */
import type { Json } from '../base/json.ts';
import type { NodeId } from '../base/names.ts';
import type { TraceEvent } from '../kernel/event.ts';
import { microstepsOf, pictureOf, type ChartPicture, type Microstep } from '../kernel/picture.ts';
import { standardStepper, type Stepper, type StepToExplain } from '../kernel/stepper.ts';
import { runBuilt } from './run.ts';
import type { Built } from './scenario.ts';
import type { RunSpec } from './spec.ts';

export type {
  ActionPicture,
  ChartPicture,
  Microstep,
  StatePicture,
  TransitionPicture,
} from '../kernel/picture.ts';

/** The state machine of one part of one node. */
export interface NodeChart {
  readonly node: NodeId;
  readonly picture: ChartPicture;
}

export function chartsOf({ nodes }: Pick<Built, 'nodes'>): readonly NodeChart[] {
  return nodes.flatMap(({ name, parts }) =>
    parts.map((part) => ({ node: name, picture: pictureOf(part) })),
  );
}

/** A step's input and the transitions that it took. */
export interface StepTaken {
  /** Index of the step event. */
  readonly step: number;
  readonly microsteps: readonly Microstep[];
  /** All input fields, including those that the kernel added. Null for a start. */
  readonly input: Json;
}

/** Replays the run and explains these steps, in run order. Ignores events that are not steps. */
export function stepsTaken(
  built: Built,
  spec: RunSpec,
  steps: readonly number[],
): readonly StepTaken[] {
  const watch = watchSteps();
  const asked: { readonly step: number; readonly was: StepToExplain }[] = [];
  const recorder = {
    event: ({ index, kind }: Pick<TraceEvent, 'index' | 'kind'>) => {
      const was = kind === 'step' && steps.includes(index) ? watch.latest() : null;
      if (was) asked.push({ step: index, was });
    },
  };
  const events = Math.max(0, ...steps) + 1;
  const upToHere = { ...built, claims: [], bounds: { ...built.bounds, events } };
  runBuilt(upToHere, spec, { stepper: watch.stepper, recorder });
  return asked.map(({ step, was }) => ({
    step,
    microsteps: microstepsOf(was),
    // An input is plain data.
    input: was.input as Json,
  }));
}

interface Watch {
  readonly stepper: Stepper;
  /** Returns the most recent step. Its event is the next one to be emitted. */
  latest(): StepToExplain | null;
}

function watchSteps(): Watch {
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
