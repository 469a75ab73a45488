/**
 * History files: Lightcone's format in JSON or JSON Lines, described in
 * `docs/reference/history-format.md`. An invalid file is rejected as a whole, with the position of
 * its first error.
 */
import { count } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { suggest } from '../../base/text/nearest.ts';
import { quoted } from '../../base/text/quoted.ts';
import { ok, err, type Result } from '../../base/result.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import { MODELS, type AnyModel } from '../../checkers/models/all.ts';
import { isList } from '../../checkers/models/model.ts';
import {
  coerceInteger,
  coerceKeyword,
  isObject,
  describeUnknownField,
  findMisspeltField,
  type Fields,
} from '../../base/text/fields.ts';
import { readEventFile, type FileLayout } from './event-file.ts';
import { collectOperations } from './history-events.ts';
import { Notices } from './notices.ts';

export const FORMAT = 'lightcone-history';
export const VERSION = 1;

/** Maximum size, both in bytes of the file and in characters of its text. */
export const MAX_HISTORY_BYTES = 16_777_216;
export const HISTORY_TOO_LARGE =
  'This history is larger than the limit of ' + `${MAX_HISTORY_BYTES} bytes.`;

export const EMPTY_LIST = 'This file has only an empty list, so it has no events.';

export const MAX_EVENTS = 200_000;

export interface HistoryFile {
  readonly model: AnyModel;
  /** Initial state of each object, by key. */
  readonly initial: InitialStates;
  /** Operations in order of invocation. `begun` and `ended` are event indices in the file. */
  readonly operations: readonly HistoryOperation[];
  /** Messages about ignored input, without duplicates. */
  readonly notices: readonly string[];
  /** Present if the history was converted from another tool's format. */
  readonly origin?: HistoryOrigin;
}

/** The relation of a converted history to its file. An event is a `begun` or an `ended`. */
export interface HistoryOrigin {
  /** What was recognised and assumed. */
  readonly summary: string;
  /** The number of invocations, including those that the check ignores. */
  readonly operations: number;
  lineOf(event: number): number;
}

/** A history file with a valid header. Its events are not yet validated. */
export interface HistoryDocument {
  readonly header: Fields;
  readonly notices: Notices;
  lineOf(event: number): number;
}

export type InitialStates = { readonly [key: string]: Json };

/** Overrides for the file's own settings. */
export interface HistoryOptions {
  readonly model?: AnyModel;
  /** Not yet validated against the model. Other keys keep the file's values. */
  readonly initial?: InitialStates;
  /** True if the caller draws the nemesis's events, so no notice says that they are skipped. */
  readonly showsFaults?: boolean;
  /** False if the text was made from an object, so that its lines mean nothing to the user. */
  readonly hasLines?: boolean;
  /** Changes the texts of the file before they are validated. */
  readonly respell?: ((document: Fields) => Fields) | undefined;
}

export function readHistoryDocument(text: string): Result<HistoryDocument> {
  if (text.length > MAX_HISTORY_BYTES) return err(HISTORY_TOO_LARGE);
  const read = readEventFile(text, LAYOUT);
  if (!read.ok) return read;
  const notices = new Notices();
  const { value } = read.value;
  if (isList(value) && value.length === 0) return err(EMPTY_LIST);
  // A list is still a list if its first item is no object. The check of that event says so.
  const header = readHeader(isList(value) ? { ...LAYOUT.defaults, events: value } : value, notices);
  return header.ok ? ok({ header: header.value, notices, lineOf: read.value.lineOf }) : header;
}

export function parseHistory(text: string, overrides: HistoryOptions = {}): Result<HistoryFile> {
  const document = readHistoryDocument(text);
  if (!document.ok) return document;
  const { header: written, notices } = document.value;
  const header = overrides.respell?.(written) ?? written;
  const lineOf = overrides.hasLines === false ? () => 0 : document.value.lineOf;
  const model = overrides.model ? ok(overrides.model) : readModel(header);
  if (!model.ok) return model;
  const initial = readInitial(header['initial'] ?? {}, overrides.initial ?? {}, model.value);
  if (!initial.ok) return initial;
  const events = readEvents(header['events']);
  if (!events.ok) return events;
  const collected = collectOperations(events.value, model.value, lineOf, notices);
  if (!collected.ok) return collected;
  const { operations, faults } = collected.value;
  if (faults > 0 && !overrides.showsFaults)
    notices.add(`Skipped ${count(faults, 'nemesis event')}: faults are not calls.`);
  return ok({
    model: model.value,
    initial: initial.value,
    operations,
    notices: notices.messages(),
  });
}

/** @param others further names that the caller accepts, for the suggestion */
export function findModel(written: string, others: readonly string[] = []): Result<AnyModel> {
  const names = [...MODELS.map((model) => model.name), ...others];
  const name = coerceKeyword(written, names);
  const model = MODELS.find((one) => one.name === name);
  if (model) return ok(model);
  const hint = suggest(name, names);
  return err(`Unknown model ${quoted(name)}. ${hint}`);
}

const HEADER_FIELDS = ['format', 'version', 'model', 'initial', 'events'];

const LAYOUT: FileLayout = {
  defaults: { format: FORMAT, version: VERSION },
  headerFields: HEADER_FIELDS,
  eventFields: ['process', 'type'],
  times: ['time'],
  values: ['initial', 'args', 'value'],
};

function readHeader(value: Json, notices: Notices): Result<Fields> {
  if (!isObject(value))
    return err(`A history must be an object or a list of events, not ${quoted(value)}.`);
  const { format, version } = value;
  if (format === undefined) return err(`“format” is missing. It must be “${FORMAT}”.`);
  if (coerceKeyword(format, [FORMAT]) !== FORMAT) {
    return err(`The “format” of a history must be “${FORMAT}”, not ${quoted(format)}.`);
  }
  if (version === undefined) return err(`“version” is missing. It must be ${VERSION}.`);
  if (coerceInteger(version) !== VERSION) {
    return err(`The “version” of a history must be ${VERSION}, not ${quoted(version)}.`);
  }
  const misspelt = findMisspeltField(value, HEADER_FIELDS, HEADER_FIELDS, (field) => {
    notices.ignore('The history', `a history has no field ${quoted(field)}`);
  });
  return misspelt === null
    ? ok(value)
    : err(describeUnknownField('A history has no field', misspelt, HEADER_FIELDS));
}

function readModel({ model }: Fields): Result<AnyModel> {
  if (model === undefined || model === null) {
    const names = MODELS.map(({ name }) => name);
    const fix = 'Pass --model, or set the field “model”.';
    return err(`The history names no model. The models are ${names.join(', ')}. ${fix}`);
  }
  return typeof model === 'string'
    ? findModel(model)
    : err(`The “model” of a history must be a name, not ${quoted(model)}.`);
}

/** The result has no prototype, so a key such as `toString` finds nothing inherited. */
export function readInitial(
  given: Json,
  overrides: InitialStates,
  model: AnyModel,
): Result<InitialStates> {
  if (!isObject(given)) return err(describeBadInitial(given));
  const initial: Record<string, Json> = Object.create(null);
  for (const [key, written] of [...Object.entries(given), ...Object.entries(overrides)]) {
    // For a counter, "5" becomes 5. A register can hold strings, so its "5" stays a string.
    const state = model.holds(written) ? written : coerceInteger(written);
    if (!model.holds(state)) {
      const quotedValue = quoted(written);
      return err(
        `The “initial” value of ${quoted(key)} is invalid: the model ${model.name} cannot ` +
          `hold ${quotedValue}.`,
      );
    }
    initial[key] = state;
  }
  return ok(initial);
}

function describeBadInitial(value: Json): string {
  return `“initial” must be an object that maps keys to initial values, not ${quoted(value)}.`;
}

export function readEvents(value: Json | undefined): Result<readonly Json[]> {
  if (value === undefined) return err('The history has no “events”.');
  if (!isList(value)) {
    return err(`The “events” of a history must be a list, not ${quoted(value)}.`);
  }
  if (value.length > MAX_EVENTS) {
    return err(`This history has ${value.length} events. The limit is ${MAX_EVENTS}.`);
  }
  return ok(value);
}
