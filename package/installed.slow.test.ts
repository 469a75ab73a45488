/** Installation of the package from a packed file, and from a git URL, where npm builds it. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import manifest from '../package.json' with { type: 'json' };
import { raft } from '../scenarios/raft/live/system.ts';
import { toScenario } from '../scenarios/shared/live/system.ts';
import { startLive, unwrap } from '../scenarios/shared/live/testing/play.ts';
import { BROWSER_ARGS } from '../scripts/tools/browser.ts';
import { tool } from '../scripts/tools/command.ts';
import { CONTENTS_FILE, listPages } from '../scripts/manual/contents.ts';
import { findBrokenLinks } from '../scripts/manual/links.ts';
import { writeSavedTest } from '../sim-core/run/live/saved-test.ts';
import { isDue } from '../sim-core/testing/depth.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'lightcone-installed-'));

/** The library example in docs/reference/api.md. */
const example = extract('docs/reference/api.md', /^```js\n(.*?)^```$/ms);

/** The stored fingerprint of this lesson's first seed. */
const fingerprint = extract(
  'scenarios/store/fingerprints.txt',
  /^store\/counter get-and-update +\w+ +(\w+)/m,
);

const PACKED = ['a packed file', 'file', pack];
/** An installation from git installs the build tools, and builds everything again. */
const SOURCES = isDue('git install') ? [PACKED, ['a git URL', 'git', commitTree]] : [PACKED];

beforeAll(async () => {
  await Promise.all(SOURCES.map(async ([, source, create]) => install(source, await create())));
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.concurrent.each(SOURCES)('installed from %s', (_, source) => {
  const home = join(folder, source);
  const packageFolder = join(home, 'node_modules/lightcone');
  const command = join(home, 'node_modules/.bin/lightcone');

  test('it installs only the expected dependencies, and every exported file', () => {
    const packages = readdirSync(join(home, 'node_modules')).filter(
      (name) => !name.startsWith('.'),
    );
    expect(packages).toEqual([
      '@esbuild',
      '@exodus',
      '@jitl',
      '@jridgewell',
      '@lezer',
      '@zip.js',
      'acorn',
      'any-promise',
      'argparse',
      'commander',
      'csv-parse',
      'dom-serializer',
      'domelementtype',
      'domhandler',
      'domutils',
      'entities',
      'esbuild',
      'fdir',
      'fflate',
      'get-east-asian-width',
      'htmlparser2',
      'js-tokens',
      'js-yaml',
      'jsonc-parser',
      'lightcone',
      'lines-and-columns',
      'mz',
      'object-assign',
      'picomatch',
      'pirates',
      'postal-mime',
      'quickjs-emscripten-core',
      're2js',
      'sucrase',
      'thenify',
      'thenify-all',
      'tinyglobby',
      'ts-interface-checker',
      'xstate',
      'zod',
    ]);
    const { exports } = JSON.parse(
      readFileSync(join(packageFolder, 'package.json'), 'utf8'),
    ) as Manifest;
    const files = Object.values(exports).flatMap((entry) => {
      return typeof entry === 'string' ? [entry] : Object.values(entry);
    });
    expect(files.filter((file) => !existsSync(join(packageFolder, file)))).toEqual([]);
  });

  test('it has the whole manual, and everything that the manual links to', () => {
    const pages = listPages(root).map(({ file }) => file);
    expect(findBrokenLinks(packageFolder, ['README.md', CONTENTS_FILE, ...pages])).toEqual([]);
  });

  test('it gets the version of XState that the page was built with', () => {
    const installed = readFileSync(join(home, 'node_modules/xstate/package.json'), 'utf8');
    expect(JSON.parse(installed)).toMatchObject({ version: manifest.dependencies.xstate });
  });

  test('its command runs a lesson, checks one, and judges a history', async () => {
    const result = await runProgram(command, ['run', 'store/counter', '--seed', '1', '--json']);
    expect(JSON.parse(result.out)).toMatchObject({ fingerprint });
    const checked = await runProgram(command, ['check', 'store/counter', '--seeds', '5']);
    expect(checked).toMatchObject({ exit: 0, error: '' });
    expect(checked.out).toMatch(/\nAll \d+ expectations are met\.\n$/);
    const history = extract('docs/guide/install.md', /^npx lightcone judge (\S+)$/m);
    const judged = await runProgram(command, ['judge', history], home);
    expect(judged).toMatchObject({ exit: 1, error: '' });
  });

  test('its command and its library test the manual’s echo node', async () => {
    const node = extract('docs/reference/programs.md', /^```js echo\.mjs\n(.*?)^```$/ms);
    writeFileSync(join(home, 'echo.mjs'), node);
    const args = 'test -w echo --bin echo.mjs --time-limit 1 --test-count 1 --json'.split(' ');
    const { fingerprints } = JSON.parse((await runProgram(command, args, home)).out);
    const script =
      "import { testNodes } from 'lightcone'; " +
      "const options = { bin: 'echo.mjs', workload: 'echo', timeLimit: 1, testCount: 1 }; " +
      'console.log(JSON.stringify(await testNodes(options)));';
    const { out } = await runProgram(
      process.execPath,
      ['--input-type=module', '--eval', script],
      home,
    );
    expect(JSON.parse(out)).toMatchObject({ outcome: 'holds', fingerprints });
  });

  test('its command writes the site, as in the workflow for GitHub Pages', async () => {
    const guide = 'docs/guide/hosting.md';
    const step = extract(guide, /^ +- run: npx lightcone (site .*)$/m);
    const pack = { format: 'lightcone-pack', version: 1, id: 'a', title: 'A', steps: [] };
    writeFileSync(join(home, 'course.json'), JSON.stringify(pack));
    const args = step.replace('"$ADDRESS"', 'https://host.test/a').split(' ');
    const { out } = await runProgram(command, args, home);
    expect(out).toContain('https://host.test/a/#/teach?pack=courses/a.json');
    // `upload-pages-artifact` takes this folder by default.
    const worker = readFileSync(join(home, '_site/lightcone-offline.js'), 'utf8');
    const paths = JSON.parse(/= (.*);/.exec(worker)![1]!).files.map(([path]) => path);
    expect(paths).toEqual(expect.arrayContaining(['sandbox.html', 'courses/a.json']));
    expect(paths.filter((path) => !existsSync(join(home, '_site', path)))).toEqual([]);
  });

  test('its command serves the page', async () => {
    const server = spawn(process.execPath, [join(packageFolder, 'lightcone.js'), 'serve']);
    const [line] = (await once(server.stdout, 'data')) as [Buffer];
    const [address = ''] = /http:\S+/.exec(line.toString()) ?? [];
    const page = await fetch(address);
    const script = /src="\.\/(assets\/[^"]+\.js)"/.exec(await page.text())?.[1];
    const { status, headers } = await fetch(`${address}${script}`);
    expect([status, headers.get('content-type')]).toEqual([200, 'text/javascript; charset=utf-8']);
    expect((await fetch(`${address}package.json`)).status).toBe(404);

    const { port } = new URL(address);
    const args = ['serve', '--host', '127.0.0.1', '--port', port];
    const second = spawn(process.execPath, [join(packageFolder, 'lightcone.js'), ...args]);
    const warning = text(second.stderr);
    expect(String(await once(second.stdout, 'data'))).toContain('http://127.0.0.1:');
    second.kill('SIGINT');
    expect(await warning).toContain(`belong to port ${port} `);
    server.kill('SIGINT');
    expect(await once(server, 'close')).toEqual([0, null]);
  });

  test('a starter file is checked, and its generated test follows a fix', async () => {
    const lightcone = (...args: string[]) => runProgram(command, args, home);
    expect((await lightcone('init')).out).toContain('npx lightcone check ./mine.ts');
    expect((await lightcone('check', './mine.ts')).out).toMatch(/\nAll 6 expectations are met/);
    const documented = extract('docs/reference/api.md', /^```js mine\.test\.mjs\n(.*?)^```$/ms);
    const { out: generated } = await lightcone('shrink', './mine.ts', '--test');
    const runTest = async (code: string) => {
      writeFileSync(join(home, 'mine.test.mjs'), code);
      return (await runProgram(process.execPath, ['--test', 'mine.test.mjs'], home)).exit;
    };
    expect(documented).toContain('loadProtocol');
    expect(await runTest(documented)).toBe(0);
    expect(await runTest(generated)).toBe(0);
    const file = join(home, 'mine.ts');
    writeFileSync(file, readFileSync(file, 'utf8').replace('if (!forgets) ', ''));
    expect(await runTest(generated)).toBe(1);
    expect(await runTest(generated.replace('isViolated, true', 'isViolated, false'))).toBe(0);
  });

  test('the example protocols type-check against its declarations', async () => {
    const copies = join(home, 'protocols');
    cpSync(join(packageFolder, 'examples'), copies, { recursive: true });
    // Two examples import XState, whose declarations need the DOM and inexact optional properties.
    const lib = ['es2023', 'dom'];
    const compilerOptions = { ...STRICT, lib, exactOptionalPropertyTypes: false };
    writeFileSync(join(copies, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    const { program, args } = tool('tsc', '-p', copies);
    expect(await runProgram(program, args)).toEqual({ exit: 0, out: '', error: '' });
  });

  test('the documented library example runs and type-checks', async () => {
    const print = 'console.log(link, events.length, rows.every(({ ok }) => ok), verdict);';
    writeFileSync(join(home, 'example.mjs'), `${example}${print}`);
    const { out, error } = await runProgram(process.execPath, [join(home, 'example.mjs')]);
    expect(error).toBe('');
    expect(out).toMatch(/^#\/store\/counter\?\S+ \d+ true not linearizable\n$/);

    writeFileSync(join(home, 'example.mts'), example);
    writeFileSync(
      join(home, 'tsconfig.json'),
      JSON.stringify({ compilerOptions: STRICT, files: ['example.mts'] }),
    );
    const { program, args } = tool('tsc', '-p', home);
    expect(await runProgram(program, args)).toEqual({ exit: 0, out: '', error: '' });
  });
});

test('a saved test passes in an outside project, and fails if its claim is inverted', async () => {
  const player = startLive(toScenario(raft));
  unwrap(player.act('A write 1'));
  unwrap(player.advance(200_000));
  unwrap(player.act('crash leader'));
  const saved = writeSavedTest({ ...unwrap(player.finish()), spec: player.spec });
  const claim = "('leader-completeness')";
  const home = createPlaywrightProject('browser', process.env['LIGHTCONE_BROWSER'], {
    'inverted.spec.ts': saved.replace(`toHold${claim}`, `toViolate${claim}`),
    'saved.spec.ts': saved,
    'search.spec.ts': extract('docs/guide/playwright.md', /^```ts search\.spec\.ts\n(.*?)^```$/ms),
  });
  const playwright = tool('playwright', 'test', '--reporter=json');
  const { out, exit } = await runProgram(process.execPath, playwright.args, home);
  const { suites, errors } = JSON.parse(out);
  const results = suites.map(({ specs }) => specs[0].tests[0].results[0]);
  const failure = expect.stringContaining('The claim “leader-completeness” holds.');
  const found = expect.stringContaining('can happen');
  expect([exit, errors]).toEqual([1, []]);
  expect(results.map(({ error }) => error?.message)).toEqual([failure, undefined, found]);
  const [link, figure] = ['link', 'figure'].map((name) =>
    results[0].attachments.find((one) => one.name === name),
  );
  expect(atob(link.body)).toContain(`fp=${player.view.fingerprint}`);
  expect(readFileSync(figure.path, 'latin1').slice(1, 4)).toBe('PNG');
  expect(results[2].attachments.map(({ name }) => name)).toContain('figure');
  const { program, args } = tool('tsc', '-p', home);
  expect(await runProgram(program, args)).toEqual({ exit: 0, out: '', error: '' });
});

const ACCIDENT = `import { expect, test } from 'lightcone/playwright';
for (const strict of [false, true]) {
  test.describe(() => {
    if (!strict) test.use({ strict });
    test('strict is ' + strict, async ({ scenario }) => {
      await scenario.open('live/store', { show: false });
      await scenario.advanceTo(20000);
      expect(scenario).not.toHappen('silent-conflict', { allowUnexercised: true, soFar: true });
    });
  });
}
test('a last call lacks its await', async ({ scenario }) => {
  await scenario.open('live/store', { show: false });
  void scenario.restart('server');
});`;

test('the manual’s tests need no browser, and “strict: false” allows an accident', async () => {
  const reference = readFileSync(join(root, 'docs/reference/playwright.md'), 'utf8');
  const blocks = [...reference.matchAll(/^```ts\n(.*?)^```$/gms)];
  const guide = readFileSync(join(root, 'docs/guide/playwright.md'), 'utf8');
  const first = extract('docs/guide/playwright.md', /^```ts deposit\.spec\.ts\n(.*?)^```$/ms);
  const home = createPlaywrightProject('no-browser', join(folder, 'missing-browser'), {
    'accident.spec.cts': ACCIDENT,
    'bug.spec.ts': first.replace("'correct'", "'no-keys'"),
    'guide.spec.ts': first,
    'reference.spec.mts': blocks.map(([, code]) => code).join('\n'),
    'deposit.ts': readFileSync(join(root, 'examples/starter.ts'), 'utf8'),
  });
  const playwright = tool('playwright', 'test', '--reporter=json');
  const { suites, errors } = JSON.parse(
    (await runProgram(process.execPath, playwright.args, home)).out,
  );
  expect(errors).toEqual([]);
  const list = (suite) => [...suite.specs, ...(suite.suites ?? []).flatMap(list)];
  const [hasty, lax, strict, bug, ...documented] = suites
    .flatMap(list)
    .map(({ tests }) => tests[0].results[0]);
  expect(hasty.error.message).toContain('has not crashed');
  expect(documented.map((one) => one.errors)).toEqual(Array.from({ length: 11 }, () => []));
  expect(guide).toContain(bug.error.message);
  expect(guide).toContain(atob(bug.attachments.find(({ name }) => name === 'link').body));
  const text = expect.stringContaining('The time 20000 has no unit');
  expect(lax).toMatchObject({ status: 'passed', annotations: [{ description: text }] });
  expect(lax.stderr).toContainEqual({ text });
  expect(strict.errors).toMatchObject([{ message: text }]);
  expect(strict.attachments.map(({ name }) => name)).toContain('link');
  const { program, args } = tool('tsc', '-p', home);
  expect(await runProgram(program, args)).toEqual({ exit: 0, out: '', error: '' });
});

test('the README’s search needs no browser, and fails as the guide says', async () => {
  const guide = 'docs/guide/playwright.md';
  const home = createPlaywrightProject('readme', join(folder, 'missing-browser'), {
    'correct.spec.ts': extract('README.md', /^```ts \S+\n(.*?)^```$/ms),
    'search.spec.ts': extract(guide, /^```ts search\.spec\.ts\n(.*?)^```$/ms),
  });
  const playwright = tool('playwright', 'test', '--reporter=json');
  const { suites } = JSON.parse((await runProgram(process.execPath, playwright.args, home)).out);
  const [correct, wrong] = suites.map(({ specs }) => specs[0].tests[0].results[0]);
  const description = expect.stringContaining('is model-checked');
  expect(correct).toMatchObject({ errors: [], annotations: [{ type: 'search', description }] });
  const quoted = extract(guide, /^( +Error: “executed-twice” can happen.*?)^```$/ms);
  expect(quoted).toContain('S crashes');
  for (const line of quoted.replaceAll('…', '').split('\n'))
    expect(wrong.error.message).toContain(line.trim());
  const link = atob(wrong.attachments.find(({ name }) => name === 'link').body);
  expect(wrong.error.message).toContain(`npx lightcone open "${link}"`);
});

test('the XState guide’s test passes with the fix, and fails with the bug', async () => {
  const guide = readFileSync(join(root, 'docs/guide/xstate.md'), 'utf8');
  const blocks = [...guide.matchAll(/^```(?:ts (\S+)|text)\n(.*?)^```$/gms)];
  const { failure, ...files } = Object.fromEntries(
    blocks.map(([, name = 'failure', code]) => [name, code]),
  );
  const withBug = files['checkout.spec.ts'].replace("variant: 'key'", "variant: 'main'");
  const home = createPlaywrightProject('xstate', join(folder, 'missing-browser'), {
    ...files,
    'main.spec.ts': withBug,
    // The guide says that this seed needs the dropped reply.
    'undisturbed.spec.ts': withBug.replace(/await .*drop.*/, '').replace('ts: 2', 'ts: 1'),
  });
  const playwright = tool('playwright', 'test', '--reporter=json');
  const { suites } = JSON.parse((await runProgram(process.execPath, playwright.args, home)).out);
  const messages = suites.map(({ specs }) => specs[0].tests[0].results[0].error?.message);
  expect(messages).toEqual([undefined, expect.stringContaining(failure.trim()), undefined]);
  // The link has the protocol's code, so it is too long for Playwright to print.
  const { attachments, stderr } = suites[1].specs[0].tests[0].results[0];
  const link = atob(attachments.find(({ name }) => name === 'link').body);
  expect(stderr).toContainEqual({ text: expect.stringContaining(link) });
  // XState's declarations need inexact optional properties.
  const { program, args } = tool('tsc', '-p', home, '--exactOptionalPropertyTypes', 'false');
  expect(await runProgram(program, args)).toEqual({ exit: 0, out: '', error: '' });
});

/** The project is inside the one with the packed file, and borrows this repository's Playwright. */
function createPlaywrightProject(
  title: string,
  executablePath: string | undefined,
  tests: Readonly<Record<string, string>>,
): string {
  const home = join(folder, 'file', title);
  mkdirSync(home);
  const modules = join(folder, 'node_modules');
  const isNew = mkdirSync(modules, { recursive: true }) !== undefined;
  for (const scope of isNew ? ['@playwright', '@types'] : [])
    symlinkSync(join(root, 'node_modules', scope), join(modules, scope), 'junction');
  const launchOptions = { args: BROWSER_ARGS, executablePath };
  const config = { workers: 1, timeout: 0, use: { launchOptions } };
  const lib = ['esnext', 'dom'];
  const files = {
    ...tests,
    'playwright.config.mjs': `export default ${JSON.stringify(config)};`,
    'tsconfig.json': JSON.stringify({ compilerOptions: { ...STRICT, lib, types: ['node'] } }),
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(home, name), content);
  return home;
}

interface Manifest {
  readonly exports: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
}

/** Uses neither Node's nor the DOM's types, and checks the installed declarations too. */
const STRICT = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  target: 'es2023',
  lib: ['es2023'],
  module: 'nodenext',
  types: [],
  skipLibCheck: false,
  noEmit: true,
};

function extract(file: string, pattern: RegExp): string {
  return pattern.exec(readFileSync(join(root, file), 'utf8'))?.[1] ?? '';
}

async function pack(): Promise<string> {
  await runOrThrow('npm', ['pack', '--pack-destination', folder], root);
  return join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) ?? '');
}

/** Commits the current working tree to a temporary repository. */
async function commitTree(): Promise<string> {
  const repository = join(folder, 'repository');
  const git = (...args: readonly string[]) =>
    runOrThrow('git', [`--git-dir=${repository}`, `--work-tree=${root}`, ...args], root);
  await git('init', '--quiet');
  await git('add', '--all');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
  await git(...author, 'commit', '--quiet', '--no-verify', '--no-gpg-sign', '--message=Now');
  return `git+${pathToFileURL(repository).href}`;
}

async function install(method: string, source: string): Promise<void> {
  const home = join(folder, method);
  mkdirSync(home);
  writeFileSync(join(home, 'package.json'), '{}');
  // The opt-in that docs/guide/install.md gives for npm 12.
  if (method === 'git') writeFileSync(join(home, '.npmrc'), 'allow-git=root\n');
  await runOrThrow('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', source], home);
}

/** On Windows, npm and installed commands are shell scripts. */
const shell = process.platform === 'win32';

async function runOrThrow(program: string, args: readonly string[], cwd: string): Promise<void> {
  const { exit, out, error } = await runProgram(program, args, cwd);
  if (exit !== 0) throw new Error(`${program} ${args[0]} failed.\n${out}${error}`);
}

function runProgram(
  program: string,
  args: readonly string[],
  cwd = folder,
): Promise<ProcessOutput> {
  return new Promise((resolve) => {
    execFile(program, args, { cwd, shell }, (failure, out, error) => {
      resolve({ exit: failure?.code ?? 0, out, error });
    });
  });
}

interface ProcessOutput {
  readonly exit: number | string;
  readonly out: string;
  readonly error: string;
}
