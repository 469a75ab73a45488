/**
 * The limit on a history's entries. Parsing a million entries takes seconds and most of a gigabyte,
 * so a file that may have more is counted first.
 */
import { formatNumber } from '../../../base/text/format.ts';
import { err, type Result } from '../../../base/result.ts';
import { MAX_EVENTS } from '../../exchange/recording/recording.ts';
import { hasEntryRow } from '../csv/header.ts';
import { hasHistoryLines, isLoggedLine } from './lines.ts';
import type { JepsenSyntax } from './read.ts';

export function refuseLongText(text: string, syntax: JepsenSyntax): Result<never> | null {
  if (syntax === 'edn' || syntax === 'json') {
    return hasTooMany(text, '{') ? refuseTooMany(countOuterMaps(text)) : null;
  }
  if (!hasTooMany(text, '\n')) return null;
  if (syntax === 'csv') return refuseTooMany(countLines(text, (row) => hasEntryRow(`${row},`)));
  return refuseTooMany(countLines(text, isLoggedLine(text) ? isLoggedLine : hasHistoryLines));
}

export function refuseTooMany(entries: number): Result<never> | null {
  if (entries <= MAX_EVENTS) return null;
  const limit = `The limit is ${formatNumber(MAX_EVENTS)}`;
  return err(`This history has ${formatNumber(entries)} entries. ${limit}. Open a shorter one.`);
}

/** True if the character occurs once for each entry of the longest history. */
function hasTooMany(text: string, character: string): boolean {
  let at = -1;
  for (let count = 0; count < MAX_EVENTS; count++) {
    at = text.indexOf(character, at + 1);
    if (at < 0) return false;
  }
  return true;
}

function countLines(text: string, isEntry: (line: string) => boolean): number {
  let count = 0;
  for (let start = 0, end = 0; start < text.length; start = end + 1) {
    end = text.indexOf('\n', start);
    if (end < 0) end = text.length;
    if (isEntry(text.slice(start, end))) count++;
  }
  return count;
}

const NEWLINE = 0x0a;
const QUOTE = 0x22;
const SEMICOLON = 0x3b;
const BACKSLASH = 0x5c;
const OPEN_MAP = 0x7b;
const CLOSE_MAP = 0x7d;

/** Counts the maps of EDN or JSON that are in no other map, string or comment. */
function countOuterMaps(text: string): number {
  let count = 0;
  let depth = 0;
  /** The character that ends the present string or comment. */
  let closer: number | null = null;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === BACKSLASH && closer !== NEWLINE) at++;
    else if (closer !== null) closer = code === closer ? null : closer;
    else if (code === QUOTE) closer = QUOTE;
    else if (code === SEMICOLON) closer = NEWLINE;
    else if (code === OPEN_MAP) depth++;
    else if (code === CLOSE_MAP && --depth === 0) count++;
  }
  return count;
}
