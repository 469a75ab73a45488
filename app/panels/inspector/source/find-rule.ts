/**
 * Where a rule is written. A chart knows its rules by their functions' names only, and two files
 * may have a function of one name: so the chart's own file is found first, by the words that the
 * chart has in common with it, and then the name is looked up from there: where the rule is used,
 * as the language would, and else in whatever the file imports, the nearest first.
 */
import type { ChartPicture, StatePicture } from '../../../../sim-core/run/charts.ts';
import { once } from '../../../page/once.ts';

/** By path below the protocols' folder. */
export type Files = ReadonlyMap<string, string>;

export interface RuleText {
  readonly file: string;
  /** Counted from one: where its comment begins, where it is named, where it ends. */
  readonly first: number;
  readonly line: number;
  readonly last: number;
  readonly lines: readonly string[];
}

/** A rule as a chart uses it: `send` of `appendEntries`; a guard is used by `when`. */
export interface Use {
  readonly verb: string;
  readonly rule: string;
}

/** The rule's text with its comment, or null where it cannot be told which text that is. */
export function findRule(
  picture: ChartPicture,
  { verb, rule }: Use,
  files: Files,
): RuleText | null {
  const chart = chartFile(picture, files);
  const text = chart === null ? undefined : files.get(chart);
  if (chart === null || text === undefined || !/^\w+$/.test(rule)) return null;
  const near = reachedFrom(chart, files);
  const use = new RegExp(`\\b${verb}\\(\\s*(?:(\\w+(?:\\.\\w+)*)\\.)?${rule}\\b`);
  for (const file of near) {
    const used = use.exec(files.get(file) ?? '');
    const from =
      used?.[1] === undefined ? null : importedFrom(used[1], file, files.get(file) ?? '');
    const found = from === null ? null : definitionIn(files.get(from) ?? '', rule);
    if (from !== null && found) return { file: from, ...found };
    if (used && definitionIn(files.get(file) ?? '', rule)) break;
  }
  for (const file of near) {
    const found = definitionIn(files.get(file) ?? '', rule);
    if (found) return { file, ...found };
  }
  return null;
}

/** The file itself, what it imports, what that imports: each once. */
function reachedFrom(chart: string, files: Files): readonly string[] {
  const reached = [chart];
  for (const file of reached) {
    const imported = importsOf(file, files.get(file) ?? '').filter((one) => files.has(one));
    reached.push(...new Set(imported.filter((one) => !reached.includes(one))));
  }
  return reached;
}

/** The file that a chart is written in: the one with the most of its words, and fewest others. */
function chartFile(picture: ChartPicture, files: Files): string | null {
  const words = wordsOf(picture);
  let best: { readonly file: string; readonly score: number; readonly size: number } | null = null;
  for (const [file, known] of vocabularies(files)) {
    const score = words.filter((word) => known.has(word)).length;
    const size = known.size;
    if (!best || score > best.score || (score === best.score && size < best.size)) {
      best = { file, score, size };
    }
  }
  return best && best.score > words.length / 2 ? best.file : null;
}

type Vocabularies = ReadonlyMap<string, ReadonlySet<string>>;

const read = new WeakMap<Files, Vocabularies>();

/** The words of every file that has a chart, read once. */
function vocabularies(files: Files): Vocabularies {
  return once(read, files, () => {
    const charts = [...files].filter(([file, text]) => {
      return file.includes('/programs/') || /\b(?:createMachine|programPart)\b/.test(text);
    });
    return new Map(charts.map(([file, text]) => [file, wordsIn(file, text, files)]));
  });
}

/** A large chart is put together out of several files: they all speak its language. */
function wordsIn(file: string, text: string, files: Files): ReadonlySet<string> {
  const parts = importsOf(file, text)
    .map((imported) => files.get(imported) ?? '')
    .filter((part) => part.includes("/kernel/chart.ts'"));
  return new Set([text, ...parts].flatMap((each) => each.match(/\w+/g) ?? []));
}

function wordsOf({ part, root, turns }: ChartPicture): readonly string[] {
  const words = new Set([part]);
  const visit = (state: StatePicture): void => {
    if (state.path !== '') words.add(state.name);
    for (const act of [...state.begins, ...state.entry, ...state.exit]) words.add(act.rule);
    for (const child of state.states) visit(child);
  };
  visit(root);
  // Inputs are left out: where there are many alike, a chart makes them out of a list.
  for (const { guard, acts } of turns) {
    words.add(guard ?? '');
    for (const act of acts) words.add(act.rule);
  }
  words.delete('');
  return [...words];
}

/** The file behind `rules` in `rules.vote`; null where that is no file. */
function importedFrom(qualifier: string, file: string, text: string): string | null {
  const match = new RegExp(`import \\* as ${qualifier} from '([^']+)'`).exec(text);
  return match?.[1] ? joined(file, match[1]) : null;
}

function importsOf(file: string, text: string): readonly string[] {
  return [...text.matchAll(/from '(\.[^']+)'/g)].map((match) => joined(file, match[1] ?? ''));
}

function joined(file: string, specifier: string): string {
  const folders = file.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') folders.pop();
    else if (part !== '.') folders.push(part);
  }
  return folders.join('/');
}

/** A function of this name, or a field of an object that is one. Its text is formatted. */
function definitionIn(text: string, name: string): Omit<RuleText, 'file'> | null {
  const lines = text.split('\n');
  const heads = [
    `(?:export )?function ${name}\\b`,
    `(?:export )?const ${name} = `,
    `${name}(?::|\\()`,
  ];
  const at = lineOf(lines, heads);
  if (at < 0) return null;
  const end = endOf(lines, at);
  const begin = commentBefore(lines, at);
  return { first: begin + 1, line: at + 1, last: end + 1, lines: lines.slice(begin, end + 1) };
}

/** The first line that begins as the first of these does, or else as the next. */
function lineOf(lines: readonly string[], heads: readonly string[]): number {
  for (const head of heads) {
    const begins = new RegExp(`^\\s*${head}`);
    const at = lines.findIndex((line) => begins.test(line) && !isSignature(line));
    if (at >= 0) return at;
  }
  return -1;
}

/** A member of an interface ends as no member of an object does. */
function isSignature(line: string): boolean {
  return line.endsWith(';') && !/^\s*(?:export )?(?:const|function) /.test(line);
}

/** The line that closes what a line begins: the next one that is not further in. */
function endOf(lines: readonly string[], at: number): number {
  const depth = indentOf(lines[at] ?? '');
  if (/[;,]$/.test(lines[at] ?? '')) return at;
  const next = lines.findIndex(
    (line, place) =>
      place > at && line.trim() !== '' && indentOf(line) <= depth && !/^\s*\)/.test(line),
  );
  return next < 0 ? lines.length - 1 : closes(lines[next] ?? '') ? next : next - 1;
}

function closes(line: string): boolean {
  return /^\s*[})\]]/.test(line);
}

function commentBefore(lines: readonly string[], at: number): number {
  if (!/\*\/\s*$/.test(lines[at - 1] ?? '')) return at;
  let begin = at - 1;
  while (begin > 0 && !/\/\*\*?/.test(lines[begin] ?? '')) begin--;
  return begin;
}

function indentOf(line: string): number {
  return line.length - line.trimStart().length;
}
