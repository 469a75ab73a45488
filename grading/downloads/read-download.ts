/** The entry point: reads what students handed in, and groups it by student. */
import type { DownloadItem } from './input.ts';
import { listStudents, type Student } from './list-students.ts';
import { readSources } from './sources.ts';
import { collectSubmissions, type FoundPack, type UnreadableEntry } from './submissions.ts';

export interface Download {
  readonly students: readonly Student[];
  /** Packs that were among the files. */
  readonly packs: readonly FoundPack[];
  readonly unreadable: readonly UnreadableEntry[];
  readonly notices: readonly string[];
}

/** The chosen files and folders keep their order. The order within a folder does not matter. */
export async function readDownload(items: readonly DownloadItem[]): Promise<Download> {
  const { handed, ...rest } = collectSubmissions(await readSources(items));
  return { students: listStudents(handed), ...rest };
}
