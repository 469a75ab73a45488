/**
 * The students' copy of a protocol's source. Comments mark the solution, and the copy has a gap in
 * its place:
 *
 *     // BEGIN SOLUTION: a hint           →   // Your code: a hint
 *     me.reply('done', { id });
 *     // STARTER: me.reply('done', {});   →   me.reply('done', {});
 *     // END SOLUTION
 *
 * A comment that only resembles a marker is an error, because the solution would be handed out.
 */
import { err, ok, withLine, type Problem, type Result } from '../base/result.ts';
import { joinSource, splitSource } from '../spec/protocol-source.ts';
import type { CarriedFile, Imports } from '../spec/protocol-source.ts';
import { readCarried } from '../spec/read-carried.ts';

/** The indexes of the two markers among the lines of a file. */
export interface SolutionRegion {
  readonly begin: number;
  readonly end: number;
}

export const GAP_COMMENT = '// Your code';

const COMMENT = String.raw`(?:\/\/+|\/\*+)[\s#*=-]*`;
const WORDS = '(?:(begin|start|end)(?: of)?[ _-]*solution|solution[ _-]*(begin|start|end)s?)';
const MARKER = new RegExp(String.raw`${COMMENT}${WORDS}\b`, 'i');
const STARTER = /^(\s*)\/\/+\s*STARTER\b:? ?/;

const OWN_LINE = 'BEGIN SOLUTION and END SOLUTION each need a line of their own.';
const NOT_MARKED =
  'The solution is not marked, so the students would get it. Put it between the comments ' +
  '// BEGIN SOLUTION and // END SOLUTION. If the file has none, put both where students write.';

/** Returns the students' copy of an assignment that a teacher is about to hand out. */
export function toStarter(source: string): Result<string> {
  const starter = readStarter(source);
  if (!starter.ok) return starter;
  const { main } = splitSource(source);
  const regions = listSolutionRegions(main);
  if (!regions.ok || regions.value.length === 0) return err(NOT_MARKED);
  const leak = findLeak(main, regions.value);
  return leak ? err(leak) : starter;
}

/** Like `toStarter`, but also takes a source that is a students' copy already, as in a pack. */
export function readStarter(source: string): Result<string> {
  const copy = toStudentsCopy(source);
  if (!copy.ok) return copy;
  const { main, rest } = splitSource(copy.value);
  if (rest.includes(GAP_COMMENT))
    return err(
      'An imported file has a solution, but students edit only the main file. Move it there.',
    );
  return main.includes(GAP_COMMENT) ? copy : err(NOT_MARKED);
}

/** An imported file that only the solution uses is part of the solution. */
export function toStudentsCopy(source: string): Result<string> {
  const written = splitSource(source).main;
  const stripped = removeSolutions(written);
  if (!stripped.ok) return stripped;
  const carried = readCarried(source);
  if (!carried.ok) return carried;
  if (carried.value === null) return stripped;
  const main = removeImports(written, stripped.value, carried.value.imports);
  const kept = new Map<string, CarriedFile>();
  const needed = new Set(Object.values(main.imports));
  // The loop also visits the names that it adds.
  for (const name of needed) {
    const file = carried.value.files.find((one) => one.name === name);
    if (!file) continue;
    const text = removeSolutions(file.text);
    if (!text.ok) return err(`In ${name}: ${text.error}`);
    const copy = { name, ...removeImports(file.text, text.value, file.imports) };
    kept.set(name, copy);
    for (const imported of Object.values(copy.imports)) needed.add(imported);
  }
  const files = carried.value.files.flatMap(({ name }) => kept.get(name) ?? []);
  if (files.length === 0 && !carried.value.packages) return ok(main.text);
  return ok(joinSource(main.text, { ...carried.value, imports: main.imports, files }));
}

const IMPORT = /^[ \t]*import\s([^;'"]+)\sfrom\s*['"]\.[^'"]*['"];?[ \t]*\r?\n?/gm;

/** Removes the imports of files that the copy no longer uses. */
function removeImports(written: string, copy: string, imports: Imports): Omit<CarriedFile, 'name'> {
  if (copy === written) return { text: copy, imports };
  const words = new Set(copy.replace(IMPORT, '').match(/[\w$]+/g));
  const text = copy.replace(IMPORT, (statement, clause: string) => {
    const names = clause.replace(/\btype\s|[\w$*]+\s+as\s/g, '').match(/[\w$]+/g) ?? [];
    return names.some((name) => words.has(name)) ? statement : '';
  });
  const isUsed = (specifier: string) =>
    !specifier.startsWith('.') ||
    ["'", '"'].some((quote) => text.includes(quote + specifier + quote));
  return {
    text,
    imports: Object.fromEntries(Object.entries(imports).filter(([one]) => isUsed(one))),
  };
}

/** Returns the markers in a comment, each as a comment without its hint. */
export function listSolutionMarkers(comment: string): string[] {
  const markers = comment.match(new RegExp(MARKER, 'gi')) ?? [];
  return markers.map((marker) => `/* ${/end/i.test(marker) ? 'END' : 'BEGIN'} SOLUTION */`);
}

/** Returns the code that only the students' copy has. */
export function listStarterLines(text: string): string[] {
  return text.split('\n').flatMap((line) => (STARTER.test(line) ? line.replace(STARTER, '') : []));
}

export function listSolutionRegions(text: string): Result<SolutionRegion[]> {
  const regions: SolutionRegion[] = [];
  let begin: number | null = null;
  const refuse = (index: number, problem: string) =>
    err(withLine(index + 1, problem, 'api-misuse'));
  for (const [index, line] of text.split('\n').entries()) {
    const marker = MARKER.exec(line);
    if (begin === null && STARTER.test(line)) {
      return refuse(index, 'STARTER belongs between BEGIN SOLUTION and END SOLUTION.');
    }
    if (!marker) continue;
    if (line.slice(0, marker.index).trim() !== '') {
      return refuse(index, OWN_LINE);
    }
    const isEnd = (marker[1] ?? marker[2])?.toLowerCase() === 'end';
    if (isEnd && begin === null) return refuse(index, 'END SOLUTION has no BEGIN SOLUTION.');
    if (!isEnd && begin !== null) break;
    if (begin !== null) regions.push({ begin, end: index });
    begin = isEnd ? null : index;
  }
  return begin === null ? ok(regions) : refuse(begin, 'BEGIN SOLUTION has no END SOLUTION.');
}

/** A comment that is no marker, but was probably meant as one. */
const NEAR_MARKER = new RegExp(
  String.raw`^\s*(?:\/\/|\/?\*)(?:\W*(?:#?(?:end)?region|todo)\b)?\W*` +
    String.raw`(?:(?:begin|start|end|of|the|my|model|sample|reference)[\s_-]*)*` +
    String.raw`(?:solution|soluton|soultion)s?(?:\W+(?:follows|below|above|here))?\W*$`,
  'i',
);

/** Finds what would give the solution away, although its markers are in order. */
function findLeak(text: string, regions: readonly SolutionRegion[]): Problem | null {
  const lines = text.split('\n');
  const refuse = (index: number, problem: string) => withLine(index + 1, problem, 'api-misuse');
  const toCode = (line: string) => line.replace(/^\s*(?:\/\/+|\/?\*+)|\*\/\s*$|[\s;]/g, '');
  const isComment = (line: string) => /^\s*(?:\/\/|\/?\*)/.test(line);
  const isOutside = (at: number) => regions.every(({ begin, end }) => at < begin || at > end);
  for (const [index, line] of lines.entries()) {
    if (MARKER.test(line) && /^\s*\/\*.*\*\/\s*\S/.test(line)) return refuse(index, OWN_LINE);
    if (!isOutside(index)) continue;
    if (NEAR_MARKER.test(line)) {
      return refuse(
        index,
        'This comment is no marker. Write // BEGIN SOLUTION or // END SOLUTION.',
      );
    }
    if (/sourceMappingURL=data:/.test(line)) {
      return refuse(index, 'This source map contains the solution. Delete the line.');
    }
  }
  const comments = lines.map((line, at) => (isOutside(at) && isComment(line) ? toCode(line) : ''));
  for (const { begin, end } of regions) {
    const code = lines.slice(begin + 1, end).filter((line) => !isComment(line));
    const solution = code.map(toCode).filter((line) => /\w.*[(=]/.test(line));
    if (solution.length === 0 || !solution.every((line) => comments.includes(line))) continue;
    const problem = 'This comment repeats the solution. Move it between the markers.';
    return refuse(comments.indexOf(solution[0] ?? ''), problem);
  }
  return null;
}

function removeSolutions(text: string): Result<string> {
  const regions = listSolutionRegions(text);
  if (!regions.ok) return regions;
  const lines = text.split('\n');
  for (const { begin, end } of regions.value.toReversed()) {
    const [first = '', ...rest] = lines.slice(begin, end);
    const [indent] = /^\s*/.exec(first) ?? [];
    const hint = /solution[^:]*:(.*?)(?:\*\/)?\s*$/i.exec(first)?.[1]?.trim();
    const starter = rest
      .filter((one) => STARTER.test(one))
      .map((one) => one.replace(STARTER, '$1'));
    lines.splice(
      begin,
      end - begin + 1,
      `${indent}${GAP_COMMENT}${hint ? `: ${hint}` : ''}`,
      ...starter,
    );
  }
  return ok(lines.join('\n'));
}
