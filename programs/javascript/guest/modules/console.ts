/** `console` and `new Console`. */
import { callHost } from '../bridge/values.ts';
import { host } from '../host.ts';
import { readUptimeMillis } from '../loop/clock.ts';
import { stderr, stdout } from '../streams/standard.ts';

interface Sink {
  write(text: string): unknown;
}

interface Options {
  readonly stdout: Sink;
  readonly stderr?: Sink | undefined;
}

type Print = (...args: unknown[]) => void;

export function createGlobalConsole(): object {
  return Object.assign(createMethods(stdout, stderr), { Console });
}

export function format(...args: unknown[]): string {
  const isText = args.every((one) => typeof one === 'string');
  if (isText && (args.length === 1 || !args[0]?.includes('%'))) return args.join(' ');
  return callHost(() => host.load('util').format(...args));
}

/** It is a function, because Node allows a call without `new`. */
function Console(this: object | undefined, first: Sink | Options, second?: Sink): object {
  const options = 'write' in first ? { stdout: first, stderr: second } : first;
  const methods = createMethods(options.stdout, options.stderr ?? options.stdout);
  return this instanceof Console ? Object.assign(this, methods) : methods;
}

function createMethods(output: Sink, errors: Sink): object {
  let indent = '';
  const printTo =
    (sink: Sink): Print =>
    (...args) => {
      const text = args.length === 1 && typeof args[0] === 'string' ? args[0] : format(...args);
      sink.write(`${indent === '' ? text : text.replace(/^/gm, indent)}\n`);
    };
  const log = printTo(output);
  const error = printTo(errors);
  const group: Print = (...args) => {
    if (args.length > 0) log(...args);
    indent += '  ';
  };
  const ignore = () => {};
  return {
    ...{ log, info: log, debug: log, dirxml: log, error, warn: error },
    ...{ group, groupCollapsed: group, groupEnd: () => void (indent = indent.slice(2)) },
    ...{ clear: ignore, profile: ignore, profileEnd: ignore, timeStamp: ignore },
    ...createCounters(log),
    dir: (value: unknown, options?: object) =>
      log(callHost(() => host.load('util').inspect(value, { customInspect: false, ...options }))),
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
  const timeLog = (label = 'default', ...args: unknown[]) => {
    const start = starts.get(label);
    if (start !== undefined)
      log('%s: %sms', label, Number((readUptimeMillis() - start).toFixed(3)), ...args);
  };
  return {
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      log(`${label}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
    time: (label = 'default') => void starts.set(label, readUptimeMillis()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      starts.delete(label);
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
