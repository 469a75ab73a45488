/**
 * Vite plugin that builds the workers of `app/worker/` as one module graph, so that they share the
 * engine's chunks. Vite would build a worker once for each graph that starts it.
 */
import { basename, dirname, relative, resolve } from 'node:path';
import type { ChunkingContext, CodeSplittingGroup, OutputChunk } from 'rolldown';
import { minify, normalizePath, type Plugin } from 'vite';
import { assert } from '../../sim-core/base/assert.ts';
import { inlineQuickJS } from './quickjs-assets.ts';
import { bundleGraph } from './graph.ts';
import { collectShippedFiles } from './licences.ts';
import { removeSolutions } from './remove-solutions.ts';
import { reportStage } from './stage.js';

const LESSON_WORKER = 'app/worker/worker.ts';
const IMPORT_WORKER = 'app/worker/imports/import-worker.ts';

export const WORKERS = [
  LESSON_WORKER,
  'app/worker/assignment-worker.ts',
  'app/worker/class/class-worker.ts',
  IMPORT_WORKER,
];

const WORKER_URL = /new URL\(\s*'([^']*worker\.ts)',\s*import\.meta\.url,?\s*\)/g;
const RULE_MODULE = /^(?:sim-core\/authoring|scenarios\/[\w-]+)\/(?!load\.ts)/;
const STARTS_WORKER = { id: /\.ts$/, code: "worker.ts'" };

/**
 * By default, the code that every lesson needs would be 20 files, which compress worse than three.
 * The workers that open files need only the first or the first two.
 */
const GROUPS = [
  groupSharedModules('engine-base', [LESSON_WORKER, 'app/worker/class/recognise.ts']),
  groupSharedModules('engine-trace', [LESSON_WORKER, IMPORT_WORKER]),
  groupSharedModules('engine', [LESSON_WORKER]),
];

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
      minifyChunks(),
      hoistImports(),
    ],
    output: {
      entryFileNames: '[name]-[hash].js',
      minify: false,
      codeSplitting: { groups: GROUPS },
    },
  });
}

/** The entries stay out of the chunk, because each starts its worker when it loads. */
function groupSharedModules(name: string, entries: readonly string[]): CodeSplittingGroup {
  let imports: readonly ReadonlySet<string>[] | undefined;
  return {
    name(id, graph) {
      imports ??= entries.map((entry) => listStaticImports(resolve(entry), graph));
      return imports.every((ids) => ids.has(id)) ? name : null;
    },
  };
}

function listStaticImports(entry: string, graph: ChunkingContext): Set<string> {
  const ids = new Set(graph.getModuleInfo(entry)?.importedIds);
  for (const id of ids) graph.getModuleInfo(id)?.importedIds.forEach((next) => ids.add(next));
  return ids;
}

/** Only a chunk that defines state machines needs its function names, which are 5% of its size. */
function minifyChunks(): Plugin {
  return {
    name: 'lightcone:minify',
    async renderChunk(source, { fileName, moduleIds }) {
      const hasRules = moduleIds.some((id) => RULE_MODULE.test(normalizePath(relative('.', id))));
      const keepNames = { function: hasRules, class: true };
      const { code, errors } = await minify(fileName, source, {
        module: true,
        mangle: { keepNames },
        compress: { keepNames, target: 'es2023' },
      });
      assert(errors.length === 0, 'a chunk is a valid module');
      return code;
    },
  };
}

/**
 * A worker cannot preload modules, so each level of imports would cost a round trip. An entry
 * therefore also imports its indirect dependencies. They come last, which keeps their order.
 */
function hoistImports(): Plugin {
  return {
    name: 'lightcone:hoist-imports',
    renderChunk(code, { imports, isEntry, isDynamicEntry }, _options, { chunks }) {
      if (!isEntry && !isDynamicEntry) return null;
      const files = new Set(imports);
      for (const file of files) chunks[file]?.imports.forEach((next) => files.add(next));
      const indirect = [...files].filter((file) => !imports.includes(file));
      return [code, ...indirect.map((file) => `import"./${file}";`)].join('\n');
    },
  };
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
  return code.replace(WORKER_URL, (_, path: string) => toUrl(resolve(dirname(id), path)));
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
