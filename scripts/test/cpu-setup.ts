/** Vitest setup file. It records each test file's CPU time, including that of its imports. */
import { afterAll, TestRunner } from 'vitest';
import { readCpuSeconds } from './cpu-time.ts';

const { file } = TestRunner.getCurrentSuite();
const before = readCpuSeconds();

afterAll(() => {
  Object.assign(file.meta, { cpuSeconds: readCpuSeconds() - before });
});
