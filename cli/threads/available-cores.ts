/**
 * The number of worker threads that fit this process's CPU and memory limits.
 *
 * A pod or a job may set its limits on a parent control group, so this reads those groups too.
 * Many containers limit only memory, and the kernel kills a process that exceeds the limit.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';

const MEBIBYTE = 2 ** 20;

/**
 * Memory budgets, with a margin. On Node 20, `check` peaked at 141 to 214 MiB with one worker, and
 * at 282 to 391 MiB with four.
 */
const MAIN_THREAD_BYTES = 128 * MEBIBYTE;
const WORKER_BYTES = 128 * MEBIBYTE;

/** @param stateBytes the memory that each worker may use for states, on top of its usual budget */
export function countAvailableCores(stateBytes = 0): number {
  return Math.min(
    availableParallelism(),
    readCpuQuota(readFileOrNull),
    countWorkersInMemory(readFileOrNull, stateBytes),
  );
}

/**
 * Returns how many workers fit the lowest memory limit, but at least one. Node reports the limit of
 * the process's own control group only, while a pod or a Slurm job sets the limit on a parent
 * group.
 */
export function countWorkersInMemory(read: FileReader, stateBytes = 0): number {
  const limits = listGroups(read, 'memory').map(({ folder, version }) =>
    Number(read(`${folder}/${version === 2 ? 'memory.max' : 'memory.limit_in_bytes'}`)),
  );
  // “max”, a missing file, and 0 or undefined from Node all mean that there is no limit.
  const known = [totalmem(), process.constrainedMemory(), ...limits].filter((bytes) => bytes > 0);
  const free = Math.min(...known) - MAIN_THREAD_BYTES;
  return Math.max(1, Math.floor(free / (WORKER_BYTES + stateBytes)));
}

/**
 * Returns the cores that this process's cgroup quotas allow, rounded down as in libuv but at least
 * one, or `Infinity` without a quota. The quotas of a group's ancestors also apply.
 *
 *     /proc/self/cgroup     0::/job/step                 4:cpu,cpuacct:/job/step
 *     /sys/fs/cgroup        job/step/cpu.max             cpu/job/step/cpu.cfs_quota_us, …_period_us
 *     with two cores        200000 100000                200000, 100000
 *
 * @param read the content of a file, or null if it cannot be read
 */
export function readCpuQuota(read: FileReader): number {
  const quotas = listGroups(read, 'cpu').map(({ folder, version }) =>
    version === 2 ? readQuotaV2(read, folder) : readQuotaV1(read, folder),
  );
  // Without a quota the file says “max” or -1. A missing file is ignored.
  const cores = quotas.filter((quota) => quota > 0).map(Math.floor);
  return Math.max(1, Math.min(...cores));
}

const ROOT = '/sys/fs/cgroup';

type FileReader = (path: string) => string | null;

interface ControlGroup {
  readonly folder: string;
  readonly version: 1 | 2;
}

/** The process's control groups for one controller, and their ancestors. */
function listGroups(read: FileReader, controller: 'cpu' | 'memory'): ControlGroup[] {
  const lines = (read('/proc/self/cgroup') ?? '').matchAll(/^\d+:([^:]*):(\/.*)$/gm);
  return [...lines].flatMap(([, controllers = '', group = '']): ControlGroup[] => {
    const paths = withAncestors(group);
    // Under cgroup version 2, the line names no controllers.
    if (controllers === '') return paths.map((path) => ({ folder: ROOT + path, version: 2 }));
    if (!controllers.split(',').includes(controller)) return [];
    return paths.map((path) => ({ folder: `${ROOT}/${controller}${path}`, version: 1 }));
  });
}

function readQuotaV2(read: FileReader, folder: string): number {
  const [quota, period] = (read(`${folder}/cpu.max`) ?? '').split(' ');
  return Number(quota) / Number(period);
}

/** Reads the quota under cgroup version 1. */
function readQuotaV1(read: FileReader, folder: string): number {
  const [quota, period] = ['quota', 'period'].map((setting) =>
    read(`${folder}/cpu.cfs_${setting}_us`),
  );
  return Number(quota) / Number(period);
}

/** Lists `/job/step`, `/job` and the root. A container may mount its own group as the root. */
function withAncestors(group: string): string[] {
  const names = group.split('/').filter((name) => name !== '');
  return [...names, ''].map((_, length) =>
    names
      .slice(0, length)
      .map((name) => `/${name}`)
      .join(''),
  );
}

function readFileOrNull(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
