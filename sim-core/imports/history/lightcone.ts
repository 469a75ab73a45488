/**
 * Reader of Lightcone's own history format. `history-file.ts` validates it and supplies the
 * checker's input, so the page and `judge` agree. Its events are drawn like Jepsen's entries.
 */
import { coerceKeyword, isObject } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import { ok, type Result } from '../../base/result.ts';
import { MODELS } from '../../checkers/models/all.ts';
import {
  findModel,
  readEvents,
  readHistoryDocument,
  validateHistory,
} from '../../exchange/history-file.ts';
import type { HistoryDocument, HistoryFile } from '../../exchange/history-file.ts';
import { reviewHistory } from '../../exchange/history-warnings.ts';
import { toText } from '../edn/atoms.ts';
import { NO_MODEL, type ImportOptions, type Source } from '../source.ts';
import { buildConversion, type Check } from './convert.ts';
import { NANOSECONDS, readEntries } from './entries.ts';
import { buildHistory, type History } from './history.ts';
import { describeCheck, describeHistory } from './summary.ts';

export function readLightconeHistory(text: string): Result<Source> {
  const read = readHistoryDocument(text);
  if (!read.ok) return read;
  const document = read.value;
  const events = readEvents(document.header['events']);
  if (!events.ok) return events;
  const toHistory = (options: ImportOptions) => validate(document, events.value, options);
  return ok({
    format: 'lightcone-history',
    toHistory,
    convert(options, report) {
      const isJudged = (options.model ?? document.header['model'] ?? NO_MODEL) !== NO_MODEL;
      const file = isJudged ? toHistory(options) : ok(null);
      if (!file.ok) return file;
      const history = draw(document, events.value);
      if (!history.ok) return history;
      const names = [...new Set(history.value.operations.map(({ name }) => name))];
      const offered = MODELS.filter((model) =>
        names.every((name) => Object.hasOwn(model.operations, name)),
      );
      const check = file.value && toCheck(history.value, file.value, options);
      return ok(buildConversion(history.value, { offered, check }, options, report));
    },
  });
}

function validate(
  document: HistoryDocument,
  events: readonly Json[],
  { model: name, initial: common, initialByKey }: ImportOptions,
): Result<HistoryFile> {
  const model = name === undefined ? ok(null) : findModel(name);
  if (!model.ok) return model;
  const keys = events.filter(isObject).filter((event) => event['operation'] !== undefined);
  const filled = common === undefined ? [] : keys.map(({ key }) => [toText(key ?? ''), common]);
  const initial = { ...Object.fromEntries(filled), ...initialByKey };
  return validateHistory(document, { initial, ...(model.value ? { model: model.value } : {}) });
}

const OPERATION_NAMES = MODELS.flatMap(({ operations }) => Object.keys(operations));

function draw({ lineOf }: HistoryDocument, events: readonly Json[]): Result<History> {
  const values = events.map((event, index) => ({ value: toJepsen(event), line: lineOf(index) }));
  const first = events.filter(isObject).find(({ time }) => time !== undefined && time !== null);
  const time = Number(first?.['time']);
  // The format has no unit. A time since 1970 reveals its unit by its size.
  const unit = [1000n, 1_000_000n, NANOSECONDS].find((one) => isRecent(time / Number(one)));
  const isSeconds = isRecent(time) && !Number.isInteger(time);
  const read = readEntries(values, unit ?? (isSeconds ? 1n : 1_000_000n));
  if (!read.ok) return read;
  // A process named nemesis that calls a model's operations is an ordinary client.
  const entries = read.value.map((entry) =>
    entry.isNemesis && OPERATION_NAMES.includes(entry.name)
      ? { ...entry, isNemesis: false }
      : entry,
  );
  const history = buildHistory({ entries, notices: [] }, 'lightcone');
  if (!history.ok || history.value.isLogical || unit || isSeconds || Number.isNaN(time))
    return history;
  const notices = [
    ...history.value.notices,
    'The times have no unit. They are shown as microseconds.',
  ];
  return ok({ ...history.value, notices });
}

/** True for the seconds since 1970 of the years 2001 to 2096. */
function isRecent(seconds: number): boolean {
  return seconds >= 1e9 && seconds < 4e9;
}

/** Converts an event to Jepsen's fields, where an invocation has its arguments in `value`. */
function toJepsen(event: Json): Json {
  if (!isObject(event)) return event;
  const { operation, args, ...others } = event;
  const f = coerceKeyword(operation ?? null, OPERATION_NAMES);
  if (coerceKeyword(event['type'], ['invoke']) !== 'invoke' || !args || !isObject(args)) {
    return { ...others, f };
  }
  const given = Object.values(args);
  if (f === 'cas') return { ...others, f, value: [args['from'] ?? null, args['to'] ?? null] };
  return { ...others, f, value: given.length > 1 ? args : (given[0] ?? null) };
}

/** Renumbers the operations' events from the file's to the draft's. */
function toCheck(history: History, file: HistoryFile, options: ImportOptions): Check {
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
  const { warnings } = reviewHistory(file, 'holds');
  return {
    file: { ...file, operations },
    notices: [...file.notices.filter(isAboutCheck), ...warnings],
    summary: `${describeHistory(history)}, ${describeCheck(model, states)}.`,
    choice: {
      initial: options.initial === undefined ? (states[0] ?? model.initial) : options.initial,
    },
  };
}

/** The checker skips the nemesis's events, but the diagram shows them. */
function isAboutCheck(notice: string): boolean {
  return !notice.startsWith('Skipped ');
}
