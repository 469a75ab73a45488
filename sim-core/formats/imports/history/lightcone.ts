/**
 * Reader of Lightcone's own history format. `history-file.ts` validates it and supplies the
 * checker's input, so the page and `judge` agree. Its events are drawn like Jepsen's entries.
 */
import { coerceKeyword, isObject, type Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { ok, type Result } from '../../../base/result.ts';
import { MODELS } from '../../../checkers/models/all.ts';
import { isEqualJson } from '../../../checkers/models/model.ts';
import {
  findModel,
  readEvents,
  readHistoryDocument,
  parseHistory,
} from '../../exchange/history-file.ts';
import type { HistoryDocument, HistoryFile, HistoryOptions } from '../../exchange/history-file.ts';
import { toText } from '../edn/atoms.ts';
import { readJsonDocuments } from '../json-documents.ts';
import { NO_MODEL, type ImportOptions, type Source, type TextFile } from '../source.ts';
import type { Checkable, Gap } from '../checkable.ts';
import type { Check } from './check.ts';
import { buildConversion } from './convert.ts';
import { NANOSECONDS, readEntries, refuseUnnamed, toCut } from '../entries.ts';
import { buildHistory, type History } from './history.ts';
import { addOwnDoubts } from './own-doubts.ts';
import { listEvents, parseAsItLooks, takeProcesses, type SpeltFile } from './own-spellings.ts';
import { describeCheck, describeHistory } from './summary.ts';

/** @param gaps what is in doubt about the text from which the file was made */
export function readLightconeHistory(file: TextFile, gaps: readonly Gap[] = []): Result<Source> {
  const whole = readText(file.text, gaps);
  if (whole.ok) return whole;
  const documents = readJsonDocuments(file, 'events');
  const cut = documents.ok ? documents.value.cut : undefined;
  if (cut === undefined) return whole;
  // The last whole event ends at one of the last braces. The others close its fields.
  let end = file.text.length;
  for (let braces = 0; braces < MAX_BRACES && end > 0; braces++) {
    end = file.text.lastIndexOf('}', end - 1);
    for (const closing of ['', ']', ']}']) {
      const kept = readText(file.text.slice(0, end + 1) + closing, [toCut(cut)]);
      if (kept.ok) return kept;
    }
  }
  return whole;
}

const MAX_BRACES = 4;

function readText(text: string, gaps: readonly Gap[]): Result<Source> {
  const read = readHistoryDocument(text);
  if (!read.ok) return read;
  const document = read.value;
  const events = readEvents(document.header['events']);
  if (!events.ok) return events;
  const parse = (options: ImportOptions, showsFaults: boolean): Result<SpeltFile> =>
    parseAsItLooks(text, options, (settings, respell) => {
      return validate(text, document.header, settings, { showsFaults, respell });
    });
  const toHistory = (options: ImportOptions): Result<Checkable> => {
    const parsed = parse(options, false);
    if (!parsed.ok) return parsed;
    const { file, guesses } = parsed.value;
    return ok(addOwnDoubts(file, options, { gaps, guesses }));
  };
  return ok({
    format: 'lightcone-history',
    toHistory,
    convert(options, report) {
      const isJudged = (options.model ?? document.header['model'] ?? NO_MODEL) !== NO_MODEL;
      const file = isJudged ? parse(options, true) : ok(null);
      if (!file.ok) return file;
      // Keys and values are drawn as they are written, so that an export keeps their spellings.
      const respelt = file.value?.respell?.(document.header);
      const drawn = respelt ? takeProcesses(document.header, respelt) : document.header;
      const history = draw(document, listEvents(drawn), gaps);
      if (!history.ok) return history;
      const names = [...new Set(history.value.operations.map(({ name }) => name))];
      const offered = MODELS.filter((model) =>
        names.every((name) => Object.hasOwn(model.operations, name)),
      ).map(({ name }) => name);
      const check = file.value && toCheck(history.value, file.value, options);
      return buildConversion(history.value, { offered, check }, options, report);
    },
  });
}

function validate(
  text: string,
  header: Fields,
  { model: name, initial: common, initialByKey }: ImportOptions,
  reading: Pick<HistoryOptions, 'showsFaults' | 'respell'>,
): Result<HistoryFile> {
  const model = name === undefined ? ok(null) : findModel(name);
  if (!model.ok) return model;
  const events = listEvents(reading.respell?.(header) ?? header);
  const keys = events.filter(isObject).filter((event) => event['operation'] !== undefined);
  const filled = common === undefined ? [] : keys.map(({ key }) => [toText(key ?? ''), common]);
  const initial = { ...Object.fromEntries(filled), ...initialByKey };
  return parseHistory(text, {
    initial,
    ...reading,
    ...(model.value ? { model: model.value } : {}),
  });
}

const OPERATION_NAMES = MODELS.flatMap(({ operations }) => Object.keys(operations));

function draw(
  { lineOf }: HistoryDocument,
  events: readonly Json[],
  gaps: readonly Gap[],
): Result<History> {
  const values = events.map((event, index) => ({ value: toJepsen(event), line: lineOf(index) }));
  const first = events.filter(isObject).find(({ time }) => time !== undefined && time !== null);
  const time = Number(first?.['time']);
  // The format has no unit. A time since 1970 reveals its unit by its size.
  const unit = [1000n, 1_000_000n, NANOSECONDS].find((one) => isRecent(time / Number(one)));
  const isSeconds = isRecent(time) && !Number.isInteger(time);
  const read = readEntries(values, unit ?? (isSeconds ? 1n : 1_000_000n));
  if (!read.ok) return read;
  const unnamed = read.value.find(({ process }) => process === '');
  if (unnamed) return refuseUnnamed(unnamed);
  // A process named nemesis that calls a model's operations is an ordinary client.
  const entries = read.value.map((entry) =>
    entry.isNemesis && OPERATION_NAMES.includes(entry.name)
      ? { ...entry, isNemesis: false }
      : entry,
  );
  const history = buildHistory({ entries, notices: [], gaps }, 'lightcone');
  if (!history.ok) return history;
  const { operations, isLogical, notices } = history.value;
  const { nodes, events: plain } = history.value.draw();
  const drawn = [...plain];
  for (const { begun, position } of operations) {
    const event = events[position] ?? null;
    const args = isObject(event) ? (event['args'] ?? null) : null;
    drawn[begun] = { ...drawn[begun]!, args: isObject(args) ? args : {} };
  }
  const isUnitKnown = isLogical || unit || isSeconds || Number.isNaN(time);
  return ok({
    ...history.value,
    draw: () => ({ nodes, events: drawn }),
    notices: isUnitKnown ? notices : [...notices, NO_UNIT],
  });
}

const NO_UNIT = 'The times have no unit. They are shown as microseconds.';

/** True for the seconds since 1970 of the years 2001 to 2096. */
function isRecent(seconds: number): boolean {
  return seconds >= 1e9 && seconds < 4e9;
}

/** Converts an event to Jepsen's fields, so that the label shows an invocation's arguments. */
function toJepsen(event: Json): Json {
  if (!isObject(event)) return event;
  const { operation, args, ...others } = event;
  const f = coerceKeyword(operation ?? 'operation', OPERATION_NAMES);
  if (coerceKeyword(event['type'], ['invoke']) !== 'invoke' || !args || !isObject(args)) {
    return { ...others, f };
  }
  const given = Object.values(args);
  if (f === 'cas') return { ...others, f, value: [args['from'] ?? null, args['to'] ?? null] };
  return { ...others, f, value: given.length > 1 ? args : (given[0] ?? null) };
}

/** Renumbers the operations' events from the file's to the draft's. */
function toCheck(history: History, { file, guesses }: SpeltFile, options: ImportOptions): Check {
  const { model, initial } = file;
  const byPosition = new Map(history.operations.map((one) => [one.position, one]));
  const operations = file.operations.map((one) => {
    const { begun = -1, ended = -1 } = byPosition.get(one.begun) ?? {};
    return { ...one, begun, ended: Number.isFinite(one.ended) ? ended : Infinity };
  });
  const keys = [...new Set(operations.map(({ key }) => key))];
  const states = keys.map((key) =>
    Object.hasOwn(initial, key) ? (initial[key] ?? null) : model.initial,
  );
  const [common = model.initial] = states;
  const context = { gaps: history.gaps, guesses, original: file };
  return {
    file: addOwnDoubts({ ...file, operations }, options, context),
    summary: `${describeHistory(history)}, ${describeCheck(model, states)}.`,
    choice: {
      chosen: model.name,
      initialByKey: initial,
      ...(states.every((state) => isEqualJson(state, common)) && { initial: common }),
    },
  };
}
