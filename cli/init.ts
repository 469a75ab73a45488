/** `lightcone init [file]`: writes a starter protocol. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { printable, quoted } from '../sim-core/base/quoted.ts';
import { readArguments } from './arguments.ts';
import { commandResult, inputError, type CommandResult } from './command-result.ts';
import { formatCommand } from './protocol/format-command.ts';

/** This file's folder is `cli` in a checkout, and `lib` in the package. */
const STARTER = new URL('../examples/starter.ts', import.meta.url);

export function init(args: readonly string[]): CommandResult {
  const read = readArguments(args, { switches: [], values: [] });
  if (!read.ok) return inputError(read.error);
  const [file = './mine.ts', more] = read.value.names;
  if (more !== undefined) return inputError(`Unexpected argument ${quoted(more)}. Name one file.`);
  if (!/\.m?ts$/.test(file)) {
    return inputError(`The file’s name should end in .ts, such as mine.ts, not ${quoted(file)}.`);
  }
  const source = readFileSync(STARTER);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, source, { flag: 'wx' });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    const isTaken = code === 'EEXIST' && syscall === 'open';
    const problem = isTaken ? 'already exists' : `cannot be written (${code})`;
    return inputError(`${printable(file)} ${problem}. Name another file.`);
  }
  const lines = [
    `Wrote ${printable(file)}, a small protocol with a planted bug.`,
    `Check every variant:\n  ${formatCommand('check', file)}`,
    `See the shortest run with the bug:\n  ${formatCommand('shrink', file)}`,
    `Watch the diagram while you edit:\n  ${formatCommand('open', file)}`,
  ];
  return commandResult(lines.join('\n\n'));
}
