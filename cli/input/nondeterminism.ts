/** Interception of the platform's clocks and random numbers, which no replay can repeat. */
import nodeCrypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

export interface NondeterministicCall {
  /** As a programmer writes it: `Math.random`, `new Date()`. */
  readonly name: string;
  readonly reads: 'clock' | 'random';
  /** The callers, innermost first. */
  readonly stack: readonly NodeJS.CallSite[];
}

type Callable = (...args: unknown[]) => unknown;

/** A rule and its helpers are at most this many calls deep. */
const STACK_DEPTH = 100;

const NODE_RANDOM = ['randomUUID', 'randomBytes', 'randomInt', 'randomFill', 'randomFillSync'];

/**
 * Patches this thread's globals permanently. References that were taken earlier are not affected.
 * @param inspect runs before each call, and throws to forbid it
 */
export function interceptNondeterminism(inspect: (call: NondeterministicCall) => void): void {
  const intercept = (
    holder: object,
    owner: string,
    key: string,
    reads: 'clock' | 'random',
  ): void => {
    const apply = (target: Callable, _self: unknown, args: unknown[]): unknown => {
      inspect({ name: `${owner}.${key}`, reads, stack: captureStack(apply) });
      return Reflect.apply(target, holder, args);
    };
    replace(holder, key, new Proxy(Reflect.get(holder, key) as Callable, { apply }));
  };
  intercept(Math, 'Math', 'random', 'random');
  for (const key of ['randomUUID', 'getRandomValues']) intercept(crypto, 'crypto', key, 'random');
  for (const key of NODE_RANDOM) intercept(nodeCrypto, 'crypto', key, 'random');
  intercept(Date, 'Date', 'now', 'clock');
  intercept(performance, 'performance', 'now', 'clock');
  intercept(process.hrtime, 'process.hrtime', 'bigint', 'clock');
  for (const key of ['hrtime', 'uptime']) intercept(process, 'process', key, 'clock');
  replace(globalThis, 'Date', interceptDate(inspect));
  syncBuiltinESMExports();
}

/** `new Date(2012, 5, 12)` and `Date.UTC` are deterministic. Only the current time is not. */
function interceptDate(inspect: (call: NondeterministicCall) => void): DateConstructor {
  const construct = (target: DateConstructor, args: unknown[], newTarget: Callable): object => {
    if (args.length === 0) {
      inspect({ name: 'new Date()', reads: 'clock', stack: captureStack(construct) });
    }
    return Reflect.construct(target, args, newTarget) as object;
  };
  const apply = (target: DateConstructor): string => {
    inspect({ name: 'Date()', reads: 'clock', stack: captureStack(apply) });
    return target();
  };
  return new Proxy(Date, { construct, apply });
}

/** Returns a function's callers as V8 call sites, because formatting a stack as text is slow. */
function captureStack(below: (...args: never[]) => unknown): readonly NodeJS.CallSite[] {
  const { stackTraceLimit, prepareStackTrace } = Error;
  const holder = { stack: [] };
  Error.stackTraceLimit = STACK_DEPTH;
  Error.prepareStackTrace = (_, calls) => calls;
  Error.captureStackTrace(holder, below);
  const { stack } = holder;
  Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  return stack;
}

function replace(holder: object, key: string, value: unknown): void {
  Object.defineProperty(holder, key, { value, configurable: true, writable: true });
}
