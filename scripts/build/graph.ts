/**
 * Module graphs beside the page's own. They have no styles, assets or JSX, so Rolldown bundles them
 * directly. Vite would call its JavaScript plugins for each module, which costs most of the time.
 */
import { build, type BuildOptions, type OutputChunk } from 'rolldown';

/** Returns the chunks. If there is one entry, its chunk is the first. */
export async function bundleGraph(
  options: BuildOptions,
): Promise<readonly [OutputChunk, ...OutputChunk[]]> {
  const { output } = await build({
    transform: {
      target: 'es2023',
      define: { 'import.meta.env.DEV': 'false', 'process.env.NODE_ENV': '"production"' },
    },
    checks: { bundlerTimings: false, emptyImportMeta: false },
    onwarn(warning, warn) {
      // As in Vite, a missing package is an error. The browser could not import it either.
      if (warning.code === 'UNRESOLVED_IMPORT') throw new Error(warning.message);
      warn(warning);
    },
    ...options,
    write: false,
    // The page shows the names of functions as the names of rules.
    output: { keepNames: true, minify: true, comments: false, ...options.output },
  });
  const [first, ...others] = output;
  return [first, ...others.filter((file) => file.type === 'chunk')];
}

export function listSourceFiles({ moduleIds }: OutputChunk): string[] {
  return moduleIds.filter((id) => !id.startsWith('\0'));
}
