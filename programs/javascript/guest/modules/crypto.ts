/** `node:crypto` and the global `crypto`: seeded random numbers, and the host's hashes. */
import { getBuffer } from '../bridge/buffer.ts';
import { adoptMembers, callHost } from '../bridge/values.ts';
import { checkFunction, checkRange, createError, createRangeError } from '../core/errors.ts';
import { createTypeError, isFunction } from '../core/errors.ts';
import { DOMException } from '../events/dom-exception.ts';
import { host } from '../core/host.ts';
import { setImmediate } from '../loop/immediates.ts';
import { drawWord, random } from '../core/random.ts';
import { addStubs, inheritRefusals, inheritStubs, refuseMembers } from '../core/stubs.ts';

type Bytes = ArrayBufferView | ArrayBuffer;

const HOST_FUNCTIONS = ['hash', 'timingSafeEqual', 'pbkdf2Sync', 'scryptSync', 'getHashes'];
const MAX_RANDOM_VALUES = 65_536;

let webCrypto: { readonly subtle: object } | undefined;

export function getWebCrypto(): { readonly subtle: object } {
  const check = (receiver: unknown) => {
    if (receiver !== webCrypto)
      throw createError('ERR_INVALID_THIS', 'Value of "this" must be of type Crypto', TypeError);
  };
  const members = {
    subtle: inheritStubs('subtle', { digest }, (key) => key in host.load('crypto').subtle),
    randomUUID(): string {
      check(this);
      return randomUUID();
    },
    getRandomValues(view: ArrayBufferView): ArrayBufferView {
      check(this);
      return getRandomValues(view);
    },
  };
  return (webCrypto ??= members);
}

export function createCrypto(): object {
  const real = host.load('crypto');
  const randomBytes = allowCallback((size: unknown) => {
    checkRange(size, 'size', 0, 2 ** 31 - 1);
    return fill(getBuffer().alloc(size));
  });
  const webcrypto = getWebCrypto();
  const crypto = Object.assign(adoptMembers(real, HOST_FUNCTIONS), {
    webcrypto,
    subtle: webcrypto.subtle,
    randomUUID,
    getRandomValues,
    randomBytes,
    pseudoRandomBytes: randomBytes,
    prng: randomBytes,
    rng: randomBytes,
    randomFillSync: fill,
    randomFill(...args: unknown[]) {
      checkFunction(args.at(-1), 'callback');
      allowCallback(fill)(...args);
    },
    randomInt: allowCallback(randomInt),
    createHash: (...args: [string]) => new Hash(() => real.createHash(...args)),
    createHmac: (...args: [string, string]) => new Hash(() => real.createHmac(...args)),
  });
  refuseMembers('crypto', crypto, 'fips');
  inheritRefusals('Hash', Hash.prototype, () => host.load('stream').Transform.prototype);
  return addStubs('crypto', crypto, real);
}

/** The offset and the size count the target's elements. */
function fill<Target extends Bytes>(target: Target, offset = 0, size?: number): Target {
  if (!ArrayBuffer.isView(target) && !(target instanceof ArrayBuffer))
    throw createTypeError('buf', 'an instance of ArrayBuffer or ArrayBufferView', target);
  const width = Number(Reflect.get(target, 'BYTES_PER_ELEMENT') ?? 1);
  const length = target.byteLength / width;
  checkRange(offset, 'offset', 0, length);
  if (size !== undefined) checkRange(size, 'size', 0, length - offset);
  const end = size === undefined ? length : offset + size;
  const bytes = toBytes(target).subarray(offset * width, end * width);
  for (let n = 0; n < bytes.length; n++) bytes[n] = drawWord();
  return target;
}

function getRandomValues(view: ArrayBufferView): ArrayBufferView {
  if (!ArrayBuffer.isView(view) || !/int/i.test(Reflect.get(view, Symbol.toStringTag))) {
    const message = 'The data argument must be an integer-type TypedArray';
    throw new DOMException(message, 'TypeMismatchError');
  }
  if (view.byteLength > MAX_RANDOM_VALUES)
    throw new DOMException('The requested length exceeds 65,536 bytes', 'QuotaExceededError');
  return fill(view);
}

function toBytes(source: Bytes): Uint8Array {
  if (!ArrayBuffer.isView(source)) return new Uint8Array(source);
  return new Uint8Array(source.buffer, source.byteOffset, source.byteLength);
}

function randomUUID(): string {
  const hex = (word: number) => (word >>> 0).toString(16).padStart(8, '0');
  const first = hex(drawWord());
  const version = hex((drawWord() & 0xffff0fff) | 0x4000);
  const variant = hex((drawWord() & 0x3fffffff) | 0x80000000);
  const middle = `${version.slice(0, 4)}-${version.slice(4)}-${variant.slice(0, 4)}`;
  return `${first}-${middle}-${variant.slice(4)}${hex(drawWord())}`;
}

function randomInt(first: number, second?: number): number {
  const min = second === undefined ? 0 : first;
  const max = second === undefined ? first : second;
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max))
    throw createError('ERR_INVALID_ARG_TYPE', 'The bounds must be safe integers.', TypeError);
  if (max <= min || max - min >= 2 ** 48)
    throw createRangeError('max', `greater than ${min}, by less than 2 ** 48`, max);
  return min + Math.floor(random() * (max - min));
}

/** Lets a function take a final callback, as Node's asynchronous form does. */
function allowCallback(compute: (...args: never[]) => unknown): (...args: unknown[]) => unknown {
  return (...args) => {
    const done = args.at(-1);
    if (!isFunction(done)) return Reflect.apply(compute, undefined, args);
    setImmediate(done, null, Reflect.apply(compute, undefined, args.slice(0, -1)));
    return undefined;
  };
}

interface HostHash {
  update(data: string, encoding: BufferEncoding): unknown;
  digest(encoding: 'hex'): unknown;
  copy?(): HostHash;
}

/** The host's hash is also a stream, which would use the host's ticks. */
class Hash {
  #real: HostHash | undefined;

  constructor(create: () => HostHash | undefined) {
    callHost(() => void (this.#real = create()));
  }

  update(data: string, encoding: BufferEncoding): this {
    callHost(() => void this.#real?.update(data, encoding));
    return this;
  }

  digest(encoding: 'hex'): unknown {
    return callHost(() => this.#real?.digest(encoding));
  }

  copy(): Hash {
    if (!this.#real?.copy) throw new TypeError('hmac.copy is not a function');
    return new Hash(() => this.#real?.copy?.());
  }
}

/** Node computes it on another thread, so it settles in a later turn of the loop. */
async function digest(algorithm: string | { name: string }, data: Bytes): Promise<ArrayBuffer> {
  const name = typeof algorithm === 'string' ? algorithm : algorithm.name;
  if (!ArrayBuffer.isView(data) && !(data instanceof ArrayBuffer))
    throw createTypeError('data', 'an instance of ArrayBuffer or ArrayBufferView', data);
  if (!/^SHA(?:-1|3?-(?:256|384|512))$/i.test(name))
    throw new DOMException('Unrecognized algorithm name', 'NotSupportedError');
  const hash = callHost(() => host.load('crypto').createHash(name).update(toBytes(data)).digest());
  await new Promise((resolve) => setImmediate(resolve));
  return new Uint8Array(hash).buffer;
}
