/** Listing of the files in a drop, which may include folders. Each file is named by its path. */
import { isSkipped } from '../../../grading/downloads/readers/input.ts';
import { MAX_FILES } from '../../../sim-core/formats/imports/limits.ts';

/**
 * Stops after one file more than the limit, so that a huge folder is refused quickly. An empty
 * folder, such as a student's, is listed with a final `/`.
 */
export async function listDroppedFiles(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const files: File[] = [];
  const waiting = [...entries];
  for (let entry = waiting.pop(); entry && files.length <= MAX_FILES; entry = waiting.pop()) {
    const children = isFolder(entry) ? await listFolder(entry) : null;
    for (const child of children ?? []) waiting.push(child);
    if (children?.length === 0) files.push(new File([], `${entry.fullPath.slice(1)}/`));
    // An entry is a folder or a file.
    if (!children) files.push(...(await readEntry(entry as FileSystemFileEntry)));
  }
  return files;
}

function isFolder(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}

/** A reader returns its entries in batches, and then an empty batch. */
async function listFolder(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve) => {
      reader.readEntries(resolve, () => resolve([]));
    });
    if (batch.length === 0 || entries.length > MAX_FILES) return entries;
    for (const entry of batch) if (!isSkipped(entry.name)) entries.push(entry);
  }
}

/** Returns no file for a broken link, such as the `current` of a Jepsen store. */
function readEntry(entry: FileSystemFileEntry): Promise<readonly File[]> {
  return new Promise((resolve) => {
    entry.file(
      (file) => resolve([new File([file], entry.fullPath.slice(1))]),
      () => resolve([]),
    );
  });
}
