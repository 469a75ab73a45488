/**
 * Vite plugin for `import text from './entry.ts?script'`, which gives the entry and all its imports
 * as the text of one classic script. A sandbox cannot fetch modules, so it is handed such a text.
 */
import { build, type Plugin, type Rolldown } from 'vite';
import { inlineQuickJS } from './quickjs-assets.ts';

const SUFFIX = '?script';

export function bundleScripts(): Plugin {
  return {
    name: 'lightcone:scripts',
    enforce: 'pre',
    async load(id) {
      if (!id.endsWith(SUFFIX)) return null;
      const { code, moduleIds } = await bundleScript(id.slice(0, -SUFFIX.length));
      for (const file of moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file);
      return { code: `export default ${JSON.stringify(code)};`, moduleType: 'js' };
    },
  };
}

export async function bundleScript(entry: string): Promise<Rolldown.OutputChunk> {
  const built = await build({
    configFile: false,
    plugins: [inlineQuickJS()],
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      target: 'es2023',
      modulePreload: false,
      chunkSizeWarningLimit: Infinity,
      rolldownOptions: {
        input: entry,
        checks: { bundlerTimings: false, emptyImportMeta: false },
        output: { format: 'iife', keepNames: true, codeSplitting: false },
      },
    },
  });
  // One input and one output format give one result.
  return (built as Rolldown.RolldownOutput).output[0];
}
