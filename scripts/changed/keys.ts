/**
 * Cache keys of test files, as in Go's test cache: a hash of every file that can affect the result.
 * These are the files that a test imports, directly or not. A test that can also read files or
 * start programs depends on the whole repository.
 */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { isSweep } from '../test/deep-files.ts';
import { parseImports } from '../tidy/imports.ts';

/** File contents by path. */
export type Files = ReadonlyMap<string, Buffer | string>;

/** Every test depends on these files and their imports. The compiler adds the JSX runtime. */
const CONFIGURATION =
  /^(?:package.*\.json|vitest\.config\.ts|scripts\/test\/|app\/ui\/jsx\/)|tsconfig/;

const READING_MODULE = /^(?:node:(?:fs|child_process|worker_threads|module)|vite$|lightcone)/;
const READING_CODE = /import\.meta\.glob|toMatch(?:File)?Snapshot|\bimport\((?!\s*[')])/;

interface Module {
  readonly imports: readonly string[];
  /** True if the imports may not be all that the module reads. */
  readonly isOpaque: boolean;
}

/** @param environment everything outside the repository that can affect a result */
export function computeKeys(
  tests: readonly string[],
  files: Files,
  environment: string,
): Map<string, string> {
  const modules = new Map<string, Module>();
  const getModule = (path: string): Module => {
    const module = modules.get(path) ?? parseModule(path, files);
    modules.set(path, module);
    return module;
  };
  const followImports = (roots: readonly string[]): string[] => {
    const reached = new Set(roots);
    for (const path of reached) for (const next of getModule(path).imports) reached.add(next);
    return [...reached];
  };
  const all = [...files.keys()].toSorted();
  const common = followImports(all.filter((one) => CONFIGURATION.test(one) && !isUnitTest(one)));
  const listInputs = (test: string): readonly string[] => {
    const imported = followImports([test]);
    // A sweep reads files, but only its own family's can affect it.
    if (isSweep(test)) {
      return [...imported, ...all.filter((path) => path.startsWith(`${posix.dirname(test)}/`))];
    }
    return imported.some((path) => getModule(path).isOpaque) ? all : imported;
  };
  const hashes = new Map([...files].map(([path, content]) => [path, path + hash(content)]));
  return new Map(
    tests.map((test) => {
      const inputs = [...common, ...listInputs(test)].map((path) => hashes.get(path));
      return [test, hash([environment, ...inputs].join('\n'))];
    }),
  );
}

export function isUnitTest(path: string): boolean {
  return /\.test\.tsx?$/.test(path) && !/^e2e\/|\/testdata\//.test(path);
}

function parseModule(path: string, files: Files): Module {
  const content = files.get(path);
  if (content === undefined) return { imports: [], isOpaque: true };
  if (!/\.(?:tsx?|js)$/.test(path)) return { imports: [], isOpaque: false };
  const source = content.toString();
  const used = parseImports(path, source).filter(({ typesOnly }) => !typesOnly);
  return {
    imports: used.flatMap(({ specifier, target, isPackage }) => {
      if (specifier === '#lightcone') return 'sim-core/authoring/api/public.ts';
      return isPackage ? [] : target.replace(/\?.*/, '');
    }),
    isOpaque: READING_CODE.test(source) || used.some((one) => READING_MODULE.test(one.specifier)),
  };
}

function hash(content: Buffer | string): string {
  return createHash('sha256').update(content).digest('base64');
}
