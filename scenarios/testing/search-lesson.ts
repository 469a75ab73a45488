/** The searches that `npm run update` stores for a lesson, run in this thread. */
import { createSearchRequest } from '../../scripts/update/search-request.ts';
import { summarizeSearches, type SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { runJob } from '../../sim-core/jobs/execute.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

export function searchLesson(scenario: Scenario): SearchedLesson {
  return summarizeSearches(scenario, (variant) => {
    const result = runJob(createSearchRequest(scenario, variant), [scenario]);
    if (!result.ok) throw new Error(result.error);
    return result.value.report;
  });
}
