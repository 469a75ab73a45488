/**
 * Prints where the lessons' charts can be seen at work, as JSON: runs, and in each the events at
 * which a part took an input. The browser tests click on them.
 *
 *     charts.ts        every lesson's first variant, with each chart that no earlier lesson has
 *                      (if there is none, with the first chart that takes an input)
 *     charts.ts all    every chart of every variant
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

/** The first step of each chart that has not been seen yet, or else the run's first step. */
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

/** The inspector shows a node after it handled its input: a part that closed by then has no tab. */
function stepsOfOpenParts(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const closings = events.filter(({ kind }) => kind === 'close');
  const closed = new Set(closings.map(({ node, peerPart, at }) => `${node}/${peerPart}@${at}`));
  return events.filter(
    ({ kind, node, part, at }) => kind === 'step' && !closed.has(`${node}/${part}@${at}`),
  );
}
