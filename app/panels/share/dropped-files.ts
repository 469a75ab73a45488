/** Listing of the files in a drop, which may include folders. Each file is named by its path. */
import { MAX_FILES } from '../../../sim-core/formats/imports/limits.ts';

/** Stops after one file more than the limit, so that a huge folder is refused quickly. */
export async function listDroppedFiles(entries: readonly FileSystemEntry[]): Promise<File[]> {
  const files: File[] = [];
  const waiting = [...entries];
  for (let entry = waiting.pop(); entry && files.length <= MAX_FILES; entry = waiting.pop()) {
    if (isFolder(entry)) for (const child of await listFolder(entry)) waiting.push(child);
    // An entry is a folder or a file.
    else files.push(...(await readEntry(entry as FileSystemFileEntry)));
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
    for (const entry of batch) entries.push(entry);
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
