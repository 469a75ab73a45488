/**
 * ZIP archives. Only the directory and the entries that are asked for are read, and no size in a
 * header is trusted. zip.js reads the directory, which fflate can do only with the whole archive in
 * memory. fflate inflates the entries, because zip.js sets up web streams for each one, and took
 * 2.5 times as long for 5,000 small files. Neither library exports its CRC-32.
 */
import {
  Reader,
  WARNING_TRAILING_CENTRAL_DIRECTORY_DATA,
  ZipReader,
} from '@zip.js/zip.js/lib/zip-core-custom.js';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { inflate } from '../../../sim-core/spec/deflate.ts';
import { isSkipped, readRange, type DownloadFile } from './input.ts';

export interface ZipEntry {
  /** Has forward slashes. A folder's name ends with one. */
  readonly name: string;
  /** True if the name is not UTF-8. It is then read in the old default, code page 437. */
  readonly isNameGuessed: boolean;
  readonly size: number;
  readonly packedSize: number;
  readonly offset: number;
  readonly method: number;
  readonly isEncrypted: boolean;
  readonly crc: number;
}

/** What an archive may still use. Reading it reduces these numbers. */
export interface Budget {
  entries: number;
  bytes: number;
}

const DAMAGED = 'This archive is damaged or cut off, or is not a ZIP archive.';
const DAMAGED_ENTRY = 'This file is damaged in its archive.';

/** Enough for several hundred thousand skipped entries. */
const MAX_DIRECTORY_BYTES = 100_000_000;

export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3 && bytes[3] === 4;
}

/** Omits skipped names. Returns null if more than `max` others remain. */
export async function listZip(
  file: DownloadFile,
  max: number,
): Promise<Result<readonly ZipEntry[] | null>> {
  const source = new RangeReader(file);
  // Names are never used as paths on disk, so an unsafe one need not spoil the archive.
  const reader = new ZipReader(source, { strictness: 'tolerant', filenameValidation: 'tolerant' });
  const entries: ZipEntry[] = [];
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      const parts = entry.filename.split(/[\\/]/);
      if (entry.symlink || parts.some(isSkipped)) continue;
      const name = parts.filter((part) => !/^\.{0,2}$/.test(part)).join('/');
      if (name === '') continue;
      if (entries.length >= max) return ok(null);
      entries.push({
        name: parts.at(-1) === '' ? `${name}/` : name,
        isNameGuessed: !entry.filenameUTF8 && entry.rawFilename.some((byte) => byte >= 0x80),
        size: entry.uncompressedSize,
        packedSize: entry.compressedSize,
        offset: entry.offset,
        method: entry.compressionMethod,
        isEncrypted: entry.encrypted,
        crc: entry.crc32 ?? 0,
      });
    }
  } catch {
    // The library throws a plain `Error` for every kind of damage.
    return source.refusal ?? err(DAMAGED);
  }
  // If the stated number of entries is too low, the library omits the others.
  const hasMore = reader.warnings?.some(
    (one) => one.reason === WARNING_TRAILING_CENTRAL_DIRECTORY_DATA,
  );
  return hasMore ? err(DAMAGED) : ok(entries);
}

/** Gives zip.js the ranges of a file, up to the limit for a directory. */
class RangeReader extends Reader<DownloadFile> {
  /** The result of `listZip` after a range was not read. */
  refusal: Result<null> | undefined;
  readonly #file: DownloadFile;

  constructor(file: DownloadFile) {
    super(file);
    this.#file = file;
    this.size = file.size;
  }

  override async readUint8Array(start: number, length: number): Promise<Uint8Array<ArrayBuffer>> {
    const end = Math.min(start + length, this.size);
    if (start >= end) return new Uint8Array();
    const read = end - start > MAX_DIRECTORY_BYTES ? null : await readRange(this.#file, start, end);
    if (read?.ok) return new Uint8Array(read.value);
    this.refusal = read ?? ok(null);
    throw new Error('The range was not read.');
  }
}

const STORED = 0;
const DEFLATED = 8;

/** The caller accounts for the stated size. Any more output is taken from the budget here. */
export async function unzipEntry(
  file: DownloadFile,
  { size, packedSize, offset, method, isEncrypted, crc }: ZipEntry,
  budget: Budget,
): Promise<Result<Uint8Array>> {
  if (isEncrypted) return err('This file is encrypted. Ask for an archive without a password.');
  if (method !== STORED && method !== DEFLATED) {
    return err('This file is compressed by another method than Deflate. Unpack its archive first.');
  }
  if (size === 0 && crc === 0) return ok(new Uint8Array());
  // Deflate makes no data much longer.
  if (packedSize > 1.2 * size + 100 || offset + 30 > file.size) return err(DAMAGED_ENTRY);
  const header = await readRange(file, offset, offset + 30);
  if (!header.ok) return header;
  if (header.value.length < 30 || !isZip(header.value)) return err(DAMAGED_ENTRY);
  const view = new DataView(header.value.buffer, header.value.byteOffset);
  const start = offset + 30 + view.getUint16(26, true) + view.getUint16(28, true);
  if (start + packedSize > file.size) return err(DAMAGED_ENTRY);
  const packed = await readRange(file, start, start + packedSize);
  if (!packed.ok) return packed;
  const chunkSize = Math.min(65_536, Math.max(1024, Math.ceil(packedSize / 256)));
  const bytes = method === STORED ? packed.value : inflate(packed.value, size, chunkSize);
  if (typeof bytes === 'string') budget.bytes -= 1032 * Math.min(chunkSize, packedSize);
  const isWhole = typeof bytes !== 'string' && bytes.length === size && computeCrc(bytes) === crc;
  return isWhole ? ok(bytes) : err(DAMAGED_ENTRY);
}

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

function computeCrc(bytes: Uint8Array): number {
  let crc = -1;
  for (let at = 0; at < bytes.length; at++) {
    crc = CRC_TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8);
  }
  return ~crc >>> 0;
}
