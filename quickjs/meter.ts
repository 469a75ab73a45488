/**
 * Fuel metering for a WebAssembly module. Each iteration of each loop uses one unit of fuel, and
 * the module traps when none is left. The count is the same on every machine.
 *
 * QuickJS's own interrupt handler is not enough. It is polled between bytecodes, and so never ends
 * a built-in function such as `[].indexOf.call({ length: 1e15 })`.
 *
 * Format: https://webassembly.github.io/spec/core/binary/
 */
import { assert } from '../sim-core/base/assert.ts';

/** The name of the exported 32-bit global that holds the fuel. */
export const FUEL = 'fuel';

const GLOBALS = 6;
const EXPORTS = 7;
const CODE = 10;
const LOOP = 0x03;
const GET = 0x23;
const SET = 0x24;
const CONST = 0x41;
const SUBTRACT = 0x6b;
const PREFIX = 0xfc;

/** Returns the module with a meter. It must define a global, and import none. */
export function addMeter(module: Uint8Array): Uint8Array<ArrayBuffer> {
  const input = new Input(module);
  const chunks: ArrayLike<number>[] = [input.take(8)];
  let fuel = 0;
  while (!input.isDone) {
    const id = input.number();
    const section = new Input(input.take(input.number()));
    let parts: ArrayLike<number>[];
    if (id === GLOBALS) {
      fuel = section.number();
      // Two mutable integers: the fuel, which is full for the module's start, and a spare.
      const global = [0x7f, 1, CONST, 0xff, 0xff, 0xff, 0xff, 0x07, 0x0b];
      parts = [encode(fuel + 2), section.take(), global, global];
    } else if (id === EXPORTS) {
      const entry = [FUEL.length, ...new TextEncoder().encode(FUEL), 3, ...encode(fuel)];
      parts = [encode(section.number() + 1), section.take(), entry];
    } else if (id === CODE) {
      const count = section.number();
      const meterNext = () => meterFunction(new Input(section.take(section.number())), fuel);
      parts = [encode(count), ...Array.from({ length: count }, meterNext).flatMap(withSize)];
    } else parts = [section.take()];
    chunks.push([id], ...withSize(parts));
  }
  return join(chunks);
}

function meterFunction(body: Input, index: number): ArrayLike<number>[] {
  const fuel = encode(index);
  const spare = encode(index + 1);
  // fuel -= 1; if (fuel < 0) unreachable
  const countIteration = [GET, ...fuel, CONST, 1, SUBTRACT, SET, ...fuel];
  countIteration.push(GET, ...fuel, CONST, 0, 0x48, 0x04, 0x40, 0x00, 0x0b);
  // fuel -= length >> 4, where the length is on top of the stack
  const countBytes = [SET, ...spare, GET, ...fuel, GET, ...spare, CONST, 4, 0x76, SUBTRACT];
  countBytes.push(SET, ...fuel, GET, ...spare);
  const parts: ArrayLike<number>[] = [];
  let copied = 0;
  const insert = (position: number, code: readonly number[]): void => {
    parts.push(body.bytes.subarray(copied, position), code);
    copied = position;
  };
  body.skip(2 * body.number());
  while (!body.isDone) {
    const start = body.position;
    const opcode = body.byte();
    if (opcode === PREFIX) {
      const operation = body.number();
      const isBulk = operation === 10 || operation === 11;
      assert(isBulk || operation < 8, 'the meter knows every instruction of the module');
      if (isBulk) insert(start, countBytes);
      body.skip(isBulk ? 12 - operation : 0);
    } else skipOperands(body, opcode);
    if (opcode === LOOP) insert(body.position, countIteration);
  }
  insert(body.position, []);
  return parts;
}

function skipOperands(body: Input, opcode: number): void {
  const isAmong = (first: number, last: number): boolean => opcode >= first && opcode <= last;
  // A branch table; a float; an indirect call, load or store; an instruction with one integer.
  if (opcode === 0x0e) body.skip(body.number() + 1);
  else if (isAmong(0x43, 0x44)) body.take(opcode === 0x43 ? 4 : 8);
  else if (opcode === 0x11 || isAmong(0x28, 0x3e)) body.skip(2);
  else if (isAmong(0x02, 0x04) || isAmong(0x0c, 0x0d) || opcode === 0x10) body.skip(1);
  else if (isAmong(0x20, 0x24) || isAmong(0x3f, 0x42)) body.skip(1);
  else {
    const isPlain =
      isAmong(0x45, 0xc4) || [0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b].includes(opcode);
    assert(isPlain, 'the meter knows every instruction of the module');
  }
}

class Input {
  readonly bytes: Uint8Array;
  position = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.position >= this.bytes.length;
  }

  byte(): number {
    return this.bytes[this.position++] ?? 0;
  }

  take(length = this.bytes.length - this.position): Uint8Array {
    return this.bytes.subarray(this.position, (this.position += length));
  }

  /** Reads an unsigned LEB128 number. */
  number(): number {
    const byte = this.byte();
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  skip(numbers: number): void {
    for (let n = 0; n < numbers; n++) this.number();
  }
}

function encode(number: number): number[] {
  return number < 128 ? [number] : [128 + (number % 128), ...encode(number >>> 7)];
}

function withSize(parts: readonly ArrayLike<number>[]): ArrayLike<number>[] {
  const bytes = join(parts);
  return [encode(bytes.length), bytes];
}

function join(parts: readonly ArrayLike<number>[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let position = 0;
  for (const part of parts) {
    bytes.set(part, position);
    position += part.length;
  }
  return bytes;
}
