/** Compilation of Go source with the user's own `go`, for WebAssembly or for this machine. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { findCommand } from '../setup/executable.ts';
import { Supervisor } from './supervisor.ts';

export type GoTarget = 'wasm' | 'native';

export interface GoBinary {
  /** It is in the supervisor's folder. */
  readonly path: string;
  /** The path of the user's module, or an empty text if there is no go.mod. */
  readonly modulePath: string;
  /** The user's own source files. */
  readonly sources: readonly string[];
}

/** @param path a file or a folder of a main package */
export async function compileGo(
  path: string,
  target: GoTarget,
  supervisor: Supervisor,
): Promise<Result<GoBinary>> {
  const toolchain = openToolchain(path, supervisor);
  if (!toolchain.ok) return toolchain;
  const { folder, run } = toolchain.value;
  const choices = await listChoices(path, folder, (args) => run(target, args));
  if (!choices.ok) return choices;
  const name = basename(path, '.go') + (process.platform === 'win32' ? '.exe' : '');
  const binary = join(supervisor.getFolder(), name);
  const build = (to: GoTarget, files: readonly string[]) =>
    run(to, ['build', ...(to === 'wasm' ? REPEATABLE : []), '-o', binary, ...files]);
  const failures: GoOutput[] = [];
  for (const files of choices.value) {
    const built = await build(target, files);
    if (built.isOk) return ok({ path: binary, ...(await listSources(run, target, files)) });
    failures.push(built);
  }
  const shown = showPath(path);
  const errors = tidyErrors(failures[0]?.stderr ?? '', folder);
  if (target === 'wasm' && mayBePlatformError(errors, folder))
    for (const files of choices.value)
      if ((await build('native', files)).isOk) return err(`${shown} ${NOT_FOR_WASM}\n${errors}`);
  return err(`${shown} does not compile.\n${errors}`, { code: 'syntax-error' });
}

/** Lists the files that a program is built from on any system, except Go's own library. */
export async function listGoInputs(path: string): Promise<Result<string[]>> {
  const supervisor = new Supervisor();
  try {
    const toolchain = openToolchain(path, supervisor);
    if (!toolchain.ok) return toolchain;
    const run = (args: readonly string[]) => toolchain.value.run('native', args);
    const choices = await listChoices(path, toolchain.value.folder, run);
    if (!choices.ok) return choices;
    const fields = ['GoFiles', 'IgnoredGoFiles', 'CgoFiles', 'CFiles', 'HFiles', 'EmbedFiles'];
    const ranges = fields.map((field) => `{{range .${field}}}{{$.Dir}}/{{.}}\n{{end}}`);
    const format = `{{if not .Standard}}${ranges.join('')}{{end}}`;
    const listed = await run(['list', '-e', '-deps', '-f', format, ...(choices.value[0] ?? [])]);
    const files = listed.stdout.split('\n').filter((line) => line !== '');
    return files.length > 0 ? ok(files) : err(`Go cannot list the sources.\n${listed.stderr}`);
  } finally {
    await supervisor.close();
  }
}

function openToolchain(
  path: string,
  supervisor: Supervisor,
): Result<{ folder: string; run: RunGo }> {
  const go = findCommand('go');
  if (go === null)
    return err(
      `${showPath(path)} needs “go”, which is not on the PATH. Install Go, or name a binary.`,
    );
  const folder = statSync(path).isDirectory() ? path : dirname(path);
  return ok({ folder, run: (target, args) => runGo(supervisor, { go, folder, target }, args) });
}

/** These flags leave out the paths and the state of this machine, and keep the functions' names. */
const REPEATABLE = ['-trimpath', '-buildvcs=false', '-ldflags=-buildid='];

const NOT_FOR_WASM = 'does not build for js/wasm, which virtual time needs. Use --real-time.';
const MAX_ERROR_LINES = 12;

interface GoOutput {
  readonly isOk: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

type RunGo = (target: GoTarget, args: readonly string[]) => Promise<GoOutput>;

interface Toolchain {
  readonly go: string;
  readonly folder: string;
  readonly target: GoTarget;
}

function runGo(
  supervisor: Supervisor,
  { go, folder, target }: Toolchain,
  args: readonly string[],
): Promise<GoOutput> {
  const platform = target === 'wasm' ? { GOOS: 'js', GOARCH: 'wasm' } : { GOOS: '', GOARCH: '' };
  const env = { ...process.env, ...platform, PWD: folder, GOTMPDIR: supervisor.getFolder() };
  const child = supervisor.start(go, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let stdout = '';
  let stderr = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  return new Promise((resolve) => {
    child.on('error', (error) => resolve({ isOk: false, stdout, stderr: error.message }));
    child.on('close', (code) => resolve({ isOk: code === 0, stdout, stderr }));
  });
}

/**
 * Lists the arguments for `go build` to try in turn. A folder may hold one program, several
 * programs that share files, or unrelated files whose declarations clash.
 */
async function listChoices(
  path: string,
  folder: string,
  run: (args: readonly string[]) => Promise<GoOutput>,
): Promise<Result<string[][]>> {
  const files = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && /^[^._].*(?<!_test)\.go$/.test(entry.name))
    .map(({ name }) => readSource(folder, name));
  const named = path === folder ? null : readSource(folder, basename(path));
  const other = (named ? [named] : files).find(({ packageName }) => packageName !== 'main');
  const own = files.filter(({ packageName }) => packageName === 'main');
  if (other?.packageName && (named || own.length === 0))
    return err(
      `${showPath(path)} is package ${other.packageName}. Name the file or folder of package main.`,
    );
  const programs = own.filter((file) => file.hasMain && !file.isConditional);
  if (!named && programs.length > 1) {
    const names = programs.map(({ name }) => name).join(', ');
    return err(`${showPath(path)} has several programs: ${names}. Name one of these files.`);
  }
  const entry = named?.hasMain ? named : null;
  const shared = own.filter((file) => file.name !== entry?.name && !(entry && file.hasMain));
  const together = [...(entry ? [entry] : []), ...shared.filter((file) => !file.isConditional)];
  const isModule = /go\.mod\s*$/.test((await run(['env', 'GOMOD'])).stdout);
  const isWhole = isModule && (!entry || (programs.length === 1 && !entry.isConditional));
  const first = isWhole ? ['.'] : together.map(({ name }) => `./${name}`);
  return ok(entry && files.length > 1 ? [first, [`./${entry.name}`]] : [first]);
}

function readSource(folder: string, name: string) {
  const text = readFileSync(join(folder, name), 'utf8');
  const code = text.replace(/\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|`[^`]*`/g, '');
  return {
    name,
    packageName: /^\s*package\s+(\w+)/.exec(code)?.[1],
    hasMain: /^\s*func\s+main\s*\(/m.test(code),
    /** `go` ignores build constraints in the files that it is given by name. */
    isConditional: /^\/\/go:build /m.test(text),
    hasCgo: /^\s*(?:import\s+)?"C"\s*$/m.test(text),
  };
}

async function listSources(run: RunGo, target: GoTarget, files: readonly string[]) {
  const format =
    '{{if or (not .DepOnly) (and .Module .Module.Main)}}' +
    '{{range .GoFiles}}{{$.Dir}}/{{.}}\n{{end}}{{with .Module}}module {{.Path}}\n{{end}}{{end}}';
  const lines = (await run(target, ['list', '-deps', '-f', format, ...files])).stdout.split('\n');
  return {
    modulePath: lines.find((line) => line.startsWith('module '))?.slice('module '.length) ?? '',
    sources: lines.filter((line) => line.endsWith('.go') && !line.startsWith('module ')),
  };
}

/** A native build is slow at first, so it is not tried for plain mistakes in the user's files. */
function mayBePlatformError(errors: string, folder: string): boolean {
  if (/syscall|unix|build constraints|@v\d|vendor|cgo/.test(errors)) return true;
  const names = readdirSync(folder).filter((name) => name.endsWith('.go'));
  return names.some((name) => {
    const { hasCgo, isConditional } = readSource(folder, name);
    return hasCgo || isConditional || /_(?:linux|darwin|windows|a[mr][dm]64)\.go$/.test(name);
  });
}

/** Shortens the compiler's output, and makes its paths relative to the user's folder. */
function tidyErrors(output: string, folder: string): string {
  const lines = output
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '' && !/^(?:# |go: downloading )/.test(line))
    .map((line) => line.replace(/^\.[^:]*\.go(?=:)/, (file) => showPath(join(folder, file))));
  return lines.slice(0, MAX_ERROR_LINES).join('\n');
}

function showPath(path: string): string {
  const near = relative('.', path);
  return near === '' || near.startsWith('..') ? path : near;
}
