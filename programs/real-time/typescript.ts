/**
 * TypeScript for a child process. Node cannot run enums, so esbuild bundles the program's own
 * files. Packages stay where they are, because some load native code.
 */
import { build, type BuildFailure, type BuildOptions, type Plugin } from 'esbuild';
import { readFile } from 'node:fs/promises';
import { dirname, join, resolve as resolvePath } from 'node:path';
import { pathToFileURL } from 'node:url';
import { err, ok, type Result } from '../../sim-core/base/result.ts';

/** Returns the path of the bundle, which is in `folder`. */
export async function bundleTypeScript(entry: string, folder: string): Promise<Result<string>> {
  try {
    const format = (await isModule(entry)) ? 'esm' : 'cjs';
    const outfile = join(folder, format === 'esm' ? 'node.mjs' : 'node.cjs');
    const path = JSON.stringify(entry);
    const addRequire = `globalThis.require ??= (await import('module')).createRequire(${path});`;
    await build({
      ...describeBuild(entry),
      format,
      outfile,
      sourcemap: 'inline',
      banner: { js: `process.argv[1] = ${path}; ${format === 'esm' ? addRequire : ''}` },
      define: { __dirname: JSON.stringify(dirname(entry)), __filename: path },
    });
    return ok(outfile);
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    const lines = error.errors.map(({ location, text }) =>
      location ? `${location.file}:${location.line}: ${text}` : text,
    );
    return err(`The program does not compile.\n${lines.join('\n')}`, { code: 'syntax-error' });
  }
}

/** Lists a file of JavaScript or TypeScript, and the files that it imports, except packages. */
export async function listImportedFiles(entry: string): Promise<string[]> {
  try {
    const options = { format: 'esm', write: false, metafile: true, packages: 'external' } as const;
    const { metafile } = await build({
      ...describeBuild(resolvePath(entry)),
      ...options,
      absWorkingDir: process.cwd(),
    });
    return Object.keys(metafile.inputs);
  } catch (error) {
    if (!isBuildFailure(error)) throw error;
    // Node may still run it, as when it catches the error of a missing import.
    return [entry];
  }
}

function describeBuild(entry: string): BuildOptions {
  return {
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    target: `node${process.versions.node}`,
    // Without this, esbuild prefers a package's files for bundlers, which Node may not load.
    conditions: [],
    logLevel: 'silent',
    plugins: [KEEP_PACKAGES, KEEP_PLACES],
  };
}

/** A program is CommonJS, so that `require.main` works, unless it can only be a module. */
async function isModule(entry: string): Promise<boolean> {
  if (entry.endsWith('.mts')) return true;
  return build({ ...describeBuild(entry), format: 'cjs', write: false }).then(
    () => false,
    () => true,
  );
}

const KEEP_PACKAGES: Plugin = {
  name: 'keep-packages',
  setup({ onResolve, resolve, initialOptions }) {
    onResolve({ filter: /^[^./]/ }, async ({ path, kind, resolveDir, importer, pluginData }) => {
      if (pluginData === KEEP_PACKAGES || kind === 'entry-point') return null;
      const found = await resolve(path, { kind, resolveDir, importer, pluginData: KEEP_PACKAGES });
      if (!/[\\/]node_modules[\\/].*\.(?:[cm]?js|node)$/.test(found.path)) return null;
      const isRequired =
        kind.startsWith('require') ||
        (initialOptions.format === 'cjs' && kind !== 'dynamic-import');
      return { path: isRequired ? found.path : pathToFileURL(found.path).href, external: true };
    });
  },
};

/** Gives each file its own `import.meta`, so that it finds the files beside it. */
const KEEP_PLACES: Plugin = {
  name: 'keep-places',
  setup({ onLoad }) {
    onLoad({ filter: /\.[cm]?[jt]s$|[\\/][^.\\/]+$/ }, async ({ path }) => {
      const meta = { url: pathToFileURL(path).href, dirname: dirname(path), filename: path };
      const contents = (await readFile(path, 'utf8')).replace(
        /\bimport\.meta\.(url|dirname|filename)\b/g,
        (_, name: keyof typeof meta) => JSON.stringify(meta[name]),
      );
      return { contents, loader: path.endsWith('js') ? 'js' : 'ts' };
    });
  },
};

function isBuildFailure(error: unknown): error is BuildFailure {
  return error instanceof Error && 'errors' in error;
}
