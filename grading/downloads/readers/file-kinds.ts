/** What a file is, as far as its name tells. */
import { getName } from './paths.ts';

type FileKind =
  | 'archive'
  | 'other archive'
  /** Never read. */
  | 'binary'
  /** Settings and other files of a software project. Never read, and never an error. */
  | 'project'
  /** A platform's list of students. */
  | 'list'
  | 'script'
  | 'text';

const BINARY =
  'pdf docx? pptx? odt odp pages key png jpe?g gif webp heic bmp tiff? ico svg mp[34] m4[av] mov ' +
  'avi webm mkv wav exe dll so o class jar pyc wasm woff2? ttf otf';

/** A platform may put its own prefix, which ends with `_`, before a name. */
const KINDS: readonly (readonly [FileKind, RegExp])[] = [
  ['list', /^(?:submission_metadata\.yml|classroom_roster\.csv)$/i],
  ['archive', /\.(?:zip|xls[xm])$/i],
  ['other archive', /\.(?:7z|rar|tar|t?gz|bz2|xz)$/i],
  ['binary', new RegExp(`\\.(?:${BINARY.replaceAll(' ', '|')})$`, 'i')],
  ['project', /\.(?:d\.[cm]?ts|config\.[cm]?[jt]s|[jt]s\.map|lockb?|tsbuildinfo|css)$/i],
  ['project', /(?:^|_)(?:package(?:-lock)?|[jt]sconfig[\w.-]*|deno)\.json$/i],
  ['project', /(?:^|_)(?:pnpm-lock\.yaml|licen[cs]e(?:\.\w+)?|makefile|dockerfile)$/i],
  ['script', /\.(?:[cm]?[jt]s|[jt]sx)$/i],
];

export function classifyFile(path: string): FileKind {
  return KINDS.find(([, pattern]) => pattern.test(getName(path)))?.[0] ?? 'text';
}

/** Blackboard translates this word. */
const ATTEMPT = '(?:attempt|poging|versuch|tentative|intento|tentativa)';

export const BLACKBOARD_PREFIX = new RegExp(
  String.raw`^(?<head>.*_.+?)_${ATTEMPT}_(?<date>\d{4}(?:-\d\d){2,5})_?`,
  'i',
);

/** True for the text file that Blackboard adds to every attempt. */
export function isReceipt(path: string): boolean {
  return getName(path).replace(BLACKBOARD_PREFIX, '') === '.txt';
}

/** True for a folder that has a fixed purpose in a repository. */
export function isProjectFolder(name: string): boolean {
  return /^(?:src|source|lib|protocols?)$/i.test(name) || isCompiled(name) || isAside(name);
}

export function isCompiled(folder: string): boolean {
  return /^(?:dist|build|out|target|coverage)$/i.test(folder);
}

/** True for a test, an example, a document or a backup, and for a folder of them. */
export function isAside(name: string): boolean {
  return (
    isBackup(name) ||
    /^(?:_*tests?_*|specs?|fixtures|examples?|docs?|vendor)$/i.test(name) ||
    /[._-](?:test|spec)\.\w+$|(?:^|_)readme(?:\.\w+)?$/i.test(name)
  );
}

export function isBackup(name: string): boolean {
  return /^(?:backups?|old)$|[._-](?:old|backup)\.\w+$|\.(?:bak|orig|old)$|~$/i.test(name);
}
