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
import { err, ok, withLine, type Result } from '../base/result.ts';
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

/** Returns the students' copy of an assignment, which must leave something to the student. */
export function toStarter(source: string): Result<string> {
  const copy = toStudentsCopy(source);
  if (!copy.ok) return copy;
  const { main, rest } = splitSource(copy.value);
  if (rest.includes(GAP_COMMENT))
    return err(
      'An imported file has a solution, but students edit only the main file. Move it there.',
    );
  if (main.includes(GAP_COMMENT)) return copy;
  const advice = 'Put it between the comments // BEGIN SOLUTION and // END SOLUTION.';
  return err(`The solution is not marked, so the students would get it. ${advice}`);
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
      return refuse(index, 'BEGIN SOLUTION and END SOLUTION each need a line of their own.');
    }
    const isEnd = (marker[1] ?? marker[2])?.toLowerCase() === 'end';
    if (isEnd && begin === null) return refuse(index, 'END SOLUTION has no BEGIN SOLUTION.');
    if (!isEnd && begin !== null) break;
    if (begin !== null) regions.push({ begin, end: index });
    begin = isEnd ? null : index;
  }
  return begin === null ? ok(regions) : refuse(begin, 'BEGIN SOLUTION has no END SOLUTION.');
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
