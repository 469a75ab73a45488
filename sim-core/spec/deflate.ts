/**
 * DEFLATE compression (RFC 1951). Compressed input is untrusted, so it is inflated in small chunks
 * and abandoned as soon as the output exceeds the limit.
 */
import { Inflate, deflateSync } from 'fflate';
import { concatenate } from '../base/text/bytes.ts';

/**
 * DEFLATE expands a byte to at most 1,032 bytes, so one chunk exceeds the limit by at most 265 kB.
 * The library allocates over 100 kB for each chunk, so smaller chunks are slow.
 */
const CHUNK_SIZE = 256;

export function deflate(bytes: Uint8Array): Uint8Array {
  // The default `mem` depends on a logarithm, whose result differs between JavaScript engines.
  return deflateSync(bytes, { level: 9, mem: 4 });
}

/**
 * Returns `damaged` for invalid or truncated input, and `large` if the output exceeds the limit.
 */
export function inflate(
  bytes: Uint8Array,
  maxBytes: number,
  chunkSize = CHUNK_SIZE,
): Uint8Array | 'damaged' | 'large' {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const inflater = new Inflate((chunk) => {
    chunks.push(chunk);
    size += chunk.length;
  });
  for (let offset = 0; offset < bytes.length; offset += chunkSize) {
    const piece = bytes.subarray(offset, offset + chunkSize);
    if (!tryPush(inflater, piece, offset + chunkSize >= bytes.length)) return 'damaged';
    if (size > maxBytes) return 'large';
  }
  return bytes.length === 0 ? 'damaged' : concatenate(chunks, size);
}

/**
 * The library throws on invalid data. Here that is bad input and not a bug, so this returns false.
 */
function tryPush(inflater: Inflate, piece: Uint8Array, last: boolean): boolean {
  try {
    inflater.push(piece, last);
    return true;
  } catch {
    return false;
  }
}
