/**
 * Vite configuration for serving and building the page. The build works under any host and path.
 */
import react from '@vitejs/plugin-react';
import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin, type Rolldown } from 'vite';
import { ASSIGNMENTS } from './scenarios/assignments/all.ts';
import * as cards from './scenarios/cards.ts';
import * as challenges from './scenarios/challenges/all.ts';
import * as live from './scenarios/live/live-cards.ts';
import * as models from './scenarios/models/model-cards.ts';
import * as readings from './scenarios/readings.ts';
import { bundleScripts } from './scripts/bundle-scripts.ts';
import { renderManual } from './scripts/manual/plugin.ts';
import { emitOfflineWorker } from './scripts/offline-worker.ts';
import { inlineQuickJS } from './scripts/quickjs-assets.ts';
import { removeSolutions } from './scripts/remove-solutions.ts';

export default defineConfig({
  base: './',
  plugins: [
    react({ jsxImportSource: '#jsx' }),
    inlineCards(),
    inlineModelCards(),
    bundleScripts(),
    inlineQuickJS(),
    removeSolutions(),
    renderManual(),
    compileEagerly(['page', 'lab']),
    emitOtherLicenses(),
    relaxDevPolicy(),
    absoluteCardUrl(),
    emitOfflineWorker(),
  ],
  worker: {
    format: 'es',
    plugins: () => [inlineQuickJS(), removeSolutions(), omitTrustedLoader()],
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // TypeScript loads this module only in Node. Vite would warn that browsers lack it.
      external: ['perf_hooks'],
      output: { keepNames: true },
    },
  },
  // Scan for dependencies at start-up, including those of the Web Worker. If Vite finds a
  // dependency later, it reloads the page.
  optimizeDeps: {
    entries: ['index.html', 'app/worker/{worker,imports/import-worker,class/class-worker}.ts'],
  },
  build: {
    target: 'es2023',
    manifest: true,
    license: { fileName: 'licenses.md' },
    // The content security policy forbids data URLs.
    assetsInlineLimit: 0,
    // `e2e/bundle-size.test.ts` limits the size of the first load.
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: {
      // Plugin timings are not a useful warning for someone who only starts the app.
      checks: { bundlerTimings: false },
      output: {
        // A chunk absorbs its modules' dependencies, so shared chunks must come first.
        codeSplitting: {
          groups: [
            { name: getRulesChunk, priority: 20 },
            ...['start', 'cards', 'page', 'radix', 'gallery', 'lab', 'radix-overlays'].map(
              (name, route) => ({
                name: (id: string, graph: Rolldown.ChunkingContext) =>
                  getChunkName(id, graph) === name ? name : null,
                priority: 10 - route,
              }),
            ),
          ],
        },
      },
    },
  },
});

/** Entry modules, by chunk name. */
const ENTRY_MODULES = {
  page: /\/app\/main\.tsx$/,
  gallery: /\/app\/routes\/gallery\/Gallery\.tsx$/,
  lab: /\/app\/routes\/lab\/Lab\.tsx$/,
} as const;

/**
 * Assigns a module to a chunk. The page and each route get one chunk, and modules that two routes
 * share go into the page's chunk. The lesson cards grow with the number of lessons, so they get
 * their own chunk.
 *
 * By default the bundler groups modules by their importers. That split changes with every new
 * import, and many small files are larger in total than one big file.
 */
function getChunkName(id: string, graph: Rolldown.ChunkingContext): string | null {
  if (id.endsWith('/scenarios/cards.ts')) return 'cards';
  if (isStartModule(id, graph)) return 'start';
  if (LAZY_MODULES.test(id)) return null;
  if (OVERLAY_MODULES.test(id)) return 'radix-overlays';
  if (GALLERY_MODULES.test(id)) return 'gallery';
  if (id.includes('/@radix-ui/')) return 'radix';
  const [route, another] = Object.entries(ENTRY_MODULES)
    .filter(([, entry]) => isNeededBy(entry, id, graph))
    .map(([name]) => name);
  return another === undefined ? (route ?? null) : 'page';
}

/** Puts each protocol's raw source text, which users can read in the page, into one chunk. */
function getRulesChunk(id: string): string | null {
  const [, protocol] = /\/protocols\/([\w-]+)\/.*\?raw$/.exec(id) ?? [];
  return protocol === undefined ? null : `rules-${protocol}`;
}

/** True for modules of the start script, which must not depend on another chunk. */
function isStartModule(id: string, graph: Rolldown.ChunkingContext): boolean {
  return id.includes('vite/preload-helper') || isNeededBy(/\/app\/start\.ts$/, id, graph);
}

function isNeededBy(entry: RegExp, id: string, graph: Rolldown.ChunkingContext): boolean {
  const seen = new Set<string>();
  const leadsTo = (module: string): boolean => {
    if (entry.test(module)) return true;
    if (seen.has(module)) return false;
    seen.add(module);
    return graph.getModuleInfo(module)?.importers.some(leadsTo) ?? false;
  };
  return leadsTo(id);
}

/**
 * Modules that only the gallery uses, or only lazy chunks use (`LAZY_MODULES`). They are listed by
 * hand because radix-ui exports all its components from one file, so every route appears to need
 * them.
 */
const GALLERY_MODULES = /@radix-ui\/react-toggle(?:-group)?\//;
const LAZY_MODULES = /@radix-ui\/(?:react-(?:menu|dropdown-menu|tabs|slider)|number)\//;
/** Dialogs and popovers, with the packages that only they use. They share one lazy chunk. */
const OVERLAY_MODULES = new RegExp(
  `/node_modules/(?:${[
    '@radix-ui/react-(?:dialog|popover|popper|arrow|portal|dismissable-layer|focus-[a-z]+)',
    '@floating-ui/[a-z-]+',
    'react-remove-scroll(?:-bar)?|react-style-singleton|use-callback-ref|use-sidecar',
    'aria-hidden|get-nonce|tslib',
  ].join('|')})/`,
);

/**
 * Asks Chromium to compile these chunks in the background while they load. Otherwise it compiles
 * each function at its first call, which delays the first diagram. The hint must be the first line.
 */
function compileEagerly(names: readonly string[]): Plugin {
  return {
    name: 'lightcone:compile-eagerly',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type !== 'chunk' || !names.includes(file.name)) continue;
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
        }
      },
    },
  };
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

/** Inlines the lessons, challenges and readings as data, without the modules that compute them. */
function inlineCards(): Plugin {
  return {
    name: 'lightcone:cards',
    apply: 'build',
    load: (id) => {
      if (id.endsWith('/scenarios/challenges/all.ts')) return serializeLists(challenges);
      if (id.endsWith('/scenarios/readings.ts')) return serializeLists(readings);
      return id.endsWith('/scenarios/cards.ts') ? serializeLists(cards) : null;
    },
  };
}

/** Also applies in development, because computing these cards builds state machines. */
function inlineModelCards(): Plugin {
  return {
    name: 'lightcone:model-cards',
    enforce: 'pre',
    load(id) {
      if (id.endsWith('/assignments/all.ts?data')) return serializeLists({ ASSIGNMENTS });
      if (id.endsWith('/live/live-cards.ts?data')) return serializeLists(live);
      return id.endsWith('/models/model-cards.ts?data') ? serializeLists(models) : null;
    },
  };
}

/** JavaScript engines parse JSON faster than an object literal. */
function serializeLists(lists: Readonly<Record<string, unknown>>): string {
  return Object.entries(lists)
    .map(
      ([name, list]) =>
        `export const ${name} = JSON.parse(${JSON.stringify(JSON.stringify(list))});`,
    )
    .join('\n');
}

/** Emits the licences that the bundler does not collect: of fonts, and of workers' packages. */
function emitOtherLicenses(): Plugin {
  const workerPackages = [
    ...['xstate', 'acorn', 'sucrase', 'ts-interface-checker', 'lines-and-columns'],
    ...['@jridgewell/gen-mapping', '@jridgewell/sourcemap-codec', '@ts-morph/common'],
    ...['csv-parse', 'entities'],
    ...['quickjs-emscripten-core', '@jitl/quickjs-wasmfile-release-sync', 're2js'],
  ];
  return {
    name: 'lightcone:licenses',
    apply: 'build',
    generateBundle() {
      for (const font of ['inter', 'jetbrains-mono']) {
        const source = readFileSync(`node_modules/@fontsource-variable/${font}/LICENSE`, 'utf8');
        this.emitFile({ type: 'asset', fileName: `licenses-${font}.txt`, source });
      }
      const texts = workerPackages.map(
        (name) => `## ${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8')}`,
      );
      this.emitFile({ type: 'asset', fileName: 'licenses-workers.md', source: texts.join('\n') });
    },
  };
}

/**
 * Relaxes the content security policy for hot reloading, which injects code and uses a WebSocket.
 */
function relaxDevPolicy(): Plugin {
  return {
    name: 'lightcone:policy',
    apply: 'serve',
    transformIndexHtml: (html) =>
      html
        .replace("default-src 'self'", "default-src 'self' ws:")
        .replace("script-src 'self'", "script-src 'self' 'unsafe-inline'")
        .replace("style-src 'self'", "style-src 'self' 'unsafe-inline'"),
  };
}

/**
 * Makes the social card's URL absolute, as link previews require. Only the publisher knows the URL:
 * `LIGHTCONE_ADDRESS=https://example.org/lightcone/ npm run build`.
 */
function absoluteCardUrl(): Plugin {
  const address = process.env['LIGHTCONE_ADDRESS'];
  return {
    name: 'lightcone:card',
    apply: 'build',
    transformIndexHtml: (html) =>
      address === undefined
        ? html
        : html.replace('./social-card.png', new URL('social-card.png', address).href),
  };
}
