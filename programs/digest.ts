/**
 * The digest of a program and its arguments, by which `merge` tells that shards tested the same
 * thing. It covers contents and no paths, so a copy on another machine has the same digest.
 */
import { createHash } from 'node:crypto';
import { constants, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname } from 'node:path';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { JAVASCRIPT_EXTENSION, locateProgram } from './setup/locate.ts';
import { isAllowed, listNamedFiles, listScriptFiles } from './named-scripts.ts';
import type { TestRequest } from './prepare.ts';

/** Each machine has its own build of these, so their bytes say nothing about the program. */
const INTERPRETER = new RegExp(
  '^(?:python|pypy|uv|ruby|jruby|bundle|perl|php|lua|luajit|(?:ba|da|k|z)?sh|pwsh|env|elixir|' +
    'escript|mix|bb|clojure|java|kotlin|scala|groovy|dotnet|mono|node|nodejs|npx|tsx|deno|bun|go|' +
    'cargo|julia|Rscript|racket|guile|sbcl|runghc|ocaml|dart|swift|wasmtime)[\\d.]*(?:\\.exe)?$',
);
/** A part of an argument that may name a file, as in `--config=a.json` or `-cp a.jar:b.jar`. */
const WORD = /[^\s=:;,'"]+/g;

export async function digestProgram(request: TestRequest): Promise<Result<string>> {
  const own = await digestCode(request);
  if (!own.ok) return own;
  const args = await Promise.all(request.args.map(digestArgument));
  return ok(hash(JSON.stringify([own.value, ...args])));
}

async function digestCode({ bin, args, program }: TestRequest): Promise<Result<string>> {
  if (program.kind === 'javascript') return ok(program.digest);
  const location = locateProgram(bin);
  if (!location.ok) return location;
  const { kind, path } = location.value;
  if (kind === 'go') {
    const files = await (await import('./real-time/compile-go.ts')).listGoInputs(path);
    return files.ok ? ok(hashFiles(files.value)) : files;
  }
  // An interpreter may find the program by its name, as in `python3 -m node`.
  if (isInterpreter(bin, path, args))
    return ok(hashFiles(args.some(isFile) ? [] : listNamedFiles(args.join(' '), '.')));
  if (!isFile(path))
    return err(`${bin} cannot be read, so merge could not tell that it was edited.`);
  return ok(await digestFile(path, kind === 'javascript'));
}

/** The user's own program may have such a name too, above all `node`. */
function isInterpreter(bin: string, path: string, args: readonly string[]): boolean {
  if (!INTERPRETER.test(basename(path)) || args.length === 0) return false;
  if (basename(bin) === bin && !isFile(bin)) return true;
  if (basename(path, '.exe') === 'node') return args.some(isJavaScript);
  return basename(dirname(path)) === 'bin' || args.some(isFile);
}

/** Replaces the name of each file by its digest. */
async function digestArgument(arg: string): Promise<string> {
  if (isFile(arg)) return digestFile(arg, isJavaScript(arg));
  const files = (arg.match(WORD) ?? []).filter(isFile);
  const digests = await Promise.all(files.map((file) => digestFile(file, isJavaScript(file))));
  return arg.replace(WORD, (word) => digests[files.indexOf(word)] ?? word);
}

async function digestFile(path: string, hasImports: boolean): Promise<string> {
  if (!hasImports) return hashFiles(listScriptFiles(path));
  const { listImportedFiles } = await import('./real-time/typescript.ts');
  return hashFiles(await listImportedFiles(path));
}

function hashFiles(paths: readonly string[]): string {
  const hashes = new Set(paths.map((path) => hash(readFileSync(path))));
  return hash([...hashes].sort().join());
}

function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}

function isJavaScript(path: string): boolean {
  return JAVASCRIPT_EXTENSION.test(extname(path));
}

/** An argument may be any text, which the system can refuse as a path. */
function isFile(path: string): boolean {
  return isAllowed(path, constants.R_OK) && statSync(path).isFile();
}
