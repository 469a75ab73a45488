/**
 * Input learning for random walks. It records the inputs that state machines receive in real runs,
 * so that any machine can be walked without knowledge of its protocol. A generated input is a
 * recorded one, possibly with a field from another input of the same type, or with a number changed
 * slightly.
 */
import type { AnyStateMachine } from 'xstate';
import { assert } from '../base/assert.ts';
import { canonical, type Loose } from '../base/json.ts';
import type { PartInput } from '../kernel/part.ts';
import { standardStepper, type Input, type Stepper } from '../kernel/stepper.ts';
import { builtOf, runBuilt } from '../run/run.ts';
import type { Scenario } from '../run/scenario.ts';
import type { RunSpec } from '../run/spec.ts';
import type { Draw, Walker } from './walk.ts';

/** Maximum number of distinct inputs stored per state machine. */
const MOST_HEARD = 2000;

/** One part of a group's nodes, with a walker for each variant that was run. */
export interface Chart {
  /** For example, "store/counter, program of clients". */
  readonly name: string;
  readonly walkers: readonly Walker[];
}

/** Returns every state machine of the scenario, with the inputs that it received in these runs. */
export function learnedCharts(scenario: Scenario, specs: readonly RunSpec[]): Chart[] {
  const walkers = learnedWalkers(scenario, specs);
  const names = new Set(walkers.map(({ chart }) => chart));
  return [...names].map((name) => ({
    name,
    walkers: walkers.filter(({ chart }) => chart === name),
  }));
}

interface LearnedWalker extends Walker {
  readonly chart: string;
}

function learnedWalkers(scenario: Scenario, specs: readonly RunSpec[]): LearnedWalker[] {
  const heard = new Map<string, Heard>();
  for (const spec of specs) {
    const built = builtOf(scenario, spec);
    const names = new Map<AnyStateMachine, Names>();
    for (const { group, parts } of built.nodes) {
      for (const { name, machine } of parts) {
        const part = `${name} of ${group}`;
        const chart = `${spec.scenario}, ${part}`;
        names.set(machine, { chart, name: `${spec.scenario} ${spec.variant}, ${part}` });
      }
    }
    runBuilt(built, spec, { stepper: listening(standardStepper(), names, heard) });
  }
  return [...heard.values()].map(asWalker);
}

interface Names {
  readonly chart: string;
  /** The name including the variant. */
  readonly name: string;
}

interface Heard extends Names {
  readonly machine: AnyStateMachine;
  readonly starts: Map<string, PartInput>;
  readonly inputs: Map<string, Input>;
}

function listening(
  stepper: Stepper,
  names: ReadonlyMap<AnyStateMachine, Names>,
  heard: Map<string, Heard>,
): Stepper {
  const of = (machine: AnyStateMachine): Heard => {
    const own = names.get(machine);
    assert(own !== undefined, 'a stepped state machine must be a part of a node');
    let one = heard.get(own.name);
    if (!one)
      heard.set(own.name, (one = { ...own, machine, starts: new Map(), inputs: new Map() }));
    return one;
  };
  return {
    ...stepper,
    start(machine, input) {
      keep(of(machine).starts, input);
      return stepper.start(machine, input);
    },
    step(machine, state, input) {
      keep(of(machine).inputs, input);
      return stepper.step(machine, state, input);
    },
  };
}

function keep<T extends object>(kept: Map<string, T>, one: T): void {
  if (kept.size < MOST_HEARD) kept.set(canonical(one as Loose), one);
}

function asWalker({ chart, name, machine, starts, inputs }: Heard): LearnedWalker {
  const [first, given] = [[...starts.values()], [...inputs.values()]];
  const ofType = new Map<string, Input[]>();
  for (const input of given) ofType.set(input.type, [...(ofType.get(input.type) ?? []), input]);
  return {
    chart,
    name,
    machine,
    start: (draw) => one(first, draw),
    input(draw) {
      if (given.length === 0 || draw(50) === 0) return { type: 'nonsense' };
      // Choose the type first, so that rare types are as likely as frequent ones.
      const input = one(one([...ofType.values()], draw), draw);
      return draw(4) === 0 ? varied(input, ofType.get(input.type) ?? [], draw) : input;
    },
  };
}

/** Replaces one field with another input's value, or changes a number by at most one. */
function varied(input: Input, others: readonly Input[], draw: Draw): Input {
  const fields = Object.keys(input).filter((field) => field !== 'type');
  if (fields.length === 0) return input;
  const field = one(fields, draw);
  const value = input[field];
  if (typeof value === 'number' && draw(2) === 0) return { ...input, [field]: value + draw(3) - 1 };
  const other = one(others, draw)[field];
  return other === undefined ? input : { ...input, [field]: other };
}

function one<T>(things: readonly T[], draw: Draw): T {
  const thing = things[draw(things.length)];
  assert(thing !== undefined, 'the list must not be empty');
  return thing;
}
