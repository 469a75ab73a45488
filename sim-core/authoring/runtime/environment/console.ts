/** The `console` of a protocol. What it would print becomes a note, which changes no run. */
import { formatData, pack } from '../../program/data.ts';
import { show } from './show.ts';
import { guards } from './guards.ts';

/** Each step has its own `guards.log`, and so its own counts: a step must not remember another. */
const COUNTS = new WeakMap<object, Map<string, number>>();

const SILENT = ['clear', 'groupEnd', 'profile', 'profileEnd', 'timeStamp'];

export const CONSOLE: Readonly<Record<string, (...values: unknown[]) => void>> = {
  ...Object.fromEntries(SILENT.map((name) => [name, () => {}])),
  log,
  info: log,
  warn: log,
  error: log,
  debug: log,
  dirxml: log,
  group: logLabel,
  groupCollapsed: logLabel,
  dir: (value) => log(value),
  table: (rows) => log(rows),
  trace: (...values) => logAfter('Trace', values),
  assert(condition, ...values) {
    if (!condition) logAfter('Assertion failed', values);
  },
  count(label = 'default') {
    const counts = getCounts();
    const name = String(label);
    counts.set(name, (counts.get(name) ?? 0) + 1);
    logAfter(name, [counts.get(name)]);
  },
  countReset: (label = 'default') => void getCounts().delete(String(label)),
  // Reading a clock would change the run. The diagram shows the time between the notes.
  time: (label = 'default') => logAfter(String(label), ['starts']),
  timeLog: (label = 'default', ...values) => logAfter(String(label), values),
  timeEnd: (label = 'default') => logAfter(String(label), ['ends']),
};

export function formatLogged(value: unknown): string {
  try {
    return typeof value === 'string' ? value : formatData(pack(value, ''));
  } catch {
    return show(value);
  }
}

function log(...values: unknown[]): void {
  guards.log?.(formatLine(values));
}

function logLabel(...values: unknown[]): void {
  if (values.length > 0) log(...values);
}

function logAfter(prefix: string, values: readonly unknown[]): void {
  guards.log?.(values.length === 0 ? prefix : `${prefix}: ${formatLine(values)}`);
}

/** Puts values in the places of `%s` and the like, and the remaining values after the text. */
function formatLine(values: readonly unknown[]): string {
  const [first, ...rest] = values;
  if (typeof first !== 'string' || rest.length === 0) return values.map(formatLogged).join(' ');
  const text = first.replace(/%[%cdfijOos]/g, (place) => {
    if (place === '%%') return '%';
    if (rest.length === 0) return place;
    const value = formatLogged(rest.shift());
    if (place === '%i') return String(Number.parseInt(value, 10));
    return place === '%c' ? '' : value;
  });
  return [text, ...rest.map(formatLogged)].join(' ');
}

function getCounts(): Map<string, number> {
  const step = guards.log ?? {};
  const counts = COUNTS.get(step) ?? new Map<string, number>();
  COUNTS.set(step, counts);
  return counts;
}
