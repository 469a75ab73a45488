/**
 * Model checks lessons on every core. The threads run a bundle of the current sources, which is
 * faster than the same code loaded module by module.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { countAvailableCores } from '../../cli/available-cores.ts';
import type { SearchedLesson } from '../../sim-core/explore/search-lesson.ts';
import { bundle } from '../bundle.ts';

export interface SearchPool {
  /** Searches start in the order in which they are requested. */
  search(lesson: string): Promise<SearchedLesson>;
  close(): Promise<void>;
}

export async function openSearchPool(): Promise<SearchPool> {
  const code = await bundle('scripts/update/search-worker.ts', 'es');
  const folder = mkdtempSync(join(tmpdir(), 'lightcone-search-'));
  const script = join(folder, 'worker.mjs');
  writeFileSync(script, code);
  const cores = countAvailableCores();
  const workers = new Set<Worker>();
  const idle: Worker[] = [];
  const waiting: (() => void)[] = [];
  let running = 0;

  async function searchInThread(lesson: string): Promise<SearchedLesson> {
    const worker = idle.pop() ?? new Worker(script);
    workers.add(worker);
    worker.postMessage(lesson);
    // This rejects if the search throws. That thread has ended, and is not used again.
    const [result] = (await once(worker, 'message')) as [SearchedLesson];
    idle.push(worker);
    return result;
  }

  return {
    async search(lesson) {
      if (++running > cores) await new Promise<void>((resolve) => waiting.push(resolve));
      try {
        return await searchInThread(lesson);
      } finally {
        running--;
        waiting.shift()?.();
      }
    },
    async close() {
      waiting.length = 0;
      await Promise.all([...workers].map((worker) => worker.terminate()));
      rmSync(folder, { recursive: true });
    },
  };
}
