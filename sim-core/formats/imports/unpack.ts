/** Reading of input files: size limits and gzip. */
import { Gunzip } from 'fflate';
import { ok, err, type Result } from '../../base/result.ts';
import { concatenate } from '../../base/text/bytes.ts';
import { INPUT_TOO_LARGE, MAX_INPUT_BYTES } from './limits.ts';
import type { InputFile, ReportProgress } from './source.ts';

export interface Unpacked {
  readonly bytes: Uint8Array;
  /** True if the compressed data ends early. */
  readonly isCut: boolean;
}

/** Returns about the first `length` bytes of a file's content, or none if it is damaged. */
export function readStart(file: InputFile, length: number): Uint8Array {
  const bytes = file.read(Math.min(file.size, length));
  return (isGzip(bytes) ? gunzip(bytes, length, () => undefined).bytes : bytes).subarray(0, length);
}

/** Returns a file's content, or an error if it has more than `room` bytes. */
export function unpack(file: InputFile, room: number, report: ReportProgress): Result<Unpacked> {
  if (file.size > room) return err(INPUT_TOO_LARGE);
  const bytes = file.read(file.size);
  if (!isGzip(bytes)) return ok({ bytes, isCut: false });
  const unzipped = gunzip(bytes, room, report);
  if (unzipped.ending === 'large') return err(INPUT_TOO_LARGE);
  if (unzipped.ending === 'damaged') return err('The gzip data is damaged. Copy the file again.');
  return ok({ bytes: unzipped.bytes, isCut: unzipped.ending === 'cut' });
}

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

interface Unzipped {
  readonly bytes: Uint8Array;
  readonly ending: 'whole' | 'cut' | 'damaged' | 'large';
}

/** DEFLATE expands a byte to at most 1,032 bytes, so one chunk exceeds a limit by at most 17 MB. */
const CHUNK_SIZE = 16_384;
/** fflate's error code for data that ends early. */
const UNEXPECTED_END = 0;

function gunzip(packed: Uint8Array, limit: number, report: ReportProgress): Unzipped {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const stream = new Gunzip((chunk) => {
    chunks.push(chunk);
    size += chunk.length;
  });
  let ending: Unzipped['ending'] = 'whole';
  try {
    for (let offset = 0; offset < packed.length && size <= limit; offset += CHUNK_SIZE) {
      report('Decompressing', offset / packed.length);
      stream.push(packed.subarray(offset, offset + CHUNK_SIZE));
    }
    if (size <= limit) stream.push(new Uint8Array(0), true);
  } catch (thrown) {
    // The library throws on invalid data, which is bad input here and not a bug.
    ending = (thrown as { code?: number }).code === UNEXPECTED_END ? 'cut' : 'damaged';
  }
  if (size > MAX_INPUT_BYTES) return { bytes: new Uint8Array(0), ending: 'large' };
  return { bytes: concatenate(chunks, size), ending: size > limit ? 'large' : ending };
}
