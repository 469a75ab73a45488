/**
 * Recognition of a sketch, with or without mistakes. Its reader cannot decide this, because
 * `Note: buy milk` is a valid diagram, and a mistake says nothing about what the author meant. A
 * text is a sketch if at least half of its rows have the notation of one kind.
 */
import { readDiagram } from '../diagram/read.ts';
import { isHistory } from '../history/detect.ts';
import { isProcessRow, readHistory } from '../history/read.ts';
import { classifyRows } from '../logs/read-rows.ts';
import { isLogs, readLogs } from '../logs/read.ts';
import { isSetting, listWords, nameByFirstWord, splitRows } from '../notation/rows.ts';
import { MAX_SKETCH_LENGTH, type Row } from '../notation/rows.ts';

/** A longer text is judged by its start. */
const MAX_LINES = 100;
/** Likewise each row of a text that is too long for a sketch. */
const ROW_START = 600;

export function isSketch(text: string): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|\/\/|$)/.test(line));
  const isLong = text.length > MAX_SKETCH_LENGTH;
  const splits = lines.slice(0, MAX_LINES).map((line) => splitRows(isLong ? shorten(line) : line));
  const rows = splits.flatMap((split) => (split.ok ? split.value.rows : []));
  if (rows.length === 0 || text.includes('\0')) return false;
  const overlong = splits.filter((split) => !split.ok).length;
  return [testHistory, testLogs, testDiagram].some((test) => {
    const results = test(rows);
    const fitting = results.filter(Boolean).length;
    return fitting > 0 && 2 * fitting >= results.length + overlong;
  });
}

function shorten(line: string): string {
  const tight = line.replace(/\s{3,}|-{3,}/g, (run) => run.slice(0, 2));
  return tight.length > ROW_START ? tight.slice(0, ROW_START).replace(/(?<=\S)\s\S*$/, '') : tight;
}

/** A closed bar with a text, such as `|--Wx1--|`, or a read or write such as `W(x)` or `Rx1`. */
const CALL =
  /[|[]-+ ?\p{L}[^|\]]*-[|\]]|(?:^|[\s|[-])[WR](?:\(\p{L}[\p{L}\p{M}\w]*[,)]|[x-z][\d?])/u;
/** `A`, `C1` or `client2`. */
const SHORT_NAME = /^(?:\p{L}\p{M}*|[\p{L}\p{M}]+\d+)$/u;

function testHistory(rows: readonly Row[]): boolean[] {
  if (!isHistory(rows)) return [];
  return rows.filter(isProcessRow).map((row) => {
    if (CALL.test(row.text.slice(row.start))) return true;
    // A statement of a program, such as `return read(x);`, may read like a process's call.
    const isNamed = row.name !== '' || SHORT_NAME.test(nameByFirstWord(row).name);
    const isBar = /^\s*(?:\w+\s*)?[|[<]-.*-[|\]>]\s*$/.test(row.text);
    return (isNamed || isBar) && readHistory([row]).ok;
  });
}

const SERVER = /^(?:(?:\p{L}\p{M}*|server|node|peer|replica|follower|leader)[ _]?\d*|leader .*)$/iu;
/** A term or an index, or a part of a short command such as `x←3`. */
const ENTRY = /^(?:\p{L}?\d{1,2}|\p{L})$/u;

/** Rows of numbers are common, so logs need the names of servers, or a shared first term. */
function testLogs(rows: readonly Row[]): boolean[] {
  const { servers } = classifyRows(rows);
  const logs = servers.map(
    ({ text, start }) => text.slice(start).match(/[\p{L}\p{M}\p{N}.]+/gu) ?? [],
  );
  const firsts = logs.flatMap((words) => words.slice(0, 1));
  const hasEntries = logs.some((words) => words.length > 1) || /^S\d$/.test(servers[1]?.name ?? '');
  if (!hasEntries || !(isLogs(rows) || firsts.some((word) => /^\d+$/.test(word)))) return [];
  const isValid = firsts.length > 1 && isLogs(rows) && readLogs(rows).ok;
  const hasCommonStart =
    firsts.length > 1 && new Set(firsts).size === 1 && logs.flat().length > firsts.length;
  return servers.map(({ name, text, start }, index) => {
    const words = logs[index] ?? [];
    const isShort = 4 * words.filter((word) => ENTRY.test(word)).length >= 3 * words.length;
    if (!/^\W*\p{L}/u.test(text.slice(0, start))) return false;
    return SERVER.test(name) ? isShort || isValid : isShort && hasCommonStart;
  });
}

/** A label such as `a`, `e12` or `b'`, a cut, or an event with a message. `List<T>` is none. */
const EVENT = /^(?:\p{L}[\p{M}\p{N}_.]*'*|[|*•●]\w{0,2}|(?=.*[<>→←])[\w<>→←-]+(?<!<\w*>))$/u;
const LABEL = /^\p{L}\p{M}*\d*(?![\p{L}\p{M}\p{N}_])/u;
const SEND = /[\w\s][>→]\s?(\p{L}\w*)/gu;
const RECEIPT = /[<←]\s?(\p{L}\w*)(?![\w/]|>(?!\w))/gu;

/** Long names are those of events only if one row receives what another sends. */
function testDiagram(all: readonly Row[]): boolean[] {
  const read = readDiagram(all);
  if (read.ok && read.value.messages.some(({ receive }) => receive !== null)) return [true];
  const rows = all.filter((row) => !isSetting(row, 'ask', 'cut', 'messages'));
  const list = (pattern: RegExp, { text }: Row): string[] =>
    [...text.matchAll(pattern)].map(([, name = '']) => name);
  const words = rows.map((row) => listWords(row).filter(({ text }) => !/^-+$/.test(text)));
  const sent = rows.map((row) => list(SEND, row));
  const hasMessage = rows.some((row, receiver) =>
    list(RECEIPT, row).some((name) =>
      sent.some((names, sender) => sender !== receiver && names.includes(name)),
    ),
  );
  if (words.flat().length < 2 && sent.flat().length === 0) return [];
  return rows.map(({ name, text }, index) => {
    const own = words[index] ?? [];
    if (hasMessage) return /[<>→←]/.test(text) && !/["=;/]/.test(text);
    const events = own.filter((word) => EVENT.test(word.text));
    const isShort = own.length > 0 && 3 * events.length >= 2 * own.length;
    // A log may say `INFO: client->server`.
    const hasLabel = SHORT_NAME.test(name) || own.some((word) => LABEL.test(word.text));
    return /^\p{L}/u.test(name) && isShort && hasLabel;
  });
}
