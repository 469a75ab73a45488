/** `console` and `new Console`. */
import type { InspectOptions } from 'node:util';
import { callHost } from '../bridge/values.ts';
import { createError, isFunction, toText } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { readUptimeMillis } from '../loop/clock.ts';
import { stderr, stdout } from '../streams/standard.ts';
import { refuseMembers } from '../core/stubs.ts';

interface Sink {
  write(text: string): unknown;
}

interface Options {
  readonly stdout: Sink;
  readonly stderr?: Sink | undefined;
  readonly inspectOptions?: InspectOptions;
  readonly groupIndentation?: number;
  readonly colorMode?: boolean | 'auto';
}

type Print = (...args: unknown[]) => void;

/** The program's `util.inspect.defaultOptions`, which the console also follows. */
export const inspectDefaults: InspectOptions = {};

export function createGlobalConsole(): object {
  const console = Object.assign(createMethods({ stdout, stderr }), { Console, _stdout: stdout });
  refuseMembers('console', console, 'context() createTask()');
  return Object.assign(console, { _stderr: stderr });
}

export function format(...args: unknown[]): string {
  return formatWith(undefined, args);
}

function formatWith(options: InspectOptions | undefined, args: unknown[]): string {
  const isText = args.every((one) => typeof one === 'string');
  if (isText && (args.length === 1 || !args[0]?.includes('%'))) return args.join(' ');
  const all = { ...inspectDefaults, ...options };
  return callHost(() => host.load('util').formatWithOptions(all, ...args));
}

/** It is a function, because Node allows a call without `new`. */
function Console(this: object | undefined, first: Sink | Options, second?: Sink): object {
  const options = first && 'write' in first ? { stdout: first, stderr: second } : first;
  if (!isFunction(Object(options?.stdout).write)) {
    const message = 'Console expects a writable stream instance for stdout';
    throw createError('ERR_CONSOLE_WRITABLE_STREAM', message, TypeError);
  }
  const methods = createMethods(options);
  if (!(this instanceof Console)) return methods;
  // A subclass keeps its own methods, and reaches these through `super`.
  for (const [name, method] of Object.entries(methods)) {
    Reflect.set(Console.prototype, name, function (this: object, ...args: unknown[]) {
      return Reflect.get(consoles.get(this) ?? methods, name)(...args);
    });
    const isOwn = Object.getPrototypeOf(this) === Console.prototype;
    Reflect.set(this, name, isOwn ? method : Reflect.get(this, name).bind(this));
  }
  consoles.set(this, methods);
  return this;
}

const consoles = new WeakMap<object, object>();

function createMethods(options: Options): object {
  const { groupIndentation = 2, colorMode, inspectOptions } = options;
  const style = colorMode === true ? { ...inspectOptions, colors: true } : inspectOptions;
  let indent = '';
  const printTo =
    (sink: Sink): Print =>
    (...args) => {
      const [first] = args;
      const text = args.length === 1 && typeof first === 'string' ? first : formatWith(style, args);
      sink.write(`${indent === '' ? text : indent + text.replaceAll('\n', `\n${indent}`)}\n`);
    };
  const log = printTo(options.stdout);
  const error = printTo(options.stderr ?? options.stdout);
  const group: Print = (...args) => {
    if (args.length > 0) log(...args);
    indent += ' '.repeat(groupIndentation);
  };
  // Node does nothing either, without a terminal or an inspector.
  const ignore = () => {};
  return {
    log,
    info: log,
    debug: log,
    dirxml: log,
    error,
    warn: error,
    group,
    groupCollapsed: group,
    groupEnd: () => void (indent = indent.slice(groupIndentation)),
    clear: ignore,
    profile: ignore,
    profileEnd: ignore,
    timeStamp: ignore,
    ...createCounters(log),
    dir(value: unknown, given?: object) {
      const all = { ...inspectDefaults, customInspect: false, ...style, ...given };
      log(callHost(() => host.load('util').inspect(value, all)));
    },
    trace: (...args: unknown[]) =>
      error(Object.assign(new Error(format(...args)), { name: 'Trace' }).stack),
    assert(condition: unknown, ...args: unknown[]) {
      if (!condition) error(`Assertion failed${args.length > 0 ? `: ${format(...args)}` : ''}`);
    },
    table: (data: unknown, columns?: string[]) => log(drawTable(data, columns)),
  };
}

function createCounters(log: Print): object {
  const counts = new Map<string, number>();
  const starts = new Map<string, number>();
  const timeLog = (label: unknown = 'default', ...args: unknown[]) => {
    const start = starts.get(toText(label));
    if (start === undefined) return process.emitWarning(`No such label '${toText(label)}'`);
    const millis = readUptimeMillis() - start;
    const time = millis < 1000 ? `${+millis.toFixed(3)}ms` : `${(millis / 1000).toFixed(3)}s`;
    log('%s: %s', label, time, ...args);
  };
  return {
    count(given: unknown = 'default') {
      const label = toText(given);
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label: unknown = 'default') => void counts.delete(toText(label)),
    time(label: unknown = 'default') {
      if (!starts.has(toText(label))) starts.set(toText(label), readUptimeMillis());
    },
    timeLog,
    timeEnd(label: unknown = 'default') {
      timeLog(label);
      starts.delete(toText(label));
    },
  };
}

function drawTable(data: unknown, columns: string[] | undefined): string {
  let text = '';
  const sink = { write: (part: string) => (text += part) };
  const options = { stdout: sink, ignoreErrors: false, colorMode: false };
  callHost(
    () => void Reflect.construct(host.load('console').Console, [options]).table(data, columns),
  );
  return text.replace(/\n$/, '');
}
