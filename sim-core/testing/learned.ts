/**
 * Input learning for random walks. This module records the inputs that state machines receive in
 * real runs, so that any machine can be walked without knowledge of its protocol. A generated input
 * is a recorded one, possibly with a field from another input of the same type, or with a number
 * changed slightly.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../base/assert.ts';
import { canonical, type LooseJson } from '../base/json.ts';
import type { PartInput } from '../kernel/parts/part.ts';
import { standardStepper, type Input, type Stepper } from '../kernel/parts/stepper.ts';
import { buildCluster, runCluster } from '../run/run.ts';
import type { Scenario } from '../lesson/scenario.ts';
import type { RunSpec } from '../spec/spec.ts';
import type { Draw, Walker } from './walk.ts';

/** Maximum number of distinct inputs stored per state machine. */
const MAX_INPUTS = 2000;

/** The state machine of one part in a node group, with a walker for each variant that was run. */
export interface LearnedMachine {
  /** For example, "store/counter, program of clients". */
  readonly name: string;
  readonly walkers: readonly Walker[];
}

/** Returns every state machine of the scenario, with the inputs that it received in these runs. */
export function learnMachines(scenario: Scenario, specs: readonly RunSpec[]): LearnedMachine[] {
  const walkers = learnWalkers(scenario, specs);
  const names = new Set(walkers.map(({ chart: machine }) => machine));
  return [...names].map((name) => ({
    name,
    walkers: walkers.filter(({ chart: machine }) => machine === name),
  }));
}

interface LearnedWalker extends Walker {
  readonly chart: string;
}

function learnWalkers(scenario: Scenario, specs: readonly RunSpec[]): LearnedWalker[] {
  const recorded = new Map<string, RecordedInputs>();
  const standard = standardStepper();
  for (const spec of specs) {
    const cluster = buildCluster(scenario, spec);
    const names = new Map<AnyStateMachine, MachineNames>();
    for (const { group, parts } of cluster.nodes) {
      for (const { name, machine } of parts) {
        const part = `${name} of ${group}`;
        const chart = `${spec.scenario}, ${part}`;
        names.set(machine, { chart, name: `${spec.scenario} ${spec.variant}, ${part}` });
      }
    }
    const stepper = recordingStepper(standard, names, recorded);
    runCluster({ ...cluster, claims: [] }, spec, { stepper, skipFingerprint: true });
  }
  return [...recorded.values()].map(createWalker);
}

interface MachineNames {
  readonly chart: string;
  /** The name including the variant. */
  readonly name: string;
}

interface RecordedInputs extends MachineNames {
  readonly machine: AnyStateMachine;
  readonly starts: Map<string, PartInput>;
  readonly inputs: Map<string, Input>;
}

function recordingStepper(
  stepper: Stepper,
  names: ReadonlyMap<AnyStateMachine, MachineNames>,
  recorded: Map<string, RecordedInputs>,
): Stepper {
  const getRecord = (machine: AnyStateMachine): RecordedInputs => {
    const machineNames = names.get(machine);
    assert(machineNames !== undefined, 'a stepped state machine must be a part of a node');
    let record = recorded.get(machineNames.name);
    if (!record)
      recorded.set(
        machineNames.name,
        (record = { ...machineNames, machine, starts: new Map(), inputs: new Map() }),
      );
    return record;
  };
  return {
    ...stepper,
    start(machine, input) {
      keep(getRecord(machine).starts, input);
      return stepper.start(machine, input);
    },
    step(machine, state, input) {
      keep(getRecord(machine).inputs, input);
      return stepper.step(machine, state, input);
    },
  };
}

function keep<T extends object>(stored: Map<string, T>, input: T): void {
  if (stored.size < MAX_INPUTS) stored.set(canonical(input as LooseJson), input);
}

function createWalker({ chart, name, machine, starts, inputs }: RecordedInputs): LearnedWalker {
  const first = [...starts.values()];
  const given = [...inputs.values()];
  const ofType = new Map<string, Input[]>();
  for (const input of given) ofType.set(input.type, [...(ofType.get(input.type) ?? []), input]);
  return {
    chart,
    name,
    machine,
    start: (draw) => pickOne(first, draw),
    input(draw) {
      if (given.length === 0 || draw(50) === 0) return { type: 'nonsense' };
      // Choose the type first, so that rare types are as likely as frequent ones.
      const input = pickOne(pickOne([...ofType.values()], draw), draw);
      return draw(4) === 0 ? mutateInput(input, ofType.get(input.type) ?? [], draw) : input;
    },
  };
}

/** Replaces one field with another input's value, or changes a number by at most one. */
function mutateInput(input: Input, others: readonly Input[], draw: Draw): Input {
  const fields = Object.keys(input).filter((field) => field !== 'type');
  if (fields.length === 0) return input;
  const field = pickOne(fields, draw);
  const value = input[field];
  if (typeof value === 'number' && draw(2) === 0) return { ...input, [field]: value + draw(3) - 1 };
  const other = pickOne(others, draw)[field];
  return other === undefined ? input : { ...input, [field]: other };
}

function pickOne<T>(items: readonly T[], draw: Draw): T {
  const item = items[draw(items.length)];
  assert(item !== undefined, 'the list must not be empty');
  return item;
}
