/**
 * Export of an imported Jepsen history. The diagram holds values as JSON, which has lost their
 * form, so the export copies the entries from the file's text. Every field is kept.
 */
import { getFields } from '../../../base/text/fields.ts';
import { isList } from '../../../checkers/models/model.ts';
import { getItem } from '../../../base/checked.ts';
import type { Json } from '../../../base/json.ts';
import { ok, type Result } from '../../../base/result.ts';
import { toText } from '../../imports/edn/atoms.ts';
import type { Entry } from '../../imports/entries.ts';
import { findKeySource, type KeySource } from '../../imports/history/keys.ts';
import { cutValueText } from '../../imports/history/lines.ts';
import { isPair, pairEntries } from '../../imports/history/operations.ts';
import { readJepsenEntries } from '../../imports/history/read.ts';
import type { OriginalHistory } from '../../imports/source.ts';
import { toInput, type Call } from './calls.ts';
import {
  FormReader,
  formatForm,
  isInteger,
  toForm,
  toKeyword,
  toVector,
  type Form,
} from './forms.ts';

/** An entry, with the form of each field by the form of its name, such as `:value`. */
export interface WrittenEntry {
  readonly entry: Entry;
  readonly fields: ReadonlyMap<string, Form>;
}

export interface WrittenHistory {
  readonly entries: readonly WrittenEntry[];
  readonly keySource: KeySource;
  /** How the entries differ from the file. */
  readonly notes: readonly string[];
}

export function readOriginal(file: OriginalHistory): Result<WrittenHistory> {
  const read = readJepsenEntries(file, file.syntax);
  if (!read.ok) return read;
  const { entries, gaps } = read.value;
  const { fields, notes } = READERS[file.syntax](file.text, entries);
  const calls = pairEntries(entries);
  return ok({
    keySource: calls.ok ? findKeySource(calls.value) : 'field',
    entries: entries.map((entry, index) => ({ entry, fields: getItem(fields, index) })),
    notes: [...notes, ...gaps.map(({ sentence }) => `In the original: ${sentence}`)],
  });
}

function formatEntry(fields: WrittenEntry['fields']): string {
  return formatForm({ opener: '{', items: [...fields].flat() });
}

type FieldReader = (
  text: string,
  entries: readonly Entry[],
) => { readonly fields: readonly Map<string, Form>[]; readonly notes: readonly string[] };

const QUOTED_ATOMS = 'Keywords and symbols that EDN cannot write or escape have become strings.';

const READERS: Readonly<Record<OriginalHistory['syntax'], FieldReader>> = {
  edn(text, entries) {
    const reader = new FormReader(text);
    const forms = reader.readAll().flatMap((form) => {
      return typeof form === 'string' || form.opener === '{' ? [form] : form.items;
    });
    const fields = forms.slice(0, entries.length).map(listFields);
    return { fields, notes: reader.hasQuotedAtoms ? [QUOTED_ATOMS] : [] };
  },
  json: convertValues,
  csv: convertValues,
  lines(text, entries) {
    const lines = text.split('\n');
    const start = entries.find(({ at }) => at !== null)?.at ?? 0;
    const notes = new Set<string>();
    const fields = entries.map((entry) => {
      const converted = convertFields(entry);
      const written = cutValueText(getItem(lines, entry.line - 1));
      const reader = new FormReader(written);
      // A value or an error that is not EDN was read as free text.
      const [value, error, ...more] = entry.value === written ? [] : reader.readAll();
      if (value) converted.set(':value', value);
      if (error && more.length === 0 && entry.value !== written) converted.set(':error', error);
      if (entry.error === null) converted.delete(':error');
      if (entry.at !== null) converted.set(':time', `${Math.max(0, entry.at - start) * 1000}`);
      if (entry.at !== null) notes.add('Times are nanoseconds after the first entry.');
      if (reader.hasQuotedAtoms) notes.add(QUOTED_ATOMS);
      return converted;
    });
    return { fields, notes: [...notes] };
  },
};

/** For a syntax that has no keywords and no sets. */
function convertValues(_text: string, entries: readonly Entry[]): ReturnType<FieldReader> {
  const strings = new Set(entries.flatMap(listNames));
  return {
    fields: entries.map((entry) => {
      const fields = convertFields(entry);
      return fields.has(':value') ? fields.set(':value', toForm(entry.value, strings)) : fields;
    }),
    notes: ['The names of fields, functions and steps are keywords, and integer keys are numbers.'],
  };
}

/** Returns the strings that name a bank's accounts or a log's keys. Results have them as keys. */
function listNames({ name, value }: Entry): string[] {
  const { from, to } = getFields(value);
  const keys = isList(value) ? value.map((step) => (isList(step) ? step[1] : step)) : [];
  const names =
    name === 'transfer'
      ? [from, to]
      : ['send', 'txn', 'assign', 'subscribe'].includes(name)
        ? keys
        : [];
  return names.filter((one) => typeof one === 'string');
}

function listFields(map: Form): Map<string, Form> {
  const items = typeof map === 'string' ? [] : map.items;
  const fields = new Map<string, Form>();
  for (let i = 0; i + 1 < items.length; i += 2) {
    fields.set(formatForm(getItem(items, i)), getItem(items, i + 1));
  }
  return fields;
}

function convertFields({ type, name, process, fields: map }: Entry): Map<string, Form> {
  const fields = listFields(toForm(map)).set(':type', `:${type}`).set(':f', toKeyword(name));
  if (process !== '') fields.set(':process', isInteger(process) ? process : toKeyword(process));
  return fields;
}

/** Returns the lines of a history in which an extra process makes these calls first. */
export function prependCalls(
  entries: readonly WrittenEntry[],
  calls: readonly Call[],
  keySource: KeySource,
): string[] {
  const [first] = entries;
  if (!first || calls.length === 0) return entries.map(({ fields }) => formatEntry(fields));
  const keys = findKeyForms(entries, keySource);
  const numbers = entries.map(({ entry }) => (isInteger(entry.process) ? +entry.process : -1));
  const process = `${numbers.reduce((a, b) => Math.max(a, b)) + 1}`;
  const added = calls.flatMap((call) =>
    [':invoke', ':ok'].map((type) => {
      const key = keys.get(call.key);
      const input = toForm(toInput(call));
      const keyed = key && keySource !== 'locks' ? toVector([key, input]) : key;
      return new Map<string, Form>([
        [':type', type],
        [':process', process],
        [':f', toKeyword(call.name)],
        ...(key && keySource === 'field' ? [[':key', key] as const] : []),
        [':value', keySource === 'field' ? input : (keyed ?? input)],
      ]);
    }),
  );
  const time = entries.find(({ fields }) => fields.has(':time'))?.fields.get(':time');
  added.forEach((fields, index) => {
    if (first.fields.has(':index')) fields.set(':index', `${index}`);
    if (time) fields.set(':time', time);
  });
  const shifted = entries.map(({ fields }) => {
    const index = formatForm(fields.get(':index') ?? 'nil');
    return isInteger(index) ? new Map(fields).set(':index', `${+index + added.length}`) : fields;
  });
  return [...added, ...shifted].map(formatEntry);
}

/** Returns the form of each key, by the key's text. */
function findKeyForms(entries: readonly WrittenEntry[], keySource: KeySource): Map<string, Form> {
  const keys = new Map<string, Form>();
  const add = (key: Json, form: Form | undefined): void => {
    if (key !== null && form) keys.set(toText(key), form);
  };
  for (const { entry, fields } of entries) {
    const form = fields.get(':value');
    if (entry.isNemesis) continue;
    if (keySource === 'field') add(entry.key, fields.get(':key'));
    else if (keySource === 'locks' || typeof form !== 'object') add(entry.value, form);
    else if (isPair(entry.value)) add(entry.value[0], form.items[0]);
  }
  return keys;
}
