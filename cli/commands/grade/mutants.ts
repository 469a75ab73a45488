/** `grade --mutants`: the test of an assignment's grader. */
import { describeMutation, listProblems, suggestComment } from '../../../grading/mutants/report.ts';
import { summarizeMutants } from '../../../grading/mutants/report.ts';
import type { MutantReport, Survivor } from '../../../grading/mutants/report.ts';
import { testGrader } from '../../../grading/mutants/test-grader.ts';
import type { AssignmentOrigin, GradeAll } from '../../../grading/task.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { errIn } from '../../../sim-core/base/result.ts';
import type { GradeOptions } from '../../../sim-core/teaching/code-grade.ts';
import type { Arguments } from '../../input/arguments.ts';
import { readBuiltIn } from '../../input/assignments.ts';
import {
  commandResult,
  inputError,
  toJson,
  type CommandResult,
} from '../../terminal/command-result.ts';
import { formatBlock, formatTable, type Terminal } from '../../terminal/terminal.ts';

interface Settings {
  readonly gradeAll: GradeAll;
  readonly options: GradeOptions;
  readonly read: Arguments;
}

export async function reportMutants(
  assignment: AssignmentOrigin,
  { gradeAll, options, read }: Settings,
  terminal: Terminal,
): Promise<CommandResult> {
  const source = 'id' in assignment ? readBuiltIn(assignment.id) : assignment.source;
  const report = await testGrader(assignment, source, (tasks) => {
    const limited = tasks.map((task) => ({ ...task, options: { ...options, ...task.options } }));
    return gradeAll(limited, ({ grades }) => {
      const done = grades.filter(Boolean).length;
      terminal.progress(`Testing the grader: ${done} of ${tasks.length} programs`);
    });
  });
  terminal.progress('');
  if (!report.ok) {
    const name = read.values.get('protocol') ?? read.values.get('assignment') ?? '';
    return inputError(errIn(printable(name), report));
  }
  const problems = listProblems(report.value);
  const out = read.switches.has('json')
    ? toJson({ ...report.value, problems })
    : formatReport(report.value, problems, terminal);
  return commandResult(out, problems.length > 0 ? 1 : 0);
}

function formatReport(
  report: MutantReport,
  problems: readonly string[],
  { ink, width }: Terminal,
): string {
  const toLine = (sign: string, text: string) => formatTable([[sign, printable(text)]], width);
  const { solution, survivors } = report;
  const summary = summarizeMutants(report);
  const steps = solution.failure?.steps?.map((step, index) => [`${index + 1}`, printable(step)]);
  return [
    ...(summary === '' ? [] : [formatTable([[summary]], width)]),
    ...(survivors.length === 0
      ? []
      : [`Mutants that do not fail:\n${formatBlock(survivors.flatMap(toRows), width)}`]),
    ...problems.map((problem) => toLine(ink.bad('✕'), problem)),
    ...(steps ? [formatBlock(steps, width)] : []),
    ...(problems.length === 0 ? [toLine(ink.good('✓'), 'The grader passes its test.')] : []),
  ].join('\n\n');
}

function toRows(survivor: Survivor): readonly (readonly string[])[] {
  const { line, mark, reason } = survivor;
  const change = describeMutation(survivor).replaceAll(/\s+/g, ' ');
  const advice = `No reason. If it is correct, write above the line: ${suggestComment(survivor)}`;
  return [
    [`line ${line}`, printable(mark === 'unread' ? `${change} (not marked)` : change)],
    ['', printable(reason ?? advice)],
  ];
}
