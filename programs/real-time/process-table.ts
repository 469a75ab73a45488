/** The system's process table: finds a child's descendants and their CPU time. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/** Descendants inherit this variable, so it identifies those that left the session and the tree. */
export const MARK_VARIABLE = 'LIGHTCONE_PROCESS';

export interface ProcessRow {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** On Linux, it includes the children that the process has waited for. */
  readonly cpuMillis: number;
  /** In clock ticks since the system started, or 0 if unknown. */
  readonly startedAt: number;
}

/** Lists the live members of a process group, the processes with a mark, and their descendants. */
export function listFamily(group: number | null, mark: string): ProcessRow[] {
  const rows = process.platform === 'linux' ? readProc() : readPs();
  const since = rows.find(({ pid }) => pid === process.pid)?.startedAt ?? 0;
  const family = new Set(
    rows.filter((row) => row.group === group || (row.startedAt >= since && hasMark(row, mark))),
  );
  for (const { pid } of family) for (const row of rows) if (row.parent === pid) family.add(row);
  return [...family];
}

/**
 * Parses the output of `ps`, whose times look like `1:02.50` or `1-02:03:04`.
 *
 * @internal
 */
export function parsePs(text: string): ProcessRow[] {
  const lines = text.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z\s]\S* +(?:(\d+)-)?([\d:.]+) *$/gm);
  return [...lines].map(([, pid, parent, group, days = 0, time = '']) => {
    const seconds = time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
    const cpuMillis = Math.round((Number(days) * 86_400 + seconds) * 1000);
    return {
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
      cpuMillis,
      startedAt: 0,
    };
  });
}

/** Linux reports 100 ticks per second to programs on every architecture that Node supports. */
const MILLIS_PER_TICK = 10;

function readProc(): ProcessRow[] {
  const names = attempt(() => readdirSync('/proc')) ?? [];
  return names.flatMap((name) => {
    const stat = /^\d+$/.test(name) && attempt(() => readFileSync(`/proc/${name}/stat`, 'latin1'));
    if (!stat) return [];
    // The fields after the command's name start with number 3 of proc(5).
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const read = (number: number) => Number(fields[number - 3]);
    if (fields[0] === 'Z' || fields[0] === 'X') return [];
    const cpuMillis = (read(14) + read(15) + read(16) + read(17)) * MILLIS_PER_TICK;
    return [{ pid: Number(name), parent: read(4), group: read(5), cpuMillis, startedAt: read(22) }];
  });
}

function readPs(): ProcessRow[] {
  if (process.platform === 'win32') return [];
  const columns = ['pid=', 'ppid=', 'pgid=', 'stat=', 'time='].flatMap((name) => ['-o', name]);
  const options = { encoding: 'utf8', env: { LC_ALL: 'C' }, stdio: 'pipe' } as const;
  return parsePs(attempt(() => execFileSync('/bin/ps', ['-A', ...columns], options)) ?? '');
}

function hasMark({ pid }: ProcessRow, mark: string): boolean {
  if (process.platform !== 'linux') return false;
  const variables = attempt(() => readFileSync(`/proc/${pid}/environ`));
  return variables?.includes(`${MARK_VARIABLE}=${mark}`) ?? false;
}

/** A process can end at any moment, and other users' processes are not readable. */
function attempt<Value>(read: () => Value): Value | null {
  try {
    return read();
  } catch {
    return null;
  }
}
