/**
 * The names of folders and files in the bulk downloads of course platforms. The layouts follow the
 * source code of Moodle, Canvas and `gh classroom`, and public scripts that read the downloads of
 * Blackboard, Brightspace and Gradescope.
 */
import { BLACKBOARD_PREFIX, isReceipt } from '../readers/file-kinds.ts';
import { GRADESCOPE_LIST, readGradescope } from '../readers/gradescope.ts';
import { findLookalikes, type NamedFile, type Work } from './lookalikes.ts';
import { isGenericLabel, tidyName, type Owner } from '../readers/owner.ts';
import { countShared, getFolder, getName, resolvePath } from '../readers/paths.ts';
import { readTime } from '../readers/times.ts';

/** A file's place in the work of one student or team. */
export interface Attempt {
  /** Several for a team whose members are known. */
  readonly owners: readonly Owner[];
  /** The folder in which an owner's `localId` is valid. */
  readonly scope: string;
  /** Equal for files that were handed in together. */
  readonly key: string;
  /** The file's path as the student had it, without the platform's prefix. */
  readonly inner: string;
  readonly time?: number | undefined;
  /** Canvas's number for the file. A later upload has a higher one. */
  readonly upload?: number | undefined;
  /** Equal for all attempts of a student who is known only by a folder. */
  readonly series?: string;
  /** True if the lecturer has said that this level of the paths holds the students. */
  readonly isStated?: boolean;
}

type Groups = Readonly<Record<string, string | undefined>>;

/** Each pattern matches the start of a name. The rest is the student's own name for the file. */
const PLATFORMS = {
  // Ada Lovelace_1234_assignsubmission_file/ (mod/assign/classes/downloader.php in Moodle)
  moodle: /^(?<name>.+?)(?:_(?<localId>\d+))?_assignsubmission_[a-z]*_?/,
  // 1234-5678 - Ada Lovelace - Mar 1, 2027 1015 AM/
  brightspace:
    /^(?<id>\d+)-\d+ - (?:\S*\d\S* - )?(?<name>.+?) ?- (?<date>(?:(?!- ).)*\d{4}.*?)(?: - |$)/,
  // Week 1_alovelace_attempt_2027-03-01-10-15-00_answers.json
  blackboard: BLACKBOARD_PREFIX,
  // submission_1234/
  gradescope: /^submission_(?<number>\d+)(?:\.\w+)?$/,
  // lovelaceada_LATE_1234_5678_answers.json, lovelaceada_1234_link.html (lib/content_zipper.rb)
  canvas: new RegExp(
    String.raw`^(?:(?!late_)(?<alias>\p{L}[\p{L}\p{M}\d-]*)_)?(?:late_)?` +
      String.raw`(?<id>[1-9]\d*|anon_\w{5})_(?:(?<upload>\d{3,})_|(?=(?:link|text)\.html$))`,
    'iu',
  ),
  // Lovelace, Ada(alovelace)/
  sakai: /^(?<name>[^,()\d]+, [^()\d]+?) ?\((?!20\d\d\))(?<id>[^()\s]+)\)$/,
};

interface Match extends Omit<NamedFile, 'work'> {
  readonly path: string;
  readonly groups: Groups;
}

export function isPlatformName(name: string): boolean {
  return matchPath(name, () => false, new Set()) !== null;
}

/**
 * Returns the attempt of each file that a platform has named.
 *
 * @param files every path, with the text of a list or a receipt
 * @param works the files that are answers or protocols
 */
export function findAttempts(
  files: ReadonlyMap<string, string | undefined>,
  works: ReadonlyMap<string, Work>,
): Map<string, Attempt> {
  const matches = matchPaths(files, works, new Set());
  const logins = findLogins(matches, files);
  const lists = new Map(
    [...files]
      .filter(([path]) => getName(path) === GRADESCOPE_LIST)
      .map(([path, text]) => [getFolder(path), readGradescope(text ?? '')]),
  );
  const attempts = new Map<string, Attempt>();
  for (const { path, platform, groups, scope, inner, who } of matches) {
    const { head, date = '', number, upload, ...named } = groups;
    const key = `${scope}/${who} ${date}`;
    const attempt = {
      scope,
      key,
      inner,
      time: readTime(date),
      upload: Number(upload) || undefined,
    };
    if (platform === 'gradescope') {
      const list = lists.get(scope);
      const listed = list?.ok ? list.value.get(number!) : undefined;
      const unlisted = { owners: [{ alias: `submission_${number}`, id: number! }] };
      attempts.set(path, { ...attempt, ...(listed ?? unlisted) });
    } else {
      const known = Object.entries(named).filter(([, value]) => value !== undefined);
      const owner = head === undefined ? Object.fromEntries(known) : logins.get(head)!;
      attempts.set(path, { ...attempt, owners: [owner] });
    }
  }
  return attempts;
}

/** A name that is rejected may have true names of a platform below it. */
function matchPaths(
  files: ReadonlyMap<string, string | undefined>,
  works: ReadonlyMap<string, Work>,
  rejected: ReadonlySet<string>,
): readonly Match[] {
  const hasList = (folder: string) => files.has(resolvePath(folder, GRADESCOPE_LIST));
  const matches = [...files.keys()].flatMap((path) => matchPath(path, hasList, rejected) ?? []);
  const lookalikes = findLookalikes(matches.map((one) => ({ ...one, work: works.get(one.path) })));
  if (lookalikes.length === 0) return matches;
  return matchPaths(files, works, new Set([...rejected, ...lookalikes]));
}

/** The patterns are tried from the most distinctive, and the folders from the outermost. */
function matchPath(
  path: string,
  hasList: (folder: string) => boolean,
  rejected: ReadonlySet<string>,
): Match | null {
  const parts = path.split('/');
  const names = parts.map(tidyName);
  for (const [platform, pattern] of Object.entries(PLATFORMS)) {
    const depths = platform === 'sakai' ? [...names.keys()].toReversed() : names.keys();
    for (const depth of depths) {
      const { 0: prefix = '', groups } = pattern.exec(names[depth]!) ?? {};
      if (!groups || (platform === 'canvas' && !isCanvas(groups))) continue;
      const scope = parts.slice(0, depth).join('/');
      const place = `${platform} ${scope}/${parts[depth]}`;
      if (rejected.has(place)) continue;
      const isUnlisted = platform === 'gradescope' && !hasList(scope);
      const { head, number = '', localId, id, name, alias } = groups;
      // Without Gradescope's list, `submission_2` may be a student's second attempt.
      if (isUnlisted && number.length <= 3) continue;
      const rest = [names[depth]!.slice(prefix.length), ...parts.slice(depth + 1)];
      const who = head ?? localId ?? id ?? name ?? number;
      return {
        path,
        place,
        platform,
        groups,
        who: localId === undefined ? who : `${who} ${name}`,
        label: name ?? alias ?? who,
        scope,
        inner: rest.filter(Boolean).join('/'),
        isFolder: depth < parts.length - 1,
        isVague: isUnlisted || platform === 'canvas' || platform === 'sakai',
      };
    }
  }
  return null;
}

/** `answers_2027_0301_final.json` only resembles a file from Canvas. */
function isCanvas({ alias, id = '', upload = '' }: Groups): boolean {
  if (alias === undefined) return id.startsWith('anon');
  const isYear = (text: string) => /^20[2-9]\d$/.test(text);
  const isDay = /^(?:1[0-2][0-3]\d|[1-3]\d(?:0\d|1[0-2]))$/.test(upload);
  const isDated = (isYear(id) && isDay) || isYear(upload) || upload.startsWith('0');
  return !isDated && alias !== 'gradebook' && (!isGenericLabel(alias) || /^group\d/.test(alias));
}

/**
 * Blackboard joins the assignment's name and the login with `_`, and both may contain one. A
 * receipt has the login and the full name. Otherwise the assignment's name is what files share.
 */
function findLogins(
  matches: readonly Match[],
  files: ReadonlyMap<string, string | undefined>,
): ReadonlyMap<string, Owner> {
  const owners = new Map<string, Owner>();
  const titles = new Set<string>();
  for (const { groups, path } of matches) {
    const { head = '' } = groups;
    const line = tidyName(files.get(path)?.split('\n', 1)[0] ?? '');
    const [, name, id] = /^[^:：]+[:：] ?(.+?) ?\(([^()]+)\)$/.exec(line.slice(0, 300)) ?? [];
    if (!name || !id || !isReceipt(path)) continue;
    owners.set(head, { name, id });
    if (head.endsWith(`_${id}`)) titles.add(head.slice(0, -id.length));
  }
  const heads = [...new Set(matches.flatMap(({ groups }) => groups['head'] ?? []))];
  const split = heads.map((head) => head.split('_'));
  for (const [index, head] of heads.entries()) {
    if (owners.has(head)) continue;
    const parts = split[index]!;
    const peers = split.filter(([first]) => first === parts[0]);
    let length = peers.length > 1 ? countShared(peers) : 1;
    // An initial belongs to the login, as in `Clocks_j_roe`.
    if (length > 1 && /^[a-z]$/.test(parts[length - 1]!)) length--;
    // A number belongs to the assignment's name, as in `Week_2_ada`.
    while (/^\d{1,2}$/.test(parts[length] ?? '')) length++;
    const title = [...titles].find((one) => head.startsWith(one));
    const rest = parts.slice(Math.min(length, parts.length - 1)).join('_');
    owners.set(head, { id: title ? head.slice(title.length) : rest });
  }
  return owners;
}
