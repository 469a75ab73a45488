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
  if (!copy.ok || copy.value.includes(GAP_COMMENT)) return copy;
  const advice = 'Put it between the comments // BEGIN SOLUTION and // END SOLUTION.';
  return err(`The solution is not marked, so the students would get it. ${advice}`);
}

export function toStudentsCopy(source: string): Result<string> {
  const main = removeSolutions(splitSource(source).main);
  if (!main.ok) return main;
  const carried = readCarried(source);
  if (!carried.ok) return carried;
  if (carried.value === null) return main;
  const files = [];
  for (const file of carried.value.files) {
    const text = removeSolutions(file.text);
    if (!text.ok) return err(`In ${file.name}: ${text.error}`);
    files.push({ ...file, text: text.value });
  }
  return ok(joinSource(main.value, { ...carried.value, files }));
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
