/** `node:assert`. The host makes all comparisons. */
import { adopt, AssertionError } from '../bridge/values.ts';
import { createError, createTypeError, isFunction } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { addStubs } from '../core/stubs.ts';

const HOST_ASSERTIONS = `equal notEqual strictEqual notStrictEqual deepEqual notDeepEqual match
  deepStrictEqual notDeepStrictEqual partialDeepStrictEqual doesNotMatch throws doesNotThrow
  ifError`;

export function createAssert(): object {
  const real = host.load('assert');
  const strict = createAssertions(real.strict);
  return Object.assign(createAssertions(real), { strict: Object.assign(strict, { strict }) });
}

function createAssertions(real: object): object {
  const call = (name: string, ...args: unknown[]) => adopt(Reflect.get(real, name))(...args);
  // The host's `ok` would read the calling file to quote the expression.
  const ok = (value: unknown, message?: string | Error) => {
    if (value) return;
    if (message instanceof Error) throw message;
    const details = { generatedMessage: !message, actual: value, expected: true, operator: '==' };
    const text = message ?? 'The expression evaluated to a falsy value';
    throw new AssertionError({ message: text, ...details });
  };
  const settle =
    (name: string) =>
    async (work: unknown, ...args: unknown[]) => {
      const [outcome] = await Promise.allSettled([toPromise(work)]);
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
  const names = HOST_ASSERTIONS.split(/\s+/).filter((name) => name in real);
  Object.assign(ok, Object.fromEntries(names.map((name) => [name, forward(name)])), {
    ok,
    AssertionError,
    rejects: settle('throws'),
    doesNotReject: settle('doesNotThrow'),
    fail(message: string | Error = 'Failed') {
      if (message instanceof Error) throw message;
      throw Object.assign(new AssertionError({ message }), { operator: 'fail' });
    },
  });
  return addStubs('assert', ok, real);
}

function toPromise(work: unknown): unknown {
  const result = isFunction(work) ? work() : work;
  if (isFunction(Object(result).then)) return result;
  if (!isFunction(work)) throw createTypeError('promiseFn', 'a function or a promise', work);
  throw createError('ERR_INVALID_RETURN_VALUE', 'The function must return a promise.', TypeError);
}
