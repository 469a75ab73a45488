/** JSON and JSON Lines input: exports of forms, course platforms and chats. */
import { isObject, type Fields } from '../../../sim-core/base/text/fields.ts';
import { MAX_DEPTH, readJson } from '../../../sim-core/base/text/json-text.ts';
import type { Json } from '../../../sim-core/base/json.ts';
import { ANSWERS_FORMAT } from '../../../sim-core/teaching/submission.ts';
import { findOwner, isNumberedTask } from './columns.ts';
import { NO_LINK, readCells, type Entry } from './entry.ts';
import { hasSubmissionLink } from './links.ts';
import { isGenericLabel, tidyName, type Owner } from './owner.ts';
import { readTable } from './table.ts';
import { noteSilentSpeakers } from './text.ts';
import { readTimes } from './times.ts';

/** Returns null if the text is neither JSON nor JSON Lines. */
export function readJsonExport(text: string): readonly Entry[] | null {
  if (!/^\s*(?:[{[]|\/[/*])/.test(text) && !text.includes('\n{"')) return null;
  const whole = parseJson(text);
  if (whole !== undefined) {
    return hasSubmission(whole) || Array.isArray(whole) ? readValue(whole, '') : [];
  }
  const lines = text.split('\n').flatMap((line, index) => {
    if (line.trim() === '') return [];
    const value = parseJson(line);
    return [{ where: `line ${index + 1}`, value: value ?? line, isJson: value !== undefined }];
  });
  const records = lines.filter(({ isJson, value }) => isJson && typeof value === 'object');
  return 2 * records.length >= lines.length ? readItems(lines) : null;
}

/**
 * Tries two parsers: JSON.parse accepts the 64-bit identifiers of exports, and readJson accepts
 * comments.
 */
function parseJson(text: string): Json | undefined {
  try {
    const value = JSON.parse(text) as Json;
    return isShallow(value, MAX_DEPTH) ? value : undefined;
  } catch {
    const read = readJson(text);
    return read.ok ? read.value.value : undefined;
  }
}

function isShallow(value: Json, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return depth > 0 && Object.values(value).every((child) => isShallow(child, depth - 1));
}

interface Item {
  readonly where: string;
  readonly value: Json;
  /** The key, in an object that has one field per student. */
  readonly key?: string;
}

const LISTS = /submissions|responses|students|messages|replies|rows|records|entries|results/i;
const PARTS = /attachments|files|blocks|embeds|history|answers|fields|elements|entities/i;
const PERSON = /^(?:user|student|author|from|sender|respondent|(?:user_)?profile|fields|data)$/i;
const MESSAGE_TEXT = /^(?:text|content|message|body)$/i;
const MESSAGE_AUTHOR = /^(?:user|author|from|sender|sender_name|user_profile)$/i;

/** @param isItem whether the value is an item of a list, and so most likely one student's record */
function readValue(value: Json, where: string, isItem = false): readonly Entry[] {
  const within = (step: string) => (where === '' ? step : `${where}, ${step}`);
  if (Array.isArray(value)) {
    const items: readonly Json[] = value;
    return readItems(
      items.map((one, index) => ({ where: within(`item ${index + 1}`), value: one })),
    );
  }
  if (!isObject(value) || isAnswersFile(value)) return [readRecord({ where, value })];
  const fields = Object.entries(value).map(([key, child]) => {
    return { where: within(`field “${tidyName(key).slice(0, 60)}”`), value: child, key };
  });
  const linked = fields.filter((field) => hasSubmission(field.value));
  const hasOwner = Object.keys(identify(value)).some((key) => key !== 'localId');
  const descend = () => linked.flatMap((field) => readValue(field.value, field.where));
  if (linked.some(isListOfStudents)) return descend();
  if (isItem) return [readRecord({ where, value })];
  const isKeyedByStudent = linked.every(({ key }) => !isGenericLabel(key) && !isStructural(key));
  const isFlat = linked.every((field) => !Array.isArray(field.value));
  if (!hasOwner && isKeyedByStudent && (isFlat || linked.length > 1)) return readItems(fields);
  // A `name` field beside a long list names the course or the task, not a student.
  const isEnvelope = linked.some(({ key, value: child }) => {
    if (!hasOwner) return typeof child === 'object';
    return Array.isArray(child) && child.length > 1 && !PARTS.test(key);
  });
  return isEnvelope ? descend() : [readRecord({ where, value })];
}

function isStructural(key: string): boolean {
  return [LISTS, PARTS, PERSON, MESSAGE_TEXT, /url|link|href|payload|export|items|value/i].some(
    (one) => one.test(key),
  );
}

function isListOfStudents({ key = '', value }: Item): boolean {
  if (typeof value !== 'object' || value === null || isAnswersFile(value)) return false;
  if (LISTS.test(key)) return true;
  return Object.entries(value).some(([childKey, child]) => {
    if (!hasSubmission(child)) return false;
    if (!Array.isArray(value)) return isListOfStudents({ where: '', key: childKey, value: child });
    const isNamed = isObject(child) && Object.keys(identify(child)).length > 0;
    return Array.isArray(child) || (isNamed && !PARTS.test(key));
  });
}

function readItems(items: readonly Item[]): readonly Entry[] {
  const rows = items.flatMap(({ where, value, key }) => {
    const isRow = Array.isArray(value) && value.every((cell) => cell === null || !isObject(cell));
    return isRow && key === undefined ? [{ where, cells: value.map(toText) }] : [];
  });
  if (rows.length === items.length) return readTable(rows);
  const entries = items.flatMap((item) => {
    const isRecord = !hasSubmission(item.value) || typeof item.value !== 'object';
    const found = isRecord ? [readRecord(item)] : readValue(item.value, item.where, true);
    const alias = item.key === undefined ? {} : { alias: tidyName(item.key) };
    return found.map((entry) => ({ ...entry, owner: { ...alias, ...entry.owner } }));
  });
  // A chat message without a link is conversation. A form's record without a link is missing work.
  const isChatter = ({ row, handIns }: Entry) => row === undefined && handIns[0] === NO_LINK;
  const relevant = entries.filter((entry) => !isChatter(entry));
  const talkers = entries.filter(isChatter).map(({ owner }) => owner);
  const posters = relevant.map(({ owner }) => owner);
  return [...relevant, ...noteSilentSpeakers(talkers, posters)];
}

function readRecord({ where, value }: Item): Entry {
  if (!isObject(value) || isAnswersFile(value)) {
    return { where, owner: {}, row: where, handIns: readCells(collectTexts(value)) };
  }
  const owner = identify(value);
  const keys = Object.keys(value);
  const isMessage =
    [MESSAGE_TEXT, MESSAGE_AUTHOR].every((one) => keys.some((key) => one.test(key))) &&
    keys.some((key) => /^(?:ts|timestamp(?:_ms)?|date|time|createdDateTime)$/.test(key));
  if (!isMessage) {
    const names = keys.flatMap((key) => collectTexts(value[key] ?? null).map(() => key));
    const handIns = readCells(collectTexts(value), '\t', names.map(isNumberedTask));
    const [time] = readTimes(keys, [keys.map((key) => toText(value[key] ?? null))]);
    return { where, owner, row: where, time, handIns };
  }
  // The addresses of avatars are not part of the message.
  const body = keys.filter((key) => MESSAGE_TEXT.test(key)).map((key) => value[key] ?? null);

  const speaker = owner.name ?? owner.speaker ?? owner.id;
  const account = owner.account ?? findAuthorId(value) ?? owner.id ?? owner.speaker;
  const author = {
    ...(speaker && { speaker }),
    ...(account && account !== speaker && { account }),
  };
  const handIns = readCells(collectTexts(hasSubmission(value) ? value : body), '\t');
  // A message with empty text is a blank form or an uploaded file, not conversation.
  const isBlank = collectTexts(body).join('').trim() === '';
  return { where, owner: author, handIns, ...(isBlank && { row: where }) };
}

/** Discord has `author.id`, and Teams has `from.user.id`. */
function findAuthorId(record: Fields): string | undefined {
  return Object.entries(record).flatMap(([key, author]) => {
    if (!MESSAGE_AUTHOR.test(key) || !isObject(author)) return [];
    return toText(author['id'] ?? null) || (findAuthorId(author) ?? []);
  })[0];
}

/**
 * Finds a record's owner. A nested `user` or `student` takes precedence, because the record's own
 * `name` may be the name of the task.
 */
function identify(record: Fields): Owner {
  const flatten = (fields: Fields): (readonly [string, string])[] => {
    const entries = Object.entries(fields);
    const people = entries.flatMap(([key, value]) => {
      return PERSON.test(key) && isObject(value) ? flatten(value) : [];
    });
    const scalars = entries.filter(([, value]) => typeof value !== 'object');
    return [...people, ...scalars.map(([key, value]) => [renameKey(key), toText(value)] as const)];
  };
  return findOwner(flatten(record));
}

/** Canvas's `user_name` is a full name, unlike the `username` of other platforms. */
function renameKey(key: string): string {
  return /^(?:user|sender|author)_name$/.test(key) ? 'name' : key;
}

function hasSubmission(value: Json): boolean {
  return collectTexts(value).some(
    (text) => text.includes(ANSWERS_FORMAT) || hasSubmissionLink(text),
  );
}

function collectTexts(value: Json): readonly string[] {
  if (typeof value !== 'object' || value === null) return [toText(value)];
  return isAnswersFile(value) ? [toText(value)] : Object.values(value).flatMap(collectTexts);
}

function isAnswersFile(value: Json): boolean {
  return isObject(value) && value['format'] === ANSWERS_FORMAT;
}

function toText(value: Json): string {
  return typeof value === 'string' ? value : value === null ? '' : JSON.stringify(value);
}
