/**
 * Excel workbooks (ECMA-376): each sheet is a table. A date stays a number, for `times.ts`.
 * `read-excel-file` does not give the targets of hyperlinks, so this reads the XML.
 */
import { Parser } from 'htmlparser2';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { NO_LINK, type Entry } from './entry.ts';
import { hasSubmissionLink, isOpaque } from './links.ts';
import { tidyName } from './owner.ts';
import { getFolder, getName, resolvePath } from './paths.ts';
import { MAX_FILE_BYTES, TOO_LARGE } from './read-file.ts';
import { readTable, type Row } from './table.ts';

export const WORKBOOK = 'xl/workbook.xml';

/** True for the files of a workbook that `readWorkbook` needs. */
export function isWorkbookPart(name: string): boolean {
  return /^xl\/(?:_rels\/|worksheets\/(?:_rels\/)?)?[^/]+\.(?:xml|rels)$/.test(name);
}

/** @param parts the text of each file, by its name */
export function readWorkbook(parts: ReadonlyMap<string, string>): Result<readonly Entry[]> {
  const targets = readTargets(parts, WORKBOOK);
  const strings = readStrings(parts.get('xl/sharedStrings.xml') ?? '');
  const room = { characters: MAX_FILE_BYTES };
  const sheets: (readonly Entry[])[] = [];
  const tags = listTags(parts.get(WORKBOOK) ?? '', 'sheet');
  for (const { id = '', name = '' } of tags) {
    const path = resolvePath('xl', targets.get(id) ?? '');
    const xml = parts.get(path) ?? '';
    room.characters -= xml.length / 10;
    if (room.characters < 0) return err(TOO_LARGE);
    const cells = readSheet(xml, strings, readTargets(parts, path));
    const prefix = tags.length > 1 ? `sheet “${tidyName(name)}”, ` : '';
    const rows = toRows(cells, prefix, room);
    if (!rows) return err(TOO_LARGE);
    sheets.push(readTable(rows, '\t'));
  }
  // Other sheets hold class lists, marks or a form's settings.
  const used = sheets.filter((sheet) => sheet.some(({ handIns }) => handIns[0]?.ok));
  const entries = (used.length > 0 ? used : sheets).flat();
  const isEmpty = entries.every(({ handIns }) => handIns.length === 0);
  return ok(isEmpty ? [{ where: '', owner: {}, handIns: [NO_LINK] }] : entries);
}

/** Names have no namespace. */
type Attributes = Readonly<Record<string, string | undefined>>;

interface Visitor {
  open?(name: string, attributes: Attributes): void;
  /** @param text the text after the last start tag */
  close?(name: string, text: string): void;
}

function scan(xml: string, visitor: Visitor): void {
  const toLocal = (name: string) => name.slice(name.indexOf(':') + 1);
  let attributes: Record<string, string> = {};
  let text = '';
  // `rPh` holds the pronunciation of a Japanese text.
  let isPhonetic = false;
  const parser = new Parser(
    {
      onopentagname: () => (attributes = {}),
      onattribute: (name, value) => (attributes[toLocal(name)] = value),
      onopentag(name) {
        text = '';
        isPhonetic ||= toLocal(name) === 'rPh';
        visitor.open?.(toLocal(name), attributes);
      },
      ontext: (piece) => (text += piece),
      onclosetag(name) {
        if (!isPhonetic) visitor.close?.(toLocal(name), text);
        isPhonetic &&= toLocal(name) !== 'rPh';
      },
    },
    { xmlMode: true },
  );
  parser.end(xml);
}

function listTags(xml: string, wanted: string): readonly Attributes[] {
  const tags: Attributes[] = [];
  scan(xml, { open: (name, attributes) => name === wanted && tags.push(attributes) });
  return tags;
}

function unescapeText(text: string): string {
  return text
    .replaceAll(/_x([\da-f]{4})_/gi, (_, hex: string) => String.fromCharCode(Number(`0x${hex}`)))
    .replaceAll(/\r\n?/g, '\n');
}

/** Returns the files and addresses that a file refers to, by their ids. */
function readTargets(parts: ReadonlyMap<string, string>, path: string): Map<string, string> {
  const xml = parts.get(`${getFolder(path)}/_rels/${getName(path)}.rels`) ?? '';
  const tags = listTags(xml, 'Relationship');
  return new Map(tags.map(({ Id = '', Target = '' }) => [Id, Target]));
}

function readStrings(xml: string): readonly string[] {
  const strings: string[] = [];
  scan(xml, {
    open: (name) => name === 'si' && strings.push(''),
    close: (name, text) => name === 't' && (strings[strings.length - 1] += unescapeText(text)),
  });
  return strings;
}

/** Texts by row and column, both from 1. */
type Cells = Map<number, Map<number, string>>;

function readSheet(xml: string, strings: readonly string[], targets: Map<string, string>): Cells {
  const cells: Cells = new Map();
  let row = 0;
  let column = 0;
  let type = '';
  let formula = '';
  const append = (text: string): void => {
    if (text === '') return;
    const texts = cells.get(row) ?? new Map<number, string>();
    cells.set(row, texts.set(column, (texts.get(column) ?? '') + text));
  };
  const appendLink = (link: string): void => {
    // A name may link to a profile, and an e-mail address to itself.
    if (hasSubmissionLink(link) || link.includes('#/') || isOpaque(link)) append(`\t${link}`);
  };
  const moveTo = (reference: string): void => {
    const [, letters = '', digits] = /^([A-Z]{1,3})(\d+)/.exec(reference) ?? [];
    column = [...letters].reduce((sum, one) => 26 * sum + one.charCodeAt(0) - 64, 0) || column + 1;
    row = Number(digits ?? row);
  };
  scan(xml, {
    open(name, { r = '', t = '', ref = '', id = '', location }) {
      if (name === 'row') {
        row = Number(r) || row + 1;
        column = 0;
      } else if (name === 'c') {
        moveTo(r);
        type = t;
        formula = '';
      } else if (name === 'hyperlink') {
        moveTo(ref);
        // Excel stores the part after `#` separately.
        appendLink([targets.get(id), location].filter(Boolean).join('#'));
      }
    },
    close(name, text) {
      if (name === 'v') append(readValue(unescapeText(text), type, strings));
      else if (name === 't') append(unescapeText(text));
      // A text in a formula has at most 255 characters, so a long link is joined with `&`.
      else if (name === 'f') formula = unescapeText(text).replaceAll(/" ?& ?"/g, '');
      else if (name === 'c') appendLink(/HYPERLINK\("([^"]*)/i.exec(formula)?.[1] ?? '');
    },
  });
  return cells;
}

function readValue(text: string, type: string, strings: readonly string[]): string {
  if (text === '') return '';
  if (type === 's') return strings[Number(text)] ?? '';
  // Google Sheets writes the student number 12345678 as 1.2345678E7.
  return (type === '' || type === 'n') && /[.E]/i.test(text) ? String(Number(text)) : text;
}

/** Omits empty columns. Returns null if the table, as CSV, would not fit in the room. */
function toRows(cells: Cells, prefix: string, room: { characters: number }): Row[] | null {
  const used = new Set([...cells.values()].flatMap((texts) => [...texts.keys()]));
  room.characters -= cells.size * used.size;
  for (const texts of cells.values()) {
    for (const { length } of texts.values()) room.characters -= length;
  }
  if (room.characters < 0) return null;
  const columns = [...used].toSorted((a, b) => a - b);
  return [...cells].map(([row, texts]) => {
    return { where: `${prefix}row ${row}`, cells: columns.map((one) => texts.get(one) ?? '') };
  });
}
