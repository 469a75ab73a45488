/**
 * Probes: expressions whose value, or whose error's name and code, must be the same in every
 * supported version of real Node and in the simulated one. A probe may return a promise.
 */

/**
 * Each probe is an expression or a block, and its further lines are indented. It can use `log`, an
 * emitter `e` and an `AbortController` named `c`.
 */
export const NODE_PROBES = {
  timers: String.raw`
    JSON.stringify({ retry: setTimeout(noop, 1) })
    JSON.stringify(setTimeout(noop, 1).unref())
    { const t = setInterval(noop, 5); try { JSON.stringify(t); } finally { clearInterval(t); } }
    {
      const t = setTimeout(noop, 5);
      clearTimeout(t);
      return JSON.stringify(t, ['_idleTimeout', '_idleNext', '_destroyed']);
    }
    {
      const t = setTimeout(noop, 1);
      await timers.setTimeout(1);
      return JSON.stringify({ ...t, _idleStart: 0 });
    }
    new Promise((done) => setTimeout(function () {
      done(Object.keys(JSON.parse(JSON.stringify(this)))); }))
    structuredClone({ timer: setTimeout(noop, 1) })
    structuredClone(setTimeout(noop, 1).close())._destroyed
    JSON.stringify(setImmediate(noop))
    JSON.stringify([setImmediate(noop), setImmediate(noop)])
    [setTimeout(noop).constructor.name, setImmediate(noop).constructor.name]
    [undefined, null, '3', 2.5, 0, {}, true].map((delay) => setTimeout(noop, delay)._idleTimeout)
    setTimeout(noop, 1n)
    setTimeout('code', 1)
    { setTimeout(log, 1, 'fired')[Symbol.dispose](); await timers.setTimeout(2); }
    setImmediate(log, 'ran')[Symbol.dispose]()
    {
      const t = Object.assign(setTimeout(log, 1, 'a'), { id: 1, args: 2, deadline: 1e9 });
      await timers.setTimeout(1);
    }
    {
      const t = setTimeout(log, 1, 'a');
      await timers.setTimeout(1);
      log(t._destroyed, t.refresh()._destroyed);
      await timers.setTimeout(1);
    }
    {
      const t = setTimeout(log, 1, 'a');
      await timers.setTimeout(1);
      clearTimeout(t);
      t.refresh();
      await timers.setTimeout(1);
    }
    { const i = setImmediate(noop); log(i.hasRef()); await settle(); return i.hasRef(); }
    { process.once('warning', (w) => log(w.name)); return setTimeout(noop, 2 ** 31)._idleTimeout; }
    timers.setTimeout('1')
    timers.setTimeout(null)
    timers.setTimeout(1, 0, null)
    timers.setTimeout(1, 0, { signal: c })
    timers.setTimeout(1, 0, { ref: 0 })
    timers.setImmediate(0, { signal: AbortSignal.abort() })
    timers.setInterval('1').next()
    timers.scheduler.wait('1')
    {
      timers.setTimeout(1e6, 0, c).catch(() => log('abort'));
      c.abort();
      for (let n = 0; n < 9; n++) log(await n);
    }`,

  events: String.raw`
    [e.once('7', log).emit(7, 'a'), e.on(8, log).emit('8', 'b'), e.listenerCount('8')]
    e.on('b', noop).on(2, noop).on(Symbol.iterator, noop).on(1, noop).eventNames()
    [e.on(undefined, log).emit('undefined', 1), e.on({}, log).emit({}, 2), e.on(['a'],
      log).emit('a', 3)]
    [e.emit('toString'), e.on('__proto__', log).emit('__proto__', 1)]
    e.on(1, noop).off('1', noop).eventNames()
    e.on('a', noop).removeAllListeners(undefined).eventNames()
    e.on('removeListener', (name) => log(name)).on('a', noop).removeAllListeners().eventNames()
    { e.on('newListener', (name) => log(name)).once('a', noop); }
    JSON.stringify(new (class extends events { id = 1; })().on('a', noop))
    structuredClone(e.on('a', noop))
    [e.constructor === events, e.constructor.name, e.on('a', noop)._events.a === noop]
    {
      events.setMaxListeners(50, e, c.signal);
      return [e.getMaxListeners(), events.getMaxListeners(c.signal)];
    }
    {
      events.defaultMaxListeners = 3;
      log(e.getMaxListeners());
      events.setMaxListeners(10);
      return e.getMaxListeners();
    }
    events.setMaxListeners(1, {})
    e.setMaxListeners(-1)
    e.setMaxListeners('1')
    e.on('a')
    {
      process.once('warning', (w) => log(w.name, w.count));
      for (let n = 0; n < 12; n++) e.on('a', noop);
    }
    {
      events.captureRejections = true;
      e = new events();
      events.captureRejections = false;
      e.on('error', log).on('a', async () => { throw 1; }).emit('a');
    }
    { setImmediate(() => e.emit(7, 'a')); return events.once(e, '7'); }
    events.once({}, 'a')
    events.once(e, 'a', { signal: 1 })
    { const all = events.on(e, 'a'); all.throw(new RangeError()); return all.next(); }
    { events.addAbortListener(c.signal, () => log('a'))[Symbol.dispose](); c.abort(); }
    { events.addAbortListener(AbortSignal.abort(), () => log('later')); log('now'); }
    {
      c.signal.addEventListener('abort', noop);
      return events.getEventListeners(c.signal, 'abort');
    }`,

  'event targets': String.raw`
    JSON.stringify([c, c.signal, new EventTarget(), new DOMException('a', 'AbortError')])
    {
      c.signal.onabort = () => log(1);
      c.signal.addEventListener('abort', () => log(2));
      c.abort();
    }
    {
      const any = AbortSignal.any([c.signal]);
      any.onabort = () => log('any');
      c.signal.onabort = () => log('own');
      c.abort(null);
      return any.reason;
    }
    { c.signal.aborted = true; return c.signal.aborted; }
    new AbortSignal()
    AbortSignal.timeout('1')
    AbortSignal.timeout(1.5)
    AbortSignal.timeout(-1)
    AbortSignal.any([c])
    {
      const t = new EventTarget();
      t.addEventListener(7, (event) => log(event.type, event.eventPhase));
      t.dispatchEvent(new Event('7'));
    }
    {
      const t = new EventTarget();
      const f = () => log(1);
      t.addEventListener('a', f);
      t.addEventListener('a', f, true);
      t.dispatchEvent(new Event('a'));
    }
    {
      process.once('uncaughtException', log);
      c.signal.addEventListener('abort', async () => { throw 1; });
      c.abort();
    }
    new EventTarget().dispatchEvent({ type: 'a' })
    new EventTarget().addEventListener('a', 'text')
    new Event()
    [new DOMException('a', 'NotFoundError').code, DOMException.ABORT_ERR, new DOMException('a',
      { name: 'B', cause: 1 }).cause]`,

  readline: String.raw`
    { readLines(log)[0].write('a\r'); }
    {
      const [input] = readLines(log, { crlfDelay: Infinity });
      for (const part of ['a\r', '\nb\r', '\r\n', '\n']) input.write(part);
    }
    {
      const [input] = readLines(log);
      input.write('a\r');
      await timers.setTimeout(120);
      input.write('\nb\n');
    }
    {
      const [input] = readLines(log);
      input.write(Buffer.from('é').subarray(0, 1));
      input.end(Buffer.from('é\nb').subarray(1));
    }
    {
      const [input, rl] = readLines(log);
      rl.on('pause', () => log('pause')).on('close', () => log('close'));
      input.end('a');
    }
    {
      const [input, rl] = readLines(log, { output: sink(log) });
      rl.question('q', log);
      rl.question('r', noop);
      input.write('a\nb\n');
    }
    {
      const [input, rl] = readLines(log);
      input.write('a\n');
      return util.promisify(rl.question).call(rl, '');
    }
    { const [, rl] = readLines(log); rl.close(); rl.question('', noop); }
    readLines(log, { signal: 1 })
    readline.createInterface({})`,

  streams: String.raw`
    Readable.from([1, 2, 3, 4]).drop(1).take(2).reduce((a, b) => a + b)
    Readable.from([3, 1]).map(async (n) => n * 2, { concurrency: 2 }).toArray()
    Readable.from([null]).toArray()
    {
      const w = new Writable({ writev(all, done) { log(all.length); done(); } });
      w.cork();
      w.write('a');
      w.write('b');
      w.uncork();
    }
    new Writable({ write: noop }).write(null)
    new Writable({ write: noop }).write(7)
    new Writable({ write: noop }).write('a', 'nonsense')
    new Writable({ highWaterMark: -1 })
    {
      new Writable({ write(_, __, done) { done(); done(); } })
        .on('error', (error) => log(error.code))
        .write('a');
    }
    { new Readable({ read: noop }).on('error', (error) => log(error.code)).push(7); }
    {
      const d = new Duplex({ allowHalfOpen: false, read: noop, write: noop });
      d.on('finish', () => log('finish')).resume().push(null);
    }
    new PassThrough({ readableHighWaterMark: 3 }).readableHighWaterMark
    stream.compose(async function* (all) { for await (const one of all) yield one + '!'; })
      .end('a')
      .toArray()
    {
      stream.addAbortSignal(c.signal, new PassThrough()).on('error', (error) => log(error.name));
      c.abort();
    }
    {
      const p = new PassThrough();
      for (const name of ['prefinish', 'finish', 'data', 'end', 'close']) p.on(name, () =>
        log(name));
      p.end('a');
    }
    [process.stdin instanceof Readable, process.stdout instanceof stream, process.stdout.isTTY,
      process.stderr.writable]
    process.stdout.write({})
    process.stdout.write()
    {
      process.stdout.cork();
      process.stdout.write('a\n');
      log(process.stdout.writableLength);
      process.stdout.uncork();
    }
    new Promise((done) => process.stdout.write('610a', 'hex', () => done()))
    process.stdout.destroy().destroyed`,

  crypto: String.raw`
    Array.from(nodeCrypto.randomFillSync(new BigUint64Array(4), 1, 2), Boolean)
    Array.from(nodeCrypto.randomFillSync(new BigUint64Array(3), 2), Boolean)
    Array.from(await util.promisify(nodeCrypto.randomFill)(new BigUint64Array(3), 1, 1), Boolean)
    nodeCrypto.randomFillSync(new Uint32Array(2), 1, 2)
    nodeCrypto.randomFillSync([1])
    nodeCrypto.randomFill(Buffer.alloc(1))
    nodeCrypto.randomBytes('4')
    nodeCrypto.randomBytes(-1)
    nodeCrypto.randomBytes(2.5).length
    nodeCrypto.randomInt(1.5)
    nodeCrypto.randomInt(0)
    crypto.getRandomValues(new Float64Array(1))
    crypto.getRandomValues(new Uint8Array(65537))
    (0, crypto.randomUUID)()
    nodeCrypto.createHash('shake128', { outputLength: 2 }).update('a').copy === undefined
    nodeCrypto.createHash('shake128', { outputLength: 2 }).update('a').digest('hex')
    nodeCrypto.createHash('md5').update(7)
    crypto.subtle.digest('SHA-256', 'text')
    crypto.subtle.digest('MD5', new Uint8Array(1))
    {
      crypto.subtle.digest('SHA-1', new Uint8Array(1)).then(() => (c = null));
      for (let n = 0; n < 9; n++) await n;
      return c === null;
    }`,

  'process and performance': String.raw`
    [5, undefined, null, {}, true].map((value) => ((process.env.PROBE = value), process.env.PROBE))
    Object.assign(process.env, { PROBE: 1 }).PROBE
    [structuredClone(process.env).PROBE, delete process.env.PROBE, 'PROBE' in process.env]
    process.env.PROBE = Symbol()
    process.hrtime(1)
    process.hrtime([1])
    process.exit('failed')
    process.nextTick(1)
    process.mainModule === module
    {
      process.once('warning', (w) => log(w.name, w.code));
      process.emitWarning('a', { type: 'B', code: 'C' });
    }
    process.emitWarning(1)
    [os.cpus() === os.cpus(), String(os.platform) === os.platform()]
    { for (const n of [2, 7]) performance.mark('m' + n, { startTime: n }); }
    [{ start: 'm2', end: 'm7' }, { start: 1, duration: 3 }, { end: 'm7', duration: 1 }, {
      end: 4, detail: [1] }].map((span) => performance.measure('a', span)).map((one) =>
        [one.startTime, one.duration, one.detail])
    performance.measure('b', 'm2', 'm7').duration
    performance.getEntriesByType('mark').map((one) => one.name)
    {
      performance.clearMeasures('a');
      return performance.getEntries().map((one) => one.name).sort();
    }
    performance.measure('a', 'absent')
    performance.measure('a', { start: 1, end: 2, duration: 1 })
    performance.mark('a', { startTime: -1 })
    { try { (0, performance.now)(); } catch (error) { return error.name; } }`,

  'util, assert and the console': String.raw`
    { const once = util.promisify(noop); return util.promisify(once) === once; }
    {
      const f = util.promisify(Object.assign(function named(a, b) {}, { extra: 1 }));
      return [f.name, f.length, f.extra];
    }
    util.promisify(Object.assign(() => {}, { [util.promisify.custom]: 1 }))
    util.promisify(setTimeout) === timers.setTimeout
    util.promisify(fs.write)(2, 'a\n')
    util.callbackify(async () => { throw 0; })((error) => log(error.code, error.reason))
    util.callbackify(async function named(a) {}).name
    util.callbackify(1)
    util.inherits(function () {}, undefined)
    { process.once('warning', (w) => log(w.name)); return util.deprecate(Math.abs, 'old')(-1); }
    util.styleText('nonsense', 'a', { validateStream: false })
    util.styleText('red', 'a', { validateStream: false })
    {
      util.inspect.defaultOptions.depth = 0;
      log(util.format({ a: {} , b: [1] }));
      util.inspect.defaultOptions = { depth: 2 };
      return util.inspect.defaultOptions.breakLength;
    }
    util.inspect(1, false, 0, true)
    assert.rejects(noop)
    assert.rejects(1)
    { try { assert.fail(); } catch (error) { return [error.operator, error.message]; } }
    assert.throws(() => null.a, RangeError)
    assert.deepStrictEqual(new Map([[1, Buffer.from('a')]]), new Map([[1, Buffer.from('a')]]))
    {
      const own = new console.Console({ stdout: sink(log), groupIndentation: 1,
        inspectOptions: { depth: 0 } });
      own.group();
      own.log('a\rb\nc', [[1]]);
      own.count(1);
      own.count('1');
    }
    new (class extends console.Console { log(text) { super.log('>', text); } })(sink(log)).log('a')
    new console.Console({})
    require('url').fileURLToPath('http://a/b')`,

  'values and their clones': String.raw`
    [Buffer.from('abc'), Buffer.concat([Buffer.from('a')]), Buffer.allocUnsafe(3),
      Buffer.alloc(3)].map((one) => one.buffer.byteLength > 3)
    [structuredClone(Buffer.from('ab')), structuredClone(Object(1n)),
      structuredClone(Object.create(null))]
    Buffer.from(new SharedArrayBuffer(1)).buffer instanceof SharedArrayBuffer
    atob('*')
    Buffer.from(7)
    Buffer.alloc(1).readUInt32BE()
    structuredClone()
    structuredClone(new Proxy({}, {}))
    structuredClone(new Map().keys())
    structuredClone((function* () {})())
    structuredClone(new WeakRef({}))
    {
      const copy = structuredClone(Object.assign(new RangeError('a', { cause: [1] }), {
        code: 1 }));
      return [copy.name, copy.cause, copy.code];
    }
    new WeakRef(1)
    queueMicrotask(1)
    [Date.length, Object.keys(Date), new Date(NaN).getTimezoneOffset(), new Date(0).getYear()]
    { for (const key in new Date(0)) log(key); }
    { const all = require('querystring').parse('a=1&a=2'); return [all, all.a instanceof Array]; }
    fs.writeSync(2, 7)
    {
      fs.promises.appendFile('/dev/null', 'a').then(() => (c = null));
      for (let n = 0; n < 9; n++) await n;
      return c === null;
    }`,

  'asynchronous context': String.raw`
    new AsyncResource()
    AsyncResource.bind(function (a, b) { return this.a; }, 'type', { a: 1 })()
    AsyncResource.bind((a, b) => {}).length
    new AsyncResource('type').bind(1)
    {
      const s = new AsyncLocalStorage();
      return s.run(1, () => [s.exit(() => s.getStore()), s.getStore()]);
    }`,
};
