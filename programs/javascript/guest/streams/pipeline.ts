/** `stream.pipeline`, whose stages are streams, iterables and functions of iterables. */
import { checkFunction, isFunction, isObject } from '../errors.ts';
import { nextTick } from '../loop/tasks.ts';
import { isStandardStream, Readable } from './readable.ts';
import { Stream, whenFinished, type Done } from './stream.ts';
import type { Writable } from './writable.ts';

export function pipeline(...args: unknown[]): unknown {
  const callback = args.pop();
  checkFunction(callback, 'callback');
  const stages: unknown[] = args.length === 1 && Array.isArray(args[0]) ? args[0] : args;
  const streams: Stream[] = [];
  let isSettled = false;
  const settle: Done = (error, value) => {
    if (isSettled) return;
    isSettled = true;
    if (error) for (const one of streams) if (!isStandardStream(one)) one.destroy();
    nextTick(callback, error, value);
  };
  let previous: unknown;
  for (const [index, stage] of stages.entries()) {
    const isLast = index === stages.length - 1;
    const current = isFunction(stage) ? stage(previous) : stage;
    if (isLast && current instanceof Promise) {
      current.then((value) => settle(undefined, value), settle);
      break;
    }
    const stream = current instanceof Stream ? current : toReadable(current);
    streams.push(stream);
    if (previous instanceof Readable && !isFunction(stage)) {
      // A stage after the first is the program's input, and fails in `write` if it is not writable.
      previous.pipe(stream as Writable);
      if (isLast && isStandardStream(stream)) previous.once('end', () => settle());
    }
    if (isLast && isFunction(stage) && stream instanceof Readable) stream.resume();
    const sides = { readable: !isLast || isFunction(stage), writable: index > 0 };
    whenFinished(stream, sides, (error) => (error || isLast) && settle(error));
    previous = stream;
  }
  return previous;
}

function toReadable(source: unknown): Readable {
  const isIterable = (value: unknown): value is Iterable<unknown> =>
    typeof value === 'string' ||
    (isObject(value) && (Symbol.iterator in value || Symbol.asyncIterator in value));
  if (!isIterable(source)) throw new TypeError('A stage must be a stream or an iterable.');
  return Readable.from(source);
}
