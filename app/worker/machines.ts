/**
 * State machine requests. The page gets machines as plain data: their structure, and the
 * transitions that a selected step took.
 */
import type { Result } from '../../sim-core/base/result.ts';
import { listMachines, explainSteps } from '../../sim-core/run/display/inspect-machines.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { parseSpec } from '../../sim-core/spec/schema.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';

type MachinesRequest = Extract<WorkerRequest, { type: 'machines' }>;
type StepsRequest = Extract<WorkerRequest, { type: 'steps' }>;

export function describeMachines(
  scenarios: readonly Scenario[],
  { id, spec }: MachinesRequest,
): WorkerResponse {
  const prepared = prepare(scenarios, spec);
  if (!prepared.ok) return { type: 'inputError', id, error: prepared.error };
  return { type: 'machines', id, machines: listMachines(prepared.value.cluster) };
}

export function describeSteps(
  scenarios: readonly Scenario[],
  { id, spec, events }: StepsRequest,
): WorkerResponse {
  const prepared = prepare(scenarios, spec);
  if (!prepared.ok) return { type: 'inputError', id, error: prepared.error };
  const { cluster, spec: complete } = prepared.value;
  return { type: 'steps', id, steps: explainSteps(cluster, complete, events) };
}

/** Validates the spec like one from a link. Every spec from the page is untrusted. */
function prepare(scenarios: readonly Scenario[], spec: StepsRequest['spec']) {
  const parsed: Result<Parameters<typeof prepareRun>[1]> = parseSpec(spec);
  return parsed.ok ? prepareRun(scenarios, parsed.value) : parsed;
}
