/**
 * State machine requests. The page gets machines as plain data: their structure, and the
 * transitions that a selected step took.
 */
import type { Result } from '../../sim-core/base/result.ts';
import { chartsOf, stepsTaken } from '../../sim-core/run/charts.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import { parseSpec } from '../../sim-core/run/schema.ts';
import type { Ask, Tell } from './messages.ts';

type ChartsAsk = Extract<Ask, { ask: 'charts' }>;
type StepsAsk = Extract<Ask, { ask: 'steps' }>;

export function tellCharts(scenarios: readonly Scenario[], { id, spec }: ChartsAsk): Tell {
  const prepared = prepare(scenarios, spec);
  if (!prepared.ok) return { tell: 'wrong', id, error: prepared.error };
  return { tell: 'charts', id, charts: chartsOf(prepared.value.built) };
}

export function tellSteps(scenarios: readonly Scenario[], { id, spec, events }: StepsAsk): Tell {
  const prepared = prepare(scenarios, spec);
  if (!prepared.ok) return { tell: 'wrong', id, error: prepared.error };
  const { built, spec: complete } = prepared.value;
  return { tell: 'steps', id, steps: stepsTaken(built, complete, events) };
}

/** Validates the spec like one from a link. Every spec from the page is untrusted. */
function prepare(scenarios: readonly Scenario[], spec: StepsAsk['spec']) {
  const parsed: Result<Parameters<typeof prepareRun>[1]> = parseSpec(spec);
  return parsed.ok ? prepareRun(scenarios, parsed.value) : parsed;
}
