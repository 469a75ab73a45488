/** Vite plugin that adds the service worker to the built page, with a list of the files. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { readBuild, sealBuild, WORKER_FILE } from '../cli/site/seal-build.ts';
import { bundleScript } from './bundle-scripts.ts';

const PACKAGES = ['workbox-core', 'workbox-precaching', 'workbox-strategies'];

export function emitOfflineWorker(): Plugin {
  return {
    name: 'lightcone:offline',
    apply: 'build',
    async generateBundle() {
      const { code, moduleIds } = await bundleScript('app/worker/offline/service-worker.ts');
      for (const file of moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file);
      this.emitFile({ type: 'asset', fileName: WORKER_FILE, source: code });
      const texts = PACKAGES.map(
        (name) => `## ${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8')}`,
      );
      this.emitFile({ type: 'asset', fileName: 'licenses-offline.md', source: texts.join('\n') });
    },
    // The files on disk are final, and include those of `public`.
    writeBundle({ dir = '' }) {
      for (const [path, content] of sealBuild(readBuild(dir))) {
        writeFileSync(join(dir, path), content);
      }
    },
  };
}
