/** `node:util` and `node:assert`. The host does all that needs no promise and no tick. */
import { adopt, adoptMembers, AssertionError, callHost } from '../bridge/values.ts';
import { checkFunction, isFunction, type Callback } from '../errors.ts';
import { host } from '../host.ts';
import { nextTick } from '../loop/tasks.ts';
import { addStubs, defineLazily } from '../stubs.ts';
import { format } from './console.ts';
import { PROMISIFIED } from './timers.ts';

const HOST_UTILITIES = `formatWithOptions isDeepStrictEqual types TextEncoder TextDecoder isArray
  stripVTControlCharacters toUSVString getSystemErrorName`;

const COMPARISONS = `equal notEqual strictEqual notStrictEqual deepEqual notDeepEqual match
  deepStrictEqual notDeepStrictEqual partialDeepStrictEqual doesNotMatch`;

export function createUtil(): object {
  const real = host.load('util');
  const debuglog = () => Object.assign(() => {}, { enabled: false });
  const util = Object.assign(adoptMembers(real, HOST_UTILITIES.split(/\s+/)), {
    ...{ format, callbackify, inherits, debuglog, debug: debuglog },
    promisify: Object.assign(promisify, { custom: PROMISIFIED }),
    deprecate: (callback: unknown) => callback,
    styleText: (_style: unknown, text: string) => text,
    parseArgs: (config?: object) =>
      callHost(() => real.parseArgs({ args: [...host.args], ...config })),
  });
  defineLazily(util, 'inspect', createInspect);
  return addStubs('util', util, real);
}

export function createAssert(): object {
  const real = host.load('assert');
  const strict = createAssertions(real.strict);
  const loose = createAssertions(real);
  return addStubs(
    'assert',
    Object.assign(loose, { strict: Object.assign(strict, { strict }) }),
    real,
  );
}

/** The program gets its own default options, because the host's are shared. */
function createInspect(): object {
  const real = host.load('util').inspect;
  const inspect = (value: unknown, options?: unknown, depth?: number | null): string => {
    const given = typeof options === 'object' ? options : { showHidden: Boolean(options) };
    const all = { ...inspect.defaultOptions, ...given, ...(depth === undefined ? {} : { depth }) };
    return callHost(() => real(value, all));
  };
  inspect.defaultOptions = {};
  return Object.assign(inspect, adoptMembers(real, ['custom', 'colors', 'styles']));
}

function promisify(original: unknown): unknown {
  checkFunction(original, 'original');
  return (
    Reflect.get(original, PROMISIFIED) ??
    function (this: unknown, ...args: unknown[]) {
      return new Promise((resolve, reject) => {
        const done: Callback = (error, value) => (error ? reject(error) : resolve(value));
        original.call(this, ...args, done);
      });
    }
  );
}

function callbackify(original: (...args: unknown[]) => Promise<unknown>): Callback {
  return function (this: unknown, ...args) {
    const done = args.pop();
    checkFunction(done, 'callback');
    original.apply(this, args).then(
      (value) => nextTick(done, null, value),
      (error: unknown) =>
        nextTick(done, error || new Error('Promise was rejected with falsy value')),
    );
  };
}

function inherits(child: Callback, parent: Callback): void {
  Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}

function createAssertions(real: object): object {
  const call = (name: string, ...args: unknown[]) => adopt(Reflect.get(real, name))(...args);
  // The host's `ok` would read the calling file to quote the expression.
  const ok = (value: unknown, message?: string | Error) => {
    if (value) return;
    if (message instanceof Error) throw message;
    const details = { actual: value, expected: true, operator: '==' };
    const text = message ?? 'The expression evaluated to a falsy value';
    throw new AssertionError({ message: text, ...details });
  };
  const settle =
    (name: string) =>
    async (work: unknown, ...args: unknown[]) => {
      const [outcome] = await Promise.allSettled([isFunction(work) ? work() : work]);
      const replay = () => {
        if (outcome.status === 'rejected') throw outcome.reason;
      };
      call(name, replay, ...args);
    };
  const forward =
    (name: string) =>
    (...args: unknown[]) => {
      try {
        call(name, ...args);
      } catch (error) {
        throw args[2] instanceof Error ? args[2] : error;
      }
    };
  const names = [...COMPARISONS.split(/\s+/), 'throws', 'doesNotThrow', 'ifError'];
  return Object.assign(ok, Object.fromEntries(names.map((name) => [name, forward(name)])), {
    ...{ ok, AssertionError, rejects: settle('throws'), doesNotReject: settle('doesNotThrow') },
    fail: (message?: string | Error) => ok(false, message ?? 'Failed'),
  });
}
