/**
 * A sandbox in QuickJS. The code inside can call one function of the host, which returns what a
 * claim reads. Each call starts from a snapshot of the memory, so nothing survives it: nodes cannot
 * share data, a crash loses all that is not durable, and a call that is stopped does no damage.
 * Only the calls of a session continue in the memory that the previous one has left.
 */
import type { QuickJSHandle } from 'quickjs-emscripten-core';
import type { Reader, Sandbox } from '../sim-core/authoring/isolated/sandbox.ts';
import type { CompiledSource } from '../sim-core/authoring/source/link.ts';
import { Hash64 } from '../sim-core/base/hash.ts';
import { err, ok, type Result } from '../sim-core/base/result.ts';
import { MEMORY_BYTES, type Engine, type Snapshot } from './engine.ts';
import { HAS_LARGE_STACK } from './large-stack.ts';

/** Amounts of fuel. QuickJS uses about 200 million units in a second. */
export interface FuelLimits {
  readonly perCall: number;
  readonly total: number;
}

const MAX_REPLY_LENGTH = 1_000_000;
const MAX_KEPT_LENGTH = 30_000_000;
const MAX_SNAPSHOTS = 4;
const MAX_SNAPSHOT_BYTES = 10_000_000;

/** Restoring a snapshot and validating a reply take about as long as this much fuel. */
const FUEL_PER_CALL = 40_000;
const FULL_TANK = 2_000_000_000;

const TOO_LONG = 'The code did not finish within the sandbox’s limit. Is a loop endless?';
const TOO_MUCH = 'The code has used up all the computing that the sandbox allows.';
const TOO_LARGE = `The code ran out of memory. The sandbox has ${MEMORY_BYTES >> 20} MB.`;
const OVERFLOW = exceed('The code overflowed the sandbox’s stack. Is a recursion endless?');

/** XState binds `console.log` when it loads. QuickJS has no other clock or source of chance. */
const PRELUDE = `globalThis.console = { log() {}, warn() {}, error() {} };
  delete globalThis.Date; Math.random = () => 0;`;

/** This version of QuickJS returns a signed number from 32 bits on. */
const CORRECTION = `const { asUintN } = BigInt;
  BigInt.asUintN = (bits, value) => {
    const result = asUintN(bits, value);
    return result < 0n ? result + (1n << BigInt(Math.trunc(bits))) : result;
  };`;

interface LimitedSandbox {
  readonly call: Sandbox;
  /** Does work whose calls have only the limit per call. */
  readonly withoutTotal: <Value>(work: () => Value) => Value;
  readonly getFuelSpent: () => number;
}

/** @param compiled the user's code, from `compileSource` */
export function createSandbox(
  engine: Engine,
  scripts: { readonly guest: string; readonly compiled: CompiledSource },
  limits: FuelLimits,
): Result<LimitedSandbox> {
  const sandbox = new QuickJSSandbox(engine, limits);
  const loaded = sandbox.load(scripts.guest, scripts.compiled);
  if (!loaded.ok) return loaded;
  return ok({
    call: (preparation, request, read, session) =>
      sandbox.call(loaded.value, { preparation, request, read, session }),
    withoutTotal: (work) => sandbox.withoutTotal(work),
    getFuelSpent: () => sandbox.spent,
  });
}

/** The guest's function, and the memory in which it has not been called yet. */
interface Guest {
  readonly serve: QuickJSHandle;
  readonly blank: Snapshot;
}

interface Call {
  readonly preparation: string;
  readonly request: string;
  readonly read: Reader | undefined;
  readonly session: object | undefined;
}

class QuickJSSandbox {
  readonly #engine: Engine;
  readonly #limits: FuelLimits;
  readonly #snapshots = new Map<string, Snapshot>();
  /** The model checker repeats a path that it has found, even if the total is spent by then. */
  readonly #results = new Map<string, Result<string>>();
  readonly #sessions = new WeakMap<object, Snapshot>();
  /** The session that the engine's memory holds. */
  #session: object | null = null;
  #spent = 0;
  #surcharge = 0;
  #total: number;
  #keptLength = 0;
  #read: Reader | undefined;

  constructor(engine: Engine, limits: FuelLimits) {
    this.#engine = engine;
    this.#limits = limits;
    this.#total = limits.total;
  }

  /** The fuel that stands for time, without the price of long replies. */
  get spent(): number {
    return this.#spent - this.#surcharge;
  }

  withoutTotal<Value>(work: () => Value): Value {
    const spent = this.#spent;
    const surcharge = this.#surcharge;
    const total = this.#total;
    this.#total = Infinity;
    try {
      return work();
    } finally {
      this.#spent = spent;
      this.#surcharge = surcharge;
      this.#total = total;
    }
  }

  load(guest: string, compiled: CompiledSource): Result<Guest> {
    const { context } = this.#engine;
    return this.#run(() => {
      const read = context.newFunction('read', (what) => this.#serveRead(what));
      const prelude = compiled.oldRules === '0.2.0' ? PRELUDE : `${PRELUDE}{${CORRECTION}}`;
      const script = `(function () {${prelude}${guest}\nreturn bundle.connect; })()`;
      const connect = context.evalCode(script, 'runtime.js', { type: 'global' }).unwrap();
      const main = context.evalCode(compiled.script, compiled.name, { type: 'global' });
      if (main.error) return this.#describeThrown(main.error);
      const serve = context.callFunction(connect, context.undefined, main.value, read).unwrap();
      return ok({ serve, blank: this.#engine.save() });
    });
  }

  call(guest: Guest, call: Call): Result<string> {
    const { preparation, request, read, session } = call;
    const key = read || session ? '' : hash(preparation + request);
    const known = this.#results.get(key);
    if (this.#spent > (known || session ? 2 : 1) * this.#total) return exceed(TOO_MUCH);
    const result = known ?? this.#compute(guest, call);
    const { length } = result.ok ? result.value : '';
    const surcharge = priceLongReply(length);
    this.#spent += 10 * (request.length + length) + surcharge;
    this.#surcharge += surcharge;
    if (key !== '' && !known) this.#keep(key, result);
    return result;
  }

  /** Without a total, nothing else bounds the memory of the results. */
  #keep(key: string, result: Result<string>): void {
    this.#keptLength += 100 + (result.ok ? result.value.length : 0);
    if (this.#total === Infinity && this.#keptLength > MAX_KEPT_LENGTH) {
      this.#results.clear();
      this.#keptLength = 0;
    }
    this.#results.set(key, result);
  }

  #compute(guest: Guest, { preparation, request, read, session }: Call): Result<string> {
    if (session !== this.#session) {
      if (this.#session) this.#sessions.set(this.#session, this.#engine.save());
      this.#session = null;
      const saved = session && this.#sessions.get(session);
      const snapshot = saved ? ok(saved) : this.#prepare(guest, preparation);
      if (!snapshot.ok) return snapshot;
      this.#read = read;
      if (!session) return this.#askAfter(snapshot.value, guest, request);
      this.#engine.restore(snapshot.value);
    }
    this.#read = read;
    const ask = (): Result<string> => this.#run(() => this.#ask(guest, request));
    const reply = HAS_LARGE_STACK ? this.#engine.withLargeStack(ask) : ask();
    // A call that is stopped may have damaged the memory.
    this.#session = reply.ok ? session : null;
    return reply;
  }

  /** If the host's stack is too small, only a second attempt counts. */
  #askAfter(snapshot: Snapshot, guest: Guest, request: string): Result<string> {
    const spent = this.#spent;
    const attempt = (): Result<string> => {
      this.#spent = spent;
      this.#engine.restore(snapshot);
      return this.#run(() => this.#ask(guest, request));
    };
    const reply = attempt();
    return reply === OVERFLOW && HAS_LARGE_STACK ? this.#engine.withLargeStack(attempt) : reply;
  }

  #prepare(guest: Guest, preparation: string): Result<Snapshot> {
    const known = this.#snapshots.get(preparation);
    if (known) return ok(known);
    this.#read = undefined;
    const reply = this.#askAfter(guest.blank, guest, preparation);
    if (!reply.ok) return reply;
    const snapshot = this.#engine.save();
    if (snapshot.heapBytes > MAX_SNAPSHOT_BYTES) return exceed(TOO_LARGE);
    const [oldest = ''] = this.#snapshots.keys();
    if (this.#snapshots.size === MAX_SNAPSHOTS) this.#snapshots.delete(oldest);
    this.#snapshots.set(preparation, snapshot);
    return ok(snapshot);
  }

  #run<Value>(work: () => Result<Value>): Result<Value> {
    const engine = this.#engine;
    const { perCall } = this.#limits;
    let left = (engine.fuel = perCall);
    try {
      const result = work();
      left = engine.fuel;
      return result;
    } catch (error) {
      // The module has trapped, or the host's stack has overflowed.
      left = engine.fuel;
      engine.recover();
      if (left < 0) return exceed(TOO_LONG);
      return /stack|recursion/i.test(String(error)) ? OVERFLOW : exceed(TOO_LARGE);
    } finally {
      this.#spent += FUEL_PER_CALL + perCall - left;
    }
  }

  #ask({ serve }: Guest, request: string): Result<string> {
    const { context } = this.#engine;
    if (request.length > 2 * MAX_REPLY_LENGTH) return exceed(TOO_LARGE);
    const argument = context.newString(request);
    const reply = context.callFunction(serve, context.undefined, argument);
    if (reply.error) return this.#describeThrown(reply.error);
    const text = context.typeof(reply.value) === 'string' ? context.getString(reply.value) : '';
    if (text.length > MAX_REPLY_LENGTH) return exceed('The code returned over 1 MB in one step.');
    // In a session, no snapshot frees these.
    if (this.#session) for (const handle of [argument, reply.value]) handle.dispose();
    return ok(text);
  }

  /** A trap must not occur inside a function of the host, so the meter is off meanwhile. */
  #serveRead(what: QuickJSHandle | undefined): QuickJSHandle {
    const engine = this.#engine;
    const { context, fuel } = engine;
    engine.fuel = FULL_TANK;
    const isNumber = what !== undefined && context.typeof(what) === 'number';
    const text = (isNumber && this.#read?.(context.getNumber(what))) || 'null';
    const result = context.newString(text.length > 2 * MAX_REPLY_LENGTH ? '' : text);
    engine.fuel = Math.max(0, fuel - 10 * text.length - 1000);
    return result;
  }

  /** The runtime catches the code's own errors, unless it has no memory left or is damaged. */
  #describeThrown(error: QuickJSHandle): Result<never> {
    const text = this.#engine.context.getString(error);
    if (/^$|^null$|out of memory/.test(text)) return exceed(TOO_LARGE);
    const thrown = text.slice(0, 200).replace(/\p{Cc}/gu, ' ');
    return err(`The code failed in the sandbox. ${thrown}`, { code: 'exception' });
  }
}

function exceed(limit: string): Result<never> {
  return err(limit, { code: 'sandbox-limit' });
}

/** The host keeps replies, so the high price of a long one bounds the host's memory. */
function priceLongReply(length: number): number {
  return 250 * Math.max(0, length - 2000);
}

function hash(text: string): string {
  const hasher = new Hash64();
  hasher.text(text);
  return hasher.digest();
}
