/** `performance`, on the virtual clock. */
import { structuredClone } from '../bridge/clone.ts';
import { checkNumber, createError, createMissingError, isObject, toText } from '../core/errors.ts';
import { DOMException } from '../events/dom-exception.ts';
import { EventTarget } from '../events/event-target.ts';
import { clock, readUptimeMillis } from '../loop/clock.ts';
import { refuseMembers } from '../core/stubs.ts';

type Mark = string | number | undefined;

interface Entry {
  readonly name: string;
  readonly entryType: 'mark' | 'measure';
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

interface Span {
  readonly start?: Mark;
  readonly end?: Mark;
  readonly duration?: number;
  readonly detail?: unknown;
}

const UNSUPPORTED = `clearResourceTimings() eventLoopUtilization() markResourceTiming() timerify()
  setResourceTimingBufferSize() toJSON() nodeTiming onresourcetimingbufferfull`;

export function createPerformance(): object {
  refuseMembers('performance', Performance.prototype, UNSUPPORTED);
  return new Performance();
}

class Performance extends EventTarget {
  #entries: Entry[] = [];
  readonly #marks = new Map<string, number>();
  readonly #read = readUptimeMillis;

  get timeOrigin(): number {
    return clock.startedAtMillis;
  }

  /** It throws without its receiver, as Node's does. */
  now(): number {
    return this.#read();
  }

  mark(...args: [name?: unknown, options?: { startTime?: number; detail?: unknown }]): Entry {
    if (args.length === 0) throw createMissingError('name');
    const name = toText(args[0]);
    const startTime = checkTime(args[1]?.startTime ?? this.now());
    this.#marks.set(name, startTime);
    return this.#add({ name, entryType: 'mark', startTime, duration: 0, detail: args[1]?.detail });
  }

  measure(name: string, first?: Mark | Span, last?: Mark): Entry {
    const span: Span = isObject(first) ? first : { start: first };
    const { start, end = last, duration, detail } = span;
    const hasBounds = isObject(first) && (start !== undefined || span.end !== undefined);
    const hasAll = start !== undefined && span.end !== undefined && duration !== undefined;
    if (hasAll || (hasBounds && last !== undefined)) {
      const message = 'The options give too many of start, end and duration';
      throw createError('ERR_PERFORMANCE_MEASURE_INVALID_OPTIONS', message, TypeError);
    }
    const length = hasBounds ? duration : undefined;
    let startTime = this.#findTime(start);
    let endTime = this.#findTime(end);
    if (length !== undefined && startTime !== undefined) endTime = startTime + length;
    endTime ??= this.now();
    startTime ??= length === undefined ? 0 : endTime - length;
    const entryType = 'measure';
    return this.#add({ name, entryType, startTime, duration: endTime - startTime, detail });
  }

  getEntries(): Entry[] {
    return this.#entries.toSorted((a, b) => a.startTime - b.startTime);
  }

  getEntriesByType(type: string): Entry[] {
    return this.getEntries().filter(({ entryType }) => entryType === type);
  }

  getEntriesByName(name: unknown, type?: string): Entry[] {
    const entries = type === undefined ? this.getEntries() : this.getEntriesByType(type);
    return entries.filter((entry) => entry.name === toText(name));
  }

  clearMarks(name?: unknown): void {
    if (name === undefined) this.#marks.clear();
    else this.#marks.delete(toText(name));
    this.#clear('mark', name);
  }

  clearMeasures(name?: unknown): void {
    this.#clear('measure', name);
  }

  #clear(type: string, name: unknown): void {
    const isNamed = (entry: Entry) => name === undefined || entry.name === toText(name);
    this.#entries = this.#entries.filter((entry) => entry.entryType !== type || !isNamed(entry));
  }

  #add(fields: Entry): Entry {
    const entry = { ...fields, detail: structuredClone(fields.detail ?? null) };
    Object.defineProperty(entry, 'toJSON', { value: () => ({ ...entry }) });
    this.#entries.push(entry);
    return entry;
  }

  #findTime(mark: Mark): number | undefined {
    if (mark === undefined) return undefined;
    if (typeof mark === 'number') return checkTime(mark);
    const time = this.#marks.get(toText(mark));
    if (time !== undefined) return time;
    throw new DOMException(`The "${mark}" performance mark has not been set`, 'SyntaxError');
  }
}

function checkTime(time: unknown): number {
  checkNumber(time, 'startTime');
  if (time >= 0) return time;
  const message = `${time} is not a valid timestamp`;
  throw createError('ERR_PERFORMANCE_INVALID_TIMESTAMP', message, TypeError);
}
