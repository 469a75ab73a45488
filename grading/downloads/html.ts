/** HTML input: tables of students become rows, and all other content becomes lines of text. */
import { decodeHTML, decodeHTMLAttribute } from 'entities/decode';
import type { Entry } from './entry.ts';
import { countLines, hasAddress, hasSubmissionLink } from './links.ts';
import { findHeader, readTable, type Row } from './table.ts';
import { readLines, type Line } from './text.ts';

export function isHtml(text: string): boolean {
  return /<(?:!doctype html|html|body|table|tr|p|div|ul|ol|li|br|a|meta)[\s/>]/i.test(text);
}

export function readHtml(html: string): readonly Entry[] {
  const outside: Fragment[] = [];
  const tables: Table[] = [];
  const open: Table[] = [];
  const entries: Entry[] = [];
  const target = (): Fragment[] => open.at(-1)?.at(-1)?.cells.at(-1) ?? outside;
  const closeTable = (table: Table = []): void => {
    const rows = toRows(table);
    // A table within a student's cell, or one that only lays out a page, is plain content.
    const isNested = open.some((outer) => findHeader(toRows(outer)) !== null);
    if (!isNested && isTableOfStudents(rows)) {
      tables.push(table);
      entries.push(...readTable(rows));
    } else
      for (const fragment of table.flatMap(({ cells }) => cells.flat())) target().push(fragment);
  };
  for (const { tag, line, text, span } of withoutRepeatedRedirect([...tokenise(html)])) {
    const table = open.at(-1);
    if (tag === 'table') open.push([]);
    else if (tag === '/table') closeTable(open.pop());
    else if (tag === 'tr' && table) table.push({ line, cells: [] });
    else if (/^t[dh]$/.test(tag)) {
      table?.at(-1)?.cells.push(...Array.from({ length: span }, () => []));
    }
    target().push({ line, text });
  }
  while (open.length > 0) closeTable(open.pop());
  // The page around a table of students has navigation links, which are not submissions.
  const lines = toLines(outside).filter(({ text }) => {
    return (
      tables.length === 0 || hasSubmissionLink(text) || text.includes('#/') || !hasAddress(text)
    );
  });
  return [...entries, ...readLines(lines)];
}

/** Returns the text of a page, without the targets of its links. */
export function toPlainText(html: string): string {
  const bare = html.replaceAll(/<\/?a(?:\s[^<>]*)?>/gi, '');
  return [...tokenise(bare)].map(({ text }) => text).join('');
}

interface Fragment {
  readonly line: number;
  readonly text: string;
}

type Table = { readonly line: number; readonly cells: Fragment[][] }[];

interface Token extends Fragment {
  /** Lower case, with `/` for an end tag; '' for text. */
  readonly tag: string;
  readonly span: number;
}

const HIDDEN = String.raw`<!--[^]*?-->|<(script|style)\b[^]*?</\1>|<![^<>]*>`;
const TAG = String.raw`<(/?[a-z][a-z\d]*(?::[a-z]+)?)((?:\s[^<>]*)?)/?>`;
const TOKEN = new RegExp(`${HIDDEN}|${TAG}|[^<]+|<`, 'gi');
const BLOCK = /^\/?(?:br|p|div|li|tr|table|h\d|pre|blockquote|title|dt|section|article)$/;

function* tokenise(html: string): Generator<Token> {
  const lineAt = countLines(html);
  let href: string | null = null;
  for (const { 0: whole, 2: name, 3: attributes = '', index } of html.matchAll(TOKEN)) {
    const tag = name?.toLowerCase() ?? '';
    const span = Math.min(100, Number(readAttribute(attributes, 'colspan')) || 1);
    let text = BLOCK.test(tag) ? '\n' : /^t[dh]$/.test(tag) ? ' ' : '';
    if (tag === '' && !/^<./.test(whole)) {
      text = decodeHTML(href === null ? whole : whole.replaceAll('\n', ' '));
    } else if (tag === 'meta') text = ` ${readAttribute(attributes, 'content', /^\d+; *url=/i)} `;
    else if (tag === 'input') text = ` ${readAttribute(attributes, 'value', /#\//)} `;
    // The target follows the link's text, so that both are on one line.
    else if (href !== null && (tag === '/a' || tag === 'a' || /^\/?t[dhr]$/.test(tag))) {
      yield { tag: '', line: lineAt(index) + 1, text: ` ${href} `, span };
      href = null;
    }
    if (tag === 'a') href = readAttribute(attributes, 'href', /:\/\/|#\/|answers/);
    yield { tag, line: lineAt(index) + 1, text, span };
  }
  if (href !== null) yield { tag: '', line: lineAt(html.length) + 1, text: ` ${href}`, span: 1 };
}

/** Canvas's page for a submitted URL both redirects to it and links to it. */
function withoutRepeatedRedirect(tokens: readonly Token[]): readonly Token[] {
  const redirect = tokens.find(({ tag, text }) => tag === 'meta' && hasAddress(text));
  const target = redirect?.text.replace(/^ \d+; *url=/i, ' ');
  const isRepeated = tokens.some(({ tag, text }) => tag === '' && text === target);
  return isRepeated ? tokens.filter((token) => token !== redirect) : tokens;
}

/** Returns '' if the attribute is missing or does not match. */
function readAttribute(attributes: string, name: string, wanted = /^/): string {
  const pattern = new RegExp(String.raw`\s${name}\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+))`, 'i');
  const [, double, single, bare] = (attributes !== '' && pattern.exec(attributes)) || [];
  const value = decodeHTMLAttribute(double ?? single ?? bare ?? '').replaceAll('\n', '');
  return wanted.test(value) ? value : '';
}

function toRows(table: Table): readonly Row[] {
  return table.map(({ line, cells }, index) => ({
    where: `line ${line} (row ${index + 1})`,
    cells: cells.map((cell) => withoutProfileLink(cell.map(({ text }) => text).join(''))),
  }));
}

/** Platforms link a student's name to a profile. That address is not part of the name. */
function withoutProfileLink(cell: string): string {
  if (hasSubmissionLink(cell) || cell.includes('#/')) return cell;
  const text = cell.replaceAll(/\bhttps?:\/\/\S+/g, '');
  return /^\s*$/.test(text) ? cell : text;
}

function isTableOfStudents(rows: readonly Row[]): boolean {
  const wide = rows.filter(({ cells }) => cells.filter((cell) => cell.trim() !== '').length > 1);
  const linked = wide.filter(({ cells }) => cells.some(hasSubmissionLink));
  const header = findHeader(rows);
  // “Name | Ada” above “Link | …” is the form of one student, and not a header.
  const isForm = linked.some(({ cells }) => findHeader([{ where: '', cells: cells.slice(0, 1) }]));
  if (isForm) return false;
  if (header)
    return header.cells.length > 1 || rows.some(({ cells }) => cells.some(hasSubmissionLink));
  const isRegular = rows.every(({ cells }) => cells.length === linked[0]?.cells.length);
  return linked.length > 0 && (isRegular || 2 * linked.length >= wide.length);
}

function toLines(fragments: readonly Fragment[]): readonly Line[] {
  const lines = [{ number: 1, text: '' }];
  for (const { line, text } of fragments) {
    for (const [index, piece] of text.split('\n').entries()) {
      if (index > 0) lines.push({ number: line + index, text: '' });
      const last = lines.at(-1)!;
      if (last.text.trim() === '') last.number = line + index;
      last.text += piece;
    }
  }
  return lines.filter(({ text }) => text.trim() !== '');
}
