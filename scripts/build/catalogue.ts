/**
 * Vite plugin that inlines the cards of lessons, challenges and models as data, without the modules
 * that compute them. The configuration does not import those modules, because Vite's loader would
 * need several seconds for them.
 */
import type { Plugin } from 'vite';
import type { DATA } from './catalogue-data.ts';
import { bundleGraph, listSourceFiles } from './graph.ts';

interface Catalogue {
  readonly data: typeof DATA;
  readonly files: readonly string[];
}

export function inlineCatalogue(): Plugin {
  let catalogue: Promise<Catalogue> | undefined;
  return {
    name: 'lightcone:catalogue',
    enforce: 'pre',
    watchChange: () => void (catalogue = undefined),
    load: {
      filter: { id: /\/scenarios\/(?:(?:cards|readings|challenges\/all)\.ts|.*\?data)$/ },
      async handler(id) {
        // The dev server's workers share this plugin, and need the real modules.
        if (this.meta.watchMode && !id.endsWith('?data')) return null;
        const { data, files } = await (catalogue ??= computeCatalogue());
        if (this.meta.watchMode) for (const file of files) this.addWatchFile(file);
        const lists = data[id.slice(id.lastIndexOf('/scenarios/'))];
        return lists ? serializeLists(lists) : this.error(`catalogue-data.ts lacks ${id}.`);
      },
    },
  };
}

async function computeCatalogue(): Promise<Catalogue> {
  const [script] = await bundleGraph({
    input: 'scripts/build/catalogue-data.ts',
    output: { format: 'es', minify: false, codeSplitting: false },
  });
  const url = `data:text/javascript;base64,${Buffer.from(script.code).toString('base64')}`;
  const { DATA: data } = await import(url);
  return { data, files: listSourceFiles(script) };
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
