/** The browser's files as the items of a download. */
import {
  EMPTY_FOLDER,
  isSkipped,
  type DownloadItem,
} from '../../../grading/downloads/readers/input.ts';
import { compareNames } from '../../../sim-core/base/names.ts';
import { MAX_FILES } from '../../../sim-core/formats/imports/limits.ts';

const TOO_MANY = 'There are more than 20,000 files. Choose fewer, or use the terminal.';
const UNREADABLE = 'The browser cannot read this file. It may have changed or moved.';

/** The order is that of a shell's wildcard, because a drop has no reliable order. */
export function listItems(all: readonly File[]): readonly DownloadItem[] {
  const files = all.filter(({ name }) => !name.split('/').slice(1).some(isSkipped));
  // The listing of such a drop is incomplete, so some students would be missing.
  if (files.length > MAX_FILES) return [{ path: files[0]!.name.split('/')[0]!, error: TOO_MANY }];
  return files.toSorted((a, b) => compareNames(a.name, b.name)).map(toItem);
}

function toItem(file: File): DownloadItem {
  const { name: path, size } = file;
  if (path.endsWith('/')) return { path: path.slice(0, -1), ...EMPTY_FOLDER };
  const read = async (start: number, end: number): Promise<Uint8Array> => {
    try {
      return new Uint8Array(await file.slice(start, end).arrayBuffer());
    } catch (error) {
      throw new Error(UNREADABLE, { cause: error });
    }
  };
  return { path, size, read };
}
