/**
 * State machine steps for the browser tests to click on. Prints JSON: a list of runs, each with the
 * events at which a part handled an input.
 *
 *     (no argument)    each lesson's first variant, with the state machines that no earlier lesson
 *                      has (if there are none, with the first that handles an input)
 *     <lesson>...      every state machine of every variant of these lessons
 */
import { listMachines } from '../sim-core/run/display/inspect-machines.ts';
import { buildCluster, runCluster } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../sim-core/spec/spec.ts';
import type { TraceEvent } from '../sim-core/trace/event.ts';
import { SCENARIOS } from '../scenarios/all.ts';

export interface RunSteps {
  readonly scenario: string;
  readonly variant: string;
  readonly seed: number;
  readonly steps: readonly PartStep[];
}

export interface PartStep {
  readonly event: number;
  readonly node: string;
  readonly part: string;
}

const seen = new Set<string>();
const named = process.argv.slice(2);
const includesAll = named.length > 0;
const scenarios = SCENARIOS.filter(({ lesson }) => !includesAll || named.includes(lesson.id));
const runs = scenarios.flatMap((scenario) =>
  scenario.lesson.variants
    .filter((_, index) => includesAll || index === 0)
    .map(({ id }) => findSteps(scenario, id)),
);
process.stdout.write(JSON.stringify(runs));

/** Finds the first step of each state machine not yet seen, or else the run's first step. */
function findSteps(scenario: Scenario, variant: string): RunSteps {
  const { id, seed } = scenario.lesson;
  const spec: RunSpec = { scenario: id, variant, parameters: {}, seed, interventions: [] };
  const cluster = buildCluster(scenario, spec);
  const machines = new Map(
    listMachines(cluster).map(({ node, diagram }) => [
      `${node}/${diagram.part}`,
      JSON.stringify(diagram),
    ]),
  );
  if (includesAll) seen.clear();
  const events: TraceEvent[] = [];
  runCluster(cluster, spec, { recorder: { event: (event) => void events.push(event) } });
  const steps: PartStep[] = [];
  let first: PartStep | undefined;
  for (const { index, node, part } of listOpenPartSteps(events)) {
    const machine = machines.get(`${node}/${part.split('#')[0]}`);
    if (machine === undefined) continue;
    first ??= { event: index, node, part };
    if (!seen.has(machine)) steps.push({ event: index, node, part });
    seen.add(machine);
  }
  if (steps.length === 0 && first) steps.push(first);
  return { scenario: id, variant, seed, steps };
}

/**
 * Lists the step events. Omits a step if its part closes at the same time, because the inspector
 * has no tab for a closed part.
 */
function listOpenPartSteps(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const closings = events.filter(({ kind }) => kind === 'close');
  const closed = new Set(closings.map(({ node, peerPart, at }) => `${node}/${peerPart}@${at}`));
  return events.filter(
    ({ kind, node, part, at }) => kind === 'step' && !closed.has(`${node}/${part}@${at}`),
  );
}
