/** HTML input: tables of students become rows, and all other content becomes lines of text. */
import { Parser } from 'htmlparser2';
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
  for (const { tag, line, text, span } of withoutRepeatedRedirect(tokenise(html))) {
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
  return tokenise(bare)
    .map(({ text }) => text)
    .join('');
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

const BLOCK = /^(?:br|p|div|li|tr|table|h\d|pre|blockquote|title|dt|section|article)$/;

/** Mail and chat put addresses in angle brackets, which HTML would take for tags. */
const BRACKETED_ADDRESS = /<(?=[\w.+-]+(?:@|:\/\/)|mailto:)/g;

function tokenise(page: string): readonly Token[] {
  const html = page.replaceAll(BRACKETED_ADDRESS, '&lt;');
  const lineAt = countLines(html);
  const tokens: Token[] = [];
  let href: string | null = null;
  let isHidden = false;
  const add = (tag: string, text: string, span = 1): void => {
    tokens.push({ tag, line: lineAt(parser.startIndex) + 1, text, span });
  };
  // The target follows the link's text, so that both are on one line.
  const endLink = (): void => {
    if (href !== null) add('', ` ${href} `);
    href = null;
  };
  const parser = new Parser({
    onopentag(tag, { colspan, content, value, href: target }) {
      isHidden = tag === 'script' || tag === 'style';
      if (/^(?:a|t[dhr])$/.test(tag)) endLink();
      if (tag === 'a') href = keepIf(target, /:\/\/|#\/|answers/);
      if (tag === 'meta') add(tag, ` ${keepIf(content, /^\d+; *url=/i)} `);
      else if (tag === 'input') add(tag, ` ${keepIf(value, /#\//)} `);
      else if (/^t[dh]$/.test(tag)) add(tag, ' ', Math.min(100, Number(colspan) || 1));
      else if (BLOCK.test(tag)) add(tag, '\n');
    },
    onclosetag(tag) {
      isHidden = false;
      if (tag === 'a') endLink();
      else if (tag !== 'br' && BLOCK.test(tag)) add(`/${tag}`, '\n');
    },
    ontext(text) {
      if (!isHidden) add('', href === null ? text : text.replaceAll('\n', ' '));
    },
  });
  parser.end(html);
  return tokens;
}

/** Canvas's page for a submitted URL both redirects to it and links to it. */
function withoutRepeatedRedirect(tokens: readonly Token[]): readonly Token[] {
  const redirect = tokens.find(({ tag, text }) => tag === 'meta' && hasAddress(text));
  const target = redirect?.text.replace(/^ \d+; *url=/i, ' ');
  const isRepeated = tokens.some(({ tag, text }) => tag === '' && text === target);
  return isRepeated ? tokens.filter((token) => token !== redirect) : tokens;
}

/** Returns '' if the attribute is missing or does not match. */
function keepIf(attribute: string | undefined, wanted: RegExp): string {
  const value = attribute?.replaceAll('\n', '') ?? '';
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
