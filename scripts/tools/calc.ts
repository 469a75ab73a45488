/** LibreOffice Calc for the slow tier. Uses the one on the PATH, or else installs it with apt. */
import { findOnPath } from './browser.ts';
import { runCommand } from './command.ts';

/** Returns the path of `soffice`, or throws. */
export async function requireCalc(): Promise<string> {
  if (findOnPath('localc') === null && process.platform === 'linux') await installWithApt();
  const path = findOnPath('soffice');
  if (path !== null) return path;
  throw new Error(
    'This test needs LibreOffice Calc: none was found, and none could be installed.\n' +
      'Put soffice on the PATH. On Debian, run “sudo apt-get install libreoffice-calc”.',
  );
}

/** GitHub's runners allow sudo without a password. Anywhere else, only root installs. */
async function installWithApt(): Promise<void> {
  const isRoot = process.getuid?.() === 0;
  if (!isRoot && process.env['GITHUB_ACTIONS'] !== 'true') return;
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const install = ['install', '--yes', '--no-install-recommends', 'libreoffice-calc'];
  for (const args of [['update'], install]) {
    const command = isRoot
      ? { program: 'apt-get', args }
      : { program: 'sudo', args: ['--non-interactive', 'apt-get', ...args] };
    await runCommand({ ...command, env, limitSeconds: 300 });
  }
}
