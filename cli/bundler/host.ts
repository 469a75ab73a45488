/**
 * Node's modules and esbuild, loaded on demand. The library uses this folder too, and a static
 * import would break its bundle for browsers.
 */
import type { BuildFailure, BuildOptions, Message, Metafile } from 'esbuild';
import {
  stripNpm,
  VIEW_PACKAGES,
  XSTATE_MODULES,
} from '../../sim-core/conventions/machine-file.ts';

export const getFiles = () => process.getBuiltinModule('node:fs');
export const getModules = () => process.getBuiltinModule('node:module');
export const getPaths = () => process.getBuiltinModule('node:path');

export function getEsbuild(): typeof import('esbuild') {
  return getModules().createRequire(import.meta.url)('esbuild');
}

/** The runtime provides these, or does without them. */
export const PROVIDED: readonly string[] = [
  'lightcone',
  '#lightcone',
  ...XSTATE_MODULES,
  ...VIEW_PACKAGES,
];

/** The name of a build's first file, which esbuild gets as text. */
export const STDIN = '<stdin>';

export type Built =
  | { readonly inputs: Metafile['inputs']; readonly outputs: readonly string[] }
  | { readonly error: Message };

/**
 * Bundles the text, as if it were a file in this folder. Paths are relative to that folder.
 * @param missing if given, it collects the imports that were not found, and the build goes on
 */
export function build(
  contents: string,
  folder: string,
  options: BuildOptions,
  missing?: Message[],
): Built {
  try {
    const { metafile, outputFiles } = getEsbuild().buildSync({
      external: [...PROVIDED],
      ...options,
      stdin: { contents, resolveDir: folder, loader: 'ts' },
      absWorkingDir: folder,
      nodePaths: listOwnFolders(),
      // A package's build for browsers needs none of Node's modules.
      platform: 'browser',
      define: { 'process.env.NODE_ENV': '"production"' },
      outfile: 'bundle.js',
      bundle: true,
      write: false,
      metafile: true,
      logLevel: 'silent',
    });
    return { inputs: metafile.inputs, outputs: outputFiles.map(({ text }) => text) };
  } catch (thrown) {
    const { errors = [] } = thrown as Partial<BuildFailure>;
    const [error] = errors;
    if (error === undefined) throw thrown;
    const aliases = errors.flatMap((one) => {
      const name = findUnresolved(one) ?? '';
      return name === stripNpm(name) || options.alias?.[name] ? [] : [[name, stripNpm(name)]];
    });
    const alias = { ...options.alias, ...Object.fromEntries(aliases) };
    if (aliases.length > 0) return build(contents, folder, { ...options, alias }, missing);
    // The runtime refuses one of Node's modules, but only if the code does load it.
    const external = options.external ?? PROVIDED;
    const skipped = errors.flatMap((one) => {
      const name = findUnresolved(one);
      if (name === null || external.includes(stripNpm(name))) return [];
      return getModules().isBuiltin(name) || missing?.push(one) ? stripNpm(name) : [];
    });
    if (skipped.length === 0) return { error };
    return build(contents, folder, { ...options, external: [...external, ...skipped] }, missing);
  }
}

/** Returns the specifier, if the error is about an import that was not found. */
export function findUnresolved({ text }: Message): string | null {
  return /^Could not resolve (?:".*" \(originally )?"(.*)"\)?$/.exec(text)?.[1] ?? null;
}

export function isInPackage(path: string): boolean {
  return /(?:^|[/:])node_modules\//.test(path);
}

/** A package's file has the same name wherever the package is installed. */
export function toFileName(path: string): string {
  return path.replace(/^.*[/:](?=node_modules\/)/, '');
}

/** A project that lacks a package gets the one that is installed with Lightcone. */
function listOwnFolders(): string[] {
  const folders =
    getModules()
      .createRequire(import.meta.url)
      .resolve.paths('esbuild') ?? [];
  return folders.filter((folder) => getPaths().basename(folder) === 'node_modules');
}
