/**
 * Correction requests. If a correction has changed the run that a link names, explains the change
 * and searches, in chunks, for a seed that shows the bug.
 */
import { explainIncrementally } from '../../sim-core/run/corrections/explain-correction.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { WorkerRequest, WorkerResponse } from './messages.ts';

export function* explainLink(
  scenarios: readonly Scenario[],
  { id, type: _, ...link }: Extract<WorkerRequest, { type: 'correction' }>,
): Generator<WorkerResponse | null> {
  const prepared = prepareRun(scenarios, link.spec);
  if (!prepared.ok) {
    yield { type: 'inputError', id, error: prepared.error };
    return;
  }
  const chunks = explainIncrementally(link, prepared.value);
  let chunk = chunks.next();
  for (; !chunk.done; chunk = chunks.next()) yield null;
  yield { type: 'correction', id, correction: chunk.value };
}
