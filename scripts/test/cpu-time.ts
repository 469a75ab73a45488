/** CPU time of a test process. Unlike elapsed time, it hardly depends on what else is running. */
import { readdirSync, readFileSync } from 'node:fs';

/**
 * Returns the CPU time so far of this process and its descendants, such as commands and browsers.
 * Only Linux reports the descendants.
 */
export function readCpuSeconds(): number {
  if (process.platform !== 'linux') {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6;
  }
  const ids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return sumProcessTree(process.pid, ids.flatMap(readStat));
}

/** @param stats the text of `/proc/<pid>/stat` for every process, as in proc_pid_stat(5) */
export function sumProcessTree(root: number, stats: readonly string[]): number {
  const processes = stats.map(parseStat);
  const tree = processes.filter(({ id }) => id === root);
  for (const { id } of tree) tree.push(...processes.filter(({ parent }) => parent === id));
  return tree.reduce((sum, { ticks }) => sum + ticks, 0) / TICKS_PER_SECOND;
}

const TICKS_PER_SECOND = 100;

function parseStat(stat: string): { id: number; parent: number; ticks: number } {
  // The program's name is in parentheses, and can contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  // User and system time, first of the process and then of its children that have exited.
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { id: Number.parseInt(stat), parent: Number(fields[1]), ticks };
}

function readStat(id: string): string[] {
  try {
    return [readFileSync(`/proc/${id}/stat`, 'utf8')];
  } catch {
    return []; // The process has exited since the folder was listed.
  }
}
