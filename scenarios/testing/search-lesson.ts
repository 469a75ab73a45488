/**
 * The searches that `npm run update` stores for a lesson. That command also audits them, which
 * takes longer than most searches. The sweep tests the claims' memories directly instead.
 */
import { createSearchRequest } from './stored/search-request.ts';
import { summarizeSearches, type SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { searchAll } from '../../sim-core/explore/exhaustive/search.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

export function searchLesson(scenario: Scenario): SearchedLesson {
  return summarizeSearches(scenario, (variant, model) =>
    searchAll(model, createSearchRequest(scenario, variant).options),
  );
}
