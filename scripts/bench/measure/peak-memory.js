/** A process's peak memory. This is plain JavaScript because the built command preloads it. */
import { existsSync, readFileSync } from 'node:fs';

const STATUS = '/proc/self/status';

/**
 * On Linux, `maxRSS` starts at the size of the parent process, and `VmHWM` does not.
 * @returns {number}
 */
export function readPeakKilobytes() {
  const status = existsSync(STATUS) ? readFileSync(STATUS, 'utf8') : '';
  return Number(/^VmHWM:\s*(\d+)/m.exec(status)?.[1] ?? process.resourceUsage().maxRSS);
}
