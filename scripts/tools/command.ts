/** Child processes. Runs a command and returns its output, exit code and duration. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../sim-core/testing/repository.ts';

export interface ToolCommand {
  readonly program: string;
  readonly args: readonly string[];
  /** Environment variables to add to those of this process. */
  readonly env?: Readonly<Record<string, string>>;
  /** Time limit. There is none by default. */
  readonly limitSeconds?: number;
  /** Working directory. Defaults to the repository root. */
  readonly cwd?: string;
  /** Gets the standard output as it arrives. */
  readonly onOutput?: ((text: string) => void) | undefined;
}

export interface CommandResult {
  /** Exit code, or null if the command could not start or was killed. */
  readonly code: number | null;
  readonly output: string;
  readonly seconds: number;
  readonly late: boolean;
}

export { ROOT };

const GRACE_SECONDS = 5;

export async function runCommand(command: ToolCommand): Promise<CommandResult> {
  const { limitSeconds } = command;
  const started = performance.now();
  const child = spawn(command.program, command.args, {
    cwd: command.cwd ?? ROOT,
    env: { ...process.env, ...command.env },
    // Use a new process group, so that the command's children are killed with it.
    detached: process.platform !== 'win32',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const chunks: string[] = [];
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => chunks.push(chunk));
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => chunks.push(chunk));
  if (command.onOutput) child.stdout.on('data', command.onOutput);
  const watch = supervise(child, limitSeconds);
  const code = await waitForExit(child).catch((error: unknown) => {
    chunks.push(`${String(error)}\n`);
    return null;
  });
  watch.stop();
  if (watch.interrupted()) process.exit(130);
  if (watch.late()) chunks.push(`\nKilled after the time limit of ${limitSeconds} seconds.\n`);
  const seconds = (performance.now() - started) / 1000;
  return { code, output: chunks.join(''), seconds, late: watch.late() };
}

/**
 * Builds the command for a tool in `node_modules`. It runs on this Node, without a shell or PATH.
 */
export function tool(name: string, ...args: readonly string[]): ToolCommand {
  const home = TOOL_PACKAGES[name] ?? name;
  const manifest = join(ROOT, 'node_modules', home, 'package.json');
  const { bin } = JSON.parse(readFileSync(manifest, 'utf8')) as { bin: string | Bins };
  const script = typeof bin === 'string' ? bin : bin[name];
  if (script === undefined) throw new Error(`The package ${home} has no command ${name}.`);
  return { program: process.execPath, args: [join(dirname(manifest), script), ...args] };
}

type Bins = Readonly<Record<string, string>>;

/** Packages whose name differs from their command's. */
const TOOL_PACKAGES: Readonly<Record<string, string>> = {
  tsc: 'typescript',
  playwright: '@playwright/test',
};

/** Kills the command and its children on timeout, SIGINT or SIGTERM. */
function supervise(child: ChildProcess, limitSeconds: number | undefined) {
  let late = false;
  let interrupted = false;
  const expire = () => {
    late = true;
    killGroup(child);
  };
  const limit = limitSeconds === undefined ? undefined : setTimeout(expire, limitSeconds * 1000);
  const interrupt = () => {
    interrupted = true;
    killGroup(child);
  };
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  return {
    late: () => late,
    interrupted: () => interrupted,
    stop() {
      clearTimeout(limit);
      process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    },
  };
}

async function waitForExit(child: ChildProcess): Promise<number | null> {
  const [status] = (await once(child, 'close')) as [number | null];
  return status;
}

/** Sends SIGINT first, so that a test runner can stop its servers, and SIGKILL later. */
function killGroup(child: ChildProcess): void {
  signalGroup(child, 'SIGINT');
  setTimeout(() => signalGroup(child, 'SIGKILL'), GRACE_SECONDS * 1000).unref();
}

function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  try {
    process.kill(process.platform === 'win32' ? pid : -pid, signal);
  } catch {
    // The process has already exited.
  }
}
