/** The link or run file that a command takes, as an argument or from standard input. */
import { fileURLToPath } from 'node:url';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { ok, err, errIn, type Result } from '../../sim-core/base/result.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { MAX_RUN_FILE_SIZE, readRunFile, type RunFile } from '../../sim-core/spec/run-file.ts';
import { isFile, readSmallFile, STANDARD_INPUT } from './input.ts';
import { readStandardInput } from './standard-input.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

interface LinkArgument {
  readonly link: RunFile;
  readonly where: 'link' | 'file';
}

/** Reads the single link or run file that a command takes. */
export function readLinkArgument([text, ...more]: readonly string[]): Result<LinkArgument> {
  if (text === undefined) return err('Name a link, in quotes, because the shell interprets #.');
  if (more.length > 0) return err('Name only one link, in quotes, because the shell interprets &.');
  if (text === STANDARD_INPUT) return readPiped();
  const where = isLink(text) ? 'link' : 'file';
  const link = where === 'link' ? parseLink(text) : readRunArgument(text);
  return link.ok ? ok({ link: link.value, where }) : link;
}

function readPiped(): Result<LinkArgument> {
  const text = readStandardInput();
  const named = text.ok ? parsePiped(text.value.trim()) : text;
  return named.ok ? named : errIn('standard input', named);
}

/** A run file begins with a bracket or a comment. */
function parsePiped(text: string): Result<LinkArgument> {
  const where = /^(?:[{[]|\/[/*])/.test(text) ? 'file' : 'link';
  const link = where === 'link' ? parseLink(text) : readRunFile(text);
  const isWrappedLink = link.ok && repairLink(text).split('#').length === 2;
  if (where === 'link' && /[\r\n]/.test(text) && !isWrappedLink) {
    return err('The input has several lines. Pipe in one link, or a run file.');
  }
  return link.ok ? ok({ link: link.value, where }) : link;
}

/**
 * False for the name or the contents of a run file. A link never ends in `.json`, and a full URL is
 * never a file name.
 */
function isLink(text: string): boolean {
  const file = toFilePath(text);
  return !/^\s*\{/.test(text) && !/\.json$/i.test(file) && !isFile(file);
}

function toFilePath(text: string): string {
  return text.startsWith('file:') && URL.canParse(text) ? fileURLToPath(text) : text;
}

function readRunArgument(text: string): Result<RunFile> {
  if (/^\s*\{/.test(text)) return readRunFile(text);
  const file = toFilePath(text);
  const content = readSmallFile(file, MAX_RUN_FILE_SIZE);
  if (!content.ok) return errIn(printable(file), content);
  const link = readRunFile(content.value);
  return link.ok ? link : errIn(printable(file), link);
}
