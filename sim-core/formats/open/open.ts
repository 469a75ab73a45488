/**
 * The entry point for files of other tools, shared by the page, the terminal and the library.
 * `docs/reference/imports.md` describes the formats.
 *
 *     files ─▶ detect ─▶ input ─▶ reader ─▶ source ─(options)─▶ draft ─▶ stretch ─▶ recording
 */
import { ok, type Result } from '../../base/result.ts';
import type { Recording } from '../exchange/recording/recording.ts';
import type { Schedule } from '../../trace/annotation-columns.ts';
import { buildRecording } from '../imports/build-recording.ts';
import { findInput, IGNORE_PROGRESS } from './find-input.ts';
import type { Input } from './inputs.ts';
import { readInput } from './read-input.ts';
import type {
  Choices,
  ImportOptions,
  InputFile,
  OriginalHistory,
  ReportProgress,
  Source,
  SourceFormat,
} from '../imports/source.ts';
import { selectStretch } from '../imports/stretch.ts';

export interface OpenedFiles {
  readonly format: SourceFormat | 'lightcone-recording';
  /** The files that were parsed. */
  readonly files: readonly InputFile[];
  /** @param schedule may postpone the work that fills in the annotations' details */
  convert(options: ImportOptions, report?: ReportProgress, schedule?: Schedule): Result<Imported>;
}

export interface Imported {
  readonly recording: Recording;
  readonly choices: Choices;
  readonly original?: OriginalHistory | undefined;
}

/**
 * Recognises and parses files.
 * @param options `input` selects the files to parse, and `expression` makes any text a ShiViz log
 */
export function openFiles(
  files: readonly InputFile[],
  report: ReportProgress = IGNORE_PROGRESS,
  options: Pick<ImportOptions, 'input' | 'expression'> = {},
): Result<OpenedFiles> {
  const found = findInput(files, report, options);
  if (!found.ok) return found;
  const { input, names, notices } = found.value;
  const read = readInput(input, report);
  if (!read.ok) return read;
  const several = names.length > 1 ? { inputs: { chosen: input.name, names } } : {};
  const source = read.value;
  return ok({
    format: 'trace' in source ? 'lightcone-recording' : source.format,
    files: [...input.files.map(({ file }) => file), ...(input.log ? [input.log] : [])],
    convert(given, reportLater = IGNORE_PROGRESS, schedule) {
      const converted = convertSource(source, toTitle(input), given, {
        report: reportLater,
        schedule,
      });
      if (!converted.ok) return converted;
      const { recording, choices } = converted.value;
      return ok({
        ...converted.value,
        recording: { ...recording, notices: [...recording.notices, ...notices] },
        choices: { ...several, ...choices },
      });
    },
  });
}

export function convertSource(
  source: Source | Recording,
  title: string,
  options: ImportOptions,
  {
    report,
    schedule,
  }: { readonly report: ReportProgress; readonly schedule?: Schedule | undefined },
): Result<Imported> {
  if ('trace' in source) return ok({ recording: source, choices: {} });
  const converted = source.convert(options, report);
  if (!converted.ok) return converted;
  report('Building the diagram');
  const stretch = selectStretch(converted.value.draft, options);
  if (!stretch.ok) return stretch;
  const { draft, begins, choice } = stretch.value;
  const recording = buildRecording(draft, title, begins, schedule);
  if (!recording.ok) return recording;
  const choices = { ...converted.value.choices, ...(choice && { stretch: choice }) };
  return ok({ recording: recording.value, choices, original: converted.value.original });
}

/** A run is named by its workload and time, such as `lin-kv/20240502T100000`. */
function toTitle({ name, isRun }: Input): string {
  return name
    .split('/')
    .slice(isRun ? -2 : -1)
    .join('/');
}
