/** Vite plugin that adds the service worker to the built page, with a list of the files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { readBuild, sealBuild, WORKER_FILE } from '../../cli/site/seal-build.ts';
import { bundleScript } from './bundle-scripts.ts';

export function emitOfflineWorker(): Plugin {
  return {
    name: 'lightcone:offline',
    apply: 'build',
    async generateBundle() {
      const { code } = await bundleScript('app/worker/offline/service-worker.ts');
      this.emitFile({ type: 'asset', fileName: WORKER_FILE, source: code });
    },
    // The files on disk are final, and include those of `public`.
    writeBundle({ dir = '' }) {
      for (const [path, content] of sealBuild(readBuild(dir))) {
        writeFileSync(join(dir, path), content);
      }
    },
  };
}
