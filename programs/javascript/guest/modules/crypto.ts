/** `node:crypto` and the global `crypto`: seeded random numbers, and the host's hashes. */
import { getBuffer } from '../bridge/buffer.ts';
import { adoptMembers, callHost } from '../bridge/values.ts';
import { createError, isFunction } from '../errors.ts';
import { host } from '../host.ts';
import { setImmediate } from '../loop/immediates.ts';
import { drawWord, random } from '../random.ts';
import { addStubs, createStub } from '../stubs.ts';

const HOST_FUNCTIONS = ['hash', 'timingSafeEqual', 'pbkdf2Sync', 'scryptSync', 'getHashes'];

const SUBTLE_STUBS = `decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign
  unwrapKey verify wrapKey`;

let webCrypto: { readonly subtle: object } | undefined;

export function getWebCrypto(): { readonly subtle: object } {
  const stubs = () => SUBTLE_STUBS.split(/\s+/).map((key) => [key, createStub(`subtle.${key}`)]);
  return (webCrypto ??= Object.assign(
    { subtle: { ...Object.fromEntries(stubs()), digest } },
    { randomUUID, getRandomValues: (view: ArrayBufferView) => fill(view) },
  ));
}

export function createCrypto(): object {
  const real = host.load('crypto');
  const randomBytes = allowCallback((size: number) => fill(getBuffer().alloc(size)));
  const crypto = Object.assign(adoptMembers(real, HOST_FUNCTIONS), getWebCrypto(), {
    ...{ webcrypto: getWebCrypto(), randomBytes, pseudoRandomBytes: randomBytes },
    ...{ randomFillSync: fill, randomFill: allowCallback(fill) },
    randomInt: allowCallback(randomInt),
    createHash: (algorithm: string) => wrapHash(() => real.createHash(algorithm)),
    createHmac: (algorithm: string, key: string) => wrapHash(() => real.createHmac(algorithm, key)),
  });
  return addStubs('crypto', crypto, real);
}

function fill<Target extends ArrayBufferView | ArrayBuffer>(
  target: Target,
  offset = 0,
  size?: number,
): Target {
  const bytes = toBytes(target).subarray(offset, size === undefined ? undefined : offset + size);
  for (let n = 0; n < bytes.length; n++) bytes[n] = drawWord();
  return target;
}

function toBytes(source: ArrayBufferView | ArrayBuffer): Uint8Array {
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
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max))
    throw createError('ERR_INVALID_ARG_TYPE', 'The bounds must be safe integers.', TypeError);
  if (max <= min || max - min >= 2 ** 48)
    throw createError('ERR_OUT_OF_RANGE', 'The value of "max" is out of range.', RangeError);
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
function wrapHash(create: () => HostHash): object {
  let real: HostHash;
  callHost(() => void (real = create()));
  const hash = {
    update: (data: string, encoding: BufferEncoding) => (
      callHost(() => void real.update(data, encoding)),
      hash
    ),
    digest: (encoding: 'hex') => callHost(() => real.digest(encoding)),
    copy: () => wrapHash(() => real.copy?.() ?? real),
  };
  const stubs = ['on', 'once', 'write', 'end', 'read', 'pipe', 'setEncoding'];
  for (const key of stubs) Reflect.set(hash, key, STREAM_STUB);
  return hash;
}

const STREAM_STUB = createStub('a hash as a stream');

async function digest(algorithm: string | { name: string }, data: ArrayBufferView | ArrayBuffer) {
  const name = (typeof algorithm === 'string' ? algorithm : algorithm.name).replace('-', '');
  const hash = callHost(() => host.load('crypto').createHash(name).update(toBytes(data)).digest());
  return new Uint8Array(hash).buffer;
}
