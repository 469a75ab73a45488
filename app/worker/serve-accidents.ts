/** The request of “Save as a test” for the claims that hold only by accident. */
import { toProblem } from '../../sim-core/base/result.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { listAccidents } from '../../sim-core/run/live/accidents.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { parseSpec } from '../../sim-core/spec/schema.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';

export function serveAccidents(
  scenarios: readonly Scenario[],
  { id, spec }: Extract<WorkerRequest, { type: 'accidents' }>,
): WorkerResponse {
  const parsed = parseSpec(spec);
  const prepared = parsed.ok ? prepareRun(scenarios, parsed.value) : parsed;
  if (!prepared.ok) return { type: 'inputError', id, ...toProblem(prepared) };
  return { type: 'accidents', id, accidents: listAccidents(prepared.value) };
}
