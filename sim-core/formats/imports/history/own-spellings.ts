/** The reading of a history in Lightcone's own format whose texts have several spellings. */
import { mayHaveVariants } from '../../../base/text/characters.ts';
import { coerceKeyword, getFields, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { ok, type Result } from '../../../base/result.ts';
import { isList } from '../../../checkers/models/model.ts';
import { readHistoryDocument, type HistoryFile } from '../../exchange/history-file.ts';
import type { Checkable, Guess } from '../checkable.ts';
import type { ImportOptions } from '../source.ts';
import { addOwnDoubts } from './own-doubts.ts';
import { findSpellings, guessSpellings, unifyInitial, type Compared } from './spellings.ts';

type Respell = (document: Fields) => Fields;

export interface SpeltFile {
  readonly file: HistoryFile;
  readonly guesses: readonly Guess[];
  /** Present if the file was not read exactly. */
  readonly respell?: Respell;
}

/** Parses a history as it looks, with the guess that this takes. */
export function parseAsItLooks(
  text: string,
  options: ImportOptions,
  parse: (options: ImportOptions, respell?: Respell) => Result<HistoryFile>,
): Result<SpeltFile> {
  const spellings = findSpellings(mayHaveVariants(text), options, () => listCompared(text));
  if (!spellings) {
    const exact = parse(options);
    return exact.ok ? ok({ file: exact.value, guesses: [] }) : exact;
  }
  const reread = (changes: ImportOptions): Checkable | null => {
    const exact = parse(options);
    return exact.ok ? addOwnDoubts(exact.value, { ...options, ...changes }) : null;
  };
  const read = (respell: Respell): Result<SpeltFile> => {
    const file = parse(unifyInitial(options, spellings), respell);
    if (!file.ok) return file;
    return ok({ file: file.value, guesses: guessSpellings(spellings, options, reread), respell });
  };
  const unified = read(spellings.unify);
  // Processes whose calls overlap are two, however alike their names look.
  return unified.ok ? unified : read((given) => takeProcesses(spellings.unify(given), given));
}

/** Returns a document with the names that another one has for the same events' processes. */
export function takeProcesses(document: Fields, from: Fields): Fields {
  const { events } = document;
  if (!isList(events)) return document;
  const others = listEvents(from);
  const rename = (event: Json, index: number): Json => {
    const { process } = getFields(others[index] ?? null);
    return isObject(event) && process !== undefined ? { ...event, process } : event;
  };
  return { ...document, events: events.map(rename) };
}

export function listEvents({ events }: Fields): readonly Json[] {
  return isList(events) ? events : [];
}

function listCompared(text: string): Compared {
  const document = readHistoryDocument(text);
  const header = document.ok ? document.value.header : {};
  const events = listEvents(header).map((event) => getFields(event));
  const values = events.map(({ process = null, key = null, args = null, value = null }) => {
    return [process, key, args, value];
  });
  return {
    values: [...values, header['initial'] ?? null],
    hasAppends: events.some(({ operation }) => coerceKeyword(operation, ['append']) === 'append'),
    locate: (index) => (index < events.length ? `in event ${index}` : 'in “initial”'),
  };
}
