/** The CPU time and memory of one `lightcone` command, with all its threads and no child. */
import { spawnSync } from 'node:child_process';

/** A module that reports the resources of the process on file descriptor 3. */
const REPORT_USAGE = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { readPeakKilobytes } from ${JSON.stringify(new URL('./peak-memory.js', import.meta.url))};
  process.on('exit', () => {
    const usage = { ...process.resourceUsage(), maxRSS: readPeakKilobytes() };
    writeSync(3, JSON.stringify(usage) + '\\n');
  });
`)}`;

export interface MeasuredCommand {
  readonly stdout: string;
  readonly stderr: string;
  readonly cpuSeconds: number;
  readonly peakMegabytes: number;
}

/** @param root the checkout whose command runs */
export function measureCommand(root: string, args: readonly string[]): MeasuredCommand {
  const { stdout, stderr, output } = spawnSync(
    process.execPath,
    ['--import', REPORT_USAGE, 'lightcone.js', ...args],
    { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  );
  // A worker thread may load the module too, and the main thread ends last.
  const usage: NodeJS.ResourceUsage = JSON.parse(output[3]?.trim().split('\n').at(-1) ?? '');
  const cpuSeconds = (usage.userCPUTime + usage.systemCPUTime) / 1e6;
  return { stdout, stderr, cpuSeconds, peakMegabytes: usage.maxRSS / 1024 };
}
