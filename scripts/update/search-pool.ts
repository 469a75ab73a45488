/**
 * Model checks lessons on every core. The threads run a bundle of the current sources, which is
 * faster than the same code loaded module by module.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { countAvailableCores } from '../../cli/threads/available-cores.ts';
import { ThreadPool } from '../../cli/threads/pool.ts';
import { assert } from '../../sim-core/base/assert.ts';
import { summarizeSearches, type SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { openJob } from '../../sim-core/jobs/execute.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { SearchReport } from '../../sim-core/reports/search.ts';
import { bundle } from '../build/bundle.ts';
import { createSearchRequest } from '../../scenarios/testing/stored/search-request.ts';

export interface SearchPool {
  /** Searches start in the order in which they are requested. */
  search(scenario: Scenario): Promise<SearchedLesson>;
  close(): Promise<void>;
}

export async function openSearchPool(): Promise<SearchPool> {
  const code = await bundle('scripts/update/search-worker.ts', 'es');
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-search-'));
  const script = join(folder, 'worker.mjs');
  writeFileSync(script, code);
  const pool = new ThreadPool({ cores: countAvailableCores(), script: pathToFileURL(script) });

  async function explore(scenario: Scenario, variant: string): Promise<[string, SearchReport]> {
    const job = openJob(createSearchRequest(scenario, variant), [scenario]);
    const result = job.ok ? job.value.conclude(await pool.run(job.value)) : job;
    if (!result.ok) throw new Error(result.error);
    return [variant, result.value.report];
  }

  return {
    async search(scenario) {
      const variants = scenario.lesson.variants.filter(({ id }) => scenario.minimalModel?.(id));
      const reports = new Map(await Promise.all(variants.map(({ id }) => explore(scenario, id))));
      return summarizeSearches(scenario, (variant) => {
        const report = reports.get(variant);
        assert(report !== undefined, 'every minimal model was searched');
        return report;
      });
    },
    async close() {
      await pool.close();
      rmSync(folder, { recursive: true });
    },
  };
}
