/** The request behind a stored result. It counts every state, even after a violation. */
import type { JobRequest } from '../../../sim-core/jobs/schemas.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';

export function createSearchRequest({ lesson }: Scenario, variant: string): JobRequest<'explore'> {
  const options = { symmetry: true, seed: 0, endsAtViolation: false };
  return { job: 'explore', spec: { scenario: lesson.id, variant }, options };
}
