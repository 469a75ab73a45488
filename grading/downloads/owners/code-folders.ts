/** Students' folders and repositories among files of code that no platform has named. */
import { readTitle } from '../readers/code.ts';
import { isProjectFolder } from '../readers/file-kinds.ts';
import { MAX_COPIES, nameFolder, toOwner, toSeries } from './folders.ts';
import {
  isFullName,
  isGenericLabel,
  isStudentNumber,
  splitWords,
  tidyName,
} from '../readers/owner.ts';
import type { Owner } from '../readers/owner.ts';
import {
  countShared,
  getFolder,
  getName,
  getStem,
  listAncestors,
  listFolders,
} from '../readers/paths.ts';
import type { Attempt } from './platforms.ts';

interface Folder {
  readonly path: string;
  readonly folders: Folder[];
  readonly files: string[];
  /** The paths of the protocols at any depth. */
  readonly protocols: string[];
}

interface Context {
  readonly protocols: ReadonlyMap<string, string>;
  /** True if the name of a folder or a file may be a student's. */
  readonly isPersonal: (name: string) => boolean;
  /** The protocols that have the same name and title elsewhere, as from a template. */
  readonly given: ReadonlySet<string>;
}

/**
 * Returns the attempt of each file that is in a student's folder.
 *
 * @param protocols the source of each file that is a protocol
 * @param roster the text of GitHub Classroom's `classroom_roster.csv`, or ''
 */
export function findCodeFolders(
  paths: readonly string[],
  protocols: ReadonlyMap<string, string>,
  roster: string,
): Map<string, Attempt> {
  if (protocols.size === 0) return new Map();
  const folders = buildTree(paths, protocols);
  const lists = paths.map(listFolders);
  const shared = lists[0]!.slice(0, countShared(lists));
  if (shared.length > 1 && isProjectFolder(shared.at(-1)!)) shared.pop();
  const root = folders.get(shared.join('/'))!;
  const isPersonal = createNameTest(protocols, shared.length);
  const context = { protocols, isPersonal, given: findGiven(protocols) };
  const name = nameFolder(root.path);
  const isNamed = isPersonal(name) && (shared.length > 1 || isFullName(name));
  const isShared =
    isBatch(root, context) || (!isRepository(root) && hasPersonalCopies(root, context));
  const isSole = root.path !== '' && (isNamed || isRepository(root)) && !isShared;
  const students = isSole ? [root] : listStudentFolders(root, context);
  const owners = nameStudents(students, roster);
  return new Map(
    paths.flatMap((path) => {
      const key = [...listAncestors(path), path].find((folder) => owners.has(folder));
      if (key === undefined) return [];
      const owner = owners.get(key)!;
      const inner = path.slice(key.length + 1);
      const series = toSeries(key, owner);
      return [[path, { owners: [owner], scope: key, key, inner, series }]];
    }),
  );
}

function buildTree(paths: readonly string[], protocols: Context['protocols']): Map<string, Folder> {
  const folders = new Map<string, Folder>();
  for (const file of paths) {
    for (const path of ['', ...listAncestors(file)]) {
      const folder = folders.get(path) ?? { path, folders: [], files: [], protocols: [] };
      if (!folders.has(path)) folders.get(getFolder(path))?.folders.push(folder);
      folders.set(path, folder);
      if (protocols.has(file)) folder.protocols.push(file);
    }
    folders.get(getFolder(file))!.files.push(file);
  }
  return folders;
}

const CODE_WORDS = new Set(
  splitWords(`solution solutions starter template skeleton main index protocol code impl try test
    fixed original backup repos repositories`),
);

/** A word of a title describes the task, unless only one student's title has it. */
function createNameTest(protocols: Context['protocols'], depth: number): Context['isPersonal'] {
  const users = new Map<string, Set<string>>();
  const topics = new Set(CODE_WORDS);
  const toTop = (path: string) => listFolders(path)[depth] ?? '';
  const isAlone = new Set([...protocols.keys()].map(toTop)).size === 1;
  for (const [path, source] of protocols) {
    for (const word of splitWords(/Assignment: ([\w-]+)\. /.exec(source)?.[1] ?? ''))
      topics.add(word);
    for (const word of splitWords(readTitle(source))) {
      users.set(word, (users.get(word) ?? new Set<string>()).add(toTop(path)));
      if (isAlone || users.get(word)!.size > 1) topics.add(word);
    }
  }
  return (name) => {
    const words = splitWords(name.replaceAll(/\d+|(?<=\p{Ll})(?=\p{Lu})/gu, ' '));
    const isOwn = (word: string) => !isGenericLabel(word) && !topics.has(word);
    return isStudentNumber(name) || (!isProjectFolder(name) && words.some(isOwn));
  };
}

function findGiven(protocols: Context['protocols']): ReadonlySet<string> {
  const namesakes = new Map<string, string[]>();
  for (const [path, source] of protocols) {
    const key = `${getName(path)}/${readTitle(source)}`;
    namesakes.set(key, [...(namesakes.get(key) ?? []), path]);
  }
  return new Set([...namesakes.values()].filter(({ length }) => length > 1).flat());
}

function isRepository({ folders, files }: Folder): boolean {
  return (
    files.some((file) => getName(file) === 'package.json') ||
    folders.some(({ path, protocols }) => protocols.length > 0 && isProjectFolder(getName(path)))
  );
}

/** True if a folder seems to hold the code of several students. */
function isBatch(folder: Folder, context: Context): boolean {
  const own = splitWords(nameFolder(folder.path));
  const isOther = (name: string) =>
    context.isPersonal(name) && !splitWords(name).every((word) => own.includes(word));
  const names = folder.protocols.flatMap((path) => {
    const parts = path.slice(folder.path.length + 1).split('/');
    const stems = context.given.has(path) ? [] : [getStem(path)];
    return [...parts.slice(0, -1).map(nameFolder), ...stems].find(isOther) ?? [];
  });
  const titles = folder.files.flatMap((file) => context.protocols.get(file) ?? []).map(readTitle);
  return new Set(names).size > 1 || titles.length - new Set(titles).size > MAX_COPIES;
}

/** True if protocols of one title are in folders or files that may have students' names. */
function hasPersonalCopies({ folders, files }: Folder, context: Context): boolean {
  const { protocols, isPersonal, given } = context;
  const getTitle = (file: string) => readTitle(protocols.get(file) ?? '');
  const titles = folders
    .filter(({ path }) => isPersonal(nameFolder(path)))
    .flatMap((one) => [...new Set(one.protocols.map(getTitle))]);
  const named = files.filter((file) => protocols.has(file) && !given.has(file));
  const rivals = Map.groupBy(
    named.filter((file) => isPersonal(getStem(file)) || /\d{5}/.test(getStem(file))),
    getTitle,
  );
  // One of a student's two files may be the starter.
  const countPeople = (all: readonly string[]) =>
    all.length - Number(all.some((file) => protocols.get(file)?.includes('// Your code')));
  return (
    new Set(titles).size < titles.length || [...rivals.values()].some((all) => countPeople(all) > 1)
  );
}

function listStudentFolders(parent: Folder, context: Context): readonly Folder[] {
  const isPersonal = ({ path }: Folder) => context.isPersonal(nameFolder(path));
  const candidates = parent.folders.filter((folder) => {
    if (isPersonal(folder)) return true;
    return (
      isRepository(folder) && !isProjectFolder(getName(folder.path)) && !isBatch(folder, context)
    );
  });
  const isFlat = (folder: Folder) =>
    isRepository(folder) || folder.files.some((file) => context.protocols.has(file));
  // Folders side by side are of one kind: either tutors' batches, or students' own.
  const batches = candidates.filter((one) => !isRepository(one) && isBatch(one, context));
  const singles = candidates.filter((one) => !batches.includes(one) && isFlat(one));
  const students = candidates.filter((folder) => {
    const name = nameFolder(folder.path);
    if (!isRepository(folder) && hasPersonalCopies(folder, context)) return false;
    if (batches.length <= singles.length || singles.includes(folder)) return true;
    return (
      isStudentNumber(name) || (isFullName(name) && batches.length < 2 && candidates.length > 1)
    );
  });
  const others = parent.folders.filter((folder) => !students.includes(folder));
  const hasCode = students.some(({ protocols }) => protocols.length > 0);
  return [
    ...(hasCode ? students : []),
    ...others.flatMap((one) => listStudentFolders(one, context)),
  ];
}

/** GitHub Classroom names a repository `<assignment>-<login>`. */
function nameStudents(students: readonly Folder[], roster: string): ReadonlyMap<string, Owner> {
  const rows = [...roster.matchAll(/^("[^"\n]*"|[^,\n]*),"?([\w-]+)/gm)];
  // A login's case does not matter to GitHub.
  const listed = new Map(rows.map(([, who = '', login = '']) => [login.toLowerCase(), who]));
  return new Map(
    students.map((folder) => {
      const name = nameFolder(folder.path);
      const known = [...listed.keys()].filter((one) => name.toLowerCase().endsWith(`-${one}`));
      const login =
        findLogin(folder, students) ?? (known.length === 1 ? name.slice(-known[0]!.length) : null);
      if (login === null) return [folder.path, toOwner(name)];
      const identifier = tidyName(listed.get(login.toLowerCase())?.replaceAll('"', '') ?? '');
      const field = identifier.includes('@') ? 'email' : 'name';
      return [folder.path, { alias: login, id: login, ...(identifier && { [field]: identifier }) }];
    }),
  );
}

function findLogin({ path }: Folder, students: readonly Folder[]): string | null {
  const name = nameFolder(path);
  // `gh classroom clone student-repos` creates the folder `<assignment>-submissions`.
  const slug = /^(.+-)submissions$/.exec(nameFolder(getFolder(path)))?.[1];
  if (slug !== undefined && name.startsWith(slug)) return name.slice(slug.length);
  const peers = students.filter((one) => getFolder(one.path) === getFolder(path));
  if (peers.length < 2 || !peers.some(isRepository)) return null;
  const shared = countShared(peers.map((one) => nameFolder(one.path).split('-').slice(0, -1)));
  const login = name.split('-').slice(shared).join('-');
  return shared > 0 && !isGenericLabel(login) ? login : null;
}
