/** A CommonJS program that prints each probe of a group in `node-probes.ts`, and its result. */

const PRELUDE = `
  const [events, util, fs, os] = ['events', 'util', 'fs', 'os'].map((name) => require(name));
  const assert = require('assert');
  const nodeCrypto = require('crypto');
  const stream = require('stream');
  const readline = require('readline');
  const timers = require('timers/promises');
  const { AsyncLocalStorage, AsyncResource } = require('async_hooks');
  const { Readable, Writable, Duplex, PassThrough, Transform } = stream;
  const noop = () => {};
  const settle = async () => { for (let n = 0; n < 4; n++) await timers.setImmediate(); };
  const sink = (log) => new Writable({ write(chunk, _, done) { log(String(chunk)); done(); } });
  function readLines(log, options) {
    const input = new PassThrough();
    return [input, readline.createInterface({ input, ...options }).on('line', log)];
  }
  async function probe(text, evaluate) {
    const logged = [];
    let result;
    try {
      result = await evaluate((...all) => logged.push(...all), new events(), new AbortController());
    } catch (error) {
      result = ['threw', error.name, error.code, error instanceof Error];
    }
    await settle();
    console.log(text, '→', util.inspect([result, ...logged], { depth: 5, breakLength: Infinity }));
  }`;

export function toProbeProgram(lines: string): string {
  const probes = lines
    .trim()
    .split(/\n {4}(?![ }])/)
    .map((text) => `await probe(${JSON.stringify(text)}, async (log, e, c) => ${text});`);
  return `${PRELUDE}\n(async () => {\n${probes.join('\n')}\n})();`;
}
