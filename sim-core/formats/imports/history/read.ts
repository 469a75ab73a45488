/** Reader of histories: Jepsen's in EDN, JSON, CSV or lines, Porcupine's, and Lightcone's own. */
import { mayHaveVariants } from '../../../base/text/characters.ts';
import type { Json } from '../../../base/json.ts';
import { err, ok, withLine, type Problem, type Result } from '../../../base/result.ts';
import type { Gap } from '../checkable.ts';
import { readCsvEntries } from '../csv/read.ts';
import { visitEdn } from '../edn/read.ts';
import { readJsonDocuments } from '../json-documents.ts';
import type { ReportProgress, Source, TextFile } from '../source.ts';
import { toCheckable } from './check.ts';
import { convertHistory } from './convert.ts';
import { refuseLongText, refuseTooMany } from './count-entries.ts';
import { EntryBuilder } from './edn-entry.ts';
import { completeEntries } from './elle.ts';
import { describeCut, NANOSECONDS, readEntries, readEntry, toCut } from '../entries.ts';
import type { Entries, Entry, Located } from '../entries.ts';
import { buildHistory, type History } from './history.ts';
import { readLightconeHistory } from './lightcone.ts';
import { readLines } from './lines.ts';

export type HistorySyntax = 'edn' | 'json' | 'csv' | 'lines' | 'lightcone';
export type JepsenSyntax = Exclude<HistorySyntax, 'lightcone'>;

export function readHistory(
  file: TextFile,
  syntax: HistorySyntax,
  report: ReportProgress,
): Result<Source> {
  report('Reading the history');
  if (syntax === 'lightcone') return readLightconeHistory(file);
  const history = readJepsenHistory(file, syntax);
  if (!history.ok) return history;
  return ok({
    format: 'jepsen',
    convert(options, progress) {
      const converted = convertHistory(history.value, options, progress);
      return converted.ok ? ok({ ...converted.value, original: { ...file, syntax } }) : converted;
    },
    toHistory: (options) => toCheckable(history.value, options),
  });
}

export function readJepsenHistory(file: TextFile, syntax: JepsenSyntax): Result<History> {
  const read = refuseLongText(file.text, syntax) ?? readJepsenEntries(file, syntax);
  if (!read.ok) return read;
  const { length } = read.value.entries;
  if (length === 0) return err('This history has no whole entry.');
  const mayVary = mayHaveVariants(file.text);
  const completed = refuseTooMany(length) ?? completeEntries({ ...read.value, mayVary });
  return completed.ok ? buildHistory(completed.value, 'jepsen') : completed;
}

/** Returns the entries as they are in the file. */
export function readJepsenEntries(file: TextFile, syntax: JepsenSyntax): Result<Entries> {
  if (syntax === 'edn') return readEdnEntries(file);
  if (syntax === 'csv') return readCsvEntries(file);
  const read = syntax === 'lines' ? readLines(file) : readJsonValues(file);
  if (!read.ok) return read;
  const { values, gaps } = read.value;
  const entries = readEntries(values, NANOSECONDS);
  return entries.ok ? ok({ entries: entries.value, notices: [], gaps }) : entries;
}

function readJsonValues(file: TextFile): Result<{ values: readonly Located[]; gaps: Gap[] }> {
  const read = readJsonDocuments(file);
  if (!read.ok) return read;
  const { entries, cut } = read.value;
  return ok({ values: entries, gaps: cut === undefined ? [] : [toCut(cut)] });
}

/** A syntax error takes precedence over an invalid entry. */
function readEdnEntries(file: TextFile): Result<Entries> {
  const entries: Entry[] = [];
  const problems: Problem[] = [];
  const builder = new EntryBuilder();
  const visit = (value: Json, line: number): void => {
    const entry = readEntry(value, line, NANOSECONDS, builder.kept);
    if (typeof entry !== 'string') entries.push(entry);
    else if (problems.length === 0) problems.push(withLine(line, entry));
  };
  const read = visitEdn(file.text, visit, builder);
  if (!read.ok) return read;
  if (problems[0]) return err(problems[0]);
  const gaps = read.value.isCut || file.isCut ? [describeCut(entries.at(-1)?.line ?? 0)] : [];
  return ok({ entries, notices: [], gaps });
}
