/**
 * Compilation of a JavaScript or TypeScript node, with its packages, into one script. The script
 * names no path of this machine, so its digest identifies the program across shards.
 */
import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, relative } from 'node:path';
import { Script } from 'node:vm';
import { build, type BuildFailure, type Message, type Metafile } from 'esbuild';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { describeBuildError } from './build-errors.ts';
import { loadPlatformScript } from './platform-script.ts';
import { createSourcePlugin, toVirtualPath } from './source-plugin.ts';

/** Plain data, which can be posted to a worker thread. */
export interface JavaScriptProgram {
  readonly kind: 'javascript';
  /** The SHA-256 of `code`. */
  readonly digest: string;
  /** A script whose value is a `Main`. */
  readonly code: string;
  readonly sourceMap: string;
  readonly platform: string;
  /** The main file's folder, from the working directory. */
  readonly folder: string;
  /** The main file's path, as the program sees it. */
  readonly mainPath: string;
  readonly isModule: boolean;
  readonly absentPackages: readonly string[];
}

export async function compileJavaScript(file: string): Promise<Result<JavaScriptProgram>> {
  if (!existsSync(file)) return err(`The file ${file} does not exist.`, { code: 'missing-file' });
  const path = realpathSync(file);
  const folder = relative(process.cwd(), dirname(path));
  const [built, platform] = await Promise.all([bundleInAnyFormat(path), loadPlatformScript()]);
  if ('error' in built) return describeBuildError(built.error, folder);
  const { text, sourceMap, inputs, format } = built;
  const sources = Object.entries(inputs).filter(([name]) => !NOT_A_SOURCE.test(name));
  // One script has one mode, and a CommonJS file may depend on sloppy mode.
  const directive = sources.every(([, input]) => input.format === 'esm') ? '"use strict";' : '';
  const kind = format === 'esm' ? 'async function' : 'function';
  const code = `(${kind} (require, module) {${directive}${text}})`;
  const problem = findSyntaxError(code);
  if (problem !== null)
    return err(`Node ${process.version} cannot compile ${file}: ${problem}.`, {
      code: 'syntax-error',
    });
  return ok({
    kind: 'javascript',
    digest: createHash('sha256').update(code).digest('hex'),
    code,
    sourceMap,
    platform,
    folder,
    mainPath: toVirtualPath(basename(path)),
    isModule: inputs[basename(path)]?.format === 'esm',
    absentPackages: sources.flatMap(([, { imports }]) =>
      imports.filter((one) => one.external).map((one) => one.path),
    ),
  });
}

const NOT_A_SOURCE = /^builtin:|^<|\.json(?: with .*)?$/;

type Format = 'cjs' | 'esm';

type Bundle =
  | { readonly error: Message }
  | {
      readonly text: string;
      readonly sourceMap: string;
      readonly inputs: Metafile['inputs'];
      readonly format: Format;
    };

/** Only CommonJS output allows all of sloppy mode, and only ESM allows a top-level `await`. */
async function bundleInAnyFormat(path: string): Promise<Bundle> {
  const first = await bundle(path, 'cjs');
  return 'error' in first && /top-level await/i.test(first.error.text)
    ? bundle(path, 'esm')
    : first;
}

async function bundle(path: string, format: Format): Promise<Bundle> {
  const specifier = JSON.stringify(`./${basename(path)}`);
  try {
    const { outputFiles, metafile } = await build({
      stdin: {
        contents: format === 'cjs' ? `require(${specifier})` : `import ${specifier}`,
        resolveDir: dirname(path),
      },
      absWorkingDir: dirname(path),
      outfile: 'lightcone-bundle.js',
      format,
      platform: 'node',
      // The version that a program sees. Another target could change a stored run.
      target: 'node20.19',
      // The promise tracker cannot see the handlers that a native `for await` adds to an array's
      // promises. A native `import()` would use the host's loader.
      supported: { 'for-await': false, 'dynamic-import': false },
      // The wrapper goes on a line of its own, which keeps the source map right.
      banner: { js: '/* program */' },
      plugins: [createSourcePlugin(path)],
      bundle: true,
      keepNames: true,
      ignoreAnnotations: true,
      sourcemap: 'external',
      sourcesContent: false,
      metafile: true,
      write: false,
      logLevel: 'silent',
    });
    const read = (suffix: string) => outputFiles.find((one) => one.path.endsWith(suffix))?.text;
    return {
      text: read('.js') ?? '',
      sourceMap: read('.js.map') ?? '',
      inputs: metafile.inputs,
      format,
    };
  } catch (thrown) {
    const [error] = (thrown as Partial<BuildFailure>).errors ?? [];
    if (error === undefined) throw thrown;
    return { error };
  }
}

/** esbuild does not check everything, such as the syntax of a regular expression. */
function findSyntaxError(code: string): string | null {
  try {
    new Script(code);
    return null;
  } catch (error) {
    if (error instanceof SyntaxError) return error.message;
    throw error;
  }
}
