/**
 * A history as a file: our own format, in JSON or JSON Lines, described in
 * `docs/history-format.md`. An invalid file is rejected whole, with the place of its first error.
 */
import type { Json } from '../base/json.ts';
import { readJson } from '../base/json-text.ts';
import { nearest } from '../base/nearest.ts';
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

/** Bytes of a file, and letters of its text. */
export const LONGEST_HISTORY = 16_777_216;
export const TOO_LONG = `A history has at most ${LONGEST_HISTORY} bytes, and this has more.`;

export const MOST_EVENTS = 200_000;

export interface HistoryFile {
  readonly model: AnyModel;
  /** What objects hold before the first event, by key. */
  readonly initial: Initial;
  /** In the order in which they began. Begun and ended are numbers of events in the file. */
  readonly operations: readonly HistoryOperation[];
  /** What was ignored in the file, in sentences for its author: each thing once. */
  readonly notices: readonly string[];
}

export type Initial = { readonly [key: string]: Json };

/** What the caller says of a history: it comes before what the file says itself. */
export interface HistoryOptions {
  readonly model?: AnyModel;
  /** Not yet checked against the model. Other keys hold what the file says. */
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
    notices: notices.sentences(),
  });
}

export function findModel(written: string): Result<AnyModel> {
  const names = MODELS.map((model) => model.name);
  const name = asWord(written, names);
  const model = MODELS.find((one) => one.name === name);
  if (model) return ok(model);
  const near = nearest(name, names);
  const hint = near === null ? `There are ${names.join(', ')}.` : `Did you mean ${near}?`;
  return wrong(`There is no model ${quoted(name)}. ${hint}`);
}

/** The text of what objects hold at first: `{"car": "free"}`. */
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
  if (!isObject(value)) return wrong(`A history is an object, not ${quoted(value)}.`);
  const { format, version } = value;
  if (asWord(format, [FORMAT]) !== FORMAT) {
    return wrong(`The “format” of a history should be “${FORMAT}”, not ${quoted(format)}.`);
  }
  if (asWhole(version) !== VERSION) {
    return wrong(`Histories of version ${VERSION} can be read, and not ${quoted(version)}.`);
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
    const fix = 'Name one with --model, or in the field “model”.';
    return wrong(`The history names no model, and none was given: ${names.join(', ')}. ${fix}`);
  }
  return typeof model === 'string'
    ? findModel(model)
    : wrong(`The “model” of a history should be a name, not ${quoted(model)}.`);
}

/** Without a prototype, so that no key finds what is not in the file. */
function initialOf(given: Json, besides: Initial, model: AnyModel): Result<Initial> {
  if (!isObject(given)) return wrong(notInitial(given));
  const initial: Record<string, Json> = Object.create(null);
  for (const [key, written] of [...Object.entries(given), ...Object.entries(besides)]) {
    // A counter's "5" is 5. A register can hold the text, so there it stays text.
    const state = model.holds(written) ? written : asWhole(written);
    if (!model.holds(state)) {
      const what = quoted(written);
      return wrong(`In the “initial” of ${quoted(key)}: no object of ${model.name} holds ${what}.`);
    }
    initial[key] = state;
  }
  return ok(initial);
}

function notInitial(value: Json): string {
  return `The “initial” should be an object of what each key holds at first, not ${quoted(value)}.`;
}

function eventsOf(value: Json | undefined): Result<readonly Json[]> {
  if (value === undefined) return wrong('A history has a list of “events”, and this one has none.');
  if (!isList(value)) {
    return wrong(`The “events” of a history should be a list, not ${quoted(value)}.`);
  }
  if (value.length > MOST_EVENTS) {
    return wrong(`There are ${value.length} events; a history has at most ${MOST_EVENTS}.`);
  }
  return ok(value);
}
