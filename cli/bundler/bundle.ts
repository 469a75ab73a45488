/**
 * Adds to a protocol's text the code that it imports (`spec/protocol-source.ts`). esbuild finds the
 * files. The used parts of the user's own keep their lines, and are compiled like the main file.
 */
import type { Message, Metafile } from 'esbuild';
import { decodeFileText, EMPTY_FILE_ERROR } from '../../sim-core/base/text/file-text.ts';
import { FAILED, importsXState, stripNpm } from '../../sim-core/conventions/machine-file.ts';
import { err, ok, ProblemError, withLine } from '../../sim-core/base/result.ts';
import type { Problem, Result } from '../../sim-core/base/result.ts';
import { getLineBase } from '../../sim-core/base/source-line.ts';
import { findPackingError } from '../../sim-core/spec/protocol-code.ts';
import { joinSource, MAIN, splitSource } from '../../sim-core/spec/protocol-source.ts';
import type { CarriedFile, Imports } from '../../sim-core/spec/protocol-source.ts';
import { build, findUnresolved, getFiles, getPaths } from './host.ts';
import { isInPackage, PROVIDED, STDIN, toFileName } from './host.ts';
import { listUnusedImports } from './imported-names.ts';
import { PackageImports } from './packages.ts';
import { selectUsed } from './select-used.ts';

export interface Bundle {
  readonly source: string;
  /** The paths of the user's imported files. */
  readonly paths: readonly string[];
}

/** It also matches comments, which costs only time. */
const SPECIFIER = /\b(?:from|import|require)(?:\s|\(|\/\*[^*]*\*\/)*(['"])([^'"\n]+)\1/g;

/** An application's files may import these. They are never carried. */
const ASSETS = Object.fromEntries(
  'css scss svg png jpg webp mp3 wav vue svelte'
    .split(' ')
    .map((one) => [`.${one}`, 'empty' as const]),
);

/**
 * A text that imports nothing, or already carries its imports, is returned unchanged.
 * @param file the text's path or `file:` URL
 */
export function bundleImports(main: string, file: string): Result<Bundle> {
  const needsBundler = [...main.matchAll(SPECIFIER)].some(([, , name = '']) => {
    return !PROVIDED.includes(stripNpm(name)) && !name.startsWith('node:');
  });
  if (!needsBundler || splitSource(main).rest !== '') return ok({ source: main, paths: [] });
  try {
    const bundle = collect(
      main,
      getFiles().realpathSync(file.startsWith('file:') ? new URL(file) : file),
    );
    const error = findPackingError(bundle.source);
    return error === null ? ok(bundle) : err(`${error} Import fewer names, or smaller packages.`);
  } catch (error) {
    if (error instanceof ProblemError) return error.result;
    throw error;
  }
}

function collect(main: string, file: string): Bundle {
  const { dir: folder, base } = getPaths().parse(file);
  const isMain = (path: string): boolean => path === STDIN || path === base;
  const fail = (error: Message): never => {
    const problem = describeMessage(error, isMain);
    throw new ProblemError(problem.error, problem);
  };
  const missing: Message[] = [];
  const options = { format: 'esm', loader: { ...ASSETS, '.js': 'jsx' } } as const;
  const built = build(main, folder, options, missing);
  if ('error' in built) {
    const path = built.error.location?.file ?? STDIN;
    // esbuild reports a wrong encoding as a syntax error.
    if (!isMain(path) && isCode(path)) readImported(folder, path);
    return fail(built.error);
  }
  const names = new Set<string>();
  const listMissing = (path: string) =>
    missing.filter((one) => one.location?.file === path && !isForJsx(path, findUnresolved(one)));
  /** Returns why the file cannot be carried, if so. */
  const findObstacle = (target: string): string | undefined =>
    listReached(built.inputs, folder, target).flatMap((path) => {
      if (!isInPackage(path) && !isCode(path)) return describeNotCode(path);
      const place = toFileName(path);
      return listMissing(path).map((one) => describeMissing(findUnresolved(one) ?? '', place));
    })[0];
  const link = (path: string, text: string): Imports => {
    // A machine's file loads without an import, until its code uses one of the names.
    const hasMachine = importsXState(text);
    const unused = hasMachine ? listUnusedImports(text) : [];
    const isOptional = (specifier: string): boolean =>
      unused.includes(specifier) || (hasMachine && !(isMain(path) && /^[./]/.test(specifier)));
    const failed = listMissing(path).flatMap((error) => {
      const specifier = findUnresolved(error) ?? '';
      if (!isOptional(specifier)) fail(error);
      return unused.includes(specifier) ? [] : [[specifier, FAILED + describeMissing(specifier)]];
    });
    const used = listImports(built.inputs, path).filter((one) => !unused.includes(one.specifier));
    const imports = used.map(({ target, specifier }) => {
      const obstacle = isOptional(specifier) && findObstacle(target);
      if (obstacle) return [specifier, FAILED + obstacle];
      if (isMain(target)) return [specifier, MAIN];
      if (isInPackage(target)) return [specifier, target];
      names.add(target);
      return [specifier, target];
    });
    return Object.fromEntries([...failed, ...imports]);
  };
  const imports = link(STDIN, main);
  const files: CarriedFile[] = [];
  // The loop also reaches the names that it adds.
  for (const name of names) {
    const text = readImported(folder, name);
    files.push({ name, text, imports: link(name, text) });
  }
  if (Object.keys(imports).length === 0) return { source: main, paths: [] };
  const packages = new PackageImports(folder, built.inputs);
  const used = selectUsed({ name: MAIN, text: main, imports }, files, packages);
  return {
    source: joinSource(main, { ...used, packages: packages.bundle(fail) }),
    paths: files.map(({ name }) => getPaths().resolve(folder, name)),
  };
}

function listImports(inputs: Metafile['inputs'], path: string) {
  return (inputs[path]?.imports ?? []).flatMap(({ path: target, original, external }) => {
    // An import attribute follows the path.
    const file = target.replace(/ with \{.*\}$/, '');
    return external || original === undefined || isForJsx(path, original)
      ? []
      : [{ target: file, specifier: original }];
  });
}

/** Lists the files that must load for this one to load. A machine's file needs no other. */
function listReached(inputs: Metafile['inputs'], folder: string, start: string): string[] {
  const paths = new Set([start]);
  const machines = new Set<string>();
  for (const path of paths) {
    const isOwn = !isInPackage(path) && isCode(path);
    if (isOwn && importsXState(readImported(folder, path))) machines.add(path);
    else for (const { target } of listImports(inputs, path)) paths.add(target);
  }
  return [...paths].filter((path) => !machines.has(path));
}

/** A project's tsconfig.json can make esbuild add this import, but the user's JSX never runs. */
function isForJsx(path: string, specifier: string | null): boolean {
  return !isInPackage(path) && /\/jsx-(?:dev-)?runtime$/.test(specifier ?? '');
}

function isCode(name: string): boolean {
  return /\.(?:[cm]?[jt]s|[jt]sx|json)$/.test(name) && !name.includes(':');
}

function readImported(folder: string, name: string): string {
  if (!isCode(name)) throw new ProblemError(describeNotCode(name));
  const bytes = getFiles().readFileSync(getPaths().resolve(folder, name));
  const refuse = (reason: string) => new ProblemError(`${name} cannot be imported. ${reason}`);
  const text = decodeFileText(bytes);
  // Only the byte order mark of UTF-16 starts a valid text with such a byte.
  if (text.ok && bytes[0]! >= 0xfe) {
    throw refuse('Its encoding is UTF-16, which the bundler cannot read. Save it as UTF-8.');
  }
  if (!text.ok && text.error !== EMPTY_FILE_ERROR) throw refuse(text.error);
  return text.ok ? text.value.replace(/\r\n?/g, '\n') : '';
}

function describeMessage(message: Message, isMain: (path: string) => boolean): Problem {
  const { file = STDIN, line = 0 } = message.location ?? {};
  const place = isMain(file) ? line : getLineBase(toFileName(file)) + line;
  const missing = findUnresolved(message);
  if (missing !== null) return withLine(place, describeMissing(missing), 'missing-file');
  const text = message.text.replace(/\.?$/, '.');
  const isAboutImport = /^No (?:matching export|loader)/.test(text);
  return isAboutImport
    ? withLine(place, text, 'api-misuse')
    : withLine(place, `Syntax error. ${text}`, 'syntax-error');
}

function describeNotCode(name: string): string {
  return `A protocol can import TypeScript, JavaScript and JSON, not “${name}”.`;
}

/** @param importer the file with the import, if the error will have another place */
function describeMissing(specifier: string, importer?: string): string {
  const name = `“${specifier}”${importer ? ` in ${importer}` : ''}`;
  if (/^[./]/.test(specifier)) return `The imported file ${name} does not exist.`;
  const advice = /^(?:@\/|[#~$])/.test(specifier)
    ? 'If it is an alias, check “paths” in tsconfig.json.'
    : 'If it is a package, install it with npm. “paths” in tsconfig.json can map it to a file.';
  return `The import ${name} was not found. ${advice}`;
}
