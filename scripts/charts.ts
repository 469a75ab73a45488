/**
 * State machine steps for the browser tests to click on. Prints JSON: a list of runs, each with the
 * events at which a part handled an input.
 *
 *     (no argument)    each lesson's first variant, with the state machines that no earlier lesson
 *                      has (if there are none, with the first that handles an input)
 *     all              every state machine of every variant
 */
import { chartsOf } from '../sim-core/run/charts.ts';
import { builtOf, runBuilt } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import type { RunSpec } from '../sim-core/run/spec.ts';
import type { TraceEvent } from '../sim-core/trace/event.ts';
import { SCENARIOS } from '../scenarios/all.ts';

export interface ChartsSeen {
  readonly scenario: string;
  readonly variant: string;
  readonly seed: number;
  readonly steps: readonly StepSeen[];
}

export interface StepSeen {
  readonly event: number;
  readonly node: string;
  readonly part: string;
}

const seen = new Set<string>();
const whole = process.argv[2] === 'all';
const runs = SCENARIOS.flatMap((scenario) =>
  scenario.lesson.variants
    .filter((_, place) => whole || place === 0)
    .map(({ id }) => stepsOf(scenario, id)),
);
process.stdout.write(JSON.stringify(runs));

/** Finds the first step of each state machine not yet seen, or else the run's first step. */
function stepsOf(scenario: Scenario, variant: string): ChartsSeen {
  const { id, seed } = scenario.lesson;
  const spec: RunSpec = { scenario: id, variant, parameters: {}, seed, interventions: [] };
  const built = builtOf(scenario, spec);
  const charts = new Map(
    chartsOf(built).map(({ node, picture }) => [
      `${node}/${picture.part}`,
      JSON.stringify(picture),
    ]),
  );
  if (whole) seen.clear();
  const events: TraceEvent[] = [];
  runBuilt(built, spec, { recorder: { event: (event) => void events.push(event) } });
  const steps: StepSeen[] = [];
  let first: StepSeen | undefined;
  for (const { index, node, part } of stepsOfOpenParts(events)) {
    const chart = charts.get(`${node}/${part.split('#')[0]}`);
    if (chart === undefined) continue;
    first ??= { event: index, node, part };
    if (!seen.has(chart)) steps.push({ event: index, node, part });
    seen.add(chart);
  }
  if (steps.length === 0 && first) steps.push(first);
  return { scenario: id, variant, seed, steps };
}

/** Omits steps of parts that close at the same time, because the inspector has no tab for them. */
function stepsOfOpenParts(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const closings = events.filter(({ kind }) => kind === 'close');
  const closed = new Set(closings.map(({ node, peerPart, at }) => `${node}/${peerPart}@${at}`));
  return events.filter(
    ({ kind, node, part, at }) => kind === 'step' && !closed.has(`${node}/${part}@${at}`),
  );
}
