/**
 * The layout of a value in `localStorage`. Browsers do not lock storage, and a tab may see another
 * tab's writes late. Therefore no tab overwrites a version: it adds a key, `<key>#<id>`, and
 * removes only the versions that it has read and merged. Simultaneous writes leave two versions.
 *
 * The plain key has a copy of the latest text, for the earlier releases that share the origin. If
 * it has a text that no version had, such a release wrote it.
 *
 * All functions here throw if storage is blocked.
 */
import { createVersion, hasHadText, type Ancestor, type Version } from './versions.ts';

/** What a tab has read. Versions never change, so their keys identify their content. */
export interface StoredKeys {
  readonly plainText: string | null;
  readonly versionKeys: readonly string[];
}

interface Header {
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** True if the plain key got a copy. */
  readonly isCopied: boolean;
  readonly ancestors: readonly Ancestor[];
}

/** A longer text gets no copy, so that the copies leave most of the quota free. */
const MAX_COPY_LENGTH = 500_000;

const ID_LENGTH = 16;

/** Briefly holds a filler, to find out whether a write will fit. Its name must fit too. */
const PROBE_KEY = '\0';

/** A growing text leaves this much room, so that the test of a later deletion succeeds. */
const SPARE_LENGTH = 100;

export function readKeys(key: string): StoredKeys {
  const versionKeys: string[] = [];
  for (let index = 0; index < localStorage.length; index++) {
    const other = localStorage.key(index) ?? '';
    if (other.slice(0, -ID_LENGTH) === `${key}#`) versionKeys.push(other);
  }
  return { plainText: localStorage.getItem(key), versionKeys: versionKeys.toSorted() };
}

export function isSameKeys(a: StoredKeys, b: StoredKeys): boolean {
  return a.plainText === b.plainText && a.versionKeys.join() === b.versionKeys.join();
}

/** True if the value may be missing because another tab is halfway through `writeInPlaceOf`. */
export function isBeingReplaced({ plainText, versionKeys }: StoredKeys): boolean {
  return plainText === null && versionKeys.length === 0 && localStorage.getItem(PROBE_KEY) !== null;
}

/** Returns the versions, oldest first. */
export function readVersions({ plainText, versionKeys }: StoredKeys): readonly Version[] {
  const versions = versionKeys.flatMap(readVersion).toSorted((a, b) => a.savedAt - b.savedAt);
  if (plainText === null || hasHadText(versions, plainText)) return versions;
  // An earlier release edited the copy. Without a copy, it knew nothing of the versions.
  const [only, second] = versions;
  const parent = only?.isCopied && !second ? only : null;
  return [...versions, createVersion(plainText, parent, 0)];
}

/** Stores a version in place of those that were read. Throws if there is no room for it. */
export function writeVersion(key: string, version: Version, read: StoredKeys): StoredKeys {
  const versionKey = `${key}#${version.id}`;
  const isCopied =
    version.text.length <= MAX_COPY_LENGTH &&
    trySet(versionKey, toRecord(version, true)) &&
    trySet(key, version.text);
  if (!isCopied) {
    const ancestors = version.ancestors.map(([id]): Ancestor => [id]);
    const record = toRecord({ ...version, ancestors }, false);
    writeInPlaceOf(versionKey, record, [key, ...read.versionKeys]);
    localStorage.removeItem(key);
  }
  for (const old of read.versionKeys) localStorage.removeItem(old);
  return { plainText: isCopied ? version.text : null, versionKeys: [versionKey] };
}

/**
 * Removes old keys before the write only if their room is needed, and only if it is enough. A user
 * can then still delete something from a full storage.
 */
function writeInPlaceOf(key: string, record: string, oldKeys: readonly string[]): void {
  if (trySet(key, record)) return;
  const old = oldKeys.flatMap((oldKey) => {
    const text = localStorage.getItem(oldKey);
    return text === null ? [] : [{ oldKey, text }];
  });
  const freed = old.reduce((sum, { oldKey, text }) => sum + oldKey.length + text.length, 0);
  const growth = key.length + record.length - freed;
  // Another tab's filler would pass the test.
  localStorage.removeItem(PROBE_KEY);
  // Even a shorter text needs this test: storage may be over its quota, or refuse every write.
  localStorage.setItem(PROBE_KEY, ' '.repeat(growth > 0 ? growth + SPARE_LENGTH : 0));
  localStorage.setItem(PROBE_KEY, '');
  for (const { oldKey } of old) localStorage.removeItem(oldKey);
  try {
    localStorage.setItem(key, record);
  } catch (error) {
    // Firefox counts bytes, so the test can be wrong.
    for (const { oldKey, text } of old.toReversed()) localStorage.setItem(oldKey, text);
    throw error;
  } finally {
    localStorage.removeItem(PROBE_KEY);
  }
}

function trySet(key: string, text: string): boolean {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** The text follows a line of JSON, so it needs no escapes. */
function toRecord({ text, ancestors }: Version, isCopied: boolean): string {
  const header: Header = { savedAt: Date.now(), isCopied, ancestors };
  return `${JSON.stringify(header)}\n${text}`;
}

function readVersion(versionKey: string): readonly (Version & Header)[] {
  const record = localStorage.getItem(versionKey);
  if (record === null) return [];
  const lineEnd = record.indexOf('\n');
  const header = parseHeader(record.slice(0, lineEnd));
  return [{ ...header, id: versionKey.slice(-ID_LENGTH), text: record.slice(lineEnd + 1) }];
}

/** A version with a damaged header keeps its text, and has no ancestors. */
function parseHeader(line: string): Header {
  try {
    const { savedAt, isCopied, ancestors } = JSON.parse(line) as Header;
    if (ancestors.every(isAncestor)) return { savedAt, isCopied, ancestors };
  } catch {
    // The result below applies.
  }
  return { savedAt: 0, isCopied: false, ancestors: [] };
}

function isAncestor([id, patch]: Ancestor): boolean {
  const types = patch?.map((part) => typeof part).join() ?? 'number,number,string';
  return typeof id === 'string' && types === 'number,number,string';
}
