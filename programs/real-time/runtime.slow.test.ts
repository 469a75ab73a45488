/** Programs in real time that misbehave, cannot start, or need compiling. They need a shell. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { explainCannotStart } from '../setup/executable.ts';
import { createRealRuntime } from './runtime.ts';
import { createFolder } from './testing/folder.ts';
import { readState } from './testing/process-state.ts';
import { startNode, startScript } from './testing/start-node.ts';

const startShell = (source: string) =>
  startNode({ kind: 'executable', path: '/bin/sh' }, ['-c', source]);

describe('a process', () => {
  it('can open its streams by name', async () => {
    const { node, readLine } = await startShell('head -n 1 /dev/stdin > /dev/stdout');
    node.write('a');
    expect(await readLine()).toBe('a');
  });

  it('may close its input', async () => {
    const { node, readLine, runtime } = await startShell('exec <&-; echo closed; sleep 1000');
    await readLine();
    node.write('a');
    node.write('b');
    await runtime.close();
    expect(node.end).toBeNull();
  });

  it('is held back after a flood', async () => {
    const { output, waitUntil, node } = await startShell('yes');
    await waitUntil(() => output.isFlooded);
    expect(node.end).toBeNull();
  });

  it('ends by a signal, even if a descendant escapes with its pipes', async () => {
    const { node, readLine, waitUntil } = await startScript(`
      const options = { detached: true, stdio: 'inherit', env: {} };
      console.log(child_process.spawn('/bin/sleep', ['1000'], options).pid);
      process.kill(process.pid, 'SIGTERM');`);
    const escaped = Number(await readLine());
    await waitUntil(() => node.end).finally(() => process.kill(escaped));
    expect(node.end.text).toBe('was ended by SIGTERM');
  });

  it('is paused, resumed and killed with its children', async () => {
    const { node, readLine, runtime } = await startShell('sleep 1000 & echo $!; cat');
    const child = Number(await readLine());
    const expectState = (state: string) =>
      expect.poll(() => readState(child), { timeout: 600_000 }).toBe(state);
    node.pause();
    await expectState('stopped');
    node.write('kept');
    node.resume();
    expect(await readLine()).toBe('kept');
    node.pause();
    node.kill();
    await expectState('gone');
    await runtime.close();
    expect(node.end).toBeNull();
  });

  it('counts the CPU time of its children', async () => {
    const { node } = await startShell('(while :; do :; done) & wait');
    await expect.poll(() => node.readCpuMillis(), { timeout: 600_000 }).toBeGreaterThan(50);
  });
});

it.each([
  ['#!/missing/python\n', /asks for “\/missing\/python”, which is missing/],
  ['#!/usr/bin/env missing-python\n', /asks for “missing-python”/],
  ['#!/usr/bin/env -S missing-deno run -A\n', /asks for “missing-deno”/],
  ['#!/usr/bin/env -Smissing-deno run\n', /asks for “missing-deno”/],
  ['#!/usr/bin/env -S -u A B=1 "missing-deno" run\n', /asks for “missing-deno”/],
  ['#!/bin/sh\r\n', /CRLF/],
  ['\uFEFF#!/bin/sh\n', /byte order mark/],
  ['import sys\n', /does not start with a line such as “#!/],
  ['MZ\0\0', /built for Windows/],
  ['\0\0\0\0', /not a program for this system/],
  ['', /is empty/],
])('explains why %j cannot start', async (text, error) => {
  const path = join(createFolder({ node: text }, 0o755), 'node');
  expect((await createRealRuntime({ kind: 'executable', path }, [])).error).toMatch(error);
});

it.each([
  '-S sh -e',
  '-S PATH=/opt/bin elsewhere',
  '-S A="b c" sh',
  '-S ${SHELL}',
  '-S -C /tmp sh',
])('lets env try %j', (args) => {
  const path = join(createFolder({ node: `#!/usr/bin/env ${args}\n` }, 0o755), 'node');
  expect(explainCannotStart(path)).toBeNull();
});

describe('TypeScript', () => {
  const FILES = {
    'node_modules/shout/index.js': 'exports.shout = (text) => text + "!";',
    'src/data.txt': 'data',
    'src/colour.ts': `
      import { readFileSync } from 'node:fs';
      export enum Colour { Red }
      export const data = readFileSync(new URL('data.txt', import.meta.url), 'utf8');`,
  };
  const IMPORTS = "import { shout } from 'shout'; import { Colour, data } from './colour.ts';";
  const PRINT = 'console.log(shout(Colour[0]), data, process.argv[2]);';

  it.each([
    ['as CommonJS', `if (require.main === module) ${PRINT}`],
    ['with top-level await', `await 0; if (process.argv[1] === import.meta.filename) ${PRINT}`],
  ])('runs %s, with its packages and files', async (_, source) => {
    const folder = createFolder({ ...FILES, 'src/node.ts': IMPORTS + source });
    const path = join(folder, 'src', 'node.ts');
    const { readLine } = await startNode({ kind: 'javascript', path }, ['argument']);
    expect(await readLine()).toBe('Red! data argument');
  });

  it('names the line of a syntax error', async () => {
    const path = join(createFolder({ 'node.ts': '\nlet = = 1' }), 'node.ts');
    const created = await createRealRuntime({ kind: 'javascript', path }, []);
    expect(created.error).toMatch(/node\.ts:2: Unexpected/);
  });
});
