/** The import of other tools' files that `convert` and `open` share. */
import { printable } from '../sim-core/base/quoted.ts';
import { ok, errIn, type Result } from '../sim-core/base/result.ts';
import { openFiles, type Imported } from '../sim-core/formats/imports/open.ts';
import type { ImportOptions, InputFile } from '../sim-core/formats/imports/source.ts';
import { readAnnotation } from '../sim-core/trace/annotation-columns.ts';
import type { Arguments } from './arguments.ts';
import { readImportOptions, toReporter } from './import-options.ts';
import type { InputStream } from './input.ts';
import { catchReadError, describeSource, listAllFiles } from './input-files.ts';
import type { Terminal } from './terminal.ts';
import { repairLink } from '../sim-core/spec/repair-link.ts';

export interface ImportedFiles extends Imported {
  /** The files that the recording comes from. */
  readonly files: readonly InputFile[];
  readonly options: ImportOptions;
}

export async function importFiles(
  read: Arguments,
  standard: InputStream,
  terminal: Terminal,
): Promise<Result<ImportedFiles>> {
  const options = readImportOptions(read);
  if (!options.ok) return options;
  const listed = await listAllFiles(read.names, standard);
  if (!listed.ok) return listed;
  const report = toReporter(terminal);
  const imported = catchReadError((): Result<ImportedFiles> => {
    const opened = openFiles(listed.value, report, options.value);
    if (!opened.ok) return opened;
    const converted = opened.value.convert(options.value, report);
    if (!converted.ok) return converted;
    return ok({ ...converted.value, files: opened.value.files, options: options.value });
  });
  terminal.progress('');
  const [name = '', more] = read.names;
  return imported.ok || more ? imported : errIn(describeSource(name), imported);
}

/** Returns the summary, the notices and the verdicts, one per line. */
export function describeImport({ recording }: Imported): string[] {
  const { summary, notices, verdicts, trace } = recording;
  const results = verdicts.map(({ title, claim, outcome, culprit = -1 }) => {
    const { line } = culprit < 0 ? { line: 0 } : readAnnotation(trace, culprit);
    return `${title ?? `${claim}: ${outcome}`}${line ? ` (invoked on line ${line})` : ''}.`;
  });
  return [...(summary ? [summary] : []), ...notices, ...results].map(printable);
}

/** Returns null unless the names are one link or one run file. Only those load the engine. */
export async function findOnlyRun([name = '', ...more]: readonly string[]) {
  if (more.length > 0 || !/#\/|\.json$/i.test(repairLink(name))) return null;
  return (await import('./run-arguments.ts')).findRunArgument(name);
}
