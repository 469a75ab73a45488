/**
 * ZIP archives (PKWARE's APPNOTE 6.3), with ZIP64. Only the directory and the entries that are
 * asked for are read. No size in a header is trusted.
 */
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { inflate } from '../../sim-core/spec/deflate.ts';
import { isSkipped, readRange, type DownloadFile } from './input.ts';

export interface ZipEntry {
  /** Has forward slashes. A folder's name ends with one. */
  readonly name: string;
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
  try {
    const found = await findDirectory(file);
    if (!found.ok) return found;
    const [start, length] = found.value;
    if (start + length > file.size) return err(DAMAGED);
    if (length > MAX_DIRECTORY_BYTES) return ok(null);
    const directory = await readRange(file, start, start + length);
    return directory.ok ? readDirectory(directory.value, max) : directory;
  } catch (error) {
    // A DataView throws if a header points outside the data.
    if (error instanceof RangeError) return err(DAMAGED);
    throw error;
  }
}

async function findDirectory(file: DownloadFile): Promise<Result<readonly [number, number]>> {
  // The last record has 22 bytes and a comment. The ZIP64 records before it have 76.
  const tailStart = Math.max(0, file.size - 0xffff - 98);
  const tail = await readRange(file, tailStart, file.size);
  if (!tail.ok) return tail;
  const view = toView(tail.value);
  let end = view.byteLength - 22;
  while (view.getUint32(end, true) !== 0x06054b50) end--;
  if (end < 20 || view.getUint32(end - 20, true) !== 0x07064b50) {
    return ok([view.getUint32(end + 16, true), view.getUint32(end + 12, true)]);
  }
  const record = readUint64(view, end - 12) - tailStart;
  return ok([readUint64(view, record + 48), readUint64(view, record + 40)]);
}

function readDirectory(bytes: Uint8Array, max: number): Result<readonly ZipEntry[] | null> {
  const view = toView(bytes);
  const entries: ZipEntry[] = [];
  for (let at = 0, next = 0; at < bytes.length; at = next) {
    if (view.getUint32(at, true) !== 0x02014b50) return err(DAMAGED);
    const nameEnd = at + 46 + view.getUint16(at + 28, true);
    const extraEnd = nameEnd + view.getUint16(at + 30, true);
    next = extraEnd + view.getUint16(at + 32, true);
    const extra = bytes.subarray(nameEnd, extraEnd);
    // Windows archivers put a name in UTF-8 into an extra field, after a version and a checksum.
    const written = findExtra(extra, 0x7075)?.subarray(5) ?? bytes.subarray(at + 46, nameEnd);
    const parts = decodeName(written).split(/[\\/]/);
    const isLink = view.getUint16(at + 40, true) >> 12 === 0xa;
    if (isLink || parts.some(isSkipped)) continue;
    const name = parts.filter((part) => !/^\.{0,2}$/.test(part)).join('/');
    if (name === '') continue;
    if (entries.length >= max) return ok(null);
    let used = 0;
    const [size = 0, packedSize = 0, offset = 0] = [24, 20, 42].map((field) => {
      const value = view.getUint32(at + field, true);
      const wide = value === 0xffffffff && findExtra(extra, 1);
      return wide ? readUint64(toView(wide), 8 * used++) : value;
    });
    entries.push({
      name: parts.at(-1) === '' ? `${name}/` : name,
      size,
      packedSize,
      offset,
      method: view.getUint16(at + 10, true),
      isEncrypted: (view.getUint16(at + 8, true) & 1) === 1,
      crc: view.getUint32(at + 16, true),
    });
  }
  return ok(entries);
}

function findExtra(extra: Uint8Array, id: number): Uint8Array | undefined {
  for (let at = 0, end = 0; at + 4 <= extra.length; at = end) {
    end = at + 4 + extra[at + 2]! + 256 * extra[at + 3]!;
    if (extra[at]! + 256 * extra[at + 1]! === id) return extra.subarray(at + 4, end);
  }
  return undefined;
}

const UTF8 = new TextDecoder();

/** Bytes 0x80 to 0xff. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';

/** Ignores the flag for UTF-8, because macOS does not set it. */
function decodeName(bytes: Uint8Array): string {
  const name = UTF8.decode(bytes);
  if (!name.includes('\ufffd')) return name;
  return Array.from(bytes, (byte) => CP437[byte - 0x80] ?? String.fromCharCode(byte)).join('');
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
  const view = toView(header.value);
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

function toView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function readUint64(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}
