import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { ProcessOutput } from '../process/output.ts';
import { EPOCH_MILLIS } from '../process/runtime.ts';
import { createJavaScriptRuntime } from './runtime.ts';
import { compile, runProgram, runSources, writeProgram } from './testing/run-program.ts';

describe('a JavaScript process', () => {
  it('draws all its random numbers from its seed', async () => {
    const program = await compile(
      writeProgram(`const { randomBytes, randomInt } = require('crypto');
        const all = [Math.random(), crypto.randomUUID(), randomBytes(8), randomInt(1e9)];
        for (const one of [...all, process.pid]) console.log(one);`),
    );
    const [first, again, other] = [1, 1, 2].map((seed) => runProgram(program, { seed }).stdout);
    expect(again).toEqual(first);
    expect(first?.filter((line) => other?.includes(line))).toEqual([]);
    expect(first?.[1]).toMatch(/^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/);
  });

  it('fires timers by deadline, and then in the order in which they were set', async () => {
    const { stdout, micros } = await runSources(`
      const fired = [];
      const all = Array.from({ length: 300 }, (_, n) => [1 + Math.floor(Math.random() * 50), n]);
      const timers = all.map((one) => setTimeout(() => fired.push(one), one[0]));
      timers.forEach((timer, n) => n % 3 === 0 && clearTimeout(timer));
      const expected = all.filter(([, n]) => n % 3 !== 0).sort((a, b) => a[0] - b[0]);
      setTimeout(() => console.log(String(fired) === String(expected)), 60_000);`);
    expect({ stdout, micros }).toEqual({ stdout: ['true'], micros: 60_000_000 });
  });

  it('follows a wall clock that jumps back, and ends a busy wait', async () => {
    const source = `process.stdin.on('data', () => {
      const start = Date.now();
      while (Date.now() === start);
      console.log(start - ${EPOCH_MILLIS}, Math.floor(performance.now()));
    });`;
    const runtime = createJavaScriptRuntime(await compile(writeProgram(source)), []);
    const output = new ProcessOutput();
    runtime.enter(() => {
      const node = runtime.spawn({ node: 'n0', seed: 1, output });
      node.step('', 0, 9000);
      node.step('', 5000, 2000);
    });
    expect(output.stdout.take()).toEqual(['9 1', '2 6']);
  });

  it('lets time pass while it polls with immediates', async () => {
    const { end } = await runSources(`
      setTimeout(process.exit, 100, 7);
      (function poll() { setImmediate(poll); })();`);
    expect(end?.text).toBe('exited with code 7');
  });

  it('gets its arguments, and writes its log files to standard error', async () => {
    const source = `const fs = require('fs');
      fs.appendFileSync('node.log', process.argv[2] + '\\n');
      fs.createWriteStream('node.log', { flags: 'a' }).write('stream\\n');
      fs.writeFileSync('/dev/stdout', 'output\\n');`;
    expect(await runSources(source, { args: ['first'] })).toMatchObject({
      stdout: ['output'],
      stderr: ['first', 'stream'],
    });
  });

  it('changes nothing in the host or in a later process', async () => {
    const program = await compile(
      writeProgram(`const shared = [URL.prototype, Buffer.prototype, require('path'), process.env];
      for (const one of shared) {
        console.log(one.MARK);
        one.MARK = 'set';
      }`),
    );
    runProgram(program);
    expect(new Set(runProgram(program).stdout)).toEqual(new Set(['undefined']));
  });

  it('crashes with the place in its own source', async () => {
    const { end, stderr } = await runSources({
      'main.ts': [
        `import { fail } from 'failing';`,
        'type A = 1;',
        'function handle() {',
        '  fail(import.meta.url);',
        '}',
        'handle();',
      ].join('\n'),
      'node_modules/failing/index.js': 'exports.fail = function fail() { null.a; };',
    });
    expect(end).toEqual({
      kind: 'crash',
      text: "threw TypeError: Cannot read properties of null (reading 'a')",
      location: expect.stringMatching(/\/main\.ts:4$/),
    });
    expect(stderr.slice(1)).toEqual([
      '    at fail (node_modules/failing/index.js:1:39)',
      '    at handle (main.ts:4:3)',
      '    at main.ts:6:1',
    ]);
  });

  it.each([
    ['mistyped;', 'threw ReferenceError: mistyped is not defined'],
    ['require("fs").mistyped();', expect.stringMatching(/^threw TypeError: .* not a function$/)],
    ['(function f() { f(); })();', 'threw RangeError: Maximum call stack size exceeded'],
    ['throw { code: 11 };', 'threw { code: 11 }'],
    ['(async () => { await 0; throw new Error("late"); })();', 'threw Error: late'],
    ['try { process.exit(3); } catch {} console.log("ignored");', 'exited with code 3'],
    ['require("readline").createInterface(process.stdin).close();', 'exited with code 0'],
  ])('crashes on %s', async (source, text) => {
    expect(await runSources(source)).toMatchObject({ stdout: [], end: { kind: 'crash', text } });
  });

  it.each([
    ['fetch("a")', 'fetch'],
    ['net.createServer()', 'net.createServer'],
    ['new (class extends net.Socket {})()', 'net.Socket'],
    // This is how TypeScript's CommonJS output imports a module.
    ['((m) => (m.__esModule ? m : { ...m }))(require("net")).connect()', 'net.connect'],
    ['fs.readFileSync("data.json")', 'the file data.json'],
    ['fs.readSync(0)', 'fs to read standard input'],
    ['fs.openSync("leader.lock", "wx")', 'the file leader.lock'],
    ['fs.mkdirSync("lock")', 'the file lock'],
    ['fs.writeFileSync("a.log", ""); fs.statSync("a.log")', 'the file a.log'],
    ['import.meta.resolve("./a")', 'require.resolve'],
    ['process.chdir("a")', 'process.chdir'],
    ['process.stdin.bytesRead', 'process.stdin.bytesRead'],
    ['structuredClone(0, { transfer: [new ArrayBuffer(1)] })', 'structuredClone with transfer'],
    ['require(String("./b"))', expect.stringContaining('computed at run time (./b)')],
  ])('has no verdict on %s, even if it catches the error', async (use, text) => {
    const { end } = await runSources({
      'main.mjs': `import * as net from 'net'; import fs from 'fs';\ntry { ${use}; } catch {}`,
    });
    expect(end).toEqual({ kind: 'unsupported', text, location: expect.stringMatching(/mjs:2$/) });
  });

  it('has no verdict on a rejected subclass of Promise that nothing awaits', async () => {
    const source = 'class Call extends Promise {}; const call = Call.reject(1);';
    expect((await runSources(source)).end?.kind).toBe('unsupported');
    const handled = await runSources(`${source} call.catch(() => {});`);
    expect(handled.end?.text).toBe('exited with code 0');
  });

  it('has no verdict on a rejection that a listener may see handled later', async () => {
    const { end } = await runSources('process.on("rejectionHandled", () => {}); Promise.reject();');
    expect(end).toMatchObject({ kind: 'unsupported', text: 'the event rejectionHandled' });
  });

  it('has no verdict on a restarted node that recovers from its log', async () => {
    const source = `const fs = require('fs');
      if (fs.existsSync('wal.log')) fs.readFileSync('wal.log');
      process.stdin.resume();`;
    const runtime = createJavaScriptRuntime(await compile(writeProgram(source)), []);
    const startAt = (micros: number) =>
      runtime.enter(() => {
        const node = runtime.spawn({ node: 'n0', seed: 1, output: new ProcessOutput() });
        node.step('', micros, micros);
        return node.end?.text;
      });
    expect([startAt(0), startAt(5000)]).toEqual([undefined, 'the file wal.log']);
  });

  it('has the APIs of newer versions, and the same defaults, on every host', async () => {
    const { stdout } = await runSources(`
      const { AsyncLocalStorage } = require('async_hooks');
      const storage = new AsyncLocalStorage({ defaultValue: 1, name: 'a' });
      console.log(storage.getStore(), storage.run(2, () => storage.getStore()), storage.name);
      console.log(process.version, navigator.userAgent);
      console.log(require('stream').getDefaultHighWaterMark());
      console.log(require('util').getCallSites(1).map((one) => one.lineNumber));`);
    expect(stdout).toEqual(['1 2 a', 'v20.19.0 Node.js/20', '65536', '[ 7 ]']);
  });

  it('gets a long line in several chunks, as from a pipe', async () => {
    const source = `process.stdin.on('data', (chunk) => console.log(chunk.length));`;
    const { stdout } = await runSources(source, { lines: ['a', 'b'.repeat(70_000)] });
    expect(stdout).toEqual(['2', '65536', '4465']);
  });

  it('stops at a flood', async () => {
    const { end } = await runSources('for (;;) console.log("\\n".repeat(1e5));');
    expect(end?.text).toBe('wrote too much output');
  });

  // Vitest fails the run if the rejection reaches the host.
  it('hides the rejections of a step that a watchdog aborts', async () => {
    const source = `(async () => { Promise.reject(1); await 0; for (;;); })();`;
    const runtime = createJavaScriptRuntime(await compile(writeProgram(source)), []);
    const start = { node: 'n0', seed: 1, output: new ProcessOutput() };
    const node = runtime.enter(() => runtime.spawn(start));
    const steps = () => node.step('', 0, 0);
    expect(() =>
      runtime.enter(() => runInNewContext('steps()', { steps }, { timeout: 50 })),
    ).toThrow('timed out');
  });
});
