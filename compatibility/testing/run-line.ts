/** A released command line as a child process, on the user's Node. */
import { execFile } from 'node:child_process';
import { COMMAND } from '../../cli/testing/command.ts';

interface LineResult {
  readonly exit: number | string;
  /** Standard output, or the last line of standard error after invalid input. Null for text. */
  readonly json: unknown;
  readonly error: string;
}

/** Splits the line at spaces. A server gets Ctrl+C as soon as it prints its address. */
export function runLine(line: string, cwd: string): Promise<LineResult> {
  return new Promise((resolve) => {
    const args = [COMMAND, ...line.split(' ')];
    const child = execFile(process.execPath, args, { cwd }, (failure, out, error) => {
      const exit = failure?.code ?? failure?.signal ?? 0;
      const text = exit === 2 && out === '' ? error.trimEnd().split('\n').at(-1) : out;
      resolve({ exit, json: parseJson(text), error });
    });
    if (/^(?:serve|open) /.test(line)) child.stdout?.once('data', () => child.kill('SIGINT'));
  });
}

function parseJson(text = ''): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
