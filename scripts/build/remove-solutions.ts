/** Keeps the solutions of the built-in assignments out of the page and its workers. */
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { assert } from '../../sim-core/base/assert.ts';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';

/** With `?raw`, the module is the text of the starter, which imports the API as a package. */
export function removeSolutions(): Plugin {
  return {
    name: 'lightcone:solutions',
    enforce: 'pre',
    load: {
      filter: { id: /\/scenarios\/assignments\/protocols\/[\w-]+\.ts(?:\?raw)?$/ },
      handler(id) {
        const starter = toStarter(readFileSync(id.replace(/\?raw$/, ''), 'utf8'));
        assert(starter.ok, `${id} has a marked solution`);
        if (!id.endsWith('?raw')) return starter.value;
        const text = starter.value.replace("'#lightcone'", "'lightcone'");
        return `export default ${JSON.stringify(text)};`;
      },
    },
  };
}
