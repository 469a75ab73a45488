/** The library's `convert`. */
import { parseAssumptions } from '../sim-core/checkers/claims/assumptions.ts';
import { DEFAULT_BUDGET } from '../sim-core/checkers/search/problem.ts';
import { exportRecording, findExportFormat } from '../sim-core/formats/export.ts';
import { toInitialOptions } from '../sim-core/formats/imports/given.ts';
import { openFiles } from '../sim-core/formats/open/open.ts';
import { readAnnotation } from '../sim-core/trace/annotation-columns.ts';
import type { Converted, ConvertOptions, FileContent, NamedFile } from './files.ts';
import { InputError, unwrap, validateCount } from './input-error.ts';
import { findSketch, MAX_STEPS, toInputFiles } from './input-files.ts';

export function convertFiles(
  files: FileContent | readonly NamedFile[],
  { initial, assume: names = [], ...given }: ConvertOptions,
): Converted {
  const format = unwrap(findExportFormat(given.to));
  validateCount('budget', given.budget ?? DEFAULT_BUDGET, MAX_STEPS);
  if (![given.from ?? 0, given.until ?? 0].every((time) => time >= 0)) {
    throw new InputError('from and until should be microseconds after the first event.');
  }
  const defined = Object.entries(given).filter(([, value]) => value !== undefined);
  const assume = unwrap(parseAssumptions([names].flat()));
  const options = { ...Object.fromEntries(defined), assume, ...toInitialOptions(initial) };
  const inputs = toInputFiles(files);
  const opened = findSketch(inputs, options) ?? unwrap(openFiles(inputs, undefined, options));
  const imported = unwrap(opened.convert(options));
  const { text, notes } = unwrap(exportRecording(imported, format, given));
  const { summary = '', notices, trace } = imported.recording;
  const verdicts = imported.recording.verdicts.map(({ claim, outcome, sentence, culprit }) => {
    const line = culprit === undefined ? undefined : readAnnotation(trace, culprit).line;
    return { claim, outcome, sentence, ...(line === undefined ? {} : { line }) };
  });
  return { text, summary, notices: [...notices, ...notes], verdicts, choices: imported.choices };
}
