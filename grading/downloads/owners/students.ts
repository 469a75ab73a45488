/**
 * Grouping of submissions by student. If the evidence conflicts, submissions stay separate, because
 * a teacher will notice a duplicate row but not a missing one.
 */
import { haveCommonQuestion, haveDifferentAnswers } from './answer-keys.ts';
import { getFolder, getStem } from '../readers/paths.ts';
import type { Submission } from './submissions.ts';
import { describeOwner, isGenericLabel, isOnePerson, isSameName } from '../readers/owner.ts';
import { isNamedAfter, isSameSpelling, nameKey, stripGenericWords } from '../readers/owner.ts';

/** The submissions of one student. */
export type SubmissionGroup = readonly Submission[];

export function groupByStudent(submissions: readonly Submission[]): readonly SubmissionGroup[] {
  const groups: Submission[][] = [];
  const groupsByFolder = new Map<string, Submission[]>();
  const groupsByKey = new Map<string, Set<Submission[]>>();
  // Well-identified submissions go first, so that a vague one cannot merge two students.
  // Unreadable input goes last, so that it changes no other group.
  const toRank = (one: Submission) => rank(one) + (one.problem ? 100 : 0);
  for (const one of submissions.toSorted((a, b) => toRank(a) - toRank(b))) {
    // The unreadable files in a folder join its student, whatever their names.
    const folderKey = `${one.home}\0${describeOwner(one.owner)}`;
    const isAttached = one.problem ?? (one.attempt?.series && one.source !== undefined);
    const home = isAttached && one.home !== undefined && groupsByFolder.get(folderKey);
    if (home) {
      home.push(one);
      continue;
    }
    const keys = listKeys(one);
    const candidates = [...new Set(keys.flatMap((key) => [...(groupsByKey.get(key) ?? [])]))];
    const certain = candidates.find((group) => group.some((other) => hasSameId(one, other)));
    const likely = candidates
      .filter((group) => group.some((other) => isLinked(one, other)))
      .filter((group) => !group.some((other) => conflicts(one, other)));
    const group = certain ?? chooseGroup(one, likely) ?? findSameRow(one, groups) ?? [];
    if (group.length === 0 && one.problem?.hasRow === false) continue;
    if (group.length === 0) groups.push(group);
    group.push(one);
    groupsByFolder.set(folderKey, group);
    for (const key of keys) groupsByKey.set(key, (groupsByKey.get(key) ?? new Set()).add(group));
  }
  return groups;
}

/**
 * Finds the student of an unreadable row that has only a label, as in a table without headings. The
 * student may have a link in another cell, or may have tried again.
 */
function findSameRow(one: Submission, groups: readonly Submission[][]): Submission[] | undefined {
  if (!one.problem) return undefined;
  const isSameRow = ({ from }: Submission) => from === one.from;
  if (!one.problem.isListed) {
    const isOwn = (other: Submission) => describeOwner(other.owner) === describeOwner(one.owner);
    return groups.find((group) => group.some((other) => isSameRow(other) && isOwn(other)));
  }
  const { alias, name, email, id } = one.owner;
  const isNamesake = ({ owner, typedName }: Submission) =>
    [owner.alias, owner.name, typedName].some((other) => isSameName(alias, other));
  if ((name ?? email ?? id) !== undefined) return undefined;
  return groups.find((group) => group.some((other) => isSameRow(other) || isNamesake(other)));
}

/** Two submissions can belong to one student only if they share one of these keys. */
function listKeys({ owner, typedName, series, content, attempt }: Submission): readonly string[] {
  const { email, id, localId, name, speaker } = owner;
  const stated = attempt?.isStated ? owner.alias : undefined;
  const names = [email, id, localId, name, speaker, typedName, series, stated];
  return [...names.flatMap((one) => (one === undefined ? [] : nameKey(one))), content];
}

function rank({ owner, typedName }: Submission): number {
  const evidence = [owner.email ?? owner.id, owner.name ?? owner.localId, typedName, owner.alias];
  const index = evidence.findIndex((one) => one !== undefined);
  return 2 * (index < 0 ? evidence.length : index) + Number(owner.alias === undefined);
}

/**
 * Picks the student that a submission belongs to. If several fit, it stays separate unless its name
 * or its answers identify one of them.
 */
function chooseGroup(one: Submission, groups: readonly Submission[][]): Submission[] | undefined {
  if (groups.length <= 1) return groups[0];
  const copies = groups.filter((group) => group.some(({ content }) => content === one.content));
  const pool = copies.length > 0 ? copies : groups;
  const named = pool.filter((group) => group.some((other) => hasMatchingName(one, other)));
  if (named.length === 1) return named[0];
  const isUnowned = ({ owner }: Submission) => describeOwner(owner) === undefined;
  return copies[0] ?? groups.find((group) => [one, ...group].every(isUnowned));
}

function hasSameId(a: Submission, b: Submission): boolean {
  const x = a.owner;
  const y = b.owner;
  // A shared mailbox or a mistyped number must not merge two different names.
  if (differ(x.name, y.name) && !(isSameName(x.email, y.email) && isSameName(x.id, y.id))) {
    return false;
  }
  if (differ(x.id, y.id) && differ(x.email, y.email)) return false;
  if (!hasMatchingName(a, b) && !isOnePerson([a.typedName ?? '', b.typedName ?? ''])) return false;
  const isSameLocally = a.scope === b.scope && isSameName(x.localId, y.localId);
  return isSameName(x.email, y.email) || isSameName(x.id, y.id) || isSameLocally;
}

function conflicts(a: Submission, b: Submission): boolean {
  const x = a.owner;
  const y = b.owner;
  if (differ(x.name, y.name) || differ(x.email, y.email) || differ(x.id, y.id)) return true;
  // Anyone may repost a link that has its author's name in it.
  const isRepost = a.content === b.content && a.typedName !== undefined;
  if (differ(x.speaker, y.speaker) ? !isRepost : differ(x.account, y.account)) return true;
  if (!hasMatchingName(a, b) && !isOnePerson([findLabel(a), findLabel(b)])) return true;
  if (areInOtherFolders(a, b) || hasOtherSignature(a, b)) return true;
  if (isAnonymous(a) && isAnonymous(b) && a.content === b.content) return !isLinked(a, b);
  const typed = [a.typedName ?? '', b.typedName ?? ''];
  if (a.scope === b.scope) return differ(x.localId, y.localId) || !isOnePerson(typed);
  return !isOnePerson(typed) && !hasMatchingName(a, b);
}

/** True for the folders “Wei Li” and “Wei Li 2”, and for the folders “Alex” of two classes. */
function areInOtherFolders(a: Submission, b: Submission): boolean {
  const x = a.attempt?.series ?? a.series;
  const y = b.attempt?.series ?? b.series;
  if (x === undefined || y === undefined || x === y) return false;
  const toLabel = ({ owner: { alias = '' } }: Submission) =>
    stripGenericWords(alias).replaceAll(/^[\s_-]+|[\s_-]+$/g, '');
  if (toLabel(a) !== toLabel(b)) return true;
  if (a.owner.alias !== b.owner.alias) {
    // A word such as “Day” may be a surname. “Ada week 1” and “Ada week 2” have the same words.
    const toWords = ({ owner: { alias = '' } }: Submission) => alias.replaceAll(/\d+/g, '');
    const mayBeOther = toWords(a) !== toWords(b) && haveDifferentAnswers(a, b);
    return mayBeOther || a.attempt?.isStated === true;
  }
  return haveDifferentAnswers(a, b) || (a.attempt?.isStated === true && haveCommonQuestion(a, b));
}

/** Two spellings are one student's only if a platform, a row or a folder's name says so. */
function hasOtherSignature(a: Submission, b: Submission): boolean {
  const x = a.typedName;
  const y = b.typedName;
  if (x === undefined || y === undefined || isSameSpelling(x, y)) return false;
  if (hasMatchingName(a, b) || isSameName(a.owner.speaker, b.owner.speaker)) return false;
  return !(isNamedAfter(a.owner.alias ?? '', x) || a.attempt?.isStated);
}

/** The part of a listed name, folder or login that may identify a student; '' if none. */
function findLabel({ owner }: Submission): string {
  const label = stripGenericWords(owner.name ?? owner.alias ?? '');
  // Folders “a” and “b” are batches.
  return /^[a-z]$/i.test(label.trim()) ? '' : label;
}

function isAnonymous({ typedName, owner }: Submission): boolean {
  return typedName === undefined && owner.name === undefined;
}

function isLinked(a: Submission, b: Submission): boolean {
  if (hasMatchingName(a, b) || isSameSpelling(a.typedName, b.typedName)) return true;
  if (isSameName(a.owner.speaker, b.owner.speaker)) return true;
  if (a.series !== undefined && a.series === b.series) return true;
  const { alias = '' } = a.owner;
  const isStated = a.attempt?.isStated && b.attempt?.isStated;
  if (isStated && alias === b.owner.alias && !isGenericLabel(alias)) return true;
  return a.content === b.content && isCopy(a, b);
}

/**
 * True if the name listed by the platform for one submission is the other's listed or typed name.
 */
function hasMatchingName(a: Submission, b: Submission): boolean {
  const x = a.owner.name;
  const y = b.owner.name;
  // Students may have typed the names in a table themselves.
  const isSame = a.attempt || b.attempt ? isSameName(x, y) : isSameSpelling(x, y);
  return isSame || isSameSpelling(x, b.typedName) || isSameSpelling(a.typedName, y);
}

/**
 * True if two equal submissions without a typed name are copies, not the work of two students who
 * agree.
 */
function isCopy(a: Submission, b: Submission): boolean {
  const x = describeOwner(a.owner);
  const y = describeOwner(b.owner);
  if (differ(x, y)) return false;
  if (a.file === '' || b.file === '' || a.isLink !== b.isLink) return true;
  if (a.file === b.file && a.row !== b.row) return false;
  if (a.file === b.file && (a.row !== undefined || isSameName(x, y))) return true;
  // Only the time of saving shows that these are not the equal answers of two students.
  if (a.saved === undefined) return false;
  if (a.isLink) return true;
  return getFolder(a.file) === getFolder(b.file) && stripCopyMark(a.file) === stripCopyMark(b.file);
}

/** A browser saves a second download of `answers.json` as `answers (1).json`. */
function stripCopyMark(file: string): string {
  return getStem(file).replace(/ ?\(\d+\)$|(?: -)? copy(?: \d+)?$/i, '');
}

function differ(a: string | undefined, b: string | undefined): boolean {
  return a !== undefined && b !== undefined && !isSameName(a, b);
}
