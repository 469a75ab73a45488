/** CPU and memory limits, read from cgroup files like those in containers. */
import { afterEach, expect, test, vi } from 'vitest';
import { countAvailableCores, countWorkersInMemory, readCpuQuota } from './available-cores.ts';

type Files = Readonly<Record<string, string>>;

const ROOT = '/sys/fs/cgroup';

/** Docker and Kubernetes with cgroup version 1, where the group is mounted as the root. */
function cgroupV1(quota: string, period = '100000'): Files {
  return {
    '/proc/self/cgroup': '12:cpuset:/docker/4f1c\n4:cpu,cpuacct:/docker/4f1c\n1:name=systemd:/\n',
    [`${ROOT}/cpu/cpu.cfs_quota_us`]: `${quota}\n`,
    [`${ROOT}/cpu/cpu.cfs_period_us`]: `${period}\n`,
  };
}

test.each<readonly [string, number, Files]>([
  ['two cores', 2, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/cpu.max`]: '200000 100000\n' }],
  ['one and a half', 1, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/cpu.max`]: '150000 100000\n' }],
  ['half a core', 1, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/cpu.max`]: '50000 100000\n' }],
  ['no quota', Infinity, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/cpu.max`]: 'max 100000\n' }],
  [
    'a parent group with a lower quota',
    3,
    {
      '/proc/self/cgroup': '0::/kubepods.slice/pod7.slice/c1.scope\n',
      [`${ROOT}/kubepods.slice/pod7.slice/c1.scope/cpu.max`]: '800000 100000\n',
      [`${ROOT}/kubepods.slice/pod7.slice/cpu.max`]: '300000 100000\n',
      [`${ROOT}/kubepods.slice/cpu.max`]: 'max 100000\n',
    },
  ],
  ['version 1, four cores', 4, cgroupV1('400000')],
  ['version 1, another period', 2, cgroupV1('25000', '10000')],
  ['version 1, no quota', Infinity, cgroupV1('-1')],
  ['version 1, not mounted', Infinity, { '/proc/self/cgroup': '4:cpu:/\n' }],
  ['a system without cgroups', Infinity, {}],
])('%s', (_, cores, files) => {
  expect(readCpuQuota((path) => files[path] ?? null)).toBe(cores);
});

test('at least one core is available on this machine', () => {
  expect(countAvailableCores()).toBeGreaterThanOrEqual(1);
});

const MEBIBYTE = 2 ** 20;
const bytes = (mebibytes: number): string => `${mebibytes * MEBIBYTE}\n`;

afterEach(() => vi.restoreAllMocks());

test.each<readonly [string, number, Files]>([
  ['version 2', 3, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/memory.max`]: bytes(512) }],
  ['too little for one', 1, { '/proc/self/cgroup': '0::/\n', [`${ROOT}/memory.max`]: bytes(64) }],
  [
    'version 2, on a parent group',
    2,
    {
      '/proc/self/cgroup': '0::/job/step\n',
      [`${ROOT}/job/step/memory.max`]: 'max\n',
      [`${ROOT}/job/memory.max`]: bytes(400),
    },
  ],
  [
    'version 1, mounted as the root',
    4,
    {
      '/proc/self/cgroup': '5:memory:/docker/4f1c\n4:cpu:/\n0::/\n',
      [`${ROOT}/memory/memory.limit_in_bytes`]: bytes(640),
    },
  ],
  [
    'version 1, no limit',
    7,
    {
      '/proc/self/cgroup': '5:memory:/\n',
      [`${ROOT}/memory/memory.limit_in_bytes`]: '9223372036854771712\n',
    },
  ],
  ['known only to Node', 7, {}],
])('a memory limit bounds the workers: %s', (_, workers, files) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(1024 * MEBIBYTE);
  expect(countWorkersInMemory((path) => files[path] ?? null)).toBe(workers);
});

test('Node’s 0 means that memory is not limited', () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(0);
  expect(countWorkersInMemory(() => null)).toBeGreaterThan(1);
});

test('a small memory limit leaves one worker, however many cores there are', () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(200 * MEBIBYTE);
  expect(countAvailableCores()).toBe(1);
});
