/** Runs the engine in Node, so that tests can compare its results with the page's. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Runs a TypeScript script of this repository and parses the JSON that it prints. */
export function runScript<Output>(file: string, ...args: readonly string[]): Promise<Output> {
  return runNode(['--import', 'tsx', file, ...args]);
}

/** Runs `lightcone <args> --json` and parses its output. */
export function runCli<Output>(...args: readonly string[]): Promise<Output> {
  return runNode(['lightcone.js', ...args, '--json']);
}

/** Runs `lightcone <args>` and returns its output. */
export function readCli(...args: readonly string[]): Promise<string> {
  return readOutput(['lightcone.js', ...args]);
}

async function runNode<Output>(args: readonly string[]): Promise<Output> {
  return JSON.parse(await readOutput(args)) as Output;
}

/** Ignores the exit code: `check` exits with 1 for an unmet expectation, but prints its rows. */
async function readOutput(args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  await once(child, 'close');
  return output;
}
