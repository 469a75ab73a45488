/** The state of a process, found without the code under test. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** A zombie has gone: it only waits for its new parent. */
export function readState(pid: number): 'running' | 'stopped' | 'gone' {
  const letter = readLetter(pid);
  return letter === '' || letter === 'Z' ? 'gone' : letter === 'T' ? 'stopped' : 'running';
}

function readLetter(pid: number): string {
  if (process.platform !== 'linux')
    return spawnSync('ps', ['-o', 'stat=', '-p', `${pid}`])
      .stdout.toString()
      .trim()
      .charAt(0);
  try {
    return /\) (\w)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1] ?? '';
  } catch {
    return '';
  }
}
