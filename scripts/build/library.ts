/**
 * Build configuration for the library and the CLI: plain JavaScript and type declarations in
 * `lib/`. The code is bundled, because a run takes 50% longer if the engine is loaded from 400
 * files.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, transformWithOxc, type Plugin } from 'vite';
import { loadPlatformScript } from '../../programs/javascript/platform-script.ts';
import { addShippedFile, emitLicences } from './licences.ts';
import { writeCommonJs } from './common-js.ts';
import { ROOT } from '../tools/command.ts';
import { inlineQuickJS } from './quickjs-assets.ts';
import { parseImports } from '../tidy/imports.ts';

/** Public entry points, by output file name. */
const ENTRY_POINTS = { index: 'package/index.ts', playwright: 'package/playwright/fixture.ts' };

/** Most commands use small parts of these packages, whose 100 files take 0.15 s to load. */
const BUNDLED_PACKAGES = [
  'zod',
  'fflate',
  'jsonc-parser',
  '@exodus/bytes',
  '@zip.js/zip.js',
  'htmlparser2',
  'js-yaml',
  'postal-mime',
  'get-east-asian-width',
  'js-tokens',
];

export default defineConfig({
  root: ROOT,
  publicDir: false,
  plugins: [
    emitDeclarations(),
    inlineQuickJS(),
    inlinePlatform(),
    emitLicences(),
    writeCommonJs(Object.keys(ENTRY_POINTS)),
  ],
  // Without the condition `node`, the bundled packages also run in a browser.
  ssr: {
    noExternal: BUNDLED_PACKAGES,
    resolve: { mainFields: ['module', 'main'], conditions: ['module'] },
  },
  resolve: { alias: { fflate: 'fflate/browser' } },
  build: {
    // Build for Node, so that the other dependencies are imported instead of bundled.
    ssr: true,
    outDir: 'lib',
    minify: false,
    target: 'es2023',
    rolldownOptions: {
      input: {
        ...ENTRY_POINTS,
        command: 'cli/main.ts',
        'job-worker': 'cli/threads/job-worker.ts',
        'grade-worker': 'cli/threads/grade-worker.ts',
        'test-worker': 'cli/threads/test-worker.ts',
        'test-nodes': 'programs/test-nodes.ts',
      },
      // V8 folds a literal or a `const` into optimised code, but reads a `var` each time.
      optimization: { inlineConst: { mode: 'all' } },
      // Keep function names, because they are shown as rule names. Keep all output files in one
      // folder, because some of them locate others by path.
      output: {
        keepNames: true,
        topLevelVar: false,
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].js',
        // Every command needs most of these small modules, and each file takes time to load.
        codeSplitting: { groups: [{ name: 'base', test: /sim-core[\\/]base[\\/]/ }] },
      },
    },
  },
});

/** Emits declarations for the entry points and for the files that their types refer to. */
function emitDeclarations(): Plugin {
  return {
    name: 'lightcone:types',
    async generateBundle() {
      // TypeScript lets both kinds of module import declarations of this kind.
      this.emitFile({
        type: 'asset',
        fileName: 'types/package.json',
        source: '{"type":"commonjs"}\n',
      });
      const reached = new Set<string>(Object.values(ENTRY_POINTS));
      for (const path of reached) {
        const source = readFileSync(join(ROOT, path), 'utf8');
        const { declaration = '' } = await transformWithOxc(source, join(ROOT, path), {
          typescript: { declaration: {} },
        });
        for (const { target, isPackage } of parseImports(path, declaration)) {
          if (!isPackage) reached.add(target);
        }
        this.emitFile({
          type: 'asset',
          fileName: `types/${path.replace(/\.ts$/, '.d.ts')}`,
          source: declaration.replace(/(?<=from "\.[^"\n]*)\.ts(?=")/g, '.js'),
        });
      }
    },
  };
}

/** Replaces `platform-script.ts`, because the package lacks the sources that it bundles. */
function inlinePlatform(): Plugin {
  return {
    name: 'lightcone:platform',
    enforce: 'pre',
    load: {
      filter: { id: /\/programs\/javascript\/platform-script\.ts$/ },
      async handler() {
        addShippedFile(join(ROOT, 'node_modules/readable-stream/lib/stream.js'));
        const script = JSON.stringify(await loadPlatformScript());
        return `export async function loadPlatformScript() { return ${script}; }`;
      },
    },
  };
}
