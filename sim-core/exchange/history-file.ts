/**
 * History files: Lightcone's format in JSON or JSON Lines, described in `docs/history-format.md`.
 * An invalid file is rejected as a whole, with the position of its first error.
 */
import type { Json } from '../base/json.ts';
import { readJson } from '../base/json-text.ts';
import { suggest } from '../base/nearest.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import type { HistoryOperation } from '../checkers/history.ts';
import { MODELS, type AnyModel } from '../checkers/models/all.ts';
import { isList } from '../checkers/models/model.ts';
import {
  asWhole,
  asWord,
  isObject,
  strangeWords,
  wrongField,
  type Fields,
} from '../base/fields.ts';
import { readEventFile, type FileLayout } from './event-file.ts';
import { gatherEvents } from './history-events.ts';
import { Notices } from './recording/notices.ts';

export const FORMAT = 'lightcone-history';
export const VERSION = 1;

/** Maximum size, both in bytes of the file and in characters of its text. */
export const LONGEST_HISTORY = 16_777_216;
export const TOO_LONG = `This history is larger than the limit of ${LONGEST_HISTORY} bytes.`;

export const MOST_EVENTS = 200_000;

export interface HistoryFile {
  readonly model: AnyModel;
  /** Initial state of each object, by key. */
  readonly initial: Initial;
  /** Operations in order of invocation. `begun` and `ended` are event indices in the file. */
  readonly operations: readonly HistoryOperation[];
  /** Messages about ignored input, without duplicates. */
  readonly notices: readonly string[];
}

export type Initial = { readonly [key: string]: Json };

/** Overrides for the file's own settings. */
export interface HistoryOptions {
  readonly model?: AnyModel;
  /** Not yet validated against the model. Other keys keep the file's values. */
  readonly initial?: Initial;
}

export function parseHistory(text: string, besides: HistoryOptions = {}): Result<HistoryFile> {
  if (text.length > LONGEST_HISTORY) return wrong(TOO_LONG);
  const read = readEventFile(text, LAYOUT);
  if (!read.ok) return read;
  const notices = new Notices();
  const head = headOf(read.value.value, notices);
  if (!head.ok) return head;
  const model = besides.model ? ok(besides.model) : namedBy(head.value);
  if (!model.ok) return model;
  const initial = initialOf(head.value['initial'] ?? {}, besides.initial ?? {}, model.value);
  if (!initial.ok) return initial;
  const events = eventsOf(head.value['events']);
  if (!events.ok) return events;
  const operations = gatherEvents(events.value, model.value, read.value.lineOf, notices);
  if (!operations.ok) return operations;
  return ok({
    model: model.value,
    initial: initial.value,
    operations: operations.value,
    notices: notices.messages(),
  });
}

export function findModel(written: string): Result<AnyModel> {
  const names = MODELS.map((model) => model.name);
  const name = asWord(written, names);
  const model = MODELS.find((one) => one.name === name);
  if (model) return ok(model);
  const hint = suggest(name, names);
  return wrong(`Unknown model ${quoted(name)}. ${hint}`);
}

/** Parses initial states by key, such as `{"car": "free"}`. */
export function parseInitial(text: string): Result<Initial> {
  const read = readJson(text);
  if (!read.ok) return read;
  const { value } = read.value;
  return isObject(value) ? ok(value) : wrong(notInitial(value));
}

const HEAD = ['format', 'version', 'model', 'initial', 'events'];

const LAYOUT: FileLayout = {
  defaults: { format: FORMAT, version: VERSION },
  headerFields: HEAD,
  eventFields: ['process', 'type'],
  times: ['time'],
  values: ['initial', 'args', 'value'],
};

function headOf(value: Json, notices: Notices): Result<Fields> {
  if (!isObject(value)) return wrong(`A history must be an object, not ${quoted(value)}.`);
  const { format, version } = value;
  if (format === undefined) return wrong(`“format” is missing. It must be “${FORMAT}”.`);
  if (asWord(format, [FORMAT]) !== FORMAT) {
    return wrong(`The “format” of a history must be “${FORMAT}”, not ${quoted(format)}.`);
  }
  if (version === undefined) return wrong(`“version” is missing. It must be ${VERSION}.`);
  if (asWhole(version) !== VERSION) {
    return wrong(`The “version” of a history must be ${VERSION}, not ${quoted(version)}.`);
  }
  const strange = wrongField(value, HEAD, HEAD, (field) => {
    notices.ignore('The history', `a history has no field ${quoted(field)}`);
  });
  return strange === null
    ? ok(value)
    : wrong(strangeWords('A history has no field', strange, HEAD));
}

function namedBy({ model }: Fields): Result<AnyModel> {
  if (model === undefined || model === null) {
    const names = MODELS.map(({ name }) => name);
    const fix = 'Pass --model, or set the field “model”.';
    return wrong(`The history names no model. The models are ${names.join(', ')}. ${fix}`);
  }
  return typeof model === 'string'
    ? findModel(model)
    : wrong(`The “model” of a history must be a name, not ${quoted(model)}.`);
}

/** The result has no prototype, so a key such as `toString` finds nothing inherited. */
function initialOf(given: Json, besides: Initial, model: AnyModel): Result<Initial> {
  if (!isObject(given)) return wrong(notInitial(given));
  const initial: Record<string, Json> = Object.create(null);
  for (const [key, written] of [...Object.entries(given), ...Object.entries(besides)]) {
    // A counter's "5" is 5. A register can hold a string, so there it stays a string.
    const state = model.holds(written) ? written : asWhole(written);
    if (!model.holds(state)) {
      const what = quoted(written);
      return wrong(
        `The “initial” value of ${quoted(key)} is invalid: the model ${model.name} cannot ` +
          `hold ${what}.`,
      );
    }
    initial[key] = state;
  }
  return ok(initial);
}

function notInitial(value: Json): string {
  return `“initial” must be an object that maps keys to initial values, not ${quoted(value)}.`;
}

function eventsOf(value: Json | undefined): Result<readonly Json[]> {
  if (value === undefined) return wrong('The history has no “events”.');
  if (!isList(value)) {
    return wrong(`The “events” of a history must be a list, not ${quoted(value)}.`);
  }
  if (value.length > MOST_EVENTS) {
    return wrong(`This history has ${value.length} events. The limit is ${MOST_EVENTS}.`);
  }
  return ok(value);
}
