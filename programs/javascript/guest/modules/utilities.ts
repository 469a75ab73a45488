/** `node:util`. The host does all that needs no promise and no tick. */
import { adoptMembers, callHost } from '../bridge/values.ts';
import { checkFunction, checkOptions, createError, createTypeError } from '../core/errors.ts';
import type { Callback } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { nextTick } from '../loop/tasks.ts';
import { addStubs, defineLazily } from '../core/stubs.ts';
import { PROMISIFIED } from '../core/symbols.ts';
import { format, inspectDefaults } from './console.ts';

const HOST_UTILITIES = `formatWithOptions isDeepStrictEqual types TextEncoder TextDecoder isArray
  stripVTControlCharacters toUSVString getSystemErrorName`;

export function createUtil(): object {
  const real = host.load('util');
  const debuglog = () => Object.assign(() => {}, { enabled: false });
  const util = Object.assign(adoptMembers(real, HOST_UTILITIES.split(/\s+/)), {
    format,
    callbackify,
    inherits,
    debuglog,
    debug: debuglog,
    promisify: Object.assign(promisify, { custom: PROMISIFIED }),
    deprecate,
    getCallSites,
    styleText: (style: 'red', text: string, options?: { validateStream?: boolean }) => {
      const styled = callHost(() => real.styleText(style, text, { validateStream: false }));
      return options?.validateStream === false ? styled : text;
    },
    parseArgs: (config?: object) =>
      callHost(() => real.parseArgs({ args: [...host.args], ...config })),
  });
  defineLazily(util, 'inspect', createInspect);
  return addStubs('util', util, real);
}

/** The program gets its own default options, because the host's are shared. */
function createInspect(): object {
  const real = host.load('util').inspect;
  const inspect = (value: unknown, options?: unknown, depth?: number | null, colors?: boolean) => {
    const given = typeof options === 'object' ? options : { showHidden: Boolean(options) };
    const all = { ...inspectDefaults, ...given, ...(depth === undefined ? {} : { depth }) };
    return callHost(() => real(value, colors === undefined ? all : { ...all, colors }));
  };
  Object.assign(inspectDefaults, real.defaultOptions);
  Object.defineProperty(inspect, 'defaultOptions', {
    get: () => inspectDefaults,
    set(options) {
      checkOptions(options);
      Object.assign(inspectDefaults, options);
    },
  });
  return Object.assign(inspect, adoptMembers(real, ['custom', 'colors', 'styles']));
}

function promisify(original: unknown): unknown {
  checkFunction(original, 'original');
  const custom: unknown = Reflect.get(original, PROMISIFIED);
  if (custom) {
    checkFunction(custom, 'util.promisify.custom');
    return Object.defineProperty(custom, PROMISIFIED, { value: custom, configurable: true });
  }
  const promisified = function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      const done: Callback = (error, value) => (error ? reject(error) : resolve(value));
      original.call(this, ...args, done);
    });
  };
  Object.setPrototypeOf(promisified, Object.getPrototypeOf(original));
  Object.defineProperty(promisified, PROMISIFIED, { value: promisified, configurable: true });
  return Object.defineProperties(promisified, Object.getOwnPropertyDescriptors(original));
}

function callbackify(original: (...args: unknown[]) => Promise<unknown>): Callback {
  checkFunction(original, 'original');
  function callbackified(this: unknown, ...args: unknown[]): void {
    const last = args.pop();
    checkFunction(last, 'last argument');
    const done = last.bind(this);
    original.apply(this, args).then(
      (value) => nextTick(done, null, value),
      (reason: unknown) => nextTick(done, reason || createFalsyError(reason)),
    );
  }
  return Object.defineProperties(callbackified, {
    ...Object.getOwnPropertyDescriptors(original),
    name: { value: `${original.name}Callbackified` },
    length: { value: original.length + 1 },
  });
}

function createFalsyError(reason: unknown): Error {
  const error = createError('ERR_FALSY_VALUE_REJECTION', 'Promise was rejected with falsy value');
  return Object.assign(error, { reason });
}

function deprecate(original: Callback, message: string, code?: string): Callback {
  let hasWarned = false;
  const warn = () => {
    if (!hasWarned) process.emitWarning(message, 'DeprecationWarning', code);
    hasWarned = true;
  };
  return new Proxy(original, {
    apply: (...args) => (warn(), Reflect.apply(...args)),
    construct: (...args) => (warn(), Reflect.construct(...args)),
  });
}

/** Loggers such as Pino call it wherever it exists. */
function getCallSites(frameCount = 10): object[] {
  const stack = new Error().stack ?? '';
  const frames = [...stack.matchAll(/^ {4}at (?:(.*?) \()?(.+):(\d+):(\d+)\)?$/gm)];
  return frames.slice(0, frameCount).map(([, functionName = '', file, line, column]) => ({
    functionName,
    scriptId: '0',
    scriptName: `/program/${file}`,
    lineNumber: Number(line),
    column: Number(column),
    columnNumber: Number(column),
  }));
}

function inherits(child: Callback, parent: Callback | undefined): void {
  if (parent?.prototype === undefined)
    throw createTypeError('superCtor', 'of type function', parent);
  Object.defineProperty(child, 'super_', { value: parent, writable: true, configurable: true });
  Object.setPrototypeOf(child.prototype, parent.prototype);
}
