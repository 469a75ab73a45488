/**
 * Go for the slow tier and the benchmark. Uses the `go` on the PATH, or else installs one from
 * conda-forge into the packages' cache folder, or as root with apt.
 */
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { ROOT, runCommand } from './command.ts';

/** Puts `go` on the PATH of this process and its children, or throws. */
export async function requireGo(): Promise<void> {
  if (await findOrInstallGo()) return;
  throw new Error(
    'This test needs Go: none was found, and none could be installed.\n' +
      'Install Go, and run it again. On Debian, run “sudo apt-get install golang-go”.',
  );
}

/** Like `requireGo`, but returns whether it succeeded. */
export async function findOrInstallGo(): Promise<boolean> {
  if (await hasGo()) return true;
  if (!existsSync(HOME)) await installWithMicromamba();
  if (existsSync(HOME)) process.env['PATH'] += delimiter + join(HOME, 'bin');
  else if (process.platform === 'linux' && process.getuid?.() === 0) await installWithApt();
  return hasGo();
}

const HOME = join(ROOT, 'node_modules', '.cache', 'go');
const LIMIT_SECONDS = 300;

async function hasGo(): Promise<boolean> {
  return (await runCommand({ program: 'go', args: ['version'] })).code === 0;
}

/** Several tests may install at once, so each has its own folder, and the first to finish wins. */
async function installWithMicromamba(): Promise<void> {
  const prefix = `${HOME}-${process.pid}`;
  mkdirSync(dirname(HOME), { recursive: true });
  const args = ['create', '--yes', '--prefix', prefix, '--channel', 'conda-forge', 'go-nocgo'];
  const { code } = await runCommand({ program: 'micromamba', args, limitSeconds: LIMIT_SECONDS });
  if (code === 0 && !existsSync(HOME)) symlinkSync(prefix, HOME, 'junction');
  else rmSync(prefix, { recursive: true, force: true });
}

async function installWithApt(): Promise<void> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  for (const args of [['update'], ['install', '--yes', '--no-install-recommends', 'golang-go']])
    await runCommand({ program: 'apt-get', args, env, limitSeconds: LIMIT_SECONDS });
}
