/**
 * Vite configuration for serving and building the page. The build works under any host and path.
 */
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { bundleScripts } from './scripts/build/bundle-scripts.ts';
import { inlineCatalogue } from './scripts/build/catalogue.ts';
import { emitCompiler } from './scripts/build/compiler.ts';
import { collectShippedFiles, emitLicences } from './scripts/build/licences.ts';
import { emitOfflineWorker } from './scripts/build/offline-worker.ts';
import { listPageChunks } from './scripts/build/page-chunks.ts';
import { removeSolutions } from './scripts/build/remove-solutions.ts';
import { bundleWorkers, WORKERS } from './scripts/build/workers.ts';
import { renderManual } from './scripts/manual/plugin.ts';
import { inlineQuickJS } from './scripts/build/quickjs-assets.ts';

export default defineConfig({
  base: './',
  plugins: [
    react({ jsxImportSource: '#jsx' }),
    dropRadixNames(),
    inlineCatalogue(),
    bundleWorkers(),
    bundleScripts(),
    inlineQuickJS(),
    removeSolutions(),
    renderManual(),
    compileEagerly(['page', 'lab', 'Live', 'views', 'cluster']),
    emitLicences(),
    relaxDevPolicy(),
    absoluteCardUrl(),
    emitOfflineWorker(),
  ],
  css: { transformer: 'lightningcss' },
  // Vite builds only the editor's worker, which shares no module with the others.
  worker: {
    format: 'es',
    plugins: () => [emitCompiler(), collectShippedFiles()],
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  // Scan for dependencies at start-up, including those of the Web Worker. If Vite finds a
  // dependency later, it reloads the page.
  optimizeDeps: {
    entries: ['index.html', ...WORKERS],
  },
  build: {
    target: 'es2023',
    manifest: true,
    reportCompressedSize: false,
    // The content security policy forbids data URLs.
    assetsInlineLimit: 0,
    // `e2e/site/bundle-size.test.ts` limits the size of the first load.
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: {
      // Plugin timings are not a useful warning for someone who only starts the app.
      checks: { bundlerTimings: false },
      output: { codeSplitting: { groups: listPageChunks() } },
    },
  },
});

/** Radix names each function with a call, which keeps the unused ones in the bundle. */
function dropRadixNames(): Plugin {
  const pure = '/* @__NO_SIDE_EFFECTS__ */ function __name(target) { return target; }';
  return {
    name: 'lightcone:radix-names',
    apply: 'build',
    transform: {
      filter: { id: /\/@radix-ui\// },
      handler: (code) => code.replace(/^var __name = .*$/m, pure),
    },
  };
}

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
