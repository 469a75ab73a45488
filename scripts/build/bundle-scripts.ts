/**
 * Vite plugin for `import text from './entry.ts?script'`, which gives the entry and all its imports
 * as the text of one classic script. A sandbox cannot fetch modules, so it is handed such a text.
 */
import type { OutputChunk } from 'rolldown';
import type { Plugin } from 'vite';
import { inlineQuickJS } from './quickjs-assets.ts';
import { bundleGraph, listSourceFiles } from './graph.ts';
import { collectShippedFiles } from './licences.ts';
import { reportStage } from './stage.js';

const SUFFIX = /\?script$/;

export function bundleScripts(): Plugin {
  return {
    name: 'lightcone:scripts',
    enforce: 'pre',
    load: {
      filter: { id: SUFFIX },
      async handler(id) {
        const work = bundleScript(id.replace(SUFFIX, ''));
        const script = await (this.meta.watchMode ? work : reportStage('the sandbox', work));
        for (const file of listSourceFiles(script)) this.addWatchFile(file);
        return { code: `export default ${JSON.stringify(script.code)};`, moduleType: 'js' };
      },
    },
  };
}

export async function bundleScript(entry: string): Promise<OutputChunk> {
  const [script] = await bundleGraph({
    input: entry,
    plugins: [inlineQuickJS(), collectShippedFiles()],
    output: { format: 'iife', codeSplitting: false },
  });
  return script;
}
