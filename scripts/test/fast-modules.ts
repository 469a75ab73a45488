/**
 * Vite plugins that cut the cost of Vitest's module runner. The tests load thousands of modules,
 * and the engine calls across them millions of times.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const SOURCE_FILE = /^[^?]+\.tsx?$/;
const RELATIVE_IMPORT = /^\.\.?\/[^?]+\.tsx?$/;

/**
 * Our imports name their files exactly. They do not need Vite's resolver and loader, which hand
 * every request to another thread.
 */
export const DIRECT_IMPORTS: Plugin = {
  name: 'lightcone:direct-imports',
  enforce: 'pre',
  resolveId: {
    order: 'pre',
    handler(path, importer) {
      if (importer === undefined || !RELATIVE_IMPORT.test(path)) return null;
      const file = resolve(dirname(importer), path);
      return existsSync(file) ? normalizePath(file) : null;
    },
  },
  load: {
    order: 'pre',
    handler: (id) => (SOURCE_FILE.test(id) && existsSync(id) ? readFileSync(id, 'utf8') : null),
  },
};

/** The second loop makes the exports a prototype, which V8 takes out of dictionary mode. */
const REPLACE_GETTERS = `
for (const [name, value] of Object.entries(__vite_ssr_exports__)) {
  Object.defineProperty(__vite_ssr_exports__, name, { value });
}
for (const _ in Object.create(__vite_ssr_exports__));
`;

/**
 * The runner exports each name as a getter in a dictionary, so V8 cannot inline a call to another
 * module. Plain values behave the same, because lint forbids mutable exports and import cycles.
 */
export const PLAIN_EXPORTS: Plugin = {
  name: 'lightcone:plain-exports',
  enforce: 'post',
  transform: (code, id) =>
    SOURCE_FILE.test(id) ? { code: code + REPLACE_GETTERS, map: null } : null,
};
