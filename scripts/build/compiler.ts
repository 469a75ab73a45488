/**
 * Vite plugin that gives the editor's worker TypeScript as a separate file. The compiler is already
 * one script of 9 MB, so bundling it only costs time. The rest of `@ts-morph/common` is unused, and
 * so are the declarations of the DOM, which a protocol cannot reach.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { minify, type Plugin } from 'vite';
import { assert } from '../../sim-core/base/assert.ts';
import { addShippedFile } from './licences.ts';
import { reportStage } from './stage.js';

const require = createRequire(import.meta.url);

export function emitCompiler(): Plugin {
  let compiler: Promise<string> | undefined;
  return {
    name: 'lightcone:compiler',
    enforce: 'pre',
    options: (options) => ({ ...options, makeAbsoluteExternalsRelative: false }),
    resolveId: {
      filter: { id: /^@ts-morph\/common$/ },
      async handler() {
        compiler ??= reportStage('the editor’s compiler', printCompiler()).then((source) =>
          this.getFileName(this.emitFile({ type: 'asset', name: 'compiler.js', source })),
        );
        return { id: `./${basename(await compiler)}`, external: true };
      },
    },
  };
}

async function printCompiler(): Promise<string> {
  const file = join(dirname(require.resolve('@ts-morph/common')), 'typescript.js');
  addShippedFile(file);
  const source = `${readFileSync(file, 'utf8')};\nexport { ts };`;
  const { code, errors } = await minify(file, source, { module: true, compress: false });
  assert(errors.length === 0, 'the compiler is a valid module');
  const { getLibFiles }: typeof import('@ts-morph/common') = require('@ts-morph/common');
  const libraries = getLibFiles().filter(({ fileName }) =>
    /^lib\.(?:es|decorators)/.test(fileName),
  );
  return `${code}\nexport const getLibFiles = () => ${JSON.stringify(libraries)};`;
}
