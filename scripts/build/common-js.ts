/**
 * The CommonJS copy of the library, converted from the built ES modules. Playwright loads a test
 * with `require` unless its project has the type "module". Node can require an ES module, but then
 * resolves its imports without Yarn's hooks, and finds none of them in Yarn's archives.
 */
import { isAbsolute, join } from 'node:path';
import { build } from 'rolldown';
import type { Plugin } from 'vite';

/** @param entries the names of the built entry points, without their extension */
export function writeCommonJs(entries: readonly string[]): Plugin {
  return {
    name: 'lightcone:common-js',
    async writeBundle({ dir = '' }) {
      await build({
        input: entries.map((name) => join(dir, `${name}.js`)),
        platform: 'node',
        external: (id) => !id.startsWith('.') && !isAbsolute(id),
        output: {
          dir,
          format: 'cjs',
          keepNames: true,
          topLevelVar: false,
          comments: false,
          entryFileNames: '[name].cjs',
          chunkFileNames: '[name].cjs',
        },
      });
    },
  };
}
