/** `Buffer`, as a subclass of this realm's `Uint8Array` that borrows the host's methods. */
import { isFunction } from '../core/errors.ts';
import { host } from '../core/host.ts';
import { refuseMembers } from '../core/stubs.ts';
import { adopt, allocatePooled, Bytes, callHost, POOL_BYTES } from './values.ts';

let created: BufferConstructor | undefined;

export function getBuffer(): BufferConstructor {
  return (created ??= createBuffer());
}

/** The result has its own memory, as a chunk from a pipe has. */
export function encodeText(text: string, encoding?: BufferEncoding): Uint8Array {
  getBuffer();
  return callHost(() => new Bytes(host.load('buffer').Buffer.from(text, encoding)));
}

export type Decoder = import('node:string_decoder').StringDecoder;

export function createDecoder(encoding?: BufferEncoding): Decoder {
  return new (adopt(host.load('string_decoder').StringDecoder))(encoding);
}

function createBuffer(): BufferConstructor {
  const real = host.load('buffer').Buffer;
  const alloc = (size: number) => callHost(() => real.alloc(size));
  function Buffer(...args: unknown[]): unknown {
    if (typeof args[0] === 'number') return alloc(args[0]);
    return callHost(() => Reflect.apply(Reflect.get(real, 'from'), real, args));
  }
  // The bundler renames a function that shadows a global.
  Object.defineProperty(Buffer, 'name', { value: 'Buffer' });
  Buffer.prototype = Bytes.prototype;
  Object.defineProperty(Bytes.prototype, 'constructor', { value: Buffer });
  Object.setPrototypeOf(Buffer, Uint8Array);
  borrowMethods(real.prototype, Bytes.prototype);
  borrowMethods(real, Buffer);
  refuseMembers('Buffer', Bytes.prototype, 'parent offset');
  Object.defineProperty(Buffer, Symbol.species, { value: Bytes });
  const ours = Object.assign(Buffer, {
    // The host's versions would expose old memory.
    allocUnsafe: (size: number) => allocatePooled(alloc(size).length),
    allocUnsafeSlow: alloc,
    isBuffer: (value: unknown) => value instanceof Bytes,
    poolSize: POOL_BYTES,
  });
  // The compiler cannot see the borrowed methods.
  return ours as unknown as BufferConstructor;
}

function borrowMethods(source: object, target: object): void {
  for (const key of [...Object.keys(source), Symbol.for('nodejs.util.inspect.custom')]) {
    const method: unknown = Reflect.getOwnPropertyDescriptor(source, key)?.value;
    if (!isFunction(method) || key === 'constructor') continue;
    Reflect.set(target, key, function (this: unknown, ...args: unknown[]) {
      try {
        return adopt(Reflect.apply(method, this, args));
      } catch (error) {
        throw adopt(error);
      }
    });
  }
}
