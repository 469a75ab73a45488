/**
 * Vite plugin that builds the workers of `app/worker/` as one module graph, so that they share the
 * engine's chunks. Vite would build a worker once for each graph that starts it.
 */
import { basename, dirname, join } from 'node:path';
import type { OutputChunk } from 'rolldown';
import type { Plugin } from 'vite';
import { assert } from '../../sim-core/base/assert.ts';
import { inlineQuickJS } from '../quickjs-assets.ts';
import { bundleGraph } from './graph.ts';
import { collectShippedFiles } from './licences.ts';
import { removeSolutions } from './remove-solutions.ts';
import { reportStage } from './stage.js';

export const WORKERS = [
  'app/worker/worker.ts',
  'app/worker/assignment-worker.ts',
  'app/worker/class/class-worker.ts',
  'app/worker/imports/import-worker.ts',
];

const WORKER_URL = /new URL\(\s*'([^']*worker\.ts)',\s*import\.meta\.url,?\s*\)/g;
const STARTS_WORKER = { id: /\.ts$/, code: "worker.ts'" };

export function bundleWorkers(): Plugin {
  let building: Promise<readonly OutputChunk[]> | undefined;
  const getChunks = (): Promise<readonly OutputChunk[]> =>
    (building ??= reportStage('the workers', buildWorkers()));
  return {
    name: 'lightcone:workers',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: STARTS_WORKER,
      async handler(code, id) {
        const chunks = await getChunks();
        return replaceWorkerUrls(code, id, (file) => {
          const entry = chunks.find(({ isEntry, name }) => isEntry && name === toName(file));
          assert(entry !== undefined, `WORKERS lists ${file}`);
          return `new URL(/* @vite-ignore */ '${entry.fileName}', import.meta.url)`;
        });
      },
    },
    async generateBundle() {
      for (const { fileName, code } of await getChunks()) {
        this.emitFile({ type: 'asset', fileName: `assets/${fileName}`, source: code });
      }
    },
  };
}

function buildWorkers(): Promise<readonly OutputChunk[]> {
  return bundleGraph({
    input: WORKERS,
    preserveEntrySignatures: false,
    plugins: [
      linkNestedWorkers(),
      inlineQuickJS(),
      removeSolutions(),
      omitTrustedLoader(),
      collectShippedFiles(),
    ],
    output: { entryFileNames: '[name]-[hash].js' },
  });
}

/** One worker starts another. Its file's name is known only when the graph has been rendered. */
function linkNestedWorkers(): Plugin {
  return {
    name: 'lightcone:nested-workers',
    transform: {
      filter: STARTS_WORKER,
      handler(code, id) {
        return replaceWorkerUrls(code, id, (file) => {
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: file })}`;
        });
      },
    },
  };
}

function replaceWorkerUrls(code: string, id: string, toUrl: (file: string) => string): string {
  return code.replace(WORKER_URL, (_, path: string) => toUrl(join(dirname(id), path)));
}

function toName(file: string): string {
  return basename(file, '.ts');
}

/** The page's own workers run code only in QuickJS, so they get no loader that calls `eval`. */
function omitTrustedLoader(): Plugin {
  return {
    name: 'lightcone:omit-trusted-loader',
    load: {
      filter: { id: /\/authoring\/source\/load-trusted\.ts$/ },
      handler: () => "throw new Error('The page runs no code outside a sandbox.'); export {};",
    },
  };
}
