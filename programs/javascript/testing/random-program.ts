/**
 * Random programs whose order of callbacks in real Node does not depend on the machine's speed. A
 * program is a series of rounds, and each round starts when the loop has nothing left to do.
 *
 * In real Node, a timer races with an immediate and with a timer of another delay. A round
 * therefore has only immediates, or only timers of one delay, or it waits until its timers are due.
 */
import * as fc from 'fast-check';

const PRELUDE = `
  const { EventEmitter, once } = require('events');
  const { PassThrough } = require('stream');
  const timers = require('timers/promises');
  const log = console.log;
  let emitter, input, handles, readers;
  function reset() {
    emitter = new EventEmitter().setMaxListeners(0);
    input = new PassThrough();
    handles = [];
    readers = [];
    require('readline').createInterface({ input, crlfDelay: Infinity }).on('line', (line) => {
      log('line', line);
      readers.shift()?.();
    });
  }
  function repeatTwice(callback) {
    let count = 0;
    const timer = setInterval(() => (++count === 2 && clearInterval(timer), callback()), 2);
    return timer;
  }
  function spin() {
    for (const start = performance.now(); performance.now() < start + 4; );
  }`;

/** `$` stands for a callback, and `#` for a small number. */
const ANYWHERE = [
  'process.nextTick($)',
  'queueMicrotask($)',
  'Promise.resolve().then($)',
  '(async () => { await null; await Promise.resolve(); })().then($)',
  'Promise.reject(0).finally($).catch(() => {})',
  'Promise.all([0, Promise.resolve()]).then($)',
  'emitter.once(#, $)',
  'emitter.prependOnceListener("#", $)',
  'once(emitter, #).then($)',
  'log(emitter.emit(#))',
  'emitter.removeAllListeners("#")',
  'readers.push($)',
  'input.write(["a", "b\\n", "c\\r"][#])',
  'input.write(["\\n", "\\r\\nd\\ne", "\\r"][#])',
  'Date.now()',
];

const IMMEDIATES = [
  'handles.push(setImmediate($))',
  'setImmediate($)',
  'timers.setImmediate().then($)',
  'clearImmediate(handles.splice(#, 1)[0])',
];

const TIMERS = [
  'handles.push(setTimeout($, 2))',
  'handles.push(repeatTwice($))',
  'timers.setTimeout(2).then($)',
  'clearTimeout(handles.splice(#, 1)[0])',
  // Node ignores a refresh from a microtask, if it has just found the timer to be due.
  'setTimeout(() => handles.splice(#, 1)[0]?.refresh(), 2)',
];

export async function generateProgram(seed: number, roundCount: number): Promise<string> {
  const withImmediates = block([...ANYWHERE, ...IMMEDIATES, ...IMMEDIATES], 3);
  const dueTimers = fc
    .array(withImmediates, { minLength: 2, maxLength: 4 })
    .map(([first, ...rest]) => `${first} ${rest.map(toTimeout).join(' ')} spin();`);
  const round = fc.oneof(withImmediates, block([...ANYWHERE, ...TIMERS, ...TIMERS], 3), dueTimers);
  let label = 0;
  const texts = await fc.sample(round, { seed, numRuns: roundCount });
  const rounds = texts.map((text) =>
    `() => { log('round @'); ${text} },`.replaceAll('@', () => String(label++)),
  );
  return `${PRELUDE}
    const rounds = [\n${rounds.join('\n')}\n];
    process.on('beforeExit', () => rounds.length > 0 && (reset(), setImmediate(rounds.shift())));`;
}

function toTimeout(body: string): string {
  return `setTimeout(() => { log(@); ${body} }, 2);`;
}

/** `@` stands for a label that no other callback has. */
function block(templates: readonly string[], depth: number): fc.Arbitrary<string> {
  if (depth === 0) return fc.constant('');
  const statement = fc
    .tuple(fc.constantFrom(...templates), fc.nat(2), block(templates, depth - 1))
    .map(([template, number, body]) =>
      template.replace('#', String(number)).replace('$', () => `() => { log(@); ${body} }`),
    );
  return fc.array(statement, { minLength: 1, maxLength: 5 }).map((all) => `${all.join('; ')};`);
}
