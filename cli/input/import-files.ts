/** The import of other tools' files that `convert` and `open` share. */
import { printable } from '../../sim-core/base/text/quoted.ts';
import { ok, errIn, type Result } from '../../sim-core/base/result.ts';
import { openFiles, type Imported } from '../../sim-core/formats/open/open.ts';
import type { SketchFile } from '../../sim-core/sketches/files/read.ts';
import type { ImportOptions, InputFile } from '../../sim-core/formats/imports/source.ts';
import { readAnnotation } from '../../sim-core/trace/annotation-columns.ts';
import type { Arguments } from './arguments.ts';
import { readImportOptions, toReporter } from './import-options.ts';
import type { InputStream } from './input.ts';
import { catchReadError, describeSource, listAllFiles } from './input-files.ts';
import { findSketch } from './sketch-file.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

export interface ImportedFiles extends Imported {
  /** The files that the recording comes from. */
  readonly files: readonly InputFile[];
  readonly options: ImportOptions;
}

/** The files that the arguments name. */
interface ListedFiles {
  readonly files: readonly InputFile[];
  readonly options: ImportOptions;
  /** Present if the files are one sketch. */
  readonly sketch: SketchFile | null;
  /** The name that an error starts with, if there is only one. */
  readonly source: string | null;
}

export async function listInput(
  read: Arguments,
  standard: InputStream,
): Promise<Result<ListedFiles>> {
  const options = readImportOptions(read);
  if (!options.ok) return options;
  const files = await listAllFiles(read.names, standard);
  if (!files.ok) return files;
  const [name = '', more] = read.names;
  const sketch = await findSketch(files.value, options.value);
  if (!sketch.ok) return errIn(describeSource(name), sketch);
  const source = more ? null : describeSource(name);
  return ok({ files: files.value, options: options.value, sketch: sketch.value, source });
}

export function importFiles(listed: ListedFiles, terminal: Terminal): Result<ImportedFiles> {
  const { files, options, sketch, source } = listed;
  const report = toReporter(terminal);
  const imported = catchReadError((): Result<ImportedFiles> => {
    const opened = sketch ? ok({ ...sketch, files }) : openFiles(files, report, options);
    if (!opened.ok) return opened;
    const converted = opened.value.convert(options, report);
    if (!converted.ok) return converted;
    return ok({ ...converted.value, files: opened.value.files, options });
  });
  terminal.progress('');
  return imported.ok || source === null ? imported : errIn(source, imported);
}

/** Returns the summary, the notices and the verdicts, one per line. */
export function describeImport({ recording }: Imported): string[] {
  const { summary, notices, verdicts, trace } = recording;
  const results = verdicts.map(({ title, claim, outcome, sentence, culprit = -1 }) => {
    const { line } = culprit < 0 ? { line: 0 } : readAnnotation(trace, culprit);
    const result = `${title ?? `${claim}: ${outcome}`}${line ? ` (invoked on line ${line})` : ''}.`;
    return outcome === 'unknown' ? `${result} ${sentence}` : result;
  });
  const unsaid = notices.filter((notice) => !results.some((result) => result.includes(notice)));
  return [...(summary ? [summary] : []), ...unsaid, ...results].map(printable);
}

/** Returns null unless the names are one link or one run file. Only those load the engine. */
export async function findOnlyRun([name = '', ...more]: readonly string[]) {
  if (more.length > 0 || !/#\/|\.json$/i.test(repairLink(name))) return null;
  return (await import('./run-arguments.ts')).findRunArgument(name);
}
