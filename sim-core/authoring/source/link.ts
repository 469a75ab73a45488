/** Compiles a protocol's file and the code that it carries into one script. */
import { Hash64 } from '../../base/hash.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { getLineBase } from '../../base/source-line.ts';
import type { OldRules } from '../../spec/protocol-code.ts';
import { findSizeError, MAIN, splitSource } from '../../spec/protocol-source.ts';
import type { Carried, CarriedFile } from '../../spec/protocol-source.ts';
import { readCarried } from '../../spec/read-carried.ts';
import { describeError, listLines, type LineOrigins } from '../program/errors.ts';
import { SOURCE_FILE } from '../loader/compiled-module.ts';
import { GLOBAL_NAMES, type Layout } from '../runtime/environment/modules.ts';
import { compileFile } from './compile.ts';
import type { FileOptions } from '../syntax/parse.ts';
import { checkEdit } from './unread-edits.ts';

export interface CompiledSource {
  /** An expression whose value is a `Compiled` (`loader/compiled-module.ts`). */
  readonly script: string;
  /** The script's name in stack traces. */
  readonly name: string;
  /** The functions in the script, apart from that of the packages. */
  readonly files: readonly CompiledFile[];
  readonly packages: CompiledFile | null;
  readonly oldRules: OldRules;
}

export interface CompiledFile {
  readonly text: string;
  readonly toLine: FileOptions['toLine'];
}

let latest: { source: string; oldRules: OldRules; compiled: Result<CompiledSource> } | null = null;

/** A loader needs the result twice, first to choose an engine, and packages take long. */
export function compileSource(source: string, oldRules: OldRules = null): Result<CompiledSource> {
  if (latest?.source !== source || latest.oldRules !== oldRules)
    latest = { source, oldRules, compiled: compileAll(source, oldRules) };
  return latest.compiled;
}

function compileAll(source: string, oldRules: OldRules): Result<CompiledSource> {
  const sizeError = findSizeError(source);
  if (sizeError !== null) return err(sizeError);
  const carried = readCarried(source);
  if (!carried.ok) return carried;
  try {
    const main = compile(splitSource(source).main, { toLine: (line) => line, oldRules });
    if (carried.value) checkEdit(splitSource(source).main, carried.value);
    const name = carried.value ? nameScript(source) : SOURCE_FILE;
    const linked = carried.value
      ? link(main, carried.value, name, oldRules && '0.4.0')
      : { script: main.text, files: [main], packages: null };
    const marked = oldRules ? `Object.assign(${linked.script},{hasOldRules:true})` : linked.script;
    return ok({ ...linked, script: `${marked}\n//# sourceURL=${name}`, name, oldRules });
  } catch (error) {
    return err(describeError(error, SOURCE_FILE));
  }
}

/** The name selects the table of lines, so it must differ between protocols. */
function nameScript(source: string): string {
  const hash = new Hash64();
  hash.text(source);
  return `${hash.digest()}-${SOURCE_FILE}`;
}

/** Each function starts on a new line, and the packages' function comes last. */
function link(
  main: CompiledFile,
  { imports, files, packages }: Carried,
  script: string,
  oldRules: OldRules,
): Omit<CompiledSource, 'name' | 'oldRules'> {
  const own = files.map((file) => ({ name: file.name, ...compileCarried(file, oldRules) }));
  const origins: LineOrigins = [{ name: MAIN, ...main }, ...own].map(({ name, text }) => [
    name,
    text.split('\n').map(() => 1),
  ]);
  const units: CompiledFile[] = [...own];
  if (packages) {
    const lines = listLines(packages.origins);
    const toLine = (line: number): number => lines[line] ?? 0;
    units.push(compile(packages.script, { toLine, isPackage: true, oldRules }));
  }
  const layout: Layout = {
    script,
    origins: [...origins, ...(packages?.origins ?? [])],
    imports,
    files: files.map((file) => ({ name: file.name, imports: file.imports })),
    hidesState: packages !== null,
  };
  const list = units
    .map(
      ({ text }, index) => `\n(module,${index < own.length ? '' : GLOBAL_NAMES.join()})=>${text}`,
    )
    .join();
  const json = JSON.stringify(JSON.stringify(layout));
  return {
    script: `Object.assign(${main.text},{linked:{units:[${list}],layout:JSON.parse(${json})}})`,
    files: [main, ...own],
    packages: units[own.length] ?? null,
  };
}

function compile(source: string, options: FileOptions): CompiledFile {
  return { text: compileFile(source, options), toLine: options.toLine };
}

function compileCarried({ name, text }: CarriedFile, oldRules: OldRules): CompiledFile {
  const base = getLineBase(name);
  const isJson = name.endsWith('.json');
  const code = isJson ? `module.exports = JSON.parse(${JSON.stringify(text)});` : text;
  const allowsJsx = /\.(?:jsx?|tsx)$/.test(name);
  return compile(code, { toLine: (line) => base + line, isImported: true, allowsJsx, oldRules });
}
