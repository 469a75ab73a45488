/**
 * Random walks of a state machine. The fast stepper follows a path of inputs, and every step is
 * compared with the slow reference stepper, which is XState itself. State machines are pure, so the
 * slow stepper's results are memoized by state and input.
 */
import type { AnyStateMachine } from 'xstate';
import { uniformBelow } from '../base/random/integers.ts';
import { canonical, type LooseJson } from '../base/json.ts';
import { keyedRng } from '../base/random/rng.ts';
import type { PartInput } from '../kernel/parts/part.ts';
import {
  readState,
  referenceStepper,
  standardStepper,
  type MachineState,
  type Input,
  type StepResult,
  type Stepper,
} from '../kernel/parts/stepper.ts';

/** Returns an integer from 0 to `count` - 1. */
export type Draw = (count: number) => number;

export interface Walker {
  readonly name: string;
  readonly machine: AnyStateMachine;
  /** Returns the start input. The walk restarts the machine from time to time. */
  start(draw: Draw): PartInput;
  input(draw: Draw): Input;
}

export interface Walk {
  readonly steps: number;
  /** Number of steps that changed the state. A walk that never changes state tests nothing. */
  readonly changes: number;
  /** The first divergence, with its input and both results. Null if the steppers always agreed. */
  readonly divergence: Divergence | null;
}

export interface Divergence {
  readonly step: number;
  readonly given: string;
  readonly standard: string;
  readonly reference: string;
}

/** Average number of steps between restarts. */
const STEPS_PER_RESTART = 20;

/** Maximum number of memoized results of the slow stepper. */
const MAX_MEMOIZED = 20_000;

/**
 * @param seed selects the walk
 * @param fast the stepper under test
 */
export function walk(
  { name, machine, start, input }: Walker,
  steps: number,
  seed: number,
  fast: Stepper = standardStepper(),
): Walk {
  const rng = keyedRng(seed);
  let asked = 0;
  const draw: Draw = (count) => uniformBelow(count, rng.u32('walk', name, asked++));
  const truth = memoizeReference(machine);
  let current: MachineState | null = null;
  let changes = 0;
  for (let step = 0; step < steps; step++) {
    const from: MachineState | null = draw(STEPS_PER_RESTART) === 0 ? null : current;
    const given = from ? input(draw) : start(draw);
    const next = attempt(() =>
      from ? fast.step(machine, from, given as Input) : fast.start(machine, given as PartInput),
    );
    const reference = truth(from, given);
    if (next.text !== reference) {
      const divergence = {
        step,
        given: canonical(given as LooseJson),
        standard: next.text,
        reference,
      };
      return { steps: step + 1, changes, divergence };
    }
    if (next.state !== null && next.state !== current) changes++;
    current = next.state ?? from;
  }
  return { steps, changes, divergence: null };
}

interface Attempt {
  /** Null if the step threw. A rule may reject an input that it never receives in a real run. */
  readonly state: MachineState | null;
  readonly text: string;
}

function attempt(step: () => StepResult): Attempt {
  try {
    const next = step();
    return { state: next.state, text: serializeStep(next) };
  } catch (error) {
    return {
      state: null,
      text: `throws ${error instanceof Error ? error.message : String(error)}`,
    };
  }
}

/** Memoizes the slow stepper by state and input. A rule can see the order of an object's keys. */
function memoizeReference(machine: AnyStateMachine) {
  const reference = referenceStepper();
  const known = new Map<string, string>();
  const texts = new WeakMap<MachineState, string>();
  const serializeState = (state: MachineState): string => {
    const text = texts.get(state) ?? JSON.stringify(readState(state));
    texts.set(state, text);
    return text;
  };
  return (state: MachineState | null, given: PartInput | Input): string => {
    const key = `${state ? serializeState(state) : 'start'} ${JSON.stringify(given)}`;
    const answer =
      known.get(key) ??
      attempt(() =>
        state
          ? reference.step(machine, state, given as Input)
          : reference.start(machine, given as PartInput),
      ).text;
    if (known.size >= MAX_MEMOIZED) known.clear();
    known.set(key, answer);
    return answer;
  };
}

/** Serializes the state value, context and effects. */
function serializeStep({ state, effects }: StepResult): string {
  const asked = effects.map((effect) => [effect.type, 'params' in effect ? effect.params : null]);
  return canonical([readState(state), asked] as unknown as LooseJson);
}
