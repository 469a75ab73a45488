/**
 * Rule source lookup. A state machine knows its rules only by function name, and two files may
 * define the same name. The lookup first finds the file that shares the most identifiers with the
 * machine. It then resolves the name where the rule is used, as TypeScript would. If that fails, it
 * searches the file's imports, nearest first.
 */
import type {
  StateDiagram,
  DiagramState,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { memoize } from '../../../ui/page/memoize.ts';

/** File contents by path, relative to `scenarios/`. */
export type Files = ReadonlyMap<string, string>;

export interface RuleText {
  readonly file: string;
  /** 1-based lines of the comment's start and of the declaration. */
  readonly first: number;
  readonly line: number;
  readonly lines: readonly string[];
}

/**
 * A use of a rule in a state machine, such as `send` with `appendEntries`. A guard's verb is
 * `when`.
 */
export interface RuleUse {
  readonly verb: string;
  readonly rule: string;
}

/** Returns the rule's source with its comment, or null if it cannot be identified. */
export function findRule(
  diagram: StateDiagram,
  { verb, rule }: RuleUse,
  files: Files,
): RuleText | null {
  const root = findMachineFile(diagram, files);
  const text = root === null ? undefined : files.get(root);
  if (root === null || text === undefined || !/^\w+$/.test(rule)) return null;
  const reachable = listReachable(root, files);
  const use = new RegExp(`\\b${verb}\\(\\s*(?:(\\w+(?:\\.\\w+)*)\\.)?${rule}\\b`);
  for (const file of reachable) {
    const used = use.exec(files.get(file) ?? '');
    const from =
      used?.[1] === undefined ? null : resolveNamespace(used[1], file, files.get(file) ?? '');
    const found = from === null ? null : findDefinition(files.get(from) ?? '', rule);
    if (from !== null && found) return { file: from, ...found };
    if (used && findDefinition(files.get(file) ?? '', rule)) break;
  }
  for (const file of reachable) {
    const found = findDefinition(files.get(file) ?? '', rule);
    if (found) return { file, ...found };
  }
  return null;
}

/** Returns a file and its transitive imports, in breadth-first order. */
function listReachable(root: string, files: Files): readonly string[] {
  const reached = [root];
  for (const file of reached) {
    const imported = listImports(file, files.get(file) ?? '').filter((one) => files.has(one));
    reached.push(...new Set(imported.filter((one) => !reached.includes(one))));
  }
  return reached;
}

/**
 * Finds the file that contains the most of the machine's identifiers. In a tie, the file with fewer
 * distinct identifiers wins.
 */
function findMachineFile(diagram: StateDiagram, files: Files): string | null {
  const words = listMachineWords(diagram);
  let best: { readonly file: string; readonly score: number; readonly size: number } | null = null;
  for (const [file, known] of getVocabularies(files)) {
    const score = words.filter((word) => known.has(word)).length;
    const size = known.size;
    if (!best || score > best.score || (score === best.score && size < best.size)) {
      best = { file, score, size };
    }
  }
  return best && best.score > words.length / 2 ? best.file : null;
}

type Vocabularies = ReadonlyMap<string, ReadonlySet<string>>;

const cache = new WeakMap<Files, Vocabularies>();

/** Returns the cached identifiers of every file that defines a state machine. */
function getVocabularies(files: Files): Vocabularies {
  return memoize(cache, files, () => {
    const machines = [...files].filter(([file, text]) => {
      return file.includes('/programs/') || /\b(?:createMachine|programPart)\b/.test(text);
    });
    return new Map(machines.map(([file, text]) => [file, listFileWords(file, text, files)]));
  });
}

/**
 * Returns the identifiers of a file and of its imports that use the state machine DSL, because a
 * large machine spans several files.
 */
function listFileWords(file: string, text: string, files: Files): ReadonlySet<string> {
  const parts = listImports(file, text)
    .map((imported) => files.get(imported) ?? '')
    .filter((part) => /\/kernel\/parts\/machine\.ts'/.test(part));
  return new Set([text, ...parts].flatMap((each) => each.match(/\w+/g) ?? []));
}

function listMachineWords({ part, root, transitions }: StateDiagram): readonly string[] {
  const words = new Set([part]);
  const visit = (state: DiagramState): void => {
    if (state.path !== '') words.add(state.name);
    for (const act of [...state.initialActions, ...state.entry, ...state.exit]) words.add(act.rule);
    for (const child of state.states) visit(child);
  };
  visit(root);
  // Inputs are omitted, because a machine may generate similar ones from a list.
  for (const { guard, actions } of transitions) {
    words.add(guard ?? '');
    for (const act of actions) words.add(act.rule);
  }
  words.delete('');
  return [...words];
}

/** Resolves `rules` in `rules.vote` to a file. Returns null if it is not a namespace import. */
function resolveNamespace(qualifier: string, file: string, text: string): string | null {
  const match = new RegExp(`import \\* as ${qualifier} from '([^']+)'`).exec(text);
  return match?.[1] ? resolvePath(file, match[1]) : null;
}

function listImports(file: string, text: string): readonly string[] {
  return [...text.matchAll(/from '(\.[^']+)'/g)].map((match) => resolvePath(file, match[1] ?? ''));
}

function resolvePath(file: string, specifier: string): string {
  const folders = file.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') folders.pop();
    else if (part !== '.') folders.push(part);
  }
  return folders.join('/');
}

/** Finds a function or a function-valued property by name. Assumes that the text is formatted. */
function findDefinition(text: string, name: string): Omit<RuleText, 'file'> | null {
  if (!text.includes(name)) return null;
  const lines = text.split('\n');
  const heads = [
    `(?:export )?function ${name}\\b`,
    `(?:export )?const ${name} = `,
    `${name}(?::|\\()`,
  ];
  const at = findLine(lines, heads);
  if (at < 0) return null;
  const end = findEnd(lines, at);
  const begin = findCommentStart(lines, at);
  return { first: begin + 1, line: at + 1, lines: lines.slice(begin, end + 1) };
}

/** Finds the first line that starts with one of the patterns, trying the patterns in order. */
function findLine(lines: readonly string[], heads: readonly string[]): number {
  for (const head of heads) {
    const begins = new RegExp(`^\\s*${head}`);
    const at = lines.findIndex((line) => begins.test(line) && !isSignature(line));
    if (at >= 0) return at;
  }
  return -1;
}

/** True for an interface member, which ends with a semicolon, unlike an object member. */
function isSignature(line: string): boolean {
  return line.endsWith(';') && !/^\s*(?:export )?(?:const|function) /.test(line);
}

/**
 * Returns the last line of a definition. The definition ends at or just before the next line that
 * is not indented further.
 */
function findEnd(lines: readonly string[], at: number): number {
  const depth = getIndent(lines[at] ?? '');
  if (/[;,]$/.test(lines[at] ?? '')) return at;
  const next = lines.findIndex(
    (line, place) =>
      place > at && line.trim() !== '' && getIndent(line) <= depth && !/^\s*\)/.test(line),
  );
  return next < 0 ? lines.length - 1 : isClosing(lines[next] ?? '') ? next : next - 1;
}

function isClosing(line: string): boolean {
  return /^\s*[})\]]/.test(line);
}

function findCommentStart(lines: readonly string[], at: number): number {
  if (!/\*\/\s*$/.test(lines[at - 1] ?? '')) return at;
  let begin = at - 1;
  while (begin > 0 && !/\/\*\*?/.test(lines[begin] ?? '')) begin--;
  return begin;
}

function getIndent(line: string): number {
  return line.length - line.trimStart().length;
}
