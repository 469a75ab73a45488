/** CSV records, for histories and for the tables that `grade` takes. */
import { CsvError, parse } from 'csv-parse/browser/esm/sync';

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
  try {
    return parse(text, {
      delimiter: separator,
      record_delimiter: '\n',
      relax_column_count: true,
      relax_quotes: isRelaxed,
      // Trimming would remove empty cells between tabs.
      trim: separator !== '\t',
    });
  } catch (error) {
    if (error instanceof CsvError) return { code: error.code, records: Number(error['records']) };
    throw error;
  }
}
