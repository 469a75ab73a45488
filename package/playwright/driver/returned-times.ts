/**
 * Times without a unit. A number is right if the fixture returned it, as `now` or `begun`. A test's
 * own `500` can equal such a time by chance, and only the text of the call tells the two apart.
 */
import { readFileSync } from 'node:fs';
import { formatTime, type Micros } from '../../../sim-core/base/time.ts';
import type { Operation, Time } from './scenario-types.ts';

/** The method that the test has called. */
type Method = (...args: never[]) => unknown;

export class ReturnedTimes {
  private readonly times = new Set<Micros>();
  private readonly files = new Map<string, string>();

  add(time: Micros): void {
    this.times.add(time);
  }

  addOperations(operations: readonly Operation[]): void {
    for (const { begun, ended } of operations) this.times.add(begun).add(ended ?? begun);
  }

  /** Says why a time may not mean what the test intends, or returns null. */
  findDoubt(time: Time, method: Method): string | null {
    if (typeof time !== 'number' || time === 0) return null;
    // The moments just before and after an event need no unit either.
    const isReturned = [-1, 0, 1].some((offset) => this.times.has(time + offset));
    if (isReturned && !this.isWrittenOut(time, method)) return null;
    return (
      `The time ${time} has no unit, so it counts microseconds and means ${formatTime(time)}. ` +
      `Write '${time}ms' or '${time}us'. For a computed time, write \`\${time}us\`.`
    );
  }

  /** True if the call in progress has this number as a literal, or as a constant of its file. */
  private isWrittenOut(time: number, method: Method): boolean {
    const holder = { stack: '' };
    Error.captureStackTrace(holder, method);
    const [, path, line, column] = FRAME.exec(holder.stack.split('\n')[1] ?? '') ?? [];
    if (path === undefined) return false;
    const text = this.readFile(path);
    const lines = text.split('\n').slice(Number(line) - 1);
    const [, argument] = TIME_ARGUMENT.exec(lines.join('\n').slice(Number(column) - 1)) ?? [];
    if (argument === undefined) return false;
    const constant = [...text.matchAll(CONSTANT)].find(([, name]) => name === argument);
    return Number((constant?.[2] ?? argument).replaceAll('_', '')) === time;
  }

  private readFile(path: string): string {
    const location = path.startsWith('file:') ? new URL(path) : path;
    const text = this.files.get(path) ?? readFileSync(location, 'utf8');
    this.files.set(path, text);
    return text;
  }
}

/** A frame of a stack trace in a file. Evaluated code has none. */
const FRAME = /^\s*at (?!eval )(?:[^(]* \()?((?:file:|\/|[A-Z]:\\).*):(\d+):(\d+)\)?$/;
/** A call up to its time, which counts only if it is a single number or name. */
const CALL = /(?:advanceTo\(|nodeState(?:<.*?>)?\([^,()]*,|open\([^;]*?\b(?:until|ends):)/;
const TIME_ARGUMENT = new RegExp(`^[\\w$.\\s]*?${CALL.source}\\s*([\\w$]+)\\s*[,)}]`);
const CONSTANT = /\bconst ([\w$]+)(?:: \w+)? = (\d[\d_e]*) *(?:;|$)/gm;
