/** The entry point: reads what students handed in, and groups it by student. */
import type { FoundPack } from './owners/course-files.ts';
import type { DownloadItem } from './readers/input.ts';
import { findUnclearLayout, type UnclearLayout } from './owners/levels.ts';
import { listStudents, type Student } from './owners/list-students.ts';
import { readSources } from './readers/sources.ts';
import {
  collectSubmissions,
  type ReadOptions,
  type UnreadableEntry,
} from './owners/submissions.ts';

export interface Download {
  readonly students: readonly Student[];
  /** Packs that were among the files. */
  readonly packs: readonly FoundPack[];
  readonly unreadable: readonly UnreadableEntry[];
  readonly notices: readonly string[];
  /** Null if the paths leave no doubt about who the students are. */
  readonly unclear: UnclearLayout | null;
}

/** The chosen files and folders keep their order. The order within a folder does not matter. */
export async function readDownload(
  items: readonly DownloadItem[],
  options: ReadOptions = {},
): Promise<Download> {
  const { handed, notices, ...rest } = collectSubmissions(await readSources(items), options);
  const students = listStudents(handed);
  const { level } = options;
  if (level !== undefined && !handed.some(({ attempt }) => attempt?.isStated)) {
    notices.push(`Level ${level} was not used. The paths are shorter, or a platform named them.`);
  }
  return { students, notices, ...rest, unclear: findUnclearLayout(students) };
}
