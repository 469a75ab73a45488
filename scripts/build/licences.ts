/** Vite plugins that write a build's `licenses.md`, from the files in all its module graphs. */
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { printNotices } from './notices.ts';

const require = createRequire(import.meta.url);

/** Vite bundles each configuration with its imports, so each build has its own set. */
const shipped = new Set<string>();

/** Adds a file that a plugin copies or inlines, and that is therefore in no graph. */
export function addShippedFile(file: string): void {
  // The bundlers add helpers of their own, as virtual modules.
  const bundler = ['vite', 'rolldown'].find((name) => file.startsWith(`\0${name}/`));
  const path = bundler ? require.resolve(`${bundler}/package.json`) : file;
  shipped.add(resolve(path.replace('\0', '').replace(/\?.*/, '')));
}

/** Every nested graph needs this plugin. */
export function collectShippedFiles(): Plugin {
  return { name: 'lightcone:shipped-files', generateBundle: (_, bundle) => addBundle(bundle) };
}

export function emitLicences(): Plugin {
  return {
    name: 'lightcone:licences',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        addBundle(bundle);
        const source = printNotices([...shipped]);
        this.emitFile({ type: 'asset', fileName: 'licenses.md', source });
      },
    },
  };
}

function addBundle(bundle: Rolldown.OutputBundle): void {
  for (const file of Object.values(bundle)) {
    (file.type === 'chunk' ? file.moduleIds : file.originalFileNames).forEach(addShippedFile);
  }
}
