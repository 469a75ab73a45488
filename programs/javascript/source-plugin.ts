/**
 * The esbuild plugin that loads a program's sources. It leaves Node's modules to the platform,
 * refuses imports that cannot be bundled, and tells each file where it is.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { basename, dirname, extname, join, posix, relative, sep } from 'node:path';
import { build, type Loader, type OnLoadResult, type Plugin } from 'esbuild';
import { REFUSAL } from './build-errors.ts';

export function createSourcePlugin(mainFile: string): Plugin {
  return {
    name: 'lightcone',
    setup(plugin) {
      plugin.onResolve({ filter: /^(?:https?:|npm:|jsr:|bun:|bun$)/ }, ({ path }) =>
        refuse(`imports “${path}”, which needs Deno or Bun`),
      );
      plugin.onResolve({ filter: /^[a-z_]/ }, ({ path }) =>
        path.startsWith('node:') || isBuiltin(path)
          ? { path: path.replace(/^node:/, ''), namespace: 'builtin' }
          : null,
      );
      plugin.onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => ({
        // esbuild leaves a call with a computed name for run time.
        contents: `module.exports = require(String(${JSON.stringify(`node:${path}`)}))`,
      }));
      plugin.onLoad({ filter: /\.node$/ }, ({ path }) =>
        refuse(`loads the native addon ${basename(path)}`),
      );
      plugin.onLoad({ filter: AUTOMERGE_ENTRY }, ({ path }) => {
        const inline = `./${basename(path).replace('node', 'base64')}`;
        if (!existsSync(join(dirname(path), inline))) return null;
        const isCommonJs = path.endsWith('.cjs');
        return {
          contents: isCommonJs
            ? `module.exports = require("${inline}")`
            : `export * from "${inline}"`,
        };
      });
      plugin.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => loadSource(path, mainFile));
    },
  };
}

/** A program sees its main file in `/program` on every machine. */
export function toVirtualPath(fromMainFolder: string): string {
  return posix.join('/program', fromMainFolder.replaceAll(sep, '/'));
}

/** This entry reads its WebAssembly from a file. The package has another that contains it. */
const AUTOMERGE_ENTRY = /automerge.*fullfat_node\.c?js$/;

const USES_OWN_PLACE =
  /import\.meta|__dirname|__filename|require\.main|module\.parent|\.mainModule/;

function refuse(reason: string): Pick<OnLoadResult, 'errors'> {
  return { errors: [{ text: `The program ${reason}. Run it with --real-time.`, detail: REFUSAL }] };
}

async function loadSource(path: string, mainFile: string): Promise<OnLoadResult | null> {
  const isMain = path === mainFile;
  const hasKnownExtension = /\.[cm]?[jt]sx?$/.test(path);
  if (!hasKnownExtension && !isMain && extname(path) !== '') return null;
  const source = await readFile(path, 'utf8');
  const isTypeScript = hasKnownExtension
    ? /tsx?$/.test(path)
    : /^#!.*(?:\b(?:tsx|ts-node|bun|deno)\b|-types)/.test(source);
  const loader: Loader = isTypeScript ? 'ts' : 'js';
  const unchanged = hasKnownExtension ? null : { contents: source, loader };
  if (!USES_OWN_PLACE.test(source)) return unchanged;
  const define = definePlace(toVirtualPath(relative(dirname(mainFile), path)), isMain);
  // Unlike `transform`, `build` follows the file's `tsconfig.json`.
  return build({
    entryPoints: [path],
    absWorkingDir: dirname(path),
    loader: { [extname(path)]: loader },
    define,
    keepNames: true,
    sourcemap: 'inline',
    write: false,
    logLevel: 'silent',
  }).then(
    ({ outputFiles }) => ({ contents: outputFiles[0]?.text ?? '', loader: 'js' }),
    // The bundling then finds the same error, and reports it with the file's path.
    () => unchanged,
  );
}

function definePlace(filename: string, isMain: boolean): Record<string, string> {
  const folder = posix.dirname(filename);
  const url = Object.assign(new URL('file:///'), { pathname: filename.replaceAll('%', '%25') });
  return {
    __filename: JSON.stringify(filename),
    __dirname: JSON.stringify(folder),
    'import.meta': JSON.stringify({ url: url.href, filename, dirname: folder, main: isMain }),
    'import.meta.resolve': 'require.resolve',
    ...(isMain
      ? { 'require.main': 'module', 'process.mainModule': 'module' }
      : { 'module.parent': 'require.main' }),
  };
}
