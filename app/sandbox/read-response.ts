/** Validation of a sandbox's responses. */
import { ok, type Result } from '../../sim-core/base/result.ts';
import type { WorkerRequest, WorkerResponse } from '../worker/messages.ts';

export function readResponse(data: unknown, { id }: WorkerRequest): Result<WorkerResponse> {
  const response = data as WorkerResponse;
  if (response.type !== 'internalError') return ok(response);
  return ok({ type: 'inputError', id, error: `The protocol could not be run: ${response.error}` });
}

export function isLastResponse(response: WorkerResponse): boolean {
  if (response.type === 'search') return response.isOver;
  return 'report' in response ? response.report.isOver : response.type !== 'progress';
}
