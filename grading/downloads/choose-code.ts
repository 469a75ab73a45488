/** The choice of the code to grade, among everything that a student handed in. */
import { splitSource } from '../../sim-core/spec/protocol-source.ts';
import {
  compareTimes,
  describeNothing,
  describeUnread,
  findLater,
  joinFlags,
} from './owners/attempts.ts';
import { isProtocol, readTitle, removeComments } from './readers/code.ts';
import { isAside, isBackup, isCompiled } from './readers/file-kinds.ts';
import { listMissingImports } from './readers/imports.ts';
import type { Student } from './owners/list-students.ts';
import { getName, getStem } from './readers/paths.ts';
import { hasUntouchedGaps, isStarter, normaliseCode } from './starters.ts';
import type { Submission } from './owners/submissions.ts';

export interface WantedAssignment {
  /** The name that answers refer to: a built-in id, or `<pack id>/<step name>`. */
  readonly id: string;
  /** The protocol's title. */
  readonly title: string;
  /** The roles under test. */
  readonly roles: readonly string[];
  /** The students' copy. */
  readonly starter: string;
}

interface CodeChoice {
  /** Null if the student has no code for this assignment. */
  readonly chosen: ChosenCode | null;
  /** Sentences for the student's row. Null if the choice is clear. */
  readonly flag: string | null;
}

export interface ChosenCode {
  readonly source: string;
  /** The file and the row, as in `Student.files`. */
  readonly from: string;
  /** The path of a supplied file that is exactly this source. Otherwise, as in an archive, null. */
  readonly file: string | null;
}

/** What a candidate is, from the most wanted. A less wanted one never replaces it. */
const KINDS = ['changed', 'untouched', 'starter', 'other protocol', 'script'] as const;

interface Candidate {
  readonly source: string;
  readonly of: Submission;
  readonly kind: (typeof KINDS)[number];
  readonly hasTitle: boolean;
  /** The path within the student's attempt. */
  readonly path: string;
}

/** @param others the course's other assignments, whose code is neither chosen nor flagged */
export function chooseCode(
  { submissions, problems }: Student,
  assignment: WantedAssignment,
  others: readonly WantedAssignment[] = [],
): CodeChoice {
  const rest = others.filter(({ id }) => id !== assignment.id);
  const all = submissions.flatMap((one) => listCandidates(one, assignment, rest));
  const candidates = all.filter((one) => !isCompiledCopy(one, all));
  const kind = KINDS.find((wanted) => candidates.some((one) => one.kind === wanted));
  const best = candidates.filter((one) => one.kind === kind);
  const newest = best.filter((one) => !best.some((other) => isNewer(other, one)));
  const rivals = prefer(newest.length > 0 ? newest : best, isCurrent);
  // A folder or a title decides between rivals, but it leaves the choice unclear.
  const chosen = prefer(prefer(rivals, isMain), ({ hasTitle }) => hasTitle)
    .toSorted(compareCopies)
    .at(-1);
  if (!chosen) {
    const isLost =
      submissions.length === 0 || problems.some(({ problem }) => problem?.weight === 'serious');
    return { chosen: null, flag: isLost ? describeNothing(problems) : null };
  }
  const { source, of } = chosen;
  // With one assignment, any later attempt should have had its code.
  const attempts = rest.length === 0 ? submissions : candidates.map((one) => one.of);
  const later =
    findLater(of, [...attempts, ...problems]) ??
    candidates.find((one) => one.kind !== kind && isUploadedAgain(one, chosen))?.of;
  const flags = [
    ...describeKind(chosen, assignment),
    ...describeRivals(chosen, rivals),
    ...listMissingImports(source).map(
      (name) => `${of.from} imports ${name}, which is not among the files.`,
    ),
    ...(later ? [describeLater(later, chosen)] : describeUnread(of, problems)),
  ];
  const file = of.isWholeFile ? of.file : null;
  return { chosen: { source, from: of.from, file }, flag: joinFlags(flags) };
}

function listCandidates(
  of: Submission,
  assignment: WantedAssignment,
  others: readonly WantedAssignment[],
): readonly Candidate[] {
  const answers = of.answers.filter((answer) => 'assignment' in answer);
  const own = answers.filter((answer) => answer.assignment === assignment.id);
  // An answer under an unknown name may be from another course, or from before a step was renamed.
  const unknown = answers.filter((answer) => !others.some(({ id }) => id === answer.assignment));
  const named = own.length > 0 ? own : unknown.filter(({ source }) => fits(source, assignment));
  const sources = of.source === undefined ? named.map(({ source }) => source) : [of.source];
  return sources.flatMap((source) => {
    const title = readTitle(source);
    const hasTitle = own.length > 0 || title === assignment.title;
    const isFitting = hasTitle || fits(source, assignment);
    const isOthers = others.some((other) => {
      if (title !== other.title) return !isFitting && fits(source, other);
      return !hasTitle || (!hasRoles(source, assignment) && hasRoles(source, other));
    });
    if (own.length === 0 && isOthers) return [];
    const path = of.isLink ? '' : (of.attempt?.inner ?? getName(of.file));
    return [{ source, of, hasTitle, path, kind: classify(source, isFitting, assignment) }];
  });
}

function classify(source: string, isFitting: boolean, { starter }: WantedAssignment) {
  if (!isFitting) return isProtocol(source) ? 'other protocol' : 'script';
  if (isStarter(source, starter)) return 'starter';
  return splitSource(source).rest === '' && hasUntouchedGaps(source, starter)
    ? 'untouched'
    : 'changed';
}

/** Two assignments may test a role of the same name, but it then handles other messages. */
function fits(source: string, assignment: WantedAssignment): boolean {
  if (!isProtocol(source) || !hasRoles(source, assignment)) return false;
  const handlers = removeComments(assignment.starter).matchAll(/\.on\(\s*['"`]([^'"`\n]+)/g);
  const types = [...handlers].map(([, type = '']) => type);
  const strings = source.replaceAll(/["`]/g, "'");
  return 2 * types.filter((type) => strings.includes(`'${type}'`)).length >= types.length;
}

function hasRoles(source: string, { roles }: WantedAssignment): boolean {
  const declared = source.matchAll(/\.role\s*(?:<[^()]{0,500}>)?\(\s*\\?['"`]([^'"`\\\n]+)/g);
  const names = new Set([...declared].map(([, name]) => name));
  return roles.every((role) => names.has(role));
}

/** A compiler drops the comments and the types, so even its copy of a starter seems changed. */
function isCompiledCopy(copy: Candidate, all: readonly Candidate[]): boolean {
  const isOutput = ({ path }: Candidate) => path.split('/').slice(0, -1).some(isCompiled);
  return all.some((one) => {
    if (one.of.attempt?.key !== copy.of.attempt?.key || isOutput(one)) return false;
    if (isOutput(copy)) return KINDS.indexOf(one.kind) <= KINDS.indexOf('starter');
    return (
      one.kind === 'changed' &&
      copy.path.endsWith('js') &&
      one.path === copy.path.replace(/js$/, 'ts')
    );
  });
}

function isNewer(a: Candidate, b: Candidate): boolean {
  return compareTimes(a.of, b.of) > 0 || isUploadedAgain(a, b);
}

/** Canvas adds `-1`, `-2` … to the name of a file that is uploaded again. */
function isUploadedAgain(a: Candidate, b: Candidate): boolean {
  const toName = ({ path }: Candidate) => path.replace(/-\d+(?=\.\w+(?:\/|$)|$)/, '');
  const isUploadedLater = (a.of.attempt?.upload ?? NaN) > (b.of.attempt?.upload ?? NaN);
  return isUploadedLater && toName(a) === toName(b);
}

const isCurrent = ({ path }: Candidate) => !path.split('/').some(isBackup);
const isMain = ({ path }: Candidate) => !path.split('/').some(isAside);

function prefer(
  list: readonly Candidate[],
  test: (one: Candidate) => boolean,
): readonly Candidate[] {
  return list.some(test) ? list.filter(test) : list;
}

/** The guess in an unclear choice: the later upload or download, or else the later submission. */
function compareCopies(a: Candidate, b: Candidate): number {
  const toNumber = ({ of, path }: Candidate) =>
    of.attempt?.upload ?? Number(/\((\d+)\)$/.exec(getStem(path))?.[1] ?? 0);
  return toNumber(a) - toNumber(b);
}

function describeKind(chosen: Candidate, { title }: WantedAssignment): string[] {
  const { kind, of, source, hasTitle } = chosen;
  if (kind === 'starter') return [`${of.from} is the unchanged starter of “${title}”.`];
  if (kind === 'script') return [`${of.from} is not a protocol, and no other file is.`];
  if (kind === 'other protocol') return [`${of.from} does not seem to be for “${title}”.`];
  if (!isMain(chosen) && of.attempt) return [`The only changed code is in ${of.from}.`];
  const isRenamed = !hasTitle && readTitle(source) !== '';
  return isRenamed ? [`${of.from} does not have the title “${title}”.`] : [];
}

function describeRivals(chosen: Candidate, rivals: readonly Candidate[]): string[] {
  if (chosen.kind !== 'changed' && chosen.kind !== 'untouched') return [];
  const code = normaliseCode(chosen.source);
  const differing = rivals.filter(({ source }) => normaliseCode(source) !== code);
  if (differing.length === 0) return [];
  const names = differing.map(({ of }) => of.from).join(' and ');
  return [`${chosen.of.from} is graded, but the code in ${names} differs and may be newer.`];
}

function describeLater(later: Submission, { of }: Candidate): string {
  const latest = `The latest attempt (${later.from}) has no changed code for this assignment`;
  return `${latest}, so ${of.from} is graded.`;
}
