/** The liveness search in a search worker. It ends with a run for each lasso. */
import { assert } from '../../sim-core/base/assert.ts';
import { LivenessSearch } from '../../sim-core/explore/liveness/search.ts';
import { findLivenessTarget, toLassoSpec } from '../../sim-core/explore/liveness/target.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { inChunks } from './chunks.ts';
import { buildRunPayload } from './run-payload.ts';
import { DEFAULT_SEARCH_BYTES, type SearchRequest, type SearchUpdate } from './search-messages.ts';

/** Returns an error message if the variant cannot be searched. */
export function* findLivelocks(
  scenario: Scenario,
  { spec }: SearchRequest<'liveness'>,
): Generator<SearchUpdate<'liveness'>, string | void> {
  const target = findLivenessTarget(scenario, spec);
  if (!target.ok) return target.error;
  const { model, claims } = target.value;
  const { seed } = scenario.lesson;
  const search = new LivenessSearch(model, { claims, seed, mostBytes: DEFAULT_SEARCH_BYTES });
  for (const _ of inChunks(() => search.advance())) {
    const report = search.report();
    const lassos = report.findings.flatMap((finding) => {
      if (!('loop' in finding)) return [];
      const run = buildRunPayload([scenario], toLassoSpec({ ...spec, seed }, finding));
      assert(run.ok, 'the steps of a lasso must be runnable');
      return [{ claim: finding.claim, run: run.value }];
    });
    yield { report, lassos };
  }
}
