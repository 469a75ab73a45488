/** Leads to grading if the opened files are a class's download, and the user may mean to grade. */
import { decodeLoosely } from '../../../sim-core/base/text/file-text.ts';
import {
  askClassWorker,
  classDownload,
  toGradingLink,
  prepareClassWorker,
  showGrading,
} from '../../session/grading/class-download.ts';
import { load } from '../../ui/page/loads.ts';
import { course } from '../../session/course.ts';
import { parsePageRoute } from '../../session/routes.ts';

/** On the teaching pages, almost any file waits for the worker's answer before it opens. */
export function prepareDownload(): void {
  if (findTeachingQuery() !== null) prepareClassWorker();
}

/**
 * Resolves to false if the files should open in the usual way.
 * @param isOwnFormat true for one file that says it is a run, a pack or answers
 */
export async function openDownload(files: readonly File[], isOwnFormat: boolean): Promise<boolean> {
  const { open } = course.getState();
  const teachingQuery = findTeachingQuery();
  const isTeaching = teachingQuery !== null;
  const isBundle = files.length > 1 || /\/|\.(?:zip|xlsx|csv)$/i.test(files[0]?.name ?? '');
  const query = teachingQuery ?? `course=${open?.id}`;
  const fields = new URLSearchParams(query);
  // One file of answers offers both restoring and grading. The editor has its own use for a file.
  const takesAnyFile = isTeaching && (fields.has('grade') || !(isOwnFormat || fields.has('make')));
  if (!takesAnyFile && !(isBundle && (isTeaching || open))) return false;
  const isExpected = isTeaching && (isBundle || fields.has('grade'));
  const isStudents = fields.has('grade') && (await isStudentsWork(files, query));
  const needsSubmission = (isOwnFormat && !isStudents) || !isExpected;
  const isDownload = await new Promise<boolean>((resolve) => {
    askClassWorker({ type: 'recognise', files, needsSubmission }, (response) => {
      resolve(response.type === 'recognised' ? response.isDownload : !needsSubmission);
    });
  });
  if (isDownload) showGrading(files, query);
  return isDownload;
}

/** A folder, or an addition to a table, is a student's work unless it has solutions. */
async function isStudentsWork([file]: readonly File[], query: string): Promise<boolean> {
  if (!file || file.name.includes('/')) return true;
  const hasTable = classDownload.getState().chosen[toGradingLink(query)] !== undefined;
  return hasTable && !(await peekText(file)).includes('"solutions"');
}

/** True on the grading screen, and on a course if the code answers one of its assignments. */
export async function isGradingCode(file: File): Promise<boolean> {
  const fields = new URLSearchParams(findTeachingQuery() ?? '');
  const id = fields.get('course');
  if (fields.has('grade') || id === null) return fields.has('grade');
  return (await fetchMatcher()).isAnswerToCourse(await peekText(file), id);
}

/** Only for choosing a file's reader, which then reports a wrong encoding. */
export async function peekText(file: Blob): Promise<string> {
  return decodeLoosely(new Uint8Array(await file.arrayBuffer()));
}

const fetchMatcher = load(() => import('../../session/courses/match-code.ts'));

/** Returns null outside the teaching pages and the list of assignments. */
function findTeachingQuery(): string | null {
  const route = parsePageRoute(location.hash);
  const isList = route?.place === 'assignments' && route.query === '';
  return route?.place === 'teach' || isList ? route.query : null;
}
