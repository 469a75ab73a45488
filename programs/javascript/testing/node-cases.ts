/**
 * Small programs whose standard output and exit code must equal those of real Node. Each gets
 * `INPUT`, and ends by itself. No result depends on real timing, or on how the input is chunked.
 */
import type { Sources } from './run-program.ts';

export const INPUT = ['one', 'twö ✓', 'last'];

export const NODE_CASES: Readonly<Record<string, Sources>> = {
  'the order of ticks, promises, immediates and timers': `
    const log = console.log;
    setTimeout(function (a) {
      log('timer', a, typeof this.unref);
      setTimeout(() => log('next timer'), 0);
      setImmediate(() => { log('first'); process.nextTick(log, 'tick between'); });
      clearImmediate(setImmediate(log, 'cleared'));
      setImmediate(log, 'second');
      Promise.resolve().then(() => { log('promise'); process.nextTick(log, 'late tick'); });
      queueMicrotask(() => log('microtask'));
      process.nextTick(() => { log('tick'); process.nextTick(log, 'nested tick'); });
    }, 1, 'argument');
    clearTimeout(+setTimeout(log, 1, 'cleared by id'));
    setTimeout(log, 1e6, 'unreferenced').unref();
    process.once('beforeExit', () => {
      let count = 0;
      const timer = setInterval(() => (log(++count), count === 3 && clearInterval(timer)), 1);
    });
    process.on('exit', (code) => log('exit', code));
    process.exitCode = 4;`,

  'timers that are due together, and an interval that sets a timer': `
    const log = console.log;
    setImmediate(log, 'immediate');
    setTimeout(() => (log('first'), setImmediate(log, 'immediate of first')), 1);
    setTimeout(log, 1, 'second');
    for (const start = Date.now(); Date.now() < start + 5; );
    process.once('beforeExit', () => {
      let count = 0;
      const interval = setInterval(() => {
        log('interval', Date.now() > 0);
        setTimeout(log, 3, 'timeout');
        if (++count === 3) clearInterval(interval);
      }, 3);
      process.once('beforeExit', () => setImmediate(log, 'unreferenced').unref());
    });`,

  'a timer in a message': `
    const message = { retry: setTimeout(() => {}, 1) };
    console.log(JSON.stringify({ ...message, retry: undefined }));
    console.log(JSON.stringify(message));`,

  'standard input that becomes a full stream after its first line': `
    let text = '';
    process.stdout.on('error', console.log);
    process.stdin.once('close', () => console.error('closed'));
    process.stdin.setEncoding('utf8').on('data', function read(chunk) {
      if (text === '') console.log(this.listenerCount('data'), this.readableEncoding);
      if (!(text += chunk).endsWith('last\\n')) return;
      console.log(text, process.stdout.listeners('error').includes(console.log));
      this.off('data', read).pause();
    });`,

  'a module with a top-level await': {
    'main.mjs': `#!/usr/bin/env node
      import { fileURLToPath, pathToFileURL } from 'node:url';
      import { createRequire } from 'node:module';
      import * as readline from 'node:readline/promises';
      import { stdin as input, stdout as output } from 'node:process';
      import { isMain } from './lib/other.mjs';
      process.nextTick(console.log, 'tick');
      Promise.resolve('promise').then(console.log);
      console.log(import.meta.url === pathToFileURL(process.argv[1]).href, isMain);
      console.log(fileURLToPath(import.meta.url) === process.argv[1]);
      console.log(createRequire(import.meta.url)('os').EOL.length);
      try { undeclared = 1; } catch (error) { console.log(error.name); }
      console.log(await readline.createInterface({ input, output }).question('> '));
      console.log((await import('./lib/late.mjs')).default);
      process.exit(3);`,
    'lib/other.mjs': `export const isMain = import.meta.url.endsWith(process.argv[1]);`,
    'lib/late.mjs': `export default 'late';`,
  },

  'CommonJS in sloppy mode': {
    'main.cjs': `
      implicit = 010;
      with ({ a: 1 }) console.log(a, implicit, require('./data.json'), require('./other.cjs'));
      console.log(require.main === module, !module.parent, __filename === process.argv[1]);
      console.log(require('path').join(__dirname, 'main.cjs') === __filename);
      class Node {}
      console.log(new Node(), typeof fetch, typeof window, global === globalThis);
      try { require('absent-package'); } catch (error) { console.log(error.code); }
      require('node:net'); require('http'); require('child_process');
      return;`,
    'data.json': '{ "b": 2 }',
    'other.cjs': `'use strict';
      class Node {}
      const receiver = (function () { return this; })();
      module.exports = [require.main === module, !module.parent, receiver];`,
  },

  'rejections that are handled': `
    process.on('unhandledRejection', (reason) => console.log('unhandled', reason));
    const fail = async (reason) => { await 1; throw reason; };
    const later = (reason) => new Promise((_, reject) => setTimeout(reject, 1, reason));
    class Deferred extends Promise {}
    class Lazy extends Promise {
      constructor() { super((resolve) => resolve()); }
      then(...handlers) { return Promise.resolve().then(...handlers); }
    }
    (async () => {
      const attempts = [
        () => fail('a'), () => Promise.reject('b'), async () => later('c'),
        () => Promise.all([later('d'), later('e')]), () => Promise.race([later('f'), fail('g')]),
        () => Promise.any([fail('h')]).catch((error) => fail(error.errors)),
        () => later('i').finally(() => {}), () => Deferred.reject('j'),
        async () => { await { then: (resolve) => resolve() }; await later('k'); },
        async () => { for await (const one of [later('l')]); },
        async () => { for await (const one of (async function* () { yield later('m'); })()); },
        () => new Lazy().then(() => fail('n')),
        () => new Promise((resolve) => resolve(Promise.reject('o'))),
        () => { const early = Promise.reject('p'); return Promise.resolve().then(() => early); },
      ];
      for (const attempt of attempts) try { await attempt(); } catch (e) { console.log(e); }
    })();`,

  'rejections that are not handled': `
    const later = (reason) => new Promise((_, reject) => setTimeout(reject, 1, reason));
    const cases = [
      () => Promise.reject('a'), async () => { throw 'b'; }, async () => { await 1; throw 'c'; },
      async () => later('d'), () => later('e').then(() => {}), () => later('f').finally(() => {}),
      async () => { await { then: (resolve) => resolve() }; throw 'g'; },
      () => { const p = later('h'); p.catch(() => {}); p.then(() => {}); },
      () => Promise.all([later('i')]), () => new Promise(() => { throw 'j'; }),
    ];
    process.on('unhandledRejection', (reason) => {
      console.log(reason);
      if (cases.length > 0) return void cases.shift()();
      process.removeAllListeners('unhandledRejection');
      process.once('uncaughtException', (error, origin) => {
        console.log(error.message, origin);
        Promise.reject(new Error('fatal'));
      });
      Promise.reject(new Error('caught'));
    });
    cases.shift()();`,

  readline: `
    const { once } = require('events');
    const rl = require('readline').createInterface({ input: process.stdin, crlfDelay: Infinity });
    once(rl, 'line').then(([line]) => console.error(line));
    rl.on('close', () => console.error('closed'));
    (async () => {
      for await (const line of rl) {
        await new Promise((resolve) => setTimeout(resolve, 1));
        console.log(line);
        if (line === 'last') rl.close();
      }
      console.log('done');
    })();`,

  'the readable event': `
    let text = '';
    process.stdin.on('readable', () => {
      for (let chunk; (chunk = process.stdin.read(1)) !== null; ) text += chunk.toString('hex');
      if (text.endsWith('740a')) process.stdout.write(Buffer.from(text + '\\n'), process.exit);
    });`,

  'iteration of standard input': `
    (async () => {
      let text = '';
      for await (const chunk of process.stdin.setEncoding('utf8'))
        if ((text += chunk).endsWith('last\\n')) break;
      require('fs').writeSync(1, text);
      require('fs').writeSync(process.stdout.fd, Buffer.from('abc\\n'), 1);
    })();`,

  'pipes from standard input': `
    const { Transform, Writable } = require('stream');
    function Lines() { Transform.call(this, { readableObjectMode: true }); this.rest = ''; }
    require('util').inherits(Lines, Transform);
    Lines.prototype._transform = function (chunk, _, done) {
      const lines = (this.rest + chunk).split('\\n');
      this.rest = lines.pop();
      lines.forEach((line) => this.push(line));
      done();
    };
    process.stdin.pipe(new Lines()).pipe(new Writable({
      objectMode: true,
      highWaterMark: 1,
      write(line, _, done) {
        console.log(line);
        setTimeout(line === 'last' ? process.exit : done, 1);
      },
    }));`,

  streams: `
    const stream = require('stream');
    const { Readable, Writable, Transform, PassThrough, promises } = stream;
    const log = console.log;
    (async () => {
      const upper = new Transform({
        transform: (chunk, _, done) => done(null, String(chunk).toUpperCase()),
        flush: (done) => done(null, '!\\n'),
      });
      async function* twice(source) { for await (const one of source) yield one + one; }
      const letters = Readable.from(['a', 'b']);
      await promises.pipeline(letters, twice, upper, process.stdout, { end: false });
      const failing = new Writable({ write: (_, __, done) => done(new Error('full')) });
      await promises.pipeline(['a'], failing).catch((error) => log(error.message));
      const through = new PassThrough({ highWaterMark: 2 });
      for (const name of ['drain', 'finish', 'end', 'close']) through.on(name, () => log(name));
      log(through.write('abc'), through.write('d'), through instanceof Writable);
      through.once('drain', () => through.end()).resume();
      await promises.finished(through);
      let count = 0;
      const read = () => counter.push(count < 40 ? count++ : null);
      const counter = new Readable({ objectMode: true, read });
      log((await counter.filter((n) => n % 9 === 0).map(String).toArray()).join());
      log(counter instanceof stream);
    })();`,

  events: `
    const EventEmitter = require('events');
    const log = console.log;
    function Old() { EventEmitter.call(this); }
    Object.setPrototypeOf(Old.prototype, EventEmitter.prototype);
    const emitter = new Old();
    emitter.once('a', (...args) => log('once', args)).prependListener('a', () => log('first'));
    log(emitter.emit('a', 1, 2), emitter.emit('b'));
    log(emitter.listenerCount('a'), emitter.eventNames());
    try { emitter.emit('error', 7); } catch (error) { log(error.code); }
    class Modern extends EventEmitter.EventEmitter {}
    const modern = new Modern({ captureRejections: true }).on('error', log);
    log(modern instanceof EventEmitter);
    log(modern.on('x', async () => { throw 'captured'; }).emit('x'));
    const target = new EventTarget();
    target.addEventListener('e', (event) => log(event.type, event.detail), { once: true });
    for (const detail of [1, 2]) target.dispatchEvent(new CustomEvent('e', { detail }));
    (async () => {
      const controller = new AbortController();
      setTimeout(() => { emitter.emit('n', 1); emitter.emit('n', 2); controller.abort('why'); }, 1);
      try {
        for await (const args of EventEmitter.on(emitter, 'n', controller)) log(args);
      } catch (error) { log(error.name, error.cause); }
    })();`,

  'promises of timers, and their context': `
    const timers = require('timers/promises');
    const storage = new (require('async_hooks').AsyncLocalStorage)();
    const log = (...args) => console.log(storage.getStore(), ...args);
    storage.run('outer', async () => {
      log(await timers.setTimeout(1, 'a'), await timers.setImmediate('b'));
      const sleep = require('util').promisify(setTimeout);
      await storage.run('inner', async () => log(await sleep(1, 'c')));
      await timers.setTimeout(1e6, 0, { signal: AbortSignal.timeout(1) })
        .catch((error) => log(error.name, error.code, error.cause.name));
      for await (const value of timers.setInterval(1, 'd')) { log(value); break; }
      setTimeout(() => process.nextTick(log, 'e'), 1);
    });
    Promise.resolve().then(log);`,

  'values from built-in modules': `
    const { createHash, createHmac } = require('crypto');
    const [util, assert, log] = [require('util'), require('assert/strict'), console.log];
    const bytes = Buffer.from('héllo');
    bytes.slice(1)[0] = 65;
    log(bytes, bytes instanceof Uint8Array, JSON.stringify(bytes));
    log(Buffer.isBuffer(bytes.subarray(1)));
    log(Buffer.concat([bytes, Uint8Array.of(1)]).toString('base64'));
    log(Buffer.byteLength('é'), btoa('a'));
    const encoded = new TextEncoder().encode('é');
    log(encoded, encoded.buffer instanceof ArrayBuffer, new TextDecoder().decode(encoded));
    log(createHash('md5').update('a').digest().readUInt32BE(0));
    log(createHmac('sha1', 'k').update(bytes).digest('hex'));
    const url = new URL('http://a/b?c=1');
    url.searchParams.append('d', '2');
    log(String(url), [...url.searchParams], url.searchParams instanceof URLSearchParams);
    try { new URL('?'); } catch (error) { log(error instanceof TypeError, error.code); }
    try { assert.deepEqual([1], ['1']); } catch (error) {
      log(error instanceof assert.AssertionError, error.code);
    }
    assert.throws(() => assert(false), Error);
    assert.rejects(Promise.reject(new Error('x')), /x/).then(() => log('rejects'));
    const value = { map: new Map([[1, new Set([2])]]), date: new Date(0), list: [1, , 2n] };
    value.self = value;
    const copy = structuredClone(value);
    log(copy, copy.map instanceof Map, copy.self === copy, util.isDeepStrictEqual(copy, value));
    try { structuredClone(log); } catch (error) { log(error.name); }
    log(util.inspect({ a: { b: { c: { d: 1 } } } }, false, null), util.format('%d%%', 3));
    log({ [util.inspect.custom]: () => 'custom' }, require('path').parse('/a/b.c').ext);
    const zlib = require('zlib');
    log(String(zlib.gunzipSync(zlib.gzipSync('zip'))));`,

  'the console, dates and locales': `
    console.group('group');
    console.log('%s=%o', 'a', [1], 'b\\nc');
    console.groupEnd();
    console.count();
    console.dir({ a: { b: 1 } }, { depth: 0 });
    console.table([{ a: 1 }]);
    new console.Console({ stdout: process.stdout }).error('error');
    const write = process.stdout.write.bind(process.stdout);
    process.stdout.write = (text) => write('> ' + text);
    class Later extends Date {}
    console.log(String(new Later(2020, 1, 2, 3)), new Date(0).getHours());
    console.log(new Date() instanceof Date);
    for (const text of ['2020-01-02', '2020-01-02T03:04', '2020-01-02T03:04+01:00', '2 Jan 2020'])
      console.log(Date.parse(text));
    console.log((1234.5).toLocaleString(), 'a'.localeCompare('B'));
    console.log(new Date(0).toLocaleDateString());
    console.log(new Intl.DateTimeFormat().format(0));`,
};
