/** CSV records, for histories and for the tables that `grade` takes. */
import { CsvError, parse, type Options } from 'csv-parse/browser/esm/sync';

export interface CsvProblem {
  readonly code: string;
  /** The number of whole records before the problem. */
  readonly records: number;
}

/**
 * @param text its lines end with `\n`
 * @param isRelaxed true to keep a quote in the middle of a cell
 */
export function parseRecords(
  text: string,
  separator: string,
  isRelaxed: boolean,
): string[][] | CsvProblem {
  const options: Options = {
    delimiter: separator,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: isRelaxed,
    // Trimming would remove empty cells between tabs.
    trim: separator !== '\t',
  };
  // The parser builds an error for each record whose length differs from the first one's, even if
  // it then accepts the record. That triples the time, so it gets all cells as one record.
  const lineBreak = `${separator}${END_OF_RECORD}${separator}`;
  const joined = parseOrExplain(text.replace(/\n$/, '').replaceAll('\n', lineBreak), options);
  // Only a text with its line breaks gives the position of a problem.
  if (!Array.isArray(joined)) return parseOrExplain(text, options);
  const records: string[][] = [[]];
  for (const cell of joined[0] ?? []) {
    if (cell === END_OF_RECORD) records.push([]);
    else records.at(-1)!.push(cell.includes(lineBreak) ? cell.replaceAll(lineBreak, '\n') : cell);
  }
  return joined.length === 0 ? [] : records;
}

/** A cell that stands for a line break. No text has these control characters. */
const END_OF_RECORD = '\0\x1e';

function parseOrExplain(text: string, options: Options): string[][] | CsvProblem {
  try {
    return parse(text, options);
  } catch (error) {
    if (error instanceof CsvError) return { code: error.code, records: Number(error['records']) };
    throw error;
  }
}
