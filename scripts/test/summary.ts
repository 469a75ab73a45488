/** The test runner's report: a line per stage, the failures, and the final summary. */
import { NAME_WIDTH, omitProgress } from './progress.ts';
import type { Outcome } from './stages.ts';
import { add, formatCounts, NONE } from './tally.ts';

export interface StageResult extends Outcome {
  readonly name: string;
  readonly seconds: number;
  /** Runs the stage's tier at the same depth. */
  readonly command: string;
}

/** Keeps the summary within one screen. */
const MAX_COMMANDS = 5;

export function formatStage({ name, tally, seconds }: StageResult): string {
  return `${name.padEnd(NAME_WIDTH)}${formatCounts(tally)} (${formatSeconds(seconds)})`;
}

export function formatFailures(result: StageResult): string {
  const commands = formatList('To repeat the failures:', listCommands(result));
  return ['', omitProgress(result.output).trim(), ...commands, ''].join('\n');
}

export function formatSummary(results: readonly StageResult[], seconds: number): string {
  const commands = results.flatMap(listCommands);
  const shown = commands.slice(0, MAX_COMMANDS);
  if (commands.length > shown.length)
    shown.push(`${commands.length - shown.length} more are above.`);
  const flaky = results.flatMap((result) => result.flaky ?? []);
  const total = results.map(({ tally }) => tally).reduce(add, NONE);
  return [
    ...formatList('Summary', results.map(formatStage)),
    ...formatList('Defects: these browser tests passed only on a retry.', flaky),
    ...formatList('To repeat the failures:', shown),
    '',
    `The tests took ${formatSeconds(seconds)}.`,
    formatCounts(total),
  ].join('\n');
}

function listCommands({ name, tally, command, failedFiles = [] }: StageResult): string[] {
  if (tally.failed === 0) return [];
  const targets = failedFiles.length > 0 ? failedFiles : [`"${name}"`];
  return targets.map((target) => `${command} ${target}`);
}

function formatList(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
}

function formatSeconds(exact: number): string {
  const seconds = Math.round(exact);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
