/** Tells a class's download from a trace, by content. */
import { readDownload } from '../../../grading/downloads/read-download.ts';
import { detectFile } from '../../../sim-core/formats/open/find-input.ts';
import type { Refusal } from '../../../sim-core/formats/imports/refusals.ts';
import { toInputFile } from '../imports/input-file.ts';
import { listItems } from './list-items.ts';
import type { RecogniseRequest } from './messages.ts';

/**
 * A student's repository may contain a trace, so one submission outweighs any trace. A link inside
 * a trace is no submission.
 */
export async function isDownload({ files, needsSubmission }: RecogniseRequest): Promise<boolean> {
  const others = files.filter((file) => !isTrace(file, files.length === 1));
  if (!needsSubmission && others.length === files.length) return true;
  const { students } = await readDownload(listItems(others));
  return students.some(({ submissions }) => submissions.length > 0);
}

/** Any other refusal names the tool that wrote the file. */
const NO_TRACE: readonly Refusal[] = ['archive', 'lightcone', 'empty', 'unknown'];

function isTrace(file: File, isAlone: boolean): boolean {
  const detected = detectFile(toInputFile(file), isAlone);
  return detected.is !== 'refused' || !NO_TRACE.includes(detected.reason);
}
